// The follower's side of a lease. Elections begin as they do without leases. Only their deciding step waits: a vote, a promise or an ACK-E
// neither leaves nor counts for this member itself while a grant binds it. So no shortcut into an election can get around a lease.
import { compareEpochs, noEpoch } from '@quorate/interface';
import type { Epoch, LeaseGrant, LeaseOptions, MemberId } from '@quorate/interface';
import type { Reader } from './reads.ts';

/** Volatile. */
export interface LeaseGrantor {
  readonly durationMs: number;
  readonly grant: LeaseGrant;
  /** An earlier process may have granted a lease just before it ended. Nobody knows to whom, so nobody can give it back. */
  readonly inheritedUntil: number;
  /** The newest heartbeat. Grants of earlier epochs need no record: its sender could not have been elected while their lease held. */
  newest: HeartbeatPlace;
  grantedUntil: number;
  /** The support that waits, by candidate. */
  readonly withheld: Map<MemberId, () => void>;
}

/** The place of a heartbeat among all heartbeats of all leaders. */
export interface HeartbeatPlace {
  readonly epoch: Epoch;
  readonly round: number;
}

export function createGrantor({ durationMs, maxDrift }: LeaseOptions, now: number): LeaseGrantor {
  return {
    durationMs,
    grant: { ms: Math.floor(durationMs / (1 + maxDrift)) },
    inheritedUntil: now + durationMs,
    newest: { epoch: noEpoch, round: 0 },
    grantedUntil: now,
    withheld: new Map(),
  };
}

/** Adds a grant to the answer to a heartbeat that asks for one. The caller has checked that this member supports no later epoch. */
export function withGrant<M, A extends object>({ reads: { grantor }, now }: Reader<M>, place: HeartbeatPlace, answer: A): A {
  if (grantor === undefined || isBefore(place, grantor.newest)) return answer;
  grantor.newest = place;
  grantor.grantedUntil = now + grantor.durationMs;
  return { ...answer, grant: grantor.grant };
}

/** A heartbeat asks for no grant: its sender counts on none that was given before. */
export function releaseGrant<M>({ reads: { grantor }, now }: Reader<M>, place: HeartbeatPlace): void {
  if (grantor === undefined || isBefore(place, grantor.newest)) return;
  grantor.newest = place;
  grantor.grantedUntil = now;
}

/**
 * Runs `support` for a candidate, which may be this member, as soon as no grant forbids it: usually within this call. It replaces support
 * that waits for the same candidate, and must check that its election is still on.
 */
export function whenUnbound<M>({ reads: { grantor }, now }: Reader<M>, candidate: MemberId, support: () => void): void {
  if (grantor === undefined || now >= boundUntil(grantor)) support();
  else grantor.withheld.set(candidate, support);
}

/** Called in every turn: gives the support that has waited long enough. */
export function giveWithheld<M>(state: Reader<M>): void {
  const { grantor } = state.reads;
  if (grantor === undefined || state.now < withheldDeadline(state)) return;
  for (const support of grantor.withheld.values()) support();
  grantor.withheld.clear();
}

/** When {@link giveWithheld} has something to do; Infinity where nothing waits. */
export function withheldDeadline<M>({ reads: { grantor } }: Reader<M>): number {
  return grantor === undefined || grantor.withheld.size === 0 ? Number.POSITIVE_INFINITY : boundUntil(grantor);
}

function boundUntil({ inheritedUntil, grantedUntil }: LeaseGrantor): number {
  return Math.max(inheritedUntil, grantedUntil);
}

function isBefore(a: HeartbeatPlace, b: HeartbeatPlace): boolean {
  const order = compareEpochs(a.epoch, b.epoch);
  return order === 0 ? a.round < b.round : order < 0;
}
