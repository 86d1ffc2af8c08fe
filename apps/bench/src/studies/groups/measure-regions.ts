import type { Group, Placement } from '@quorate/groups';
import { at } from '@quorate/interface';
import { median } from '../../measure/statistics/median.ts';
import type { GroupsInRegions, Growth, ManyGroupsPlan, RegionLatency } from '../../report/result/many-groups.ts';
import { expectedLatencyMs, threeRegions } from '../simulated/regions.ts';
import { outageOf, quiescentAfterMs } from './subjects.ts';
import { trialNodes } from './virtual-nodes.ts';
import type { TrialNodes, VirtualNode, VirtualSetup } from './virtual-nodes.ts';

const { names: regions, roundTripsMs } = threeRegions;
/** While a group cannot write, a new call arrives this often. */
const probeMs = 100;
/** While a node is added, the time between two calls: soon after a change, and otherwise. They go to each group in turn. */
const callMs = { changing: 2, calm: 50 };
const pollMs = 1000;
/** The placer has finished if nothing has changed for this long. */
const calmMs = 15_000;

/** The nodes of a trial, and what it writes to their groups. */
interface Trial {
  readonly world: TrialNodes;
  readonly nodes: readonly VirtualNode[];
  readonly groups: number;
  readonly command: Uint8Array;
}

/** Measures one protocol in virtual time: first on a node in each of three regions, then on nodes that are close together. */
export async function measureRegions(setup: VirtualSetup, plan: ManyGroupsPlan): Promise<GroupsInRegions> {
  const apart = trialNodes(
    setup,
    roundTripsMs.map((row) => row.map((ms) => ms / 2)),
  );
  const spread = await apart.run(
    start(apart, plan, regions).then(async (trial) => ({ latencies: await latencies(trial), silence: await silence(trial) })),
  );
  const near = trialNodes(setup);
  return { protocol: setup.core.protocol, ...spread, growth: await near.run(start(near, plan, []).then(growth)) };
}

/** Starts three nodes with quiescent groups. If the nodes have regions, group i has its leader in region i modulo 3. */
async function start(world: TrialNodes, plan: ManyGroupsPlan, own: readonly string[]): Promise<Trial> {
  const nodes = await Promise.all([0, 1, 2].map((i) => world.open(`n${i + 1}`, own.length === 0 ? {} : { region: at(own, i) })));
  const trial = { world, nodes, groups: plan.virtualGroups, command: new Uint8Array(plan.commandBytes) };
  const placementOf = (group: number): Placement =>
    own.length === 0 ? {} : { survive: 'region', leaderRegion: at(own, group % 3) };
  const first = at(nodes, 0);
  await eachGroup(trial, (group) => first.createGroup(`${group}`, { machine: 'counter', placement: placementOf(group) }));
  await eachGroup(trial, (group) => groupAt(trial, 0, group).execute(trial.command, { timeoutMs: 60_000 }));
  const isPlaced = async (): Promise<boolean> =>
    (await first.listGroups()).every(({ name, leader }) => own.length === 0 || leader === at(nodes, Number(name) % 3).name);
  while (!(await isPlaced())) await world.pause(pollMs);
  return trial;
}

async function latencies(trial: Trial): Promise<readonly RegionLatency[]> {
  const { world, command } = trial;
  const found: RegionLatency[] = [];
  for (const [from, caller] of regions.entries())
    for (const [to, leader] of regions.entries()) {
      await world.pause(quiescentAfterMs);
      const times: number[] = [];
      while (times.length < 6) {
        const beganMs = world.nowMs;
        await groupAt(trial, from, to).execute(command);
        times.push(world.nowMs - beganMs);
      }
      const expectedMs = expectedLatencyMs(threeRegions, from, to, 2);
      found.push({ caller, leader, expectedMs, firstMs: at(times, 0), medianMs: median(times.slice(1)) });
    }
  return found;
}

/** Silences the first region, which leaves the two that are farthest apart, and calls every group from those. */
async function silence(trial: Trial): Promise<GroupsInRegions['silence']> {
  const { world, nodes, command } = trial;
  await world.pause(quiescentAfterMs);
  const led = (await at(nodes, 0).listNodes())[0]?.leaders ?? 0;
  const beganMs = world.nowMs;
  world.isolate('n1');
  const times = await eachGroup(trial, async (group) => {
    const first: { ms?: number } = {};
    const onSuccess = (): void => void (first.ms ??= world.nowMs - beganMs);
    while (first.ms === undefined) {
      // Calls that were on their way to the silent region are expected to fail.
      groupAt(trial, 1 + (group % 2), group)
        .execute(command)
        .then(onSuccess, () => undefined);
      await world.pause(probeMs);
    }
    return first.ms;
  });
  return { ...outageOf(led, times), region: at(regions, 0), roundTripMs: at(at(roundTripsMs, 1), 2) };
}

/** Adds a fourth node while the three others are being called, and waits until the placer has finished. */
async function growth(trial: Trial): Promise<Growth> {
  const { world, nodes, groups, command } = trial;
  const load = { isOver: false, failed: 0, calls: [] as Promise<unknown>[] };
  let last = { replicas: 0, leaders: 0, atMs: world.nowMs };
  const nextCallMs = (): number => (world.nowMs - last.atMs <= pollMs ? callMs.changing : callMs.calm);
  const calling = (async (): Promise<void> => {
    for (let i = 0; !load.isOver; i++, await world.pause(nextCallMs()))
      load.calls.push(
        groupAt(trial, (i + Math.floor(i / groups)) % 3, i % groups)
          .execute(command)
          .catch(() => (load.failed += 1)),
      );
  })();
  const beganMs = world.nowMs;
  const { name } = await world.open('n4', {});
  while (world.nowMs - last.atMs < calmMs) {
    await world.pause(pollMs);
    const { replicas = 0, leaders = 0 } = (await at(nodes, 0).listNodes()).find((info) => info.name === name) ?? {};
    if (replicas !== last.replicas || leaders !== last.leaders) last = { replicas, leaders, atMs: world.nowMs };
  }
  load.isOver = true;
  await Promise.all([calling, ...load.calls]);
  const shares = { replicaShare: last.replicas / (3 * groups), leaderShare: last.leaders / groups };
  return { ...shares, ms: last.atMs - beganMs, calls: load.calls.length, failed: load.failed };
}

function eachGroup<T>({ groups }: Trial, run: (group: number) => Promise<T>): Promise<T[]> {
  return Promise.all(Array.from({ length: groups }, (_, group) => run(group)));
}

function groupAt({ nodes }: Trial, node: number, group: number): Group {
  return at(nodes, node).group(`${group}`, { machine: 'counter' });
}
