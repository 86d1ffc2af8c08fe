import { coreTime, heartbeatProblems, leaseProblems, leaseRule, optionsError, resolveOptions } from '@quorate/interface';
import type { LeaseOptions, OptionTable } from '@quorate/interface';
import { alwaysIntersect, majorityOf } from '@quorate/quorum';

/** The tuning options of Multi-Paxos. Times are milliseconds; the defaults suit a LAN. */
export interface MultiPaxosOptions {
  /**
   * A member that hears no leader in contact with a quorum for a random time in [T, 2T) prepares a ballot of its own. Default 1000,
   * sensible 150 … 10 000: at least 10 × the round trip plus the slowest sync. Too low and slow disks depose leaders, too high and
   * failover is slow.
   */
  readonly electionTimeoutMs: number;
  /** How often a leader speaks when it has nothing to say. Default 100; below half of `electionTimeoutMs`, best a tenth of it. */
  readonly heartbeatMs: number;
  /**
   * Spare a leader that works (Paxos Made Live §5.2): prepare only where a phase-1 quorum is linked, never while heartbeats tell of contact with
   * a quorum, and wait the longer the more attempts failed. Default true; off, a member that returns deposes a healthy leader again and again.
   */
  readonly damping: boolean;
  /**
   * `eager`: a choice is told to acceptors at the end of the turn, by a message of its own if no other leaves. `piggyback`: with
   * the next accept or heartbeat; fewer messages, but an idle follower learns of it up to `heartbeatMs` later. Default `eager`.
   */
  readonly commitNotice: 'eager' | 'piggyback';
  /**
   * How many acceptors a ballot needs (Howard et al. 2016, Flexible Paxos); 0, the default, is a majority. `q1Size` and `q2Size` together must
   * be more than the voters. A small `q2Size` chooses faster and with more members down, but then fewer may be down when a leader is needed.
   */
  readonly q1Size: number;
  readonly q2Size: number;
  /** Linearizable reads without a round of messages; they then depend on clocks, and failover waits for the lease. Default: none. */
  readonly lease?: LeaseOptions;
}

/** The values that are in force where an option is not given. */
export const defaultMultiPaxosOptions: MultiPaxosOptions = Object.freeze({
  electionTimeoutMs: 1000,
  heartbeatMs: 100,
  damping: true,
  commitNotice: 'eager',
  q1Size: 0,
  q2Size: 0,
});

/** Fills in the defaults and checks everything; throws one `RangeError` (`E_USAGE`) that names all problems. Called once, by `multiPaxos()`. */
export function resolveMultiPaxosOptions(given: Partial<MultiPaxosOptions>): MultiPaxosOptions {
  return resolveOptions(table, given);
}

/** The sizes in force for so many voters; throws a `RangeError` (`E_USAGE`) where a phase-1 and a phase-2 quorum could miss each other. */
export function quorumSizes(options: MultiPaxosOptions, voters: number): { readonly q1: number; readonly q2: number } {
  const problem = quorumProblem(options, voters);
  if (problem !== undefined) throw optionsError(table, [problem]);
  return { q1: sizeOf(options.q1Size, voters), q2: sizeOf(options.q2Size, voters) };
}

/** Says why the sizes do not fit so many voters; undefined where they do. */
export function quorumProblem({ q1Size, q2Size }: MultiPaxosOptions, voters: number): string | undefined {
  const [q1, q2] = [sizeOf(q1Size, voters), sizeOf(q2Size, voters)];
  if (voters === 0 || alwaysIntersect(voters, q1, q2)) return undefined;
  return `q1Size ${q1} and q2Size ${q2} do not fit ${voters} voters (allowed: each 1 to ${voters}, together above ${voters})`;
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
