import type { MemberId, RoleChange } from '@quorate/interface';
import type { ClockReading } from '@quorate/runtime';
import type { Apply } from '../apply/apply.ts';
import { envelopeKinds } from '../apply/envelope.ts';
import type { Staging } from '../intake/staging.ts';
import type { Uses } from '../components.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { PeerLinks } from '../peers/links.ts';
import type { ClusterClock } from './cluster-clock.ts';

/** A quiet period of this length is worth an entry. It is the bound that docs/concepts/guarantees.md states. */
const maxQuietMs = 10_000;
/** Only an entry frees the memory of expired command ids, so a leader that holds ids looks for them at this interval. */
const idCheckMs = 60_000;

interface RecorderParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: Uses<Apply<M>, 'applied' | 'ordinal' | 'clusterMs' | 'isBeforeFirstCommand' | 'commandIds'>;
  readonly clock: ClusterClock;
  readonly links: PeerLinks;
  readonly staging: Uses<Staging<M>, 'proposeOwn'>;
  readonly snapshots: { readonly guard: { readonly isLimiting: boolean } };
}

/**
 * Makes quiet periods survive restarts, by entries that carry only the time. A core that can quiesce gets no timer for that, which would
 * keep it awake. Its leader writes only when a member leaves, returns or takes over, which wakes the group anyway, and when ids have expired.
 */
export class TimeRecorder<M> {
  controlDeadlineMs: number = Number.POSITIVE_INFINITY;
  private readonly parts: RecorderParts<M>;
  private role: RoleChange | undefined;

  constructor(parts: RecorderParts<M>) {
    this.parts = parts;
  }

  /** True if the log lacks a long quiet period. Before the first command there is no stamp to count from. */
  get isOverdue(): boolean {
    const { member, apply, clock } = this.parts;
    const isNeeded = member.options.stateMachine.usesTime !== false && !apply.isBeforeFirstCommand;
    return isNeeded && clock.quietMs(member.now()) >= maxQuietMs;
  }

  proceed(now: number): void {
    if (this.parts.member.role !== this.role || now >= this.controlDeadlineMs) this.record();
  }

  /** Called when this leader has admitted a command id. */
  expectIds(): void {
    if (this.controlDeadlineMs !== Number.POSITIVE_INFINITY) return;
    this.controlDeadlineMs = this.parts.member.now() + idCheckMs;
    this.parts.member.wakeControl();
  }

  /** Makes a leader record the time in its next turn, if that is overdue. */
  request(): void {
    if (!this.isOverdue) return;
    this.role = undefined;
    this.parts.member.request();
  }

  /** Tells a peer of an overdue period, because it may have restarted and be the next leader. Returns false if nothing was sent. */
  tell(peer: MemberId): boolean {
    const { member, apply, clock, links } = this.parts;
    const link = links.linkOf(peer);
    if (link === undefined || !this.isOverdue) return false;
    const clusterMs = apply.clusterMs + clock.quietMs(member.now());
    links.sendRuntime(link, 'control', { kind: 'clock', ordinal: apply.ordinal, clusterMs }, []);
    return true;
  }

  receive(reading: ClockReading): void {
    this.parts.clock.offer(reading, this.parts.member.now());
    this.request();
  }

  /** Has the leader record an overdue period, because all members may be stopping. Returns true if an entry is to be expected. */
  beforeStop(): boolean {
    const { role, leading } = this.parts.member;
    return leading ? this.record() : role?.leader !== undefined && this.tell(role.leader);
  }

  private record(): boolean {
    const { member, apply, clock, staging, snapshots } = this.parts;
    this.role = member.role;
    this.controlDeadlineMs = Number.POSITIVE_INFINITY;
    if (!member.leading || member.role?.settled !== true || member.core === undefined) return false;
    const { last, quiescent } = member.core.status();
    const now = member.now();
    if (quiescent === undefined) this.controlDeadlineMs = now + maxQuietMs - (clock.quietMs(now) % maxQuietMs);
    const { commandIds: ids } = apply;
    const keepsIds = ids.retentionMs > 0 && ids.size > 0;
    if (keepsIds) this.controlDeadlineMs = Math.min(this.controlDeadlineMs, now + idCheckMs);
    const hasExpiredIds = keepsIds && ids.heldAt(apply.clusterMs + clock.quietMs(now), ids.retentionMs).ids < ids.size;
    // These entries must neither pile up behind one that does not commit, nor use up the reserve of a full disk.
    if (!(this.isOverdue || hasExpiredIds) || last > apply.applied || snapshots.guard.isLimiting) return false;
    // A rejection needs no retry, because the next entry carries this period too.
    staging.proposeOwn(envelopeKinds.sessionCommand, 0, () => {});
    if (quiescent === undefined) this.controlDeadlineMs = now + maxQuietMs;
    return true;
  }
}
