import type { BenchRun } from '../../measure/bench-run.ts';
import { attemptStep } from '../../measure/record-failure.ts';
import { pairedRatio } from '../../measure/statistics/paired-ratio.ts';
import { seededRandom } from '../../measure/statistics/random.ts';
import type { CheckPerf } from '../../report/result/check-perf.ts';
import type { Ratio } from '../../report/result/group.ts';
import type { RunningCluster } from '../../systems/cluster/running-cluster.ts';
import { startEtcdctl } from '../../systems/processes/etcdctl.ts';
import { versusServers } from './run-versus.ts';
import type { VersusOptions } from './run-versus.ts';
import { shuffled } from '../../measure/shuffle.ts';

/** How long `etcdctl check perf` writes. */
const writesForSeconds = 60;

/** Runs `etcdctl check perf` on Quorate and etcd in alternation, and adds the results to the run. */
export async function runCheckPerf(run: BenchRun, options: VersusOptions & { readonly load: string }): Promise<void> {
  const { settings, progress, children } = run;
  const { load } = options;
  const { etcd, grpc } = versusServers(run, options);
  progress.expect(2 * settings.repeats, writesForSeconds + 8);
  const random = seededRandom(settings.seed);
  for (let round = 0; round < settings.repeats; round++)
    for (const { system, start } of shuffled([etcd, grpc], random))
      await attemptStep(run, `etcdctl check perf on ${system.label}, round ${round + 1}`, async () => {
        const found = await children.using(start, (cluster) => checkOnce(run, cluster, load));
        run.checkPerf.push({ system: system.label, load, round, ...found });
      });
}

async function checkOnce(
  { children }: BenchRun,
  cluster: RunningCluster,
  load: string,
): Promise<Omit<CheckPerf, 'system' | 'load' | 'round'>> {
  const cpu = async (): Promise<number> => (await cluster.counters()).reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0);
  const before = await cpu();
  const { stdout, stderr } = await children.using(
    () => startEtcdctl(['check', 'perf', `--load=${load}`], { endpoints: cluster.endpoints }),
    ({ result }) => result,
  );
  return readCheckPerf(`${stdout}\n${stderr}`, (await cpu()) - before);
}

/** Parses the output of `etcdctl check perf`. Throws if it contains no throughput. */
export function readCheckPerf(text: string, memberCpuSeconds: number): Omit<CheckPerf, 'system' | 'load' | 'round'> {
  // etcdctl prints its summary directly after the progress bar, on the same line. The last line is PASS or FAIL.
  const output = /(?:(?:PASS|FAIL): )?Throughput[^]*/u.exec(text)?.[0].trim() ?? '';
  const number = (pattern: RegExp, factor = 1): number | undefined => {
    const found = pattern.exec(output)?.[1];
    return found === undefined ? undefined : Number(found) * factor;
  };
  const putsPerSecond = number(/Throughput[^\d\n]*([\d.]+) writes\/s/u);
  if (putsPerSecond === undefined) throw new Error(`etcdctl check perf did not report a throughput: ${text.trim().slice(-500)}`);
  return {
    passed: /^PASS$/mu.test(output),
    putsPerSecond,
    slowestMs: number(/Slowest request took(?: too long:)? ([\d.]+)s/u, 1000),
    deviationMs: number(/Stddev(?: is| too high:) ([\d.]+)s/u, 1000),
    memberCpuSecondsPerPut: memberCpuSeconds / (putsPerSecond * writesForSeconds),
    output,
  };
}

const figures = {
  operationsPerSecond: ({ putsPerSecond }: CheckPerf) => putsPerSecond,
  memberCpuSeconds: ({ memberCpuSecondsPerPut }: CheckPerf) => memberCpuSecondsPerPut,
} as const;

/** Divides each other system's figures by those of the first system, over the rounds that both completed. */
export function checkPerfRatios(runs: readonly CheckPerf[]): readonly Ratio[] {
  const [first, ...others] = new Set(runs.map(({ system }) => system));
  if (first === undefined) return [];
  return others.flatMap((other) =>
    (['operationsPerSecond', 'memberCpuSeconds'] as const).flatMap((metric) => {
      const figure = figures[metric];
      const pairs = runs.flatMap((run) => {
        const beside = runs.find(({ system, round }) => system === first && round === run.round);
        return run.system !== other || beside === undefined ? [] : [{ of: figure(run), to: figure(beside) }];
      });
      if (pairs.length === 0) return [];
      return [pairedRatio({ metric, of: other, to: first }, pairs, true)];
    }),
  );
}
