import { at, emptyRecovered, invariant } from '@quorate/interface';
import type { Failure, JournalBatch, SnapshotMeta } from '@quorate/interface';
import { MemberStop } from '../member-stop.ts';
import type { EraParts } from './era-parts.ts';
import { eraGap } from './era.ts';
import type { Era } from './era.ts';
import type { Protocol } from './protocols.ts';
import { wrapHardState } from './stored-era.ts';

interface Step<M> {
  readonly era: Era;
  /** The downloaded state, if this member has missed the seal. */
  readonly snapshot: SnapshotMeta | undefined;
  readonly wasLeader: boolean;
  readonly lingerUntilMs: number;
  /** Set once the protocol is loaded and the storage is prepared. */
  protocol?: Protocol<M>;
}

/**
 * Takes a member into a later era, with one journal batch. Until that batch is durable the new core does not exist, so after a crash the
 * member is wholly in one era.
 *
 * Invariant: a member leaves an era only when it durably holds the state at the seal, or a later one. So every majority either contains a
 * member that can supply that state, or can still run the old protocol.
 */
export class Conversion<M> {
  /** Set while the new core waits for a downloaded state to be restored. */
  private onRestored: (() => void) | undefined;
  private readonly parts: EraParts<M>;
  private readonly onConverted: () => void;
  private step: Step<M> | undefined;
  private isUnbound = false;

  /** `onConverted` is called once the new core runs. */
  constructor(parts: EraParts<M>, onConverted: () => void) {
    this.parts = parts;
    this.onConverted = onConverted;
  }

  get isActive(): boolean {
    return this.step !== undefined;
  }

  /** Called after a snapshot has replaced the state. */
  restored(): void {
    this.onRestored?.();
  }

  /** Makes older releases refuse the storage, which would take the new hard state for damage. */
  unbind(done: (failure?: Failure) => void): void {
    const { member } = this.parts;
    const { storage } = member.options;
    if (this.isUnbound || storage.unbindProtocol === undefined) return done();
    storage.unbindProtocol((failed) =>
      member.post(() => {
        this.isUnbound ||= failed === undefined;
        done(failed);
      }),
    );
  }

  begin(era: Era, snapshot?: SnapshotMeta): void {
    const { member } = this.parts;
    if (this.step !== undefined || era.number <= member.protocols.eraNumber) return;
    const step: Step<M> = { era, snapshot, wasLeader: member.leading, lingerUntilMs: member.now() + member.options.graceMs };
    this.step = step;
    member.protocols.require(era, (protocol) =>
      this.unbind((failed) => {
        if (failed !== undefined) throw new MemberStop(failed);
        step.protocol = protocol;
      }),
    );
  }

  /** Called after the core's effects. */
  proceed(now: number): void {
    const { member, apply, links } = this.parts;
    if (apply.seal !== undefined) this.begin(apply.seal);
    const { step } = this;
    if (step?.protocol === undefined || member.isBetweenCores || member.needsDrain || apply.paused) return;
    // The leader converts last, because a follower that has not learned of the commit would need a snapshot.
    const isAwaited = (peer: number): boolean => links.eraOf(peer) === member.protocols.eraNumber;
    if (member.leading && now < step.lingerUntilMs && links.peers().some(isAwaited)) return;
    this.write(step, step.protocol);
  }

  private write(step: Step<M>, protocol: Protocol<M>): void {
    const { apply, writer, snapshots, pull, proposals } = this.parts;
    const { era, snapshot } = step;
    const commit = snapshot?.index ?? era.base;
    const base = protocol.core.baseAt?.(
      commit,
      snapshot ? at(snapshot.configs, snapshot.configs.length - 1) : era.config,
      snapshot?.epoch,
    );
    invariant(base !== undefined && commit > apply.applied, 'an era begins after everything that was applied');
    invariant(!this.parts.member.isBetweenCores, 'a member leaves one era at a time');
    pull.cancel();
    proposals.endEra(snapshot === undefined);
    this.parts.driver.retireCore();
    if (snapshot !== undefined) apply.awaitSnapshot(snapshot.index);
    writer.enter(era);
    const { hardState } = base;
    const batch: JournalBatch = {
      entries: [],
      commit,
      hardState,
      ...(snapshot && { snapshotMark: snapshot, compactBelow: commit + 1 }),
    };
    const start = (): void => this.start(step, protocol, { commit, snapshot, hardState: wrapHardState(era, hardState) });
    writer.appendOwn(batch, () => {
      if (snapshot !== undefined) {
        this.onRestored = start;
        return snapshots.adopt(snapshot);
      }
      apply.passSeal(era);
      snapshots.skip(eraGap);
      return start();
    });
  }

  private start({ era, wasLeader }: Step<M>, protocol: Protocol<M>, stored: Partial<typeof emptyRecovered>): void {
    const { member, startup, links, reads, membership, apply } = this.parts;
    invariant(apply.applied >= era.base, 'the core of an era starts only with the state at its seal, or a later one');
    this.step = this.onRestored = undefined;
    member.log('info', `the protocol has changed from ${member.protocols.core.protocol} to ${era.protocol}`);
    member.protocols.enter(era, protocol);
    this.parts.driver.replaceCore(() => startup.createCore({ ...emptyRecovered, ...stored }));
    membership.dropUnapplied();
    member.roster.adopt(era.config);
    member.roster.adoptApplied(apply.applied);
    member.step({ type: 'applied', index: apply.applied });
    reads.repeatAll();
    links.attachAll();
    if (wasLeader) member.step({ type: 'campaign' });
    this.onConverted();
  }
}
