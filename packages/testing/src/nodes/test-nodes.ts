import { at, resolveOptions } from '@quorate/interface';
import type { CoreKind, OptionTable } from '@quorate/interface';
import type { WithDefaults } from '@quorate/runtime/internal';
import { closable } from '@quorate/member/internal';
import { raft } from '@quorate/raft';
import { createRandomSource } from '@quorate/simulator';
import { drawKinds, VirtualNodes } from '@quorate/simulator/internal';
import { ClusterControls } from '../cluster/cluster-controls.ts';
import type { MemberName } from '../cluster/cluster-types.ts';
import { callMsRule, usage } from '../cluster/options.ts';
import type { Program } from '../cluster/running-program.ts';
import { deployNodes } from '../deploy/node-deploy.ts';
import { RealEngines } from '../engines/real-engines.ts';
import { randomOf } from '../fuzz/random.ts';
import { NodeMachine } from './node-machine.ts';
import type { TestNodes, TestNodesOptions } from './node-types.ts';

type Resolved = WithDefaults<Omit<TestNodesOptions<Program, number>, 'core'>> & { readonly core: CoreKind<never> | undefined };

const table: OptionTable<Resolved> = {
  of: 'testNodes',
  error: usage,
  defaults: { size: 3, regions: ['default'], roundTripMs: 0, core: undefined, seed: 1, callMs: undefined },
  rules: {
    open: { type: 'function' },
    size: { wholeFrom: 1, upTo: 9 },
    regions: {
      words: "a list of at least one name, such as ['eu', 'us']",
      accepts: (value) => Array.isArray(value) && value.length > 0 && value.every((region) => typeof region === 'string'),
    },
    roundTripMs: { wholeFrom: 0 },
    core: { having: ['create'] },
    seed: { wholeFrom: 0 },
    callMs: callMsRule,
  },
};

/**
 * Starts a cluster of real nodes on simulated machines, in virtual time, to test groups and spaces. The option `open` calls `openNode` of
 * `@quorate/groups` or `@quorate/shards`. The same seed and the same calls give the same run. Rejects with `E_USAGE` for invalid options,
 * and with what `open` rejects with.
 *
 * @example
 * ```ts
 * await using cluster = await testNodes({ open: (parts) => openNode({ ...parts, machines: { counter } }) });
 * const visits = await cluster.nodes.n1.createGroup('visits', { machine: 'counter' });
 * cluster.crash('n2');
 * console.log(await visits.read((state) => state.total));
 * ```
 */
export async function testNodes<
  Node extends { readonly name: string; close(): Promise<void> },
  const Size extends number = 3,
  M = never,
>(options: TestNodesOptions<Node, Size, M>): Promise<TestNodes<Node, MemberName<Size>>> {
  const {
    open,
    size,
    regions,
    roundTripMs,
    core = raft() as unknown as CoreKind<never>,
    seed,
    callMs,
  } = resolveOptions(table, options as object);
  if (regions.length > size)
    throw usage(`testNodes: ${regions.length} regions need at least as many nodes. Raise the option "size".`);
  const founders = Array.from({ length: size }, (_, i) => ({ name: `n${i + 1}`, region: at(regions, i % regions.length) }));
  const failed = (error: unknown): void => void controls.failures.push(error);
  const engines = new RealEngines(failed);
  const nodes: VirtualNodes<Program> = new VirtualNodes({
    seed,
    callMs,
    step: (time, endMs) => engines.step(time, endMs),
    founders: founders.map(({ name }) => name),
    distancesMs: founders.map((from) => founders.map((to) => (from.region === to.region ? 0 : roundTripMs / 2))),
    open: (network, boot) => controls.find(network.name).open(network, boot),
    crashed(error, name) {
      failed(error);
      controls.find(name).stop(`${name} threw ${String(error)}`);
    },
  });
  const controls: ClusterControls<NodeMachine> = new ClusterControls('node', nodes.machines, nodes, engines);
  controls.all.push(...founders.map((founder) => new NodeMachine({ ...founder, core, nodes, engines, open, failed })));
  await controls.start((machine) => machine.start());
  const random = randomOf(createRandomSource(seed).stream(drawKinds.workload, 0));
  return closable({
    ...controls.calls(),
    nodes: Object.fromEntries(controls.all.map((machine) => [machine.name, machine.handle()])) as Record<MemberName<Size>, Node>,
    async restart(chosen: Parameters<TestNodes<Node>['restart']>[0]) {
      controls.checkOpen();
      await controls.find(chosen).restart();
    },
    deploy: (given: object) => deployNodes(controls, given, random),
  });
}
