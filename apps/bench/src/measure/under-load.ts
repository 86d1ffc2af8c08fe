import type { RunSettings } from '../report/result/bench-result.ts';
import type { SystemUnderTest } from '../report/result/cell.ts';
import type { RunningCluster } from '../systems/cluster/running-cluster.ts';
import type { ChildProcesses, Own } from './child-processes.ts';
import type { ChildOptions } from './child/request-child.ts';
import { LoadGenerator } from './load/load-generator.ts';
import type { ConnectionPlan, LoadPlan, WarmUpReport } from './load/load-plan.ts';

/** A system, how to start it, and how its clients connect. */
export interface Contestant<Cluster extends RunningCluster = RunningCluster> {
  readonly system: SystemUnderTest;
  /** The prefix of its cells' ids. */
  readonly key: string;
  readonly start: () => Promise<Cluster>;
  /** Set if the load process runs a user's workload. */
  readonly loadGuard?: ChildOptions['guard'];
  readonly connection: (cluster: RunningCluster) => Promise<ConnectionPlan>;
}

/** A running cluster and its load process. */
export interface Stage<Cluster extends RunningCluster = RunningCluster> {
  readonly contestant: Contestant;
  readonly cluster: Cluster;
  readonly generator: LoadGenerator;
}

/** What the clients send, and when. */
export type Load = Pick<LoadPlan, 'workload' | 'own' | 'sizes' | 'loop'>;

/** Longer than an election, so that an operation that waits for one counts as slow, not as lost. */
const timeoutMs = 10_000;

/** Starts a cluster and a load process, runs `work` under the cluster's supervisor, and always stops both. */
export function underLoad<T, C extends RunningCluster>(
  children: ChildProcesses,
  contestant: Contestant<C>,
  work: (stage: Stage<C>) => Promise<T>,
): Promise<T> {
  return children.scope(async (own) => supervised(await openStage(contestant, own), work));
}

/** Starts a cluster and a load process. The cluster is ready only within {@link supervised}. */
export async function openStage<C extends RunningCluster>(contestant: Contestant<C>, own: Own): Promise<Stage<C>> {
  return {
    contestant,
    cluster: await own(contestant.start),
    generator: await own(() => new LoadGenerator(contestant.loadGuard)),
  };
}

/** Runs `work` under the cluster's supervisor, if it has one. */
export function supervised<T, S extends Stage>(stage: S, work: (stage: S) => Promise<T>): Promise<T> {
  return stage.cluster.supervisor?.during(() => work(stage)) ?? work(stage);
}

/** Starts a load and leaves it running after its warm-up. All systems get the same seed in a round. */
export async function warmUp(settings: RunSettings, stage: Stage, load: Load, round = 0): Promise<WarmUpReport> {
  const { workload, own, sizes, loop } = load;
  const connection = await stage.contestant.connection(stage.cluster);
  const terms = { warmUp: settings.warmUp, timeoutMs, seed: settings.seed + round };
  return stage.generator.ask('warmUp', { workload, ...(own && { own }), sizes, loop, connection, ...terms });
}
