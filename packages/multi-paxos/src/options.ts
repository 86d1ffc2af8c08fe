import { coreTime, heartbeatProblems, leaseProblems, leaseRule, optionsError, resolveOptions } from '@quorate/interface';
import type { GivenOptions, LeaseOptions, OptionTable } from '@quorate/interface';
import { alwaysIntersect, majorityOf } from '@quorate/quorum';

/** The tuning options of Multi-Paxos. Times are milliseconds; the defaults suit a LAN. */
export interface MultiPaxosOptions {
  /**
   * The election timeout T. A member that hears no working leader for a random time in [T, 2T) prepares its own ballot. Default
   * 1000; 150 to 10 000 is sensible. Use at least ten times the round trip plus the slowest disk sync: with too low a value slow
   * disks depose leaders, and with too high a value failover is slow.
   */
  readonly electionTimeoutMs: number;
  /** The leader's heartbeat interval. Default 100. It must be below half of `electionTimeoutMs`, and a tenth is best. */
  readonly heartbeatMs: number;
  /**
   * Protects a working leader from needless elections (Paxos Made Live §5.2). A member then prepares only if a phase-1 quorum is
   * connected and hears no working leader, and it backs off after failed attempts. Default true. Without it, a member that
   * returns from a partition can depose a healthy leader repeatedly.
   */
  readonly damping: boolean;
  /**
   * How acceptors learn that slots are chosen. With `eager` (the default), the leader sends a separate notice at the end of the
   * turn if it has nothing else to send. With `piggyback`, it waits for the next Accept or heartbeat, which saves messages but
   * delays an idle follower by up to `heartbeatMs`.
   */
  readonly commitNotice: 'eager' | 'piggyback';
  /**
   * The size of a phase-1 quorum, and in `q2Size` that of a phase-2 quorum (Flexible Paxos, Howard et al. 2016). The default, 0,
   * means a majority. Their sum must exceed the number of voters. A small `q2Size` commits faster and tolerates more failures
   * under a stable leader, but needs a larger `q1Size` to elect one. A member refuses sizes that might not intersect with those of
   * a peer, or with any that it ran with before.
   */
  readonly q1Size: number;
  readonly q2Size: number;
  /**
   * Enables leader leases, which serve linearizable reads without a round of heartbeats. Reads then depend on bounded clock
   * drift, and failover waits for the lease to expire. Default: no lease.
   */
  readonly lease?: LeaseOptions;
}

/** The default value of each option. */
export const defaultMultiPaxosOptions: MultiPaxosOptions = Object.freeze({
  electionTimeoutMs: 1000,
  heartbeatMs: 100,
  damping: true,
  commitNotice: 'eager',
  q1Size: 0,
  q2Size: 0,
});

/** Fills in the defaults and validates the options. Throws one `RangeError` (`E_USAGE`) that lists all problems. */
export function resolveMultiPaxosOptions(given: GivenOptions<Partial<MultiPaxosOptions>>): MultiPaxosOptions {
  return resolveOptions(table, given);
}

/**
 * Returns the quorum sizes for this number of voters. Throws a `RangeError` (`E_USAGE`) if a phase-1 and a phase-2 quorum might
 * not intersect.
 */
export function quorumSizes(options: MultiPaxosOptions, voters: number): { readonly q1: number; readonly q2: number } {
  const problem = quorumProblem(options, voters);
  if (problem !== undefined) throw optionsError(table, [problem]);
  return { q1: sizeOf(options.q1Size, voters), q2: sizeOf(options.q2Size, voters) };
}

/** Returns an error text if the configured quorum sizes are invalid for this number of voters. */
export function quorumProblem({ q1Size, q2Size }: MultiPaxosOptions, voters: number): string | undefined {
  const [q1, q2] = [sizeOf(q1Size, voters), sizeOf(q2Size, voters)];
  if (voters === 0 || alwaysIntersect(voters, q1, q2)) return undefined;
  return `q1Size ${q1} and q2Size ${q2} do not fit ${voters} voters: each must be from 1 to ${voters}, and their sum must exceed ${voters}`;
}

function sizeOf(option: number, voters: number): number {
  return option === 0 ? majorityOf(voters) : option;
}

const table: OptionTable<MultiPaxosOptions> = {
  of: 'multiPaxos',
  defaults: { ...defaultMultiPaxosOptions, lease: undefined },
  rules: {
    electionTimeoutMs: coreTime,
    heartbeatMs: coreTime,
    damping: { oneOf: [true, false] },
    commitNotice: { oneOf: ['eager', 'piggyback'] },
    q1Size: { wholeFrom: 0 },
    q2Size: { wholeFrom: 0 },
    lease: leaseRule,
  },
  contradictions: (options) => [...heartbeatProblems(options), ...leaseProblems(options)],
};
