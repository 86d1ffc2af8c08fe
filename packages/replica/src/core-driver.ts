import {
  type Config,
  type Core,
  type Effects,
  isFailure,
  payloadBytes,
  type MemberId,
  type RoleChange,
  type WriteNumber,
} from '@quorate/interface';
import type { Apply } from './apply/apply.ts';
import type { DrainingLink } from './commands/draining-link.ts';
import type { PatchProposals } from './commands/patch-proposals.ts';
import type { Proposals } from './commands/proposals.ts';
import type { Intake } from './intake/intake.ts';
import type { TenureManager } from './commands/tenure-manager.ts';
import type { Uses } from './components.ts';
import type { JournalWriter } from './journal-writer.ts';
import { diverged, MemberStop } from './member-stop.ts';
import type { ReplicaContext } from './replica-context.ts';
import type { Membership } from './membership/membership.ts';
import { sendCoreMessages } from './peers/core-sends.ts';
import type { Links } from './peers/links.ts';
import type { Reads } from './reads/reads.ts';
import type { LearnerThrottle } from './snapshots/learner-throttle.ts';
import type { SnapshotPull } from './snapshots/snapshot-pull.ts';
import type { Snapshots } from './snapshots/snapshots.ts';
import type { ClusterClock } from './time/cluster-clock.ts';

interface DriverParts<M> {
  readonly member: ReplicaContext<M>;
  readonly writer: Uses<JournalWriter<M>, 'durable' | 'append' | 'restart' | 'configCommitted'>;
  readonly links: Uses<Links<M>, 'outbox' | 'watch' | 'linkOf' | 'endLater' | 'sendCore' | 'sendCoreLater' | 'flush'>;
  readonly apply: Uses<Apply<M>, 'commit' | 'release'>;
  readonly clock: ClusterClock;
  readonly proposals: Uses<Proposals<M>, 'refusals' | 'inDoubt' | 'resume' | 'lost'>;
  readonly intake: Uses<Intake<M>, 'isOnlyOneToAnswer' | 'forwarderAwaiting' | 'appended' | 'rejected'>;
  readonly patches: Uses<PatchProposals<M>, 'longCalls'> | undefined;
  readonly tenures: Uses<TenureManager<M>, 'begin' | 'stop'>;
  readonly reads: Uses<Reads<M>, 'confirm' | 'found' | 'resume'>;
  readonly snapshots: Uses<Snapshots<M>, 'checkpoints' | 'cover' | 'marked' | 'release'>;
  readonly pull: Uses<SnapshotPull<M>, 'meta' | 'receive' | 'cancel'>;
  readonly throttle: Uses<LearnerThrottle<M>, 'admit'>;
  readonly membership: Uses<Membership<M>, 'reached'>;
  readonly draining: DrainingLink<M>;
}

/** Passes the core's effects to the components, and tells the core what has become of them. */
export class CoreDriver<M> {
  private readonly parts: DriverParts<M>;
  /** The latest write that was reported to the core as durable. */
  private reportedDurable: WriteNumber = 0;
  private deadlineMs = Number.POSITIVE_INFINITY;
  private lastLeader: { readonly id: MemberId; readonly config: Config } | undefined;

  constructor(parts: DriverParts<M>) {
    this.parts = parts;
  }

  nextDeadlineMs(): number {
    return this.deadlineMs;
  }

  /** True if a write has become durable since the last `reportDurable`. */
  get hasUnreported(): boolean {
    return this.parts.writer.durable !== this.reportedDurable;
  }

  /** Carries out the core's effects. They are valid only until its next step, so nothing here may call `step`. */
  performEffects(effects: Effects<M>): void {
    const { member, writer, links, apply, intake, reads, snapshots } = this.parts;
    if (effects.diverged !== undefined) throw new MemberStop(diverged(effects.diverged));
    const { write } = effects;
    if (write !== undefined) {
      const number = writer.append(write);
      if (write.snapshotMark !== undefined) snapshots.marked(write.snapshotMark, number);
    }
    sendCoreMessages(this.parts, effects);
    if (effects.closes.length + effects.fetches.length + effects.snapshots.length > 0) member.wakeControl();
    for (const { link, reason, orderly } of effects.closes)
      if (orderly === true) this.parts.draining.begin(link, reason, member.now());
      else links.endLater(link, reason);
    for (const { first, count, index } of effects.appended) intake.appended(first, count, index);
    for (const { first, count, reason } of effects.rejected) intake.rejected(first, count, reason);
    for (const result of effects.reads) reads.found(result);
    for (const fetch of effects.fetches) this.admitFetch(fetch);
    links.watch.setQuiescent(effects.quiescent === true);
    if (effects.role !== undefined) this.roleChanged(effects.role);
    if (effects.config !== undefined) this.parts.membership.reached(effects.config);
    if (effects.config?.stage === 'committed') writer.configCommitted(effects.config.index);
    for (const order of effects.snapshots) this.orderSnapshot(order);
    if (effects.trace.length > 0) member.emit({ type: 'trace', events: [...effects.trace] });
    apply.commit(effects.commit.index, effects.commit.gate, writer.durable);
    this.deadlineMs = effects.nextDeadline;
    // Send before syncing, so that the followers write in parallel with this member's disk.
    links.flush();
    if (write !== undefined) member.options.storage.journal.flush();
  }

