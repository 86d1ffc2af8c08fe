import { encodeText } from '@quorate/interface';
import type { Plan } from '@quorate/simulator';
import { noDiskCounts } from '@quorate/simulator/internal';
import { noFaults } from '../campaign/totals.ts';
import { nodeCrc32 } from '../node-crc32.ts';
import { traceText } from '../trace/trace-format.ts';
import type { TracedRun } from '../trace/traced-run.ts';
import { Clients } from './clients.ts';
import { Cluster } from './cluster.ts';
import type { ClusterSetup, Machine } from './cluster.ts';
import { Faults } from './faults.ts';
import { watchGroups } from './health.ts';
import { Operator } from './operator.ts';
import { boundTimeouts, Recovery } from './recovery.ts';
import { Scene } from './scene.ts';

/** Runs one plan of a lifecycle workload. It is asynchronous because `openMember` and `openNode` are, but depends only on the plan. */
export async function runLifecycle(setup: ClusterSetup, plan: Plan): Promise<TracedRun> {
  const scene = new Scene(plan);
  const cluster = new Cluster(scene, setup);
  const [operator, clients] = [new Operator(cluster), new Clients(cluster)];
  let isLive = false;
  const whole = async (): Promise<void> => {
    const founded = found(cluster, operator);
    for (const list of cluster.lists) scene.spawn(founded.then(() => clients.keepWriting(list)));
    if (setup.onNodes) scene.spawn(watchGroups(cluster));
    await new Faults(cluster, operator, clients).run(founded);
    isLive = await new Recovery(cluster, operator, clients).run();
  };
  await scene.run(whole());
  const { violations, lines, marks, world } = scene;
  if (plan.engines !== undefined) scene.count('ran with engines');
  const hash = nodeCrc32(encodeText(`${traceText(lines)}${world.counters.bytes}`), 0);
  const report = {
    seed: plan.seed,
    violations,
    ending: violations.length > 0 ? 'violation' : isLive ? 'live' : 'halted',
    events: world.time.events,
    virtualMs: scene.nowMs,
    committed: clients.committed,
    operations: clients.operations,
    partitions: cluster.lists.length,
    unknownPartitions: 0,
    faults: noFaults(),
    network: world.counters,
    disks: noDiskCounts(),
    marks,
    traceHash: hash.toString(16).padStart(8, '0'),
  } as const;
  return { report, lines };
}

/** Starts the first members and the standby, and creates the lists. */
export async function found(cluster: Cluster, operator: Operator): Promise<void> {
  const { scene, machines, founders, standby, copies, setup } = cluster;
  const limitMs = scene.plan.chaosMs + scene.timeouts(boundTimeouts);
  const first = machines.slice(0, scene.plan.voters);
  // Three nodes must run before a group can be placed.
  const absent = scene.settings.founding === 'one-absent' && (!setup.onNodes || first.length > 3) ? first.at(-1) : undefined;
  for (const machine of first) {
    if (machine === absent) machine.state = 'lost';
    else cluster.enlist(machine, founders.includes(machine) ? 'found' : 'join', founders.includes(machine) ? founders : first);
  }
  // The standby may replace a founder that is paused before its first link.
  const hasMet = (one: Machine): boolean => one.ownId !== undefined || (copies.idsOf(one) > 0 && !cluster.isListed(one));
  const hasAll = async (): Promise<string | undefined> =>
    cluster.used.every(hasMet) && copies.config.members.every(({ becomes }) => becomes === undefined)
      ? undefined
      : 'not all members have met';
  const problem =
    (await operator.ask('creating the lists', limitMs, (program) => program.prepare())) ??
    (standby && (await operator.add(standby, 'learner', limitMs))) ??
    (await scene.until(limitMs, hasAll));
  copies.founded(first);
  if (problem !== undefined) scene.violate('progress', `the cluster cannot be founded: ${problem}`);
}
