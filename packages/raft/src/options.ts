import { coreTime, heartbeatProblems, leaseProblems, leaseRule, resolveOptions } from '@quorate/interface';
import type { GivenOptions, LeaseOptions, OptionTable } from '@quorate/interface';

/** The tuning options of Raft. Times are milliseconds; the defaults suit a LAN. */
export interface RaftOptions {
  /**
   * The election timeout T. A follower that hears no leader for a random time in [T, 2T) campaigns (Raft §5.2). Default 1000; 150
   * to 10 000 is sensible. Use at least ten times the round trip plus the slowest disk sync: with too low a value slow disks
   * depose leaders, and with too high a value failover is slow.
   */
  readonly electionTimeoutMs: number;
  /**
   * The width J of the random range, so that a follower campaigns after a time in [T, T + J). Default: `electionTimeoutMs`. With a
   * value near the round trip or below it, votes are split again and again.
   */
  readonly electionJitterMs?: number;
  /** The leader's heartbeat interval. Default 100. It must be below half of `electionTimeoutMs`, and a tenth is best. */
  readonly heartbeatMs: number;
  /**
   * Enables Pre-Vote: a member checks that it could win an election before it increments its term (thesis §9.6). Default true.
   * Without it, a member that returns from a partition deposes a healthy leader.
   */
  readonly preVote: boolean;
  /**
   * Makes a leader step down if no quorum responds for an election timeout (thesis §6.2), or if a disk write takes five election
   * timeouts. Default true. Without it, an isolated leader keeps its role indefinitely.
   */
  readonly checkQuorum: boolean;
  /**
   * Makes a member ignore candidates if it heard from a leader within the election timeout (Raft §6, thesis §4.2.3). Default
   * true.
   */
  readonly voteStickiness: boolean;
  /**
   * How followers learn of a new commit index. With `eager` (the default), the leader sends an empty append at the end of the
   * turn if it has nothing else to send. With `piggyback`, it waits for the next append or heartbeat, which saves messages but
   * delays an idle follower by up to `heartbeatMs`.
   */
  readonly commitNotice: 'eager' | 'piggyback';
  /**
   * Enables leader leases, which serve linearizable reads without a round of heartbeats. Reads then depend on bounded clock
   * drift, and failover waits for the lease to expire. Default: no lease.
   */
  readonly lease?: LeaseOptions;
}

/** The default value of each option. */
export const defaultRaftOptions: RaftOptions = Object.freeze({
  electionTimeoutMs: 1000,
  heartbeatMs: 100,
  preVote: true,
  checkQuorum: true,
  voteStickiness: true,
  commitNotice: 'eager',
});

/** Fills in the defaults and validates the options. Throws one `RangeError` (`E_USAGE`) that lists all problems. */
export function resolveRaftOptions(given: GivenOptions<Partial<RaftOptions>>): RaftOptions {
  return resolveOptions(table, given);
}

const choice = { oneOf: [true, false] };

const table: OptionTable<RaftOptions> = {
  of: 'raft',
  defaults: { ...defaultRaftOptions, electionJitterMs: undefined, lease: undefined },
  rules: {
    electionTimeoutMs: coreTime,
    electionJitterMs: { from: 0, upTo: 3_600_000 },
    heartbeatMs: coreTime,
    preVote: choice,
    checkQuorum: choice,
    voteStickiness: choice,
    commitNotice: { oneOf: ['eager', 'piggyback'] },
    lease: leaseRule,
  },
  contradictions: (options) => [...heartbeatProblems(options), ...leaseProblems(options)],
};
