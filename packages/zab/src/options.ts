import { coreTime, heartbeatProblems, leaseProblems, leaseRule, resolveOptions } from '@quorate/interface';
import type { LeaseOptions, OptionTable } from '@quorate/interface';

/** The tuning options of ZAB. Times are milliseconds; the defaults suit a LAN. */
export interface ZabOptions {
  /**
   * A follower that hears nothing of its leader for this long, and a leader that hears no quorum of its followers, go LOOKING; so does
   * a leader that has no epoch by then (ZooKeeper: syncLimit, initLimit). Default 1000, sensible 150 … 10 000: at least 10 × the round
   * trip plus the slowest sync. Too low and slow disks depose leaders, too high and failover is slow.
   */
  readonly electionTimeoutMs: number;
  /** How often a leader speaks when it has nothing to say. Default 100; below half of `electionTimeoutMs`, best a tenth of it. */
  readonly heartbeatMs: number;
  /**
   * How long a member that sees a quorum of equal votes waits for a better one, while some linked voter has not agreed.
   * Default a fifth of `electionTimeoutMs` (ZooKeeper: 200 ms);
   * at least a round trip. Too low and members decide on leaders that find no quorum, too high and every election is slow.
   */
  readonly finalizeWaitMs: number;
  /** Votes are told again after `finalizeWaitMs`, then after twice as long, up to this. Default `electionTimeoutMs` (ZooKeeper: 60 s). */
  readonly notificationCapMs: number;
  /**
   * The highest counter of a zxid. A leader that would pass it leaves, so that the next one begins a new epoch (ZOOKEEPER-1277).
   * Default 2^32 - 1; lower only in tests.
   */
  readonly counterLimit: number;
  /** Linearizable reads without a round of messages; they then depend on clocks, and failover waits for the lease. Default: none. */
  readonly lease?: LeaseOptions;
}

/** The values that are in force where an option is not given; two of them follow `electionTimeoutMs`. */
export const defaultZabOptions: ZabOptions = Object.freeze({
  electionTimeoutMs: 1000,
  heartbeatMs: 100,
  finalizeWaitMs: 200,
  notificationCapMs: 1000,
  counterLimit: 2 ** 32 - 1,
});

/** Fills in the defaults and checks everything; throws one `RangeError` (`E_USAGE`) that names all problems. Called once, by `zab()`. */
export function resolveZabOptions(given: Partial<ZabOptions>): ZabOptions {
  const electionTimeoutMs = given.electionTimeoutMs ?? defaultZabOptions.electionTimeoutMs;
  const finalizeWaitMs = given.finalizeWaitMs ?? electionTimeoutMs / 5;
  const notificationCapMs = Math.max(electionTimeoutMs, finalizeWaitMs);
  return resolveOptions(
    { ...table, defaults: { ...defaultZabOptions, finalizeWaitMs, notificationCapMs, lease: undefined } },
    given,
  );
}

const table: Omit<OptionTable<ZabOptions>, 'defaults'> = {
  of: 'zab',
  rules: {
    electionTimeoutMs: coreTime,
    heartbeatMs: coreTime,
    finalizeWaitMs: coreTime,
    notificationCapMs: coreTime,
    counterLimit: { wholeFrom: 1, upTo: defaultZabOptions.counterLimit },
    lease: leaseRule,
  },
  contradictions: (options) => {
    const { finalizeWaitMs, notificationCapMs } = options;
    const problems = [...heartbeatProblems(options), ...leaseProblems(options)];
    if (finalizeWaitMs > notificationCapMs)
      problems.push(`finalizeWaitMs is ${finalizeWaitMs} (allowed: up to notificationCapMs, ${notificationCapMs})`);
    return problems;
  },
};
