import { failure, isCheckpointId, isFailure, lostData } from '@quorate/interface';
import type {
  Core,
  CoreKind,
  CoreSetup,
  Failure,
  Identity,
  LinkId,
  Recovered,
  SnapshotMeta,
  TransportFailure,
  TransportHandlers,
} from '@quorate/interface';
import { textOf } from '@quorate/runtime/internal';
import type { AppliedState } from './apply/applied-state.ts';
import type { Uses } from './components.ts';
import type { Divergence } from './divergence/divergence.ts';
import type { Features } from './features/features.ts';
import type { Membership } from './membership/membership.ts';
import type { PeerAdmission } from './peers/admission.ts';
import type { Apply } from './apply/apply.ts';
import type { Checkpoints } from './checkpoints/checkpoints.ts';
import { committedUpTo, engineStart } from './checkpoints/engine-start.ts';
import type { NativeClientServer } from './clients/native-client-server.ts';
import type { DataOwner } from './apply/data-owner.ts';
import { versionedDiskId } from './versions/disk-version.ts';
import type { IncarnationTracker } from './incarnations/incarnation-tracker.ts';
import { readOnlyIdentity, takeInventory } from './incarnations/inventory.ts';
import type { JournalWriter } from './journal-writer.ts';
import type { Links } from './peers/links.ts';
import type { JoinRequests } from './membership/join-requests.ts';
import { MemberStop } from './member-stop.ts';
import type { ReplicaContext } from './replica-context.ts';
import type { DamageRepair } from './snapshots/damage-repair.ts';
import { SnapshotRestore } from './snapshots/snapshot-restore.ts';
import type { Snapshots } from './snapshots/snapshots.ts';
import { recoveredIn, storedEra } from './eras/stored-era.ts';

/** The components of the member that `Startup` uses. */
export interface StartupParts<M> {
  readonly member: ReplicaContext<M>;
  readonly admission: Uses<PeerAdmission<M>, 'begin' | 'hello'>;
  readonly features: Uses<Features<M>, 'withKnown'>;
  readonly owner: DataOwner<M>;
  readonly tracker: Uses<IncarnationTracker<M>, 'isEnabled' | 'begin'>;
  readonly writer: Uses<JournalWriter<M>, 'begin'>;
  readonly links: Uses<Links<M>, 'handlers' | 'begin'>;
  readonly membership: Uses<Membership<M>, 'joining'>;
  readonly joins: JoinRequests<M>;
  readonly apply: AppliedState & Uses<Apply<M>, 'due' | 'commit' | 'slice' | 'restored'>;
  readonly snapshots: Uses<Snapshots<M>, 'coreLimits' | 'checkpoints' | 'begin'>;
  readonly repair: Uses<DamageRepair<M>, 'begin'>;
  readonly clientServer: Uses<NativeClientServer<M>, 'handlers'> | undefined;
  readonly divergence: Uses<Divergence<M>, 'beginReplay' | 'checkReplay' | 'endReplay'> | undefined;
  readonly listenToJournal: () => void;
  /** Puts a frame into the turn's inbox. The id of a client's link is negated, to tell it from a member's. */
  readonly receive: (link: LinkId, frame: Uint8Array) => void;
}

/**
 * Starts a member. It opens the storage, the journal and the engine, and changes nothing unless they fit each other. It restores the marked
 * snapshot, replays the entries that are known to be committed, and then starts the core and the transports. Entries above the recovered
 * commit index are applied only when the core commits them.
 */
export class Startup<M> {
  /** True once a transport may have links or an open port. */
  listening = false;
  private readonly parts: StartupParts<M>;
  private recovered: Recovered | undefined;
  /** The last index that the journal held at the start. */
  private storedTo = 0;
  private replaying = false;
  /** True if the store has finished snapshots that the journal does not mark. */
  private hasUnmarked = false;
  private report: ((problem?: Failure) => void) | undefined;

  constructor(parts: StartupParts<M>) {
    this.parts = parts;
  }

  begin(done: (problem?: Failure) => void): void {
    const { member, owner } = this.parts;
    const { options } = member;
    this.report = done;
    member.become('starting');
    member.share?.pool.journal.join(member.share.journal);
    const expected = {
      clusterId: options.clusterId,
      member: options.self,
      name: options.name,
      protocol: member.protocols.core.protocol,
      formatVersion: member.protocols.core.formatVersion,
      newDiskId: versionedDiskId(options.newDiskId, options.stateMachine.version),
      machine: owner.own,
    };
    options.storage.open(readOnlyIdentity(options.storage, expected), (identity) => member.post(() => this.opened(identity)));
  }

  /** Closes what the start has opened: the state machine's engine, and then the storage, whose lock covers both. */
  closeStorage(done: (problem?: Failure) => void): void {
    const { storage } = this.parts.member.options;
    const { checkpoints } = this.parts.snapshots;
    if (checkpoints === undefined) storage.close(done);
    else checkpoints.close((first) => storage.close((second) => done(first ?? second)));
  }

