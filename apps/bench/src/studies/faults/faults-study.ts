import { usageExit } from '../../cli/exit-codes.ts';
import { compareFlags, integer, list, studyFlags } from '../../cli/flag-tables.ts';
import { socketTransports } from '../../config/part-names.ts';
import { defaultRate, faultStudyFormat } from '../../report/result/fault-study.ts';
import type { FaultStudy } from '../../report/result/fault-study.ts';
import { Refusal } from '../virtual/study.ts';
import type { StudyRun, VirtualStudy } from '../virtual/study.ts';
import { faultCases, ownCases } from './fault-cases.ts';
import { withRealRuns } from './real/with-real-runs.ts';
import { localPlayground, runFaults } from './run-faults.ts';
import type { FaultExperiments } from './run-faults.ts';
import type { FaultCase } from './fault-cases.ts';
import { listProblems } from '../../cli/list-problems.ts';
import type { WorkloadDescription } from '../../config/describe-config.ts';
import { serviceOf, workloadNames } from '../../measure/workload/workload.ts';
import { distanceFlags, swept } from '../distance/distance-flags.ts';
import { readPoints } from '../distance/read-points.ts';

/** The settings for which the playground has a run. */
const faultLimits: Readonly<Record<'members' | 'election-timeout' | 'heartbeat-interval', { min: number; max: number }>> = {
  members: { min: 3, max: 7 },
  'election-timeout': { min: 50, max: 3000 },
  'heartbeat-interval': { min: 20, max: 1499 },
};

/** `quorate-bench faults`. */
export const faultsStudy: VirtualStudy<FaultStudy> = {
  format: faultStudyFormat,
  subcommand: {
    description: 'compares systems under partitions, loss, slow members and restarts, in virtual time',
    flags: [
      {
        name: 'faults',
        kind: 'list',
        default: Object.keys(faultCases).join(','),
        help: 'faults to run; by default also those of --config',
      },
      integer(
        'seeds',
        { default: 10, min: 1, max: 1000 },
        'runs of each system under each fault; the more comparisons, the more a verdict needs',
      ),
      { ...swept(integer('members', { default: 5, ...faultLimits.members }, 'members per cluster')), default: '3,5' },
      {
        name: 'workload',
        kind: 'text',
        default: '',
        placeholder: 'NAME',
        help: 'a workload of the store or of --config; by default the first of --config, or else small writes',
      },
      integer('rate', { default: defaultRate, min: 1, max: 5000 }, 'operations per second; the CPU time grows with them'),
      ...compareFlags.filter(({ name }) => ['keys', 'key-bytes'].includes(name)),
      integer('value-bytes', { default: 100, min: 0, max: 65_536 }, 'bytes per value'),
      ...distanceFlags.filter(({ name }) => ['round-trips', 'placement', 'leader'].includes(name)),
      integer('round-trip', { default: 2, min: 2, max: 400 }, 'round trip between two members, in milliseconds; an even number'),
      integer(
        'election-timeout',
        { default: 1000, ...faultLimits['election-timeout'] },
        'the silence of a leader that every system is set to tolerate, in milliseconds',
      ),
      { name: 'same-timers', kind: 'switch', default: 'false', help: 'give every system --election-timeout itself' },
      integer(
        'heartbeat-interval',
        { default: 100, ...faultLimits['heartbeat-interval'] },
        'heartbeat interval, in milliseconds; less than half of the election timeout',
      ),
      {
        name: 'playground',
        kind: 'text',
        default: localPlayground,
        placeholder: 'URL',
        help: 'the playground that the runs of the report link to',
      },
      list(
        'real',
        socketTransports,
        'also run the faults of links and slow members on real processes, over these transports',
        '',
      ),
      ...studyFlags,
    ],
    notes: [
      'The report has a heat map, and says where the systems differ, and why. The default run takes about eight minutes of CPU time.',
      'Ctrl-C reports the cells that are complete.',
      'Exit codes: 0 success, 1 a system is faulty, 64 usage, 65 invalid config, 70 internal error, 74 file error, 130 interrupted.',
      '',
      'Example: quorate-bench faults --html faults.html',
      'Example: quorate-bench faults --config bench.mjs --faults star,packet-loss --seeds 30',
      'Example: quorate-bench faults --faults star,needed-behind --real tcp,zeromq',
    ],
  },
  run: study,
};

