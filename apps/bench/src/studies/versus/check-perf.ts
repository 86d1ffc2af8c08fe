import type { BenchRun } from '../../measure/bench-run.ts';
import { recordFailure } from '../../measure/record-failure.ts';
import { runRounds } from '../../measure/run-rounds.ts';
import type { Side } from '../../measure/run-rounds.ts';
import { pairedRatio } from '../../measure/statistics/paired-ratio.ts';
import { seededRandom } from '../../measure/statistics/random.ts';
import type { CheckPerf } from '../../report/result/check-perf.ts';
import type { Ratio } from '../../report/result/group.ts';
import { startEtcdCluster } from '../../systems/cluster/etcd-cluster.ts';
import { startQuorate } from '../../systems/cluster/quorate-cluster.ts';
import type { RunningCluster } from '../../systems/cluster/running-cluster.ts';
import { startEtcdctl } from '../../systems/processes/etcdctl.ts';
import { versusSystems } from './run-versus.ts';
import type { VersusOptions } from './run-versus.ts';

/** How long `etcdctl check perf` writes. */
const writesForSeconds = 60;

/** Runs `etcdctl check perf` on Quorate and etcd in alternation, and adds the results to the run. */
export async function runCheckPerf(run: BenchRun, options: VersusOptions & { readonly load: string }): Promise<void> {
  const { settings, progress, children, directory } = run;
  const { load } = options;
  const systems = versusSystems(options, settings.members);
  const starts = [
    { label: systems.etcd.label, start: () => startEtcdCluster({ size: settings.members, parent: directory }) },
    {
      label: systems.grpc.label,
      start: () => startQuorate({ system: systems.grpc, program: options.program, directory, timing: settings }),
    },
  ];
  progress.expect(2 * settings.repeats, writesForSeconds + 8);
  const sides = starts.map(({ label, start }): Side<unknown> => ({
    name: `etcdctl check perf --load=${load} on ${label}`,
    async open(own) {
      const cluster = await own(start);
      return {
        measure: async ({ round }) =>
          run.checkPerf.push({ system: label, load, round, ...(await checkOnce(run, cluster, load)) }),
      };
    },
    onFailure: (error, { round }) => recordFailure(run, `etcdctl check perf on ${label}, round ${round + 1}`, error),
  }));
  await runRounds(sides, {
    children,
    progress,
    random: seededRandom(settings.seed),
    rounds: settings.repeats,
    lifetime: 'measurement',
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
  const number = (pattern: RegExp): number | undefined => {
    const found = pattern.exec(output)?.[1];
    return found === undefined ? undefined : Number(found);
  };
  const putsPerSecond = number(/Throughput[^\d\n]*([\d.]+) writes\/s/u);
  if (putsPerSecond === undefined) throw new Error(`etcdctl check perf did not report a throughput: ${text.trim().slice(-500)}`);
  const seconds = (pattern: RegExp): number | undefined => {
    const found = number(pattern);
    return found === undefined ? undefined : found * 1000;
  };
  return {
    passed: /^PASS$/mu.test(output),
    putsPerSecond,
    slowestMs: seconds(/Slowest request took(?: too long:)? ([\d.]+)s/u),
    deviationMs: seconds(/Stddev(?: is| too high:) ([\d.]+)s/u),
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