  /** Reports the result to the caller of `start`. Later calls do nothing. */
  done(problem?: Failure): void {
    const { report } = this;
    this.report = undefined;
    report?.(problem);
  }

  private opened(identity: Identity | Failure): void {
    const { member, listenToJournal } = this.parts;
    if (isFailure(identity)) throw new MemberStop(identity);
    member.opened(identity);
    listenToJournal();
    member.options.storage.journal.open((result) => member.post(() => this.journalOpened(identity, result)));
  }

  /** The data decides which protocol runs, whichever of them the option `core` names. */
  private journalOpened(identity: Identity, result: Recovered | Failure): void {
    const { member, admission } = this.parts;
    if (isFailure(result)) throw new MemberStop(result);
    const era = storedEra(result);
    if (isFailure(era)) throw new MemberStop(era);
    member.protocols.require(era ?? identity.protocol, (protocol) => {
      member.protocols.enter(era, protocol);
      admission.begin(identity);
      this.examine(identity, result);
    });
  }

  private examine(identity: Identity, result: Recovered): void {
    const { member, owner } = this.parts;
    this.recovered = result;
    this.parts.writer.begin(result, member.protocols.era);
    this.storedTo = Math.max(result.commit, result.runs.at(-1)?.to ?? 0);
    const opened = { storage: member.options.storage, identity, recovered: result };
    const post = (step: () => void): void => member.post(step);
    owner.examine(result, () => takeInventory(opened, post, (metas) => this.listed(result, metas)));
  }

  private listed(recovered: Recovered, metas: readonly SnapshotMeta[] | Failure): void {
    const { snapshots } = this.parts;
    if (isFailure(metas)) throw new MemberStop(metas);
    const marked = recovered.snapshot;
    this.hasUnmarked = metas.some(({ id }) => id !== marked?.id);
    snapshots.begin(marked);
    const hasFile = metas.some(({ id }) => id === marked?.id);
    if (snapshots.checkpoints === undefined) this.restore(marked, hasFile);
    else this.openEngine(snapshots.checkpoints, recovered, hasFile);
  }

  private openEngine(checkpoints: Checkpoints<M>, recovered: Recovered, hasFile: boolean): void {
    const { member } = this.parts;
    const { stateMachine, storage } = member.options;
    const log = { identity: member.identity as Identity, isOnNode: member.share !== undefined, stateMachine, recovered, hasFile };
    checkpoints.engine.open((found) => {
      const head = engineStart(found, { ...log, sequence: storage.journal.sequence, audience: member.options.audience });
      if (isFailure(head)) throw new MemberStop(head);
      if (head === undefined) return this.restore(recovered.snapshot, hasFile);
      return this.accept(() => {
        this.recovered = committedUpTo(recovered, head.index);
        checkpoints.adopt(head);
        this.replay();
      });
    });
  }

  private restore(marked: SnapshotMeta | undefined, hasFile: boolean): void {
    const { member, snapshots, apply } = this.parts;
    if (marked === undefined) return this.accept(() => this.replay());
    if (!hasFile) return this.explain(marked);
    this.accept(() =>
      new SnapshotRestore(member, marked, { origin: 'stored', checkpoints: snapshots.checkpoints }, (state) => {
        apply.restored(marked.index, state);
        this.replay();
      }).begin(),
    );
  }

  /** Makes the first changes of this start, now that all parts of the data are there and fit each other. */
  private accept(done: () => void): void {
    const { member, tracker } = this.parts;
    const { storage } = member.options;
    const track = (problem?: Failure): void => {
      if (problem !== undefined) throw new MemberStop(problem);
      tracker.begin(this.recovered?.commit ?? 0, done);
    };
    if (storage.allowWrites === undefined) track();
    else storage.allowWrites((problem) => member.post(() => track(problem)));
  }

  /**
   * Stops the member because the store does not list the marked snapshot. It first tries to read the snapshot, to tell a corrupt
   * file from a missing one.
   */
  private explain(marked: SnapshotMeta): void {
    const { member } = this.parts;
    if (isCheckpointId(marked.id, member.options.self)) throw new MemberStop(needsEngine);
    member.options.storage.snapshots.read(marked.id, 0, 1, (found) =>
      member.post(() => {
        const isThere = isFailure(found) && (found.code === 'E_SNAP_DAMAGED' || found.code === 'E_VERSION');
        throw new MemberStop(isThere ? found : missing(marked));
      }),
    );
  }

  private replay(): void {
    const marked = this.recovered?.snapshot;
    // The other snapshots go only once the state has been restored. Without any, the call is left out so that a download can resume.
    if (this.hasUnmarked) this.parts.member.options.storage.snapshots.removeAllBut(marked === undefined ? [] : [marked.id]);
    this.parts.apply.commit(this.recovered?.commit ?? 0, 0, 0);
    this.parts.divergence?.beginReplay();
    this.replaying = true;
    this.parts.snapshots.checkpoints?.begin();
  }