async function study(run: StudyRun): Promise<FaultStudy> {
  const { values, given, systems, trials, config } = run;
  const own = ownCases(config?.faults);
  const cases = { ...faultCases, ...own };
  const names = [...(values.get('faults') as readonly string[]), ...(given.has('faults') ? [] : Object.keys(own))];
  refuseAny(listProblems(list('faults', Object.keys(cases), ''), names));
  const faults = names.map((name) => [name, cases[name] as FaultCase] as const);
  const clusters = clustersOf(run);
  const transports = given.has('real') ? (values.get('real') as readonly string[]) : [];
  const conflict = ['workload', 'round-trips'].find((flag) => transports.length > 0 && given.has(flag));
  if (conflict !== undefined)
    refuseAny([`E_FLAG_CONFLICT: --real runs small writes at one round trip. Leave out --${conflict} or --real.`]);
  if (transports.length > 0 && config?.workloads !== undefined)
    trials.leftOut.push({ what: 'the workloads of the config', why: '--real runs small writes.' });
  const load = loadOf(transports.length > 0 ? { ...run, config: undefined } : run);
  const settings = { ...settingsOf(run), ...(load && { workload: load.workload }) };
  const impossible = faults.filter(([, { minMembers = 0 }]) => clusters.every(({ members }) => members < minMembers));
  const needs = impossible.map(([name, { minMembers }]) => ({
    what: `fault ${name}`,
    why: `It needs ${minMembers} members or more.`,
  }));
  if (given.has('faults')) refuseAny(needs.map(({ what, why }) => `E_FLAG_CONFLICT: the ${what} cannot run. ${why}`));
  trials.leftOut.push(...needs);
  const predicted = await runFaults(trials, { systems, clusters, faults, load, settings });
  return transports.length === 0 ? predicted : withRealRuns(trials, predicted, { systems, faults, transports });
}

function refuseAny(problems: readonly string[]): void {
  if (problems.length > 0) throw new Refusal(problems.join('\n'), usageExit);
}

function clustersOf({ values, given }: StudyRun): FaultExperiments['clusters'] {
  // A single round trip is a setting of the playground, and needs no sites.
  const points = readPoints(values, new Set([...given].filter((flag) => flag !== 'round-trip' || given.has('round-trips'))));
  const { min, max } = faultLimits.members;
  if (points.some(({ members }) => members < min || members > max))
    refuseAny([`E_FLAG_RANGE: faults takes ${min} to ${max} members. List as many sites in --placement.`]);
  return points.map(({ members, distance }) => ({ members, distance }));
}

function loadOf({ values, given, config, trials }: StudyRun): FaultExperiments['load'] {
  const canRun = ({ workload, own }: WorkloadDescription): boolean => own !== undefined || serviceOf(workload) === 'kv';
  const listed = config?.workloads?.filter(canRun) ?? [];
  const all: WorkloadDescription[] = [...listed, ...workloadNames.map((workload) => ({ workload })).filter(canRun)];
  const name = given.has('workload') ? String(values.get('workload')) : listed[0]?.workload;
  if (name !== undefined)
    refuseAny(listProblems(list('workload', [...new Set(all.map(({ workload }) => workload))], ''), [name]));
  const chosen = all.find(({ workload }) => workload === name);
  const sized = ['keys', 'key-bytes', 'value-bytes'].find((flag) => given.has(flag));
  if (sized !== undefined && (chosen === undefined || chosen.own !== undefined))
    refuseAny([`E_FLAG_MISSING: --${sized} applies to a workload of the store. Give --workload put, or leave it out.`]);
  for (const other of given.has('workload') ? [] : (config?.workloads ?? [])) {
    const why = canRun(other)
      ? 'A study has one workload. Choose it with --workload.'
      : 'Its clients run only as real processes.';
    if (other !== chosen) trials.leftOut.push({ what: `workload ${other.workload}`, why });
  }
  const size = (flag: string): number => Number(values.get(flag));
  return chosen && { ...chosen, sizes: { keys: size('keys'), keyBytes: size('key-bytes'), valueBytes: size('value-bytes') } };
}

function settingsOf({ values, given }: StudyRun): FaultExperiments['settings'] {
  const number = (name: string): number => Number(values.get(name));
  const [electionTimeoutMs, heartbeatMs, delayMs] = [
    number('election-timeout'),
    number('heartbeat-interval'),
    number('round-trip') / 2,
  ];
  const playground = String(values.get('playground'));
  const problems = [
    heartbeatMs * 2 >= electionTimeoutMs &&
      'E_FLAG_RANGE: --heartbeat-interval must be less than half of --election-timeout. Lower it, or raise the election timeout.',
    !Number.isInteger(delayMs) &&
      'E_FLAG_VALUE: --round-trip must be even, because a link of the playground has whole milliseconds each way.',
    delayMs * 5 > electionTimeoutMs &&
      'E_FLAG_RANGE: --election-timeout must be at least 2.5 times --round-trip, or no election ends in time. Raise it.',
    !/^https?:\/\/[^\s#]+$/u.test(playground) &&
      `E_FLAG_VALUE: --playground must be an http or https URL without "#", such as ${localPlayground}.`,
  ].filter((problem) => problem !== false);
  refuseAny(problems);
  const cluster = {
    electionTimeoutMs,
    heartbeatMs,
    delayMs,
    rate: number('rate'),
    sameTimers: values.get('same-timers') === true,
  };
  const config = given.has('config') && { config: String(values.get('config')) };
  return { ...cluster, seed: number('seed'), seeds: number('seeds'), playground, ...config };
}