  /**
   * Tells all components which writes are durable. Waiting frames are released before the core is told, so that they leave before
   * the frames that the core sends in response.
   */
  reportDurable(): void {
    const { durable } = this.parts.writer;
    if (durable === this.reportedDurable) return;
    const { member, links, apply, snapshots } = this.parts;
    this.reportedDurable = durable;
    links.outbox.release(durable);
    apply.release(durable);
    snapshots.release(durable);
    member.step({ type: 'persisted', write: durable });
  }

  private admitFetch(fetch: Effects<M>['fetches'][number]): void {
    const { core } = this.parts.member;
    this.parts.throttle.admit(fetch.peer, fetch.maxBytes, (maxBytes, spent) => this.fetch(core, { ...fetch, maxBytes }, spent));
  }

  private fetch(core: ReplicaContext<M>['core'], wanted: Effects<M>['fetches'][number], spent: (bytes: number) => void): void {
    const { member } = this.parts;
    const { fetch } = wanted;
    member.options.storage.journal.read(wanted.range, wanted.maxBytes, (entries) =>
      member.post(() => {
        // The core of a later era may use the same number for another request.
        if (member.core !== core) return;
        if (entries === 'compacted') member.step({ type: 'fetched', fetch, entries: [], lost: 'compacted' });
        else if (isFailure(entries)) {
          member.log('error', `${entries.code}: ${entries.text}`);
          this.parts.snapshots.cover(wanted.range.from);
          member.step({ type: 'fetched', fetch, entries: [], lost: 'damaged' });
        } else {
          this.parts.snapshots.checkpoints?.peerCatchesUp(true);
          spent(entries.reduce((sum, batch) => sum + payloadBytes(batch), 0));
          member.step({ type: 'fetched', fetch, entries });
        }
      }),
    );
  }

  private orderSnapshot(order: Effects<M>['snapshots'][number]): void {
    const { pull } = this.parts;
    if (order.do === 'receive') pull.receive(order.peer, order.meta);
    else if (pull.meta?.id === order.meta.id) pull.cancel();
  }

  /** Gives up the role, and passes no further input to the core. */
  retireCore(): void {
    const { member } = this.parts;
    const { role } = (member.core as Core<M>).status();
    member.retireCore();
    this.deadlineMs = Number.POSITIVE_INFINITY;
    this.roleChanged({
      ...role,
      role: role.role === 'learner' ? 'learner' : 'follower',
      leader: undefined,
      ready: false,
      settled: false,
    });
  }

  /** Starts the numbering of writes again, and adopts the role of the core that `create` installs. */
  replaceCore(create: () => Core<M>): void {
    const { writer, links } = this.parts;
    this.reportDurable();
    writer.restart();
    links.outbox.restart();
    this.reportedDurable = 0;
    this.roleChanged(create().status().role);
  }

  private roleChanged(change: RoleChange): void {
    const { member, links, clock, proposals, tenures, reads } = this.parts;
    const before = member.role;
    const toLeader = before?.leader === undefined ? undefined : links.linkOf(before.leader);
    if (toLeader !== undefined) proposals.inDoubt.awaitRefusals(toLeader, links.watch.answersUntilMs);
    const role = member.adoptRole(change);
    const wasSettled = before?.role === 'leader' && before.settled;
    const isSettled = role.role === 'leader' && role.settled;
    clock.roleChanged(role, member.now());
    proposals.resume();
    reads.resume();
    const sameEpoch = before?.epoch.round === role.epoch.round && before.epoch.owner === role.epoch.owner;
    if (wasSettled && !(isSettled && sameEpoch)) {
      tenures.stop();
      proposals.refusals.failLeaderTasks();
      this.parts.patches?.longCalls.deposed();
    }
    if (isSettled && !(wasSettled && sameEpoch)) tenures.begin();
    if (before?.leader !== role.leader || !sameEpoch) proposals.lost((done) => reads.confirm(done));
    if (role.leader !== undefined && role.leader !== before?.leader) this.countLeader(role.leader);
    member.request();
    member.emit({ type: 'role', role });
  }

  /** A Multi-Paxos leader takes a new ballot for each configuration, which is no change of leader to an operator. */
  private countLeader(id: MemberId): void {
    const { counters, roster } = this.parts.member;
    if (id !== this.lastLeader?.id || roster.config === this.lastLeader.config) counters.leaderChanges += 1;
    this.lastLeader = { id, config: roster.config };
  }
}
