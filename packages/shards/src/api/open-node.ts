import { resolveOptions } from '@quorate/interface';
import type { Failure, OptionRules } from '@quorate/interface';
import type * as groups from '@quorate/groups';
import { isName, partitionMachineKey, resolveNodeOptions, startNode } from '@quorate/groups/internal';
import type { ResolvedNodeOptions, StartedNode } from '@quorate/groups/internal';
import { errorOf, holdingParts } from '@quorate/member/internal';
import { DurablePartition } from '../engine/durable-partition.ts';
import { NodeEngine } from '../engine/node-engine.ts';
import { engineRule } from '../engine/record-engine.ts';
import type { RecordEngine } from '../engine/record-engine.ts';
import { notApplied } from '../errors.ts';
import { GuardedPartition } from '../partition/guarded-partition.ts';
import { shardMetrics } from '../shard-metrics.ts';
import { noQuota, shardOptionRules } from '../shard-options.ts';
import type { ShardOptions } from '../shard-options.ts';
import { startShards } from '../start-shards.ts';
import type { Shards } from '../start-shards.ts';
import { recordFunctionOf } from './record-kinds.ts';
import type { RecordKinds } from './record-kinds.ts';
import { spaceCalls } from './space-calls.ts';
import type { SpaceCalls } from './space-calls.ts';

/** The options that a node has for its spaces. It needs `records`, `machines` or both. */
export interface SpaceOptions<Records extends RecordKinds, Kinds extends groups.Machines> extends Partial<ShardOptions> {
  /** The kinds of records that this node can hold and call. It gets no partitions of others. Default: none. */
  readonly records?: Records | undefined;
  /** The kinds of groups that this node can run besides. Default: none. */
  readonly machines?: Kinds | undefined;
  /**
   * Keeps this node's records on disk, such as `rocksdb()` of `@quorate/engine-rocksdb`. Nodes with and without it may be mixed, but once a
   * node has had it, opening that node without it fails with `E_ENGINE`. Default: the records are in memory.
   */
  readonly engine?: RecordEngine | undefined;
}

/** The options of {@link openNode}: those of `@quorate/groups`, and those for spaces. */
export interface NodeOptions<Records extends RecordKinds, Kinds extends groups.Machines = groups.Machines, M = never>
  extends Omit<groups.NodeOptions<Kinds, M>, 'machines'>, SpaceOptions<Records, Kinds> {}

/** A running node, with groups and spaces. */
export interface ShardNode<Records extends RecordKinds = RecordKinds, Kinds extends groups.Machines = groups.Machines>
  extends groups.GroupNode<Kinds>, SpaceCalls<Records> {}

/**
 * Opens a node that holds spaces, from the parts that you give it. It starts and fails like the node of `@quorate/groups`.
 *
 * @example
 * ```ts
 * const host = webHost();
 * await using node = await openNode({
 *   name: 'n1',
 *   members: { n1: 'memory://n1' },
 *   records: { counter: { apply: (count: number | undefined, amount: number) => ({ record: (count ?? 0) + amount }) } },
 *   core: raft(),
 *   transport: memoryNetwork({ host }).transport('memory://n1'),
 *   storage: memorySharedStorage({ host }),
 *   host,
 * });
 * const counts = await node.createSpace('counts', { records: 'counter' });
 * await node.transact([counts.step('ann', -5), counts.step('bob', 5)]);
 * console.log(await counts.read('bob'));
 * ```
 */
export async function openNode<Records extends RecordKinds, Kinds extends groups.Machines = groups.Machines, M = never>(
  given: NodeOptions<Records, Kinds, M>,
): Promise<ShardNode<Records, Kinds>> {
  const options = resolveShardNodeOptions(given);
  return (
    await holdingParts(
      options,
      () => startShardNode(options),
      ({ context }) => context.directoryReplica,
    )
  ).node;
}

/** The options of a node with spaces, with their defaults filled in. */
export type ResolvedShardNodeOptions = ResolvedNodeOptions &
  ShardOptions & { readonly records: RecordKinds; readonly engine?: RecordEngine | undefined };

const isTable = (value: unknown): value is object =>
  typeof value === 'object' && !Array.isArray(value) && Object.keys(value as object).length <= 255;
const rules = {
  ...shardOptionRules.rules,
  engine: engineRule,
  records: {
    words: 'an object with up to 255 kinds of records, such as { account: { apply } }, whose names have 1 to 240 characters',
    accepts: (value: unknown) =>
      isTable(value) &&
      Object.entries(value).every(([name, kind]) => isName(name) && name.length <= 240 && typeof kind === 'object'),
  },
};
const kindRules = {
  rules: {
    apply: { type: 'function' },
    encoding: { oneOf: ['bytes'] },
    version: { wholeFrom: 1 },
    trial: { oneOf: [true, false] },
  },
  defaults: { encoding: undefined, version: undefined, trial: undefined },
} as const;

/** Validates the options and fills in defaults, like `resolveNodeOptions`. */
export function resolveShardNodeOptions(
  given: object,
  more: OptionRules<Record<string, unknown>> = { rules: {}, defaults: {} },
): ResolvedShardNodeOptions {
  const quota = (given as Partial<ResolvedShardNodeOptions> | undefined)?.engine === undefined ? {} : { quotaBytes: noQuota };
  const options = resolveNodeOptions(given, {
    rules: { ...rules, ...more.rules },
    defaults: { ...shardOptionRules.defaults, ...quota, records: {}, machines: {}, engine: undefined, ...more.defaults },
  }) as ResolvedShardNodeOptions;
  const error = (text: string): Error => notApplied('E_USAGE', text);
  for (const [name, kind] of Object.entries(options.records))
    resolveOptions<object>({ of: `openNode, records.${name}`, error, ...kindRules }, kind);
  return options;
}

/** Implements `openNode` for options that have been validated. */
export async function startShardNode(
  { records, partitionBytes, splitCommandsPerSecond, quotaBytes, engine: chosen, ...options }: ResolvedShardNodeOptions,
  platform?: Parameters<typeof startNode>[1],
): Promise<StartedNode & { readonly node: ShardNode; readonly shards: Shards }> {
  const engine =
    chosen &&
    new NodeEngine(chosen, options.storage, {
      host: options.host,
      hasSelfRepair: Boolean(options.selfRepair),
      scrubIntervalMs: options.scrubIntervalMs,
    });
  const machines = Object.entries(records).map(([name, kind]) => {
    const [recordFunction, isTried] = [recordFunctionOf(name, kind), kind.trial ?? true];
    const create = (): GuardedPartition =>
      engine === undefined
        ? new GuardedPartition(recordFunction, isTried)
        : new DurablePartition(recordFunction, isTried, engine.openStore());
    return [partitionMachineKey(name), create] as const;
  });
  const { node, context } = await startNode(
    { ...options, storage: engine?.storage ?? options.storage },
    platform,
    new Map(machines),
  );
  const shards = startShards(context, { partitionBytes, splitCommandsPerSecond, quotaBytes }, engine?.store);
  const failed = engine && (await new Promise<Failure | undefined>((resolve) => engine.begin(shards, resolve)));
  if (failed !== undefined) {
    await Promise.allSettled([node.close()]);
    throw errorOf(failed, context.options.audience);
  }
  const metrics = [node.metrics.bind(node), shardMetrics(shards, engine)];
  const calls = { ...spaceCalls(shards, records), metrics: () => metrics.map((render) => render()).join('') };
  return { node: Object.assign(node, calls), context, shards };
}
