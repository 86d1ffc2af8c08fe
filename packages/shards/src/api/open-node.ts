import { resolveOptions } from '@quorate/interface';
import type { OptionRules } from '@quorate/interface';
import type * as groups from '@quorate/groups';
import { isName, partitionMachineKey, resolveNodeOptions, startNode } from '@quorate/groups/assembly';
import type { ResolvedNodeOptions, StartedNode } from '@quorate/groups/assembly';
import { notApplied } from '../errors.ts';
import { GuardedPartition } from '../partition/guarded-partition.ts';
import { shardMetrics } from '../shard-metrics.ts';
import { shardOptionRules } from '../shard-options.ts';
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
  readonly records?: Records;
  /** The kinds of groups that this node can run besides. Default: none. */
  readonly machines?: Kinds;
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
  return (await startShardNode(resolveShardNodeOptions(given))).node;
}

/** The options of a node with spaces, with their defaults filled in. */
export type ResolvedShardNodeOptions = ResolvedNodeOptions & ShardOptions & { readonly records: RecordKinds };

const isTable = (value: unknown): value is object =>
  typeof value === 'object' && !Array.isArray(value) && Object.keys(value as object).length <= 255;
const rules = {
  ...shardOptionRules.rules,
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
  const options = resolveNodeOptions(given, {
    rules: { ...rules, ...more.rules },
    defaults: { ...shardOptionRules.defaults, records: {}, machines: {}, ...more.defaults },
  }) as ResolvedShardNodeOptions;
  const error = (text: string): Error => notApplied('E_USAGE', text);
  for (const [name, kind] of Object.entries(options.records))
    resolveOptions<object>({ of: `openNode, records.${name}`, error, ...kindRules }, kind);
  return options;
}

/** Implements `openNode` for options that have been validated. */
export async function startShardNode(
  { records, partitionBytes, splitCommandsPerSecond, quotaBytes, ...options }: ResolvedShardNodeOptions,
  platform?: Parameters<typeof startNode>[1],
): Promise<StartedNode & { readonly node: ShardNode; readonly shards: Shards }> {
  const machines = Object.entries(records).map(([name, kind]) => {
    const recordFunction = recordFunctionOf(name, kind);
    return [partitionMachineKey(name), () => new GuardedPartition(recordFunction, kind.trial ?? true)] as const;
  });
  const { node, context } = await startNode(options, platform, new Map(machines));
  const shards = startShards(context, { partitionBytes, splitCommandsPerSecond, quotaBytes });
  const metrics = [node.metrics.bind(node), shardMetrics(shards)];
  const calls = { ...spaceCalls(shards, records), metrics: () => metrics.map((render) => render()).join('') };
  return { node: Object.assign(node, calls), context, shards };
}
