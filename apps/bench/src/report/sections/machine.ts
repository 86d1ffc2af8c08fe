import type { BenchResult } from '../result/bench-result.ts';
import type { CheckPerf } from '../result/check-perf.ts';
import type { Ratio } from '../result/group.ts';
import type { NotMeasured } from '../result/warning.ts';
import type { Section, Statement } from '../document.ts';
import { columns } from '../document.ts';
import { byteSize, counted, duration, exactMs, figure, percentage, plain, rate, whole } from '../format.ts';
import { minRounds } from '../../measure/statistics/paired-ratio.ts';
import { boundsColumn } from './bounds.ts';
import { sweptValues } from './distance-sweeps.ts';

/** Builds the section that lists the machine and the settings. */
export function machineSection(result: BenchResult): Section {
  const { machine, settings } = result;
  const { warmUp, limits, slices = 1 } = settings;
  const orUnreported = (value: string | undefined): string => value ?? 'not reported';
  const items = [
    { name: 'CPU', value: `${machine.cpuModel}, ${whole(machine.cores)} cores for this run` },
    { name: 'memory', value: byteSize(machine.memoryBytes) },
    { name: 'system', value: machine.system },
    { name: 'Node', value: machine.node },
    { name: 'file system', value: orUnreported(machine.fileSystem) },
    { name: 'CPU governor', value: orUnreported(machine.cpuGovernor) },
    { name: 'command', value: ['quorate-bench', ...result.commandLine].join(' ') },
    { name: 'version', value: result.version },
    { name: 'started', value: result.startedAt },
    { name: 'took', value: `${figure(result.seconds)} s` },
    { name: 'members', value: `${[...new Set([settings.members, ...sweptValues(result).members])].join(', ')} per cluster` },
    {
      name: 'repeats',
      value: `${counted(settings.repeats, 'round')} of ${plain(settings.measureSeconds)} s${slices > 1 ? ` in ${slices} slices` : ''}, systems in random order`,
    },
    {
      name: 'warm-up',
      value: `until ${warmUp.windows} windows of ${plain(warmUp.windowSeconds)} s differ by less than ${percentage(warmUp.slopeLimit)}, at most ${plain(warmUp.mostSeconds)} s`,
    },
    {
      name: 'timers',
      value: `election timeout ${exactMs(settings.electionTimeoutMs)}, heartbeat ${exactMs(settings.heartbeatMs)}`,
    },
    { name: 'seed', value: String(settings.seed) },
    {
      name: 'disturbed above',
      value: `${percentage(limits.foreignCpuShare)} of foreign CPU, ${percentage(limits.stealShare)} of steal time, probes ${plain(limits.probeRatio)} times apart`,
    },
  ];
  const heading = result.hosts === undefined ? 'Machine and settings' : 'Load generator and settings';
  return { id: 'machine', heading, brief: false, blocks: [{ kind: 'facts', items }] };
}

/** The id of the section that lists what was not measured. */
export const missingId = 'missing';

/** Section that lists what the run did not measure, and why. */
export function missingSection(missing: readonly NotMeasured[]): Section | undefined {
  if (missing.length === 0) return undefined;
  const items = missing.map(({ what, why }) => ({ text: `${what}:`, confidence: why }));
  return {
    id: missingId,
    heading: 'What was not measured',
    brief: true,
    blocks: [{ kind: 'statements', items }],
  };
}

/** Builds the section with the results of `etcdctl check perf`. */
export function checkPerfSection(runs: readonly CheckPerf[], ratios: readonly Ratio[]): Section | undefined {
  if (runs.length === 0) return undefined;
  const rows = runs.map((run) => ({
    cells: [
      run.system,
      run.load,
      whole(run.round + 1),
      run.passed ? 'passed' : 'failed',
      rate(run.putsPerSecond),
      duration(run.slowestMs ?? Number.NaN),
      duration(run.deviationMs ?? Number.NaN),
      duration(run.memberCpuSecondsPerPut * 1000),
    ],
    unranked: !run.passed,
  }));
  const names = columns('system', 'load', '>round', 'result', '>puts', '>slowest', '>deviation', '>CPU per put');
  return {
    id: 'check-perf',
    heading: 'etcdctl check perf',
    brief: true,
    blocks: [
      { kind: 'table', caption: 'As reported by etcdctl', columns: names, rows },
      ...(ratios.length === 0 ? [] : [{ kind: 'statements', items: ratios.map(ratioStatement) } as const]),
    ],
  };
}

const ratioTexts: Readonly<Record<string, string>> = {
  operationsPerSecond: 'puts per second',
  memberCpuSeconds: 'members’ CPU per put',
};

function ratioStatement({ metric, of, to, median, low, high, pairs }: Ratio): Statement {
  return {
    text: `${of} has ${median.toFixed(2)} × the ${ratioTexts[metric] ?? metric} of ${to}.`,
    confidence: `${boundsColumn([pairs >= minRounds]).name} ${low.toFixed(2)} to ${high.toFixed(2)}, ${counted(pairs, 'round')}`,
  };
}

/** Returns a sentence if other programs kept the machine busy. */
export function busyText({ loadAverage, cores }: BenchResult['machine']): readonly string[] {
  const text = `The machine was busy before the run, with a load average of ${plain(loadAverage, 1)} on ${counted(cores, 'core')}.`;
  return loadAverage > cores / 2 ? [text] : [];
}
