import type { OptionRules } from '@quorate/interface';

/** When partitions split, and how much a node holds. Give all nodes the same values, except for the quota. */
export interface ShardOptions {
  /**
   * The size above which a partition is split. Two neighbours that together have at most half of it are merged. A record counts with its key,
   * its value and 200 bytes. Default 64 MiB, at least 1 024.
   */
  readonly partitionBytes: number;
  /** The rate of commands from which a node counts as busy. It then splits a partition that gets two thirds of them. Default 10 000. */
  readonly splitCommandsPerSecond: number;
  /**
   * The size of this node's partitions above which it takes no new replicas, and they refuse to grow with `E_QUOTA`. Default 2 GiB, and with
   * an `engine` as much as its disk has room for.
   */
  readonly quotaBytes: number;
}

/** The default `quotaBytes` of a node with an engine, which only its disk limits. */
export const noQuota: number = Number.MAX_SAFE_INTEGER;

export const defaultShardOptions: ShardOptions = {
  partitionBytes: 64 * 1024 * 1024,
  splitCommandsPerSecond: 10_000,
  quotaBytes: 2 * 1024 * 1024 * 1024,
};

export const shardOptionRules: OptionRules<ShardOptions> = {
  defaults: defaultShardOptions,
  rules: { partitionBytes: { wholeFrom: 1024 }, splitCommandsPerSecond: { wholeFrom: 1 }, quotaBytes: { wholeFrom: 1 } },
};
