import { coreTime, heartbeatProblems, leaseProblems, leaseRule, resolveOptions } from '@quorate/interface';
import type { GivenOptions, LeaseOptions, OptionTable } from '@quorate/interface';

/** The tuning options of ZAB. Times are milliseconds; the defaults suit a LAN. */
export interface ZabOptions {
  /**
   * The timeout after which a member returns to LOOKING: a follower without messages from its leader, a leader without a quorum,
   * or a leader still in discovery. It corresponds to ZooKeeper's syncLimit and initLimit. Default 1000; 150 to 10 000 is
   * sensible. Use at least ten times the round trip plus the slowest disk sync: with too low a value slow disks depose leaders,
   * and with too high a value failover is slow.
   */
  readonly electionTimeoutMs: number;
  /** The leader's heartbeat interval. Default 100. It must be below half of `electionTimeoutMs`, and a tenth is best. */
  readonly heartbeatMs: number;
  /**
   * How long a member waits for a better vote after a quorum agrees, if some connected voter has not agreed yet. Default: a fifth
   * of `electionTimeoutMs` (ZooKeeper uses 200 ms). Use at least one round trip: with too low a value members pick leaders that
   * find no quorum, and with too high a value elections are slow.
   */
  readonly finalizeWaitMs: number;
  /**
   * The maximum interval between resent votes. The interval starts at `finalizeWaitMs` and doubles. Default: `electionTimeoutMs`
   * (ZooKeeper uses 60 s).
   */
  readonly notificationCapMs: number;
  /**
   * The highest counter of a zxid. A leader that would exceed it steps down, so that the next one begins a new epoch
   * (ZOOKEEPER-1277). Default 2^32 - 1; lower it only in tests.
   */
  readonly counterLimit: number;
  /**
   * Enables leader leases, which serve linearizable reads without a round of heartbeats. Reads then depend on bounded clock
   * drift, and failover waits for the lease to expire. Default: no lease.
   */
  readonly lease?: LeaseOptions;
}

/** The default value of each option. The defaults of `finalizeWaitMs` and `notificationCapMs` scale with `electionTimeoutMs`. */
export const defaultZabOptions: ZabOptions = Object.freeze({
  electionTimeoutMs: 1000,
  heartbeatMs: 100,
  finalizeWaitMs: 200,
  notificationCapMs: 1000,
  counterLimit: 2 ** 32 - 1,
});

/** Fills in the defaults and validates the options. Throws one `RangeError` (`E_USAGE`) that lists all problems. */
export function resolveZabOptions(given: GivenOptions<Partial<ZabOptions>>): ZabOptions {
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
      problems.push(`finalizeWaitMs must be at most notificationCapMs (${notificationCapMs}), but is ${finalizeWaitMs}`);
    return problems;
  },
};