  /** Replays recovered entries for one time slice, and continues the startup when all are applied. Called once per turn. */
  proceed(): void {
    if (!this.replaying) return;
    const { apply, member, owner, divergence } = this.parts;
    apply.slice(member.now() + member.options.limits.sliceMs);
    const isChecked = divergence?.checkReplay() ?? true;
    if (isChecked && apply.unapplied === 0) {
      this.replaying = false;
      owner.claim();
      this.startCore();
      divergence?.endReplay();
      this.openTransports();
    } else if (apply.due) member.request();
  }

  /** Creates the core of the member's era. */
  createCore(recovered: Recovered): Core<M> {
    const { member } = this.parts;
    const { options, identity } = member;
    const { era } = member.protocols;
    const core = createCore(member.protocols.core, {
      self: options.self,
      incarnation: identity?.incarnation ?? 0,
      // A joining member's `genesis` is later than the first configurations in its log. With id 0, each of those replaces it.
      genesis: era?.config ?? { ...options.genesis, id: 0 },
      recovered: recoveredIn(era, member.protocols.core, recovered),
      random: () => options.host.random(),
      limits: this.parts.snapshots.coreLimits,
      now: member.now(),
      tracing: options.tracing,
      redials: true,
      fifoLinks: options.transport.delivery === 'fifo',
    });
    return member.installCore(core);
  }

  private startCore(): void {
    const { member, apply } = this.parts;
    const { role, config, commit } = this.createCore(this.recovered as Recovered).status();
    this.recovered = undefined;
    member.adoptRole(role);
    const { roster } = member;
    // A core that rejects its recovered log reports a commit index of 0, so take the minimum. It reports the reason in its first
    // drain.
    if (member.protocols.core.abilities.reconfigure) roster.adoptApplied(Math.min(apply.applied, commit));
    else roster.adopt(config);
    roster.begin();
    this.parts.membership.joining.begin();
    if (apply.applied > 0) member.step({ type: 'applied', index: apply.applied });
    member.requestDrain();
  }

  private openTransports(): void {
    const { member, admission, features, tracker, links, joins, receive } = this.parts;
    const handlers = joins.handlers(links.handlers(receive));
    let [history, era] = [member.history, member.protocols.era];
    let { hello } = handlers;
    // The members may agree on their history, or change their protocol, after the transport has started.
    Object.defineProperty(handlers, 'hello', {
      get() {
        if (history !== member.history || era !== member.protocols.era)
          [history, era, hello] = [member.history, member.protocols.era, admission.hello(tracker.isEnabled)];
        return features.withKnown(hello);
      },
      set(other: Uint8Array) {
        hello = other;
      },
    });
    this.listening = true;
    this.startTransport('transport', handlers, (problem) => this.membersOpened(problem));
  }

  private startTransport(
    option: 'transport' | 'clientTransport',
    handlers: TransportHandlers,
    opened: (problem: TransportFailure | undefined) => void,
  ): void {
    const { member } = this.parts;
    try {
      member.options[option]?.start(handlers, (problem) => member.post(() => opened(problem)));
    } catch (error) {
      if ((error as { readonly code?: unknown }).code !== 'E_USAGE') throw error;
      // The transport has had another owner, who may still use it, so it must not be closed.
      if (option === 'transport') this.listening = false;
      throw new MemberStop(failure('E_USAGE', `the option "${option}": ${textOf(error as Error)}`, 64));
    }
  }

  private membersOpened(problem: TransportFailure | undefined): void {
    const { links, clientServer, receive } = this.parts;
    if (problem !== undefined) throw new MemberStop({ ...problem, failure: true, exit: 78 });
    links.begin();

    const handlers = clientServer?.handlers((link, frame) => receive(-link, frame));
    if (handlers === undefined) this.ready();
    else this.startTransport('clientTransport', handlers, (problem) => this.clientsOpened(problem));
  }

  private clientsOpened(problem: TransportFailure | undefined): void {
    if (problem !== undefined) throw new MemberStop({ ...problem, failure: true, exit: 78 });
    this.ready();
  }

  private ready(): void {
    const { member } = this.parts;
    if (member.state === 'starting') member.become('running');
    this.parts.repair.begin();
    member.diskHealth.watchFiles();
    member.replay.started(this.storedTo, member.options.host.wallMs());
    this.done();
  }
}

/** Only the core knows the voters in its log, so it is the core that refuses quorum sizes which do not fit them. */
function createCore<M>(kind: CoreKind<M>, setup: CoreSetup): Core<M> {
  try {
    return kind.create(setup);
  } catch (error) {
    if (kind.quorumSizes === undefined || (error as { readonly code?: unknown }).code !== 'E_USAGE') throw error;
    throw new MemberStop(failure('E_QUORUM_SIZES', `${textOf(error as Error)} A size that is not set is a majority.`, 78));
  }
}

const needsEngine = failure(
  'E_SERVICE',
  'the state of this data directory is in an engine on disk, but the state machine has none. Start it with that engine. The data was not changed.',
  78,
);

function missing(meta: SnapshotMeta): Failure {
  return lostData('E_SNAP_MISSING', `snapshot ${meta.id}, which the journal continues from, is missing.`);
}
