import { setTimeout as pause } from 'node:timers/promises';
import type { BenchRun } from '../../measure/bench-run.ts';
import { runRounds } from '../../measure/run-rounds.ts';
import { seededRandom } from '../../measure/statistics/random.ts';
import type { GroupsOnProcesses, ManyGroupsPlan, Usage, UsagePair } from '../../report/result/many-groups.ts';
import type { HostCluster } from './host-cluster.ts';
import type { HostPlan } from './host-requests.ts';
import { withCluster } from './host-cluster.ts';

/** The stages of `measureProcesses`, for the progress display. */
export const processStages = 5;

type Clusters = Readonly<Record<keyof UsagePair, HostCluster>>;

/**
 * Measures nodes against plain members, and fills in `result` step by step. The nodes with many groups run throughout. Each
 * other cluster runs only while it is needed, because many plain members use much CPU even when they are idle.
 */
export function measureProcesses(run: BenchRun, plan: ManyGroupsPlan, result: GroupsOnProcesses): Promise<void> {
  const { protocol, footprints } = result;
  const { progress } = run;
  const using = (kind: HostPlan['kind'], groups: number, use: (cluster: HostCluster) => Promise<void>): Promise<void> =>
    withCluster(run, { kind, protocol, groups, commandBytes: plan.commandBytes }, use);
  const stage = (text: string): void => {
    progress.done();
    progress.begin(`${protocol}: ${text}`);
  };
  progress.begin(`${protocol}: creating ${plan.groups} groups`);
  return using('nodes', plan.groups, async (many) => {
    await using('members', 1, (members) =>
      using('nodes', 1, async (nodes) => {
        stage('idle groups');
        await pause(plan.settleMs);
        for (let round = 0; round < plan.rounds; round++) {
          const [ofNodes, ofMembers] = await Promise.all([many.idle(plan.sliceMs), members.idle(plan.sliceMs)]);
          result.idle.push({ nodes: ofNodes, members: ofMembers });
        }
        footprints.manyGroups = await many.footprint();
        footprints.oneGroup = await nodes.footprint();
        footprints.oneMember = await members.footprint();
        stage('writes into one group');
        await loadInTurns(run, { ...plan, groups: 1 }, { nodes, members }, result.single);
      }),
    );
    stage(`writes into ${plan.busyGroups} groups`);
    await using('members', plan.busyGroups, async (members) => {
      footprints.manyMembers = await members.footprint();
      await loadInTurns(run, { ...plan, groups: plan.busyGroups }, { nodes: many, members }, result.busy);
    });
    stage('killing a node');
    await pause(plan.settleMs);
    result.kill = await many.kill();
    progress.done();
  });
}

function loadInTurns(run: BenchRun, plan: ManyGroupsPlan, { nodes, members }: Clusters, pairs: UsagePair[]): Promise<void> {
  const { groups, inFlight } = plan;
  const loadOf = (cluster: HostCluster) => (ms: number) => cluster.load({ groups, inFlight, ms });
  return alternate(run, plan, { nodes: loadOf(nodes), members: loadOf(members) }, pairs);
}

/** Warms up with each load, and then runs them in turns, in a new order in each round. */
export async function alternate<Name extends string>(
  { settings, children }: BenchRun,
  { sliceMs, rounds }: Pick<ManyGroupsPlan, 'sliceMs' | 'rounds'>,
  loads: Readonly<Record<Name, (ms: number) => Promise<Usage>>>,
  results: Readonly<Record<Name, Usage>>[],
): Promise<void> {
  const sides = (Object.keys(loads) as Name[]).map((name) => ({
    name,
    warmUp: () => loads[name](3 * sliceMs),
    measure: () => loads[name](sliceMs),
  }));
  await runRounds(sides, {
    children,
    random: seededRandom(settings.seed),
    rounds,
    onRound: (usages) => results.push(Object.fromEntries(usages) as Record<Name, Usage>),
  });
}
