import { at } from '@quorate/interface';
import { median } from '../../measure/statistics/median.ts';
import { seededRandom } from '../../measure/statistics/random.ts';
import type { ShardPlan, ShardsInRegions } from '../../report/result/shard-study.ts';
import { keepCalling } from '../groups/keep-calling.ts';
import { quiescentAfterMs } from '../groups/subjects.ts';
import { trialNodes } from '../groups/virtual-nodes.ts';
import type { TrialNodes, VirtualSetup } from '../groups/virtual-nodes.ts';
import { threeRegions } from '../simulated/regions.ts';
import { keyOf, metricOf } from './accounts.ts';
import type { Accounts, Bank } from './accounts.ts';

const { names: regions, roundTripsMs } = threeRegions;
/** The smallest size at which a split copies slices as large as those of the default. */
const partitionBytes = 2 * 2 ** 20;
const deposit = { amount: 1 };

/** A node with its handles of three spaces, of which space i has its leader in region i. */
interface Caller {
  readonly node: Bank;
  readonly spaces: readonly Accounts[];
}

interface Trial {
  readonly world: TrialNodes;
  readonly callers: readonly Caller[];
  readonly load: { readonly callers: number; readonly ms: number };
  /** Returns a random whole number below `count`. */
  readonly pick: (count: number) => number;
}

/** Measures one protocol in virtual time, on a node in each of three regions. */
export async function measureRegions(setup: VirtualSetup, plan: ShardPlan): Promise<ShardsInRegions> {
  const world = trialNodes(
    setup,
    roundTripsMs.map((row) => row.map((ms) => ms / 2)),
  );
  const random = seededRandom(setup.seed);
  const callers = await world.run(Promise.all(regions.map((_, i) => open(world, i))));
  const load = { callers: plan.virtualCallers, ms: plan.virtualMs };
  const trial = { world, callers, load, pick: (count: number) => Math.floor(random() * count) };
  const latencies = await world.run(measureLatencies(trial));
  const contention = [];
  for (const accounts of [2, 10, 1000]) contention.push(await world.run(contend(trial, accounts)));
  const growth = await world.run(grow(trial));
  return { protocol: setup.core.protocol, latencies, contention, growth, orphanedMs: await world.run(orphan(trial)) };
}

async function open(world: TrialNodes, i: number): Promise<Caller> {
  const node = await world.open(`n${i + 1}`, { region: at(regions, i), partitionBytes });
  const spaces = await Promise.all(
    regions.map((leaderRegion) => node.createSpace(leaderRegion, { records: 'account', placement: { leaderRegion } })),
  );
  while (!(await node.listGroups()).every(({ space = '', leader }) => leader === `n${regions.indexOf(space) + 1}`))
    await world.pause(1000);
  return { node, spaces };
}

async function measureLatencies({ world, callers }: Trial): Promise<ShardsInRegions['latencies']> {
  let keys = 0;
  const time = async (call: (key: string) => Promise<unknown>): Promise<number> => {
    const times: number[] = [];
    while (times.length < 5) {
      const beganMs = world.nowMs;
      await call(`unused ${keys++}`);
      times.push(world.nowMs - beganMs);
    }
    return median(times);
  };
  const found = [];
  for (const [i, { node, spaces }] of callers.entries())
    found.push({
      caller: at(regions, i),
      write: Math.max(...(await Promise.all(spaces.map((space) => time((key) => space.execute(key, deposit)))))),
      transact: await time((key) => node.transact(spaces.map((space) => space.step(key, deposit)))),
      read: Math.max(...(await Promise.all(spaces.map((space) => time((key) => space.read(key)))))),
      readTogether: await time((key) => node.readTogether(spaces.map((space) => space.key(key)))),
    });
  return found;
}

/** Transfers between random accounts, of which account i is in space i modulo 3. Callers wait as long as their turn takes. */
async function contend({ world, callers, load, pick }: Trial, accounts: number): Promise<ShardsInRegions['contention'][number]> {
  const commands = (): number => callers.reduce((sum, { node }) => sum + metricOf(node, 'commands_submitted_total'), 0);
  const [before, endMs] = [commands(), world.nowMs + load.ms];
  let inTime = 0;
  const calls = await keepCalling(world, load, async (caller) => {
    const { node, spaces } = at(callers, caller % 3);
    const from = pick(accounts);
    const pair = [from, (from + 1 + pick(accounts - 1)) % accounts];
    const steps = pair.map((account, i) => at(spaces, account % 3).step(keyOf(account), { amount: 2 * i - 1 }));
    await node.transact(steps, { timeoutMs: 120_000 });
    if (world.nowMs <= endMs) inTime += 1;
  });
  await world.pause(quiescentAfterMs);
  return { ...calls, accounts, perSecond: (1000 * inTime) / load.ms, commands: commands() - before };
}

/** Overfills the first space with 1 MiB for each second of the load, and calls it while it splits. Calls have the default timeout. */
async function grow({ world, callers, load, pick }: Trial): Promise<ShardsInRegions['growth']> {
  const [first, change, count] = [at(callers, 0), { amount: 0, note: 'x'.repeat(2 ** 15) }, 32 * Math.ceil(load.ms / 1000)];
  for (let from = 0; from < count; from += 32)
    await first.node.transact(Array.from({ length: 32 }, (_, i) => at(first.spaces, 0).step(`${keyOf(from + i)} note`, change)));
  const calls = await keepCalling(world, { callers: Math.ceil(load.callers / 4), ms: 2 * load.ms }, (caller) => {
    const { node, spaces } = at(callers, caller % 3);
    const [space, account, kind] = [at(spaces, 0), pick(count), pick(3)];
    if (kind === 0) return space.execute(keyOf(account), deposit);
    if (kind === 1) return space.read(keyOf(account));
    return node.transact([space.step(keyOf(account), { amount: -1 }), space.step(keyOf((account + count / 2) % count), deposit)]);
  });
  return { ...calls, splits: callers.reduce((sum, { node }) => sum + metricOf(node, 'splits_total'), 0) };
}

/** Silences the first node as soon as its transaction over the spaces of the two others has locked a key. */
async function orphan({ world, callers }: Trial): Promise<number> {
  const { node, spaces } = at(callers, 0);
  const isLocked = (): boolean => callers.slice(1).some((other) => metricOf(other.node, 'locked_keys') > 0);
  await world.pause(quiescentAfterMs);
  // The call is expected to fail.
  node.transact(spaces.slice(1).map((space) => space.step('orphan', deposit))).catch(() => undefined);
  while (!isLocked()) await world.pause(5);
  world.isolate('n1');
  const beganMs = world.nowMs;
  while (isLocked()) await world.pause(5);
  return world.nowMs - beganMs;
}
