import { coreTime, heartbeatProblems, leaseProblems, leaseRule, resolveOptions } from '@quorate/interface';
import type { LeaseOptions, OptionTable } from '@quorate/interface';

/** The tuning options of Raft. Times are milliseconds; the defaults suit a LAN. */
export interface RaftOptions {
  /**
   * A follower that hears no leader for a random time in [T, 2T) campaigns (Raft §5.2). Default 1000, sensible 150 … 10 000: at least
   * 10 × the round trip plus the slowest sync. Too low and slow disks depose leaders, too high and failover is slow.
   */
  readonly electionTimeoutMs: number;
  /** How often a leader speaks when it has nothing to say. Default 100; below half of `electionTimeoutMs`, best a tenth of it. */
  readonly heartbeatMs: number;
  /** Ask whether an election could be won before raising the term (thesis §9.6). Default true; off, a member that returns deposes a healthy leader. */
  readonly preVote: boolean;
  /**
   * A leader without contact to a quorum for an election timeout (thesis §6.2), or whose disk completes no write for five, steps down.
   * Default true; off, it may stay in office, useless.
   */
  readonly checkQuorum: boolean;
  /** A member that heard a leader within the election timeout ignores candidates (Raft §6, thesis §4.2.3). Default true. */
  readonly voteStickiness: boolean;
  /**
   * `eager`: a commit is told to followers at the end of the turn, by an empty append if no other message leaves. `piggyback`: with
   * the next append or heartbeat; fewer messages, but an idle follower learns of a commit up to `heartbeatMs` later. Default `eager`.
   */
  readonly commitNotice: 'eager' | 'piggyback';
  /** Linearizable reads without a round of messages; they then depend on clocks, and failover waits for the lease. Default: none. */
  readonly lease?: LeaseOptions;
}

/** The values that are in force where an option is not given. */
export const defaultRaftOptions: RaftOptions = Object.freeze({
  electionTimeoutMs: 1000,
  heartbeatMs: 100,
  preVote: true,
  checkQuorum: true,
  voteStickiness: true,
  commitNotice: 'eager',
});

/** Fills in the defaults and checks everything; throws one `RangeError` (`E_USAGE`) that names all problems. Called once, by `raft()`. */
export function resolveRaftOptions(given: Partial<RaftOptions>): RaftOptions {
  return resolveOptions(table, given);
}

const choice = { oneOf: [true, false] };

const table: OptionTable<RaftOptions> = {
  of: 'raft',
  defaults: { ...defaultRaftOptions, lease: undefined },
  rules: {
    electionTimeoutMs: coreTime,
    heartbeatMs: coreTime,
    preVote: choice,
    checkQuorum: choice,
    voteStickiness: choice,
    commitNotice: { oneOf: ['eager', 'piggyback'] },
    lease: leaseRule,
  },
  contradictions: (options) => [...heartbeatProblems(options), ...leaseProblems(options)],
};
