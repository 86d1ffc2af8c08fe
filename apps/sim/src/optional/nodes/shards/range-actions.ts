import { neighborsOf, propose } from '@quorate/groups/internal';
import type { DirectoryView, PartitionRecord } from '@quorate/groups/assembly';
import type { DirectoryCommand } from '@quorate/groups/internal';
import { createRandomSource } from '@quorate/simulator';
import { drawKinds } from '@quorate/simulator/internal';
import type { NodeAction, Plan } from '@quorate/simulator';
import type { NodeCluster } from '../cluster/node-cluster.ts';
import type { NodeActions, Random } from '../cluster/operator.ts';
import { pick } from '../../../workloads/pick.ts';
import type { KeySet } from './list-records.ts';
import type { RecordClient } from './record-client.ts';
import { spaceNames } from './space-operator.ts';

const kinds = ['merge-partitions', 'merge-partitions', 'merge-before-commit', 'split-partition', 'contend'] as const;

/** Adds merges, splits and contention to a plan. Its own random source leaves the rest of each seed's plan as it is. */
export function withRangeActions(plan: Plan, fromMs: number): Plan {
  const next = createRandomSource(plan.seed).stream(drawKinds.nodes, 30);
  const nodeActions: NodeAction[] = [...(plan.nodeActions ?? [])];
  const meanPauseMs = pick([100, 250, 600], next());
  for (let atMs = fromMs + next() * meanPauseMs; atMs < plan.chaosMs; atMs += next() * 2 * meanPauseMs)
    nodeActions.push({ id: nodeActions.length, atMs, kind: pick(kinds, next()), forMs: 0 });
  return { ...plan, nodeActions: nodeActions.toSorted((a, b) => a.atMs - b.atMs) };
}

/**
 * Clients delete too little for partitions to merge often, so these actions ask the directory for merges and splits of any size, as a leader
 * with outdated sizes could. `contend` makes all nodes call the same keys at once.
 */
export function rangeActions(keys: KeySet, programs: () => readonly RecordClient[]): NodeActions {
  return {
    'merge-partitions': (nodes, _action, next) =>
      proposeFor(nodes, next, (chosen, directory) => {
        const { space } = chosen.partition;
        const { previous, next: following } = neighborsOf(directory.partitionsOf(space), chosen);
        const [source, target] = following === undefined ? [previous ?? chosen, chosen] : [chosen, following];
        return { do: 'merge', space, group: source.id, into: target.id };
      }),
    'split-partition': (nodes, _action, next) =>
      proposeFor(nodes, next, ({ id, partition }, directory) => {
        // A partition that begins at a flag may get no record with its keys.
        const start = pick(next() < 0.5 ? [...keys.flags.values()] : keys.all, next());
        const below = directory.partitionsOf(partition.space).filter((other) => other.partition.start < start);
        const owner = below.find((other) => neighborsOf(below, other).next === undefined);
        return { do: 'split', space: partition.space, group: owner?.id ?? id, start };
      }),
    contend: ({ directory, scene }, _action, next) => {
      const space = directory?.spaceNamed(spaceNames[0])?.id;
      if (space === undefined) return;
      // A program can open the space only once its own node knows it.
      for (const program of programs().filter(({ node }) => node.context.directory.spaces.has(space)))
        for (let calls = 3; calls > 0; calls--) {
          const spared = pick(keys.lists.slice(0, 3), next());
          const steps = keys.lists.slice(0, 3).flatMap((key) => (key === spared ? [] : { space, key }));
          program.transact(
            steps.map((step) => ({ ...step, does: next() < 0.05 ? 'refuse' : 'append' })),
            6 * scene.plan.electionTimeoutMs,
          );
        }
    },
  };
}

/** Describes a merge that is under way or due. `bytesOf` returns the size of a partition. */
export function pendingMerge(
  directory: DirectoryView,
  bytesOf: (group: number) => number,
  partitionBytes: number,
): string | undefined {
  for (const group of directory.groups.values()) {
    const { id, partition } = group;
    if (partition === undefined || !directory.spaces.has(partition.space)) continue;
    if (partition.mergeInto !== undefined) return `g${id} is still being merged into g${partition.mergeInto}`;
    if (partition.isMerged === true) return `g${id} has been merged, and is not dropped`;
    const { next } = neighborsOf(directory.partitionsOf(partition.space), { ...group, partition });
    if (next !== undefined && directory.versionInForce >= 2 && bytesOf(id) + bytesOf(next.id) <= partitionBytes / 2)
      return `g${id} and g${next.id} are small, and are not merged`;
  }
  return undefined;
}

/** Lets a random node propose a command about a random partition. The directory refuses many of them, which changes nothing. */
function proposeFor(
  nodes: NodeCluster,
  next: Random,
  commandFor: (partition: PartitionRecord, directory: DirectoryView) => DirectoryCommand,
): void {
  if (nodes.running.length === 0) return;
  const { machine, context } = pick(nodes.running, next());
  const { directory, directoryReplica, host, electionTimeoutMs } = context;
  const partitions = [...directory.spaces.keys()].flatMap((space) => directory.partitionsOf(space));
  if (partitions.length === 0) return;
  const command = commandFor(pick(partitions, next()), directory);
  machine.process?.input(() => propose(directoryReplica, command, host.monotonicMs() + electionTimeoutMs, () => undefined));
}
