import { expect } from 'vitest';
import type { GroupInfo, Placement } from '../../src/index.ts';
import type { TestCluster } from './cluster.ts';

/** Returns node options that put each node into the region that its name begins with. */
export function inRegions(...names: string[]): Record<string, { region: string }> {
  return Object.fromEntries(names.map((name) => [name, { region: name.slice(0, 2) }]));
}

export function anyNode(cluster: TestCluster) {
  const [name = ''] = cluster.running.keys();
  return cluster.node(name);
}

/** Creates the groups g0, g1 and so on, and adds 1 to each. */
export async function createGroups(cluster: TestCluster, count: number, placement: Placement = {}): Promise<string[]> {
  const names = Array.from({ length: count }, (_, i) => `g${i}`);
  const create = async (name: string) => (await anyNode(cluster).createGroup(name, { machine: 'counter', placement })).execute(1);
  await cluster.run(Promise.all(names.map(create)));
  return names;
}

export async function expectTotals(cluster: TestCluster, names: string[], total: number): Promise<void> {
  const totals = names.map((name) => anyNode(cluster).group(name, { machine: 'counter' }).execute(0));
  expect(await cluster.run(Promise.all(totals))).toEqual(names.map(() => total));
}

export const nodesOf = ({ replicas }: GroupInfo): string[] => replicas.map(({ node }) => node ?? 'removed').toSorted();
export const isSound = ({ health }: GroupInfo): boolean => health === 'ok';

/** Waits until all groups have a leader and no move, and are as wanted. Then exactly the listed nodes must run their replicas. */
export async function settle(cluster: TestCluster, isWanted: (group: GroupInfo, all: GroupInfo[]) => boolean = isSound) {
  const endMs = cluster.nowMs + 40_000;
  for (;;) {
    const groups = await cluster.run(anyNode(cluster).listGroups());
    const unsettled = groups.filter(
      (group) =>
        group.leader === undefined ||
        group.replicas.some(({ change }) => change !== undefined) ||
        !isWanted(group, groups) ||
        cluster.holders(group.name).join() !==
          nodesOf(group)
            .filter((node) => cluster.running.has(node))
            .join(),
    );
    if (unsettled.length === 0) return groups;
    if (cluster.nowMs > endMs) expect(unsettled).toEqual([]);
    await cluster.advance(250);
  }
}

/** Keeps one command in flight for each group. The returned function ends that, and checks that none has failed or was lost. */
export function keepWriting(cluster: TestCluster, at: string, names: string[]): () => Promise<void> {
  const end = new AbortController();
  const { node, context } = cluster.get(at);
  const write = async (name: string): Promise<void> => {
    const group = node.group(name, { machine: 'counter' });
    for (let total = await group.execute(0); !end.signal.aborted; total++) {
      expect(await group.execute(1)).toBe(total + 1);
      await new Promise<void>((resolve) => context.host.at(context.host.monotonicMs() + 40, resolve));
    }
  };
  const writing = Promise.all(names.map(write));
  writing.catch(() => undefined);
  return async () => {
    end.abort();
    await cluster.run(writing);
  };
}

export async function directoryVoters(cluster: TestCluster): Promise<string[]> {
  const nodes = await cluster.run(anyNode(cluster).listNodes());
  return nodes.filter(({ directoryRole }) => directoryRole !== 'learner').map(({ name }) => name);
}
