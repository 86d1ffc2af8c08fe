// The leader's side of a lease (Gray & Cheriton 1989; Paxos Made Live §5.2). A round of reads proves that a quorum had helped no later
// leader when it answered; grants extend that proof for a time. So they are counted like answers to a round, in the quorum of the moment.
import { at } from '@quorate/interface';
import type { LeaseGrant, LeaseOptions, LinkId, MemberId } from '@quorate/interface';
import type { WaitingRead } from './read-rounds.ts';
import type { Reader } from './reads.ts';

/** Volatile. */
export interface LeaseHolder {
  readonly options: LeaseOptions;
  /** Recent rounds whose heartbeats ask for grants, rising. Empty: this member holds no lease, and its heartbeats say so. */
  readonly asked: { readonly round: number; readonly begunAt: number }[];
  readonly grants: Map<MemberId, { readonly until: number; readonly link: LinkId }>;
}

/**
 * Called in every turn of a leader. `wanted`: it is settled, and is not about to leave office. `heartbeatAt`: when its next regular
 * heartbeats are due. True where heartbeats must leave now, to ask for grants or to give them back.
 */
export function tendLease<M>(state: Reader<M>, wanted: boolean, heartbeatAt: number): boolean {
  const { reads, now } = state;
  if (reads.holder === undefined) return false;
  const { asked, options } = reads.holder;
  const isDue = asked.length === 0 ? wanted : !wanted || now >= heartbeatAt;
  if (!isDue) return false;
  // No round both asks and gives back, so grantors can put heartbeats in order that have overtaken each other.
  reads.round++;
  if (wanted) {
    asked.push({ round: reads.round, begunAt: now });
    while (at(asked, 0).begunAt + options.durationMs < now) asked.shift();
  } else dropLease(state);
  return true;
}

/** Gives up all grants, also those that are still on their way. */
export function dropLease<M>({ reads: { holder } }: Reader<M>): void {
  if (holder === undefined) return;
  holder.asked.length = 0;
  holder.grants.clear();
}

/** Adds the request for a grant to a heartbeat, where this leader wants a lease. */
export function withLeaseRequest<M, H extends object>({ reads: { holder } }: Reader<M>, heartbeat: H): H {
  return holder === undefined || holder.asked.length === 0 ? heartbeat : { ...heartbeat, lease: true };
}

/** A follower has answered `round` in this leader's epoch. Its grant counts from before the heartbeat left, however long both travelled. */
export function noteGrant<M>(
  { reads: { holder }, links }: Reader<M>,
  from: MemberId,
  { round, ms }: LeaseGrant & { readonly round: number },
): void {
  const asked = holder?.asked.findLast((each) => each.round <= round);
  const link = links.get(from);
  if (holder === undefined || asked === undefined || link === undefined) return;
  const { durationMs, maxDrift } = holder.options;
  holder.grants.set(from, { until: asked.begunAt + Math.min(ms, durationMs) * (1 - maxDrift), link });
}

const none: readonly WaitingRead[] = [];

/**
 * Takes all waiting reads if the lease holds now: the commit index is their read point. It stays right after the lease has ended, because
 * the reads began before this moment. The leader counts itself, as it leaves office before it helps another member into it.
 */
export function takeLeased<M>(
  { reads, links, now, self }: Reader<M> & { readonly self: MemberId },
  isQuorum: (counts: (member: MemberId) => boolean) => boolean,
): readonly WaitingRead[] {
  const { holder, waiting } = reads;
  if (holder === undefined || holder.asked.length === 0 || waiting.length === 0) return none;
  const isGranted = (member: MemberId): boolean => {
    const grant = holder.grants.get(member);
    // Behind another link may be another process, started without the option.
    return grant !== undefined && now < grant.until && grant.link === links.get(member);
  };
  return isQuorum((member) => member === self || isGranted(member)) ? waiting.splice(0) : none;
}
