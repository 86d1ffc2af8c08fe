import type { MemberId } from '@quorate/interface';
import { hasQuorum, quorumSize } from '@quorate/runtime/internal';
import { rankOf } from '../leadership/preference.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Vitals } from './vitals.ts';

/** What this member knows of itself, or of a peer that answers. */
export interface Known {
  /** The usual round trip from this member. */
  readonly distanceMs: number;
  /** Undefined for an older release, which is taken to have no delays. */
  readonly vitals: Vitals | undefined;
}

/** Answers the question behind every move for slowness, from the figures of one period: will writes be faster there? */
export class Outlook<M> {
  private readonly member: ReplicaContext<M>;
  private readonly known: ReadonlyMap<MemberId, Known>;

  constructor(member: ReplicaContext<M>, known: ReadonlyMap<MemberId, Known>) {
    this.member = member;
    this.known = known;
  }

  readonly isSlow = (id: MemberId | undefined): boolean => this.known.get(id ?? 0)?.vitals?.verdict !== undefined;

  /** Returns the voters under which writes would be fastest, if that beats staying here. `isSlowerThan` takes a peer's delays. */
  successorsAmong(voters: readonly MemberId[], isSlowerThan: (delays: Vitals['delays']) => boolean): readonly MemberId[] {
    const { options, protocols, roster } = this.member;
    const quicker = voters.filter((id) => {
      const vitals = this.known.get(id)?.vitals;
      if (vitals === undefined) return this.known.has(id);
      return id !== options.self && isSlowerThan(vitals.delays) && !this.reachesFewer(id, options.self);
    });
    // A new leader that needed a slow member for its quorum would be slow too.
    if (!hasQuorum(protocols.core, voters, (id) => quicker.includes(id))) return [];
    // Leadership would end up at the best of the preferred leaders, whoever took it first.
    const rank = (id: MemberId): number => rankOf(options, roster.config, id);
    const bestRank = Math.min(...quicker.filter((id) => !this.isSlow(id)).map(rank));
    const candidates = quicker.filter((id) => rank(id) <= bestRank);
    const ownMs = this.writeMs(options.self, voters);
    const bestMs = Math.min(...candidates.map((id) => this.writeMs(id, voters)));
    return candidates.filter((id) => {
      const ms = this.writeMs(id, voters);
      // Nobody knows where the callers are. So those here must not lose, and those at the successor must gain. They would no longer go
      // all the way here, and the estimate counts that way against the successor.
      return !isFaster(Math.min(ownMs, bestMs), ms) && isFaster(ms - 2 * this.figuresOf(id).distanceMs, ownMs);
    });
  }

  /** True if writes from here would be faster under this member than under the leader, whose lag may be the work of leading. */
  beats(leader: MemberId): boolean {
    const { options, roster } = this.member;
    const withoutLag = (id: MemberId): number => this.writeMs(id, roster.config.voters) - 2 * this.figuresOf(id).lagMs;
    return (
      this.known.has(leader) && !this.reachesFewer(options.self, leader) && isFaster(withoutLag(options.self), withoutLag(leader))
    );
  }

  /** Estimates how long a write would take under a leader, for a caller that is where this member is. */
  private writeMs(leader: MemberId, voters: readonly MemberId[]): number {
    const { distanceMs, lagMs, diskMs, lateMs } = this.figuresOf(leader);
    const ackTimes = voters.map((id) => {
      if (id === leader) return 0;
      const follower = this.figuresOf(id);
      // Two peers are at least as far apart as their distances from here differ.
      const apartMs = this.known.get(leader)?.vitals?.distancesMs?.get(id) ?? Math.abs(distanceMs - follower.distanceMs);
      return this.known.has(id) ? Math.max(apartMs, lateMs, follower.lateMs) + follower.lagMs + follower.diskMs : Infinity;
    });
    const quorumMs = ackTimes.toSorted((a, b) => a - b)[quorumSize(this.member.protocols.core, voters.length) - 1] ?? Infinity;
    // A write waits for the leader's event loop when it arrives, and again when it is durable. A late link delays the caller too.
    return Math.max(distanceMs, lateMs) + 2 * lagMs + Math.max(diskMs, quorumMs);
  }

  /** A delay that was not measured counts as none. The time of a write includes waits for the event loop, which are not the disk's. */
  private figuresOf(id: MemberId) {
    const { distanceMs = 0, vitals } = this.known.get(id) ?? {};
    const lagMs = vitals?.delays['event-loop'] || 0;
    const lateMs = vitals?.verdict?.cause === 'link' ? vitals.delays.link : 0;
    return { distanceMs, lagMs, diskMs: Math.max(0, (vitals?.delays.disk || 0) - 3 * lagMs), lateMs };
  }

  /** A leader that reaches fewer voters than another would leave some without service. */
  private reachesFewer(id: MemberId, other: MemberId): boolean {
    return (this.known.get(id)?.vitals?.linkedVoters ?? Infinity) < (this.known.get(other)?.vitals?.linkedVoters ?? 0);
  }
}

/** True if the difference between two estimates is more than their noise. */
function isFaster(ms: number, thanMs: number): boolean {
  return ms + 1 < 0.9 * thanMs;
}
