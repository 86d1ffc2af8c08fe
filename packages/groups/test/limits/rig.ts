import { ConsensusError } from '@quorate/interface';
import type { Core, CoreKind, StateMachine } from '@quorate/interface';
import type { Group, NodeLimits, Placement } from '../../src/index.ts';
import { TestCluster } from '../support/cluster.ts';
import type { ClusterOptions } from '../support/cluster.ts';

/** A state machine that only counts its commands. */
export function tally(): StateMachine {
  let count = new Uint32Array(1);
  return {
    name: 'tally',
    version: 1,
    apply: () => void (count[0] = (count[0] ?? 0) + 1),
    query: () => new Uint8Array(count.slice().buffer),
    snapshot() {
      const chunks = [new Uint8Array(count.slice().buffer)];
      return { next: () => chunks.pop(), close: () => undefined };
    },
    restore: () => ({ write: (chunk) => void (count = new Uint32Array(new Uint8Array(chunk).buffer)), finish: () => undefined }),
  };
}

type Kinds = { tally: typeof tally };

interface Setup extends Omit<ClusterOptions<Kinds>, 'machines'> {
  readonly groups: number;
  readonly limits?: Partial<NodeLimits>;
  readonly placement?: Placement;
  readonly machine?: typeof tally;
}

/** Starts n1, n2 and n3 in the regions r1, r2 and r3, with the groups g0, g1 and so on, which n1 leads. */
export async function startGroups({ groups, limits = {}, placement = { leaderRegion: 'r1' }, machine = tally, ...rest }: Setup) {
  const nodes = Object.fromEntries([1, 2, 3].map((n) => [`n${n}`, { region: `r${n}`, limits, ...rest.nodes?.[`n${n}`] }]));
  const cluster = await TestCluster.start({ ...rest, nodes, machines: { tally: machine } });
  const names = Array.from({ length: groups }, (_, i) => `g${i}`);
  await cluster.run(Promise.all(names.map((name) => cluster.node('n1').createGroup(name, { machine: 'tally', placement }))));
  const at = (node: string): Group[] => names.map((name) => cluster.node(node).group(name, { machine: 'tally' }));
  await cluster.run(Promise.all(at('n1').map((group) => group.execute(new Uint8Array(1)))));
  const replicas = (node: string) => [...cluster.get(node).context.replicas.all()];
  await cluster.until(() => replicas('n1').every(({ isLeader }) => isLeader));
  return { cluster, at, replicas };
}

/** Makes `count` calls at once, and resolves with how many succeeded. All others must have been refused as overload. */
export async function burst(count: number, call: () => Promise<unknown>): Promise<number> {
  const results = await Promise.allSettled(Array.from({ length: count }, call));
  const errors = results.flatMap((result) => (result.status === 'rejected' ? [result.reason as unknown] : []));
  for (const error of errors)
    if (!(error instanceof ConsensusError && error.code === 'E_OVERLOADED' && error.outcome === 'not-applied')) throw error;
  return count - errors.length;
}

/** Wraps a protocol, so that `cachedBytes` tells how much the cores of all groups on one node have in their caches. */
export function observed(kind: CoreKind<unknown>): { core: CoreKind<unknown>; cachedBytes(): number } {
  const cores: Core<unknown>[] = [];
  const create: typeof kind.create = (setup) => {
    const core = kind.create(setup);
    if (setup.genesis.members[0]?.peerUrls[0]?.startsWith('node://')) cores.push(core);
    return core;
  };
  const bytesOf = (core: Core<unknown>): number => {
    let bytes = 0;
    for (let index = core.status().applied; index > 0; index--) bytes += core.cached(index, 1)?.ends[0] ?? 0;
    return bytes;
  };
  return { core: { ...kind, create }, cachedBytes: () => cores.reduce((sum, core) => sum + bytesOf(core), 0) };
}
