import type { BenchResult } from '../result/bench-result.ts';
import type { Cell, OperationCounts } from '../result/cell.ts';
import type { Warning } from '../result/warning.ts';
import type { Check, Section } from '../document.ts';
import { capital, counted, percentage, plain } from '../format.ts';
import { systemNames } from '../systems.ts';
import type { CpuShares } from '../../measure/cpu-shares.ts';

/** Builds the caveats section, which lists every check with the failed ones first. */
export function caveatsSection(checks: readonly Check[]): Section {
  const order = ['doubt', 'unknown', 'fine'] as const;
  const items = order.flatMap((state) => checks.filter((check) => check.state === state));
  return { id: 'doubts', heading: 'Caveats', brief: true, blocks: [{ kind: 'checks', items }] };
}

/** Checks a result's figures and warnings for reasons to distrust it. */
export function checksOf(result: BenchResult): readonly Check[] {
  const checks = [...measurementChecks(result), ...environmentChecks(result)];
  const reported = new Set<Warning['code']>(checks.flatMap(({ codes }) => codes));
  const others = result.warnings.filter(({ code }) => !reported.has(code));
  return [
    ...checks.map(({ check }) => check),
    ...others.map(({ code, text }): Check => ({
      state: 'doubt',
      name: capital(code.replaceAll('-', ' ')),
      text: sentence(text),
    })),
  ];
}

interface Coded {
  readonly check: Check;
  /** The warning codes that this check already reports. */
  readonly codes: readonly Warning['code'][];
}

function measurementChecks(result: BenchResult): readonly Coded[] {
  const { cells } = result;
  if (cells.length === 0) return [];
  const repeats = cells.flatMap((cell) => cell.repeats);
  const disturbed = repeats.filter(({ disturbance }) => disturbance.reasons.length > 0).length;
  const few = cells.filter((cell) => new Set(cell.repeats.map(({ round, start = round }) => start)).size < fewRepeats).length;
  return [
    cpuShare(result, 'stealShare', ['Steal time', 'The hypervisor took', 'steal time']),
    cpuShare(result, 'foreignCpuShare', ['Other processes', 'Other processes used', 'the CPU use of other processes']),
    coded(
      result,
      ['disturbed'],
      'Disturbed repeats',
      disturbed > 0,
      disturbed > 0
        ? `${disturbed} of ${repeats.length} repeats were disturbed.`
        : 'No repeat was disturbed: probes before and after agree.',
    ),
    coded(
      result,
      ['not-steady'],
      'Steady state',
      repeats.some(({ steady }) => !steady),
      `${repeats.filter(({ steady }) => !steady).length} of ${repeats.length} repeats were measured before throughput was steady.`,
    ),
    saturation(result),
    coded(
      result,
      ['no-confidence'],
      'Few repeats',
      few > 0,
      few > 0
        ? `${few} of ${counted(cells.length, 'case')} had fewer than ${fewRepeats} starts, so their figures are uncertain and miss rare events.`
        : `Every case was measured ${fewRepeats} times or more.`,
    ),
    lostOperations(result),
    coded(result, ['rate-missed'], 'Offered load', false, 'Every open loop kept its rate.'),
    coded(
      result,
      ['durability'],
      'Durability',
      false,
      'Systems that sync before they respond are compared only with each other.',
    ),
  ];
}

const fewRepeats = 10;

function coded(result: BenchResult, codes: readonly Warning['code'][], name: string, isDoubt: boolean, text: string): Coded {
  const warnings = result.warnings.filter(({ code }) => codes.includes(code));
  const all = [...new Set(warnings.map((warning) => sentence(`${subject(result, warning.cell)}${warning.text}`)))];
  const reported =
    all.length > maxListed ? [...all.slice(0, maxListed), `There are ${all.length - maxListed} more such warnings.`] : all;
  const state = isDoubt || warnings.length > 0 ? 'doubt' : 'fine';
  const first = !isDoubt && warnings.length > 0 ? [] : [text];
  return { check: { state, name, text: [...first, ...reported].join(' ') }, codes };
}

/** The most warnings to spell out per check. A short run has the same warning for every cell. */
const maxListed = 3;

/** Returns a prefix that names the cell or failover a warning is about, or an empty string if it is about the whole run. */
function subject(result: BenchResult, id: string | undefined): string {
  const name = systemNames(result);
  const cell = result.cells.find((one) => one.id === id);
  if (cell !== undefined) return `${name(cell.system)}, ${cell.workload.name}, ${cell.loop.kind} loop: `;
  const failover = [...result.failovers, ...(result.pauses ?? [])].find((one) => one.id === id);
  return failover === undefined ? '' : `Failover of ${name(failover.system)}: `;
}

/** Checks the highest share of the CPU that something else took during a repeat. */
function cpuShare(result: BenchResult, field: keyof CpuShares, [name, took, what]: readonly [string, string, string]): Coded {
  const known = result.cells.flatMap(({ repeats }) => repeats.flatMap(({ disturbance }) => disturbance[field] ?? []));
  if (known.length === 0)
    return { check: { state: 'unknown', name, text: `The operating system does not report ${what}.` }, codes: [] };
  const [share, limit] = [Math.max(...known), result.settings.limits[field]];
  const text = `${took} up to ${percentage(share)} of the CPU during a repeat (limit ${percentage(limit)}).`;
  return coded(result, [], name, share > limit, text);
}

/** Checks whether the load generator was saturated, in which case it limited the throughput. */
function saturation(result: BenchResult): Coded {
  const busy = result.cells.flatMap((cell) => {
    const share = loadShare(cell);
    return share === undefined ? [] : [{ cell, share }];
  });
  const [most] = busy.toSorted((a, b) => b.share - a.share);
  if (most === undefined) return coded(result, ['load-generator'], 'Load generator', false, 'Its CPU time was not measured.');
  const text = `It used up to ${percentage(most.share)} of one core (${systemNames(result)(most.cell.system)}, ${most.cell.workload.name}).`;
  const tail = most.share > busyCore ? ' It may have been the bottleneck instead of the members.' : '';
  return coded(result, ['load-generator'], 'Load generator', most.share > busyCore, text + tail);
}

const busyCore = 0.8;

function loadShare({ cost, operationsPerSecond }: Cell): number | undefined {
  const load = cost?.cpuSeconds.filter(({ role }) => role === 'load') ?? [];
  if (load.length === 0) return undefined;
  return Math.max(...load.map(({ seconds }) => seconds)) * operationsPerSecond.median;
}

function lostOperations(result: BenchResult): Coded {
  const { limits } = result.settings;
  const counts = result.cells.flatMap((cell) => cell.repeats.map((repeat) => repeat.counts));
  const sum = (what: keyof OperationCounts): number => counts.reduce((total, one) => total + one[what], 0);
  const share = (sum('failed') + sum('unknown')) / Math.max(1, sum('intended'));
  const text = `${counted(sum('failed'), 'operation was', 'operations were')} refused, and ${counted(sum('unknown'), 'operation')} had an unknown outcome (${percentage(share)} together).`;
  return coded(result, ['lost-operations'], 'Lost operations', share > limits.lostShare, text);
}

function environmentChecks(result: BenchResult): readonly Coded[] {
  const { machine, hosts, settings, warnings } = result;
  const reported = new Set(warnings.filter(({ code }) => code === 'machine').map(({ text }) => sentence(text)));
  const check = { state: 'doubt', name: 'Machine', text: [...reported].join(' ') } as const;
  return [
    ...(hosts?.flatMap((host) => machineChecks(host.machine, 1, ` (${host.name})`)) ??
      machineChecks(machine, settings.members + 1, '')),
    ...(reported.size > 0 ? [{ check, codes: ['machine' as const] }] : []),
  ];
}

function machineChecks(machine: BenchResult['machine'], processes: number, suffix: string): readonly Coded[] {
  const check = (name: string, state: Check['state'], text: string): Coded => ({
    check: { state, name: name + suffix, text },
    codes: [],
  });
  const isShared = machine.cores < processes;
  return [
    check(
      'Shared cores',
      isShared ? 'doubt' : 'fine',
      isShared
        ? `At least ${processes} processes shared ${counted(machine.cores, 'core')}, so members and load generator competed for CPU. Members on separate machines would not.`
        : `${counted(machine.cores, 'core')} for ${counted(processes, 'process', 'processes')}.`,
    ),
    check(
      'Virtual machine',
      machine.virtual === undefined ? 'unknown' : machine.virtual ? 'doubt' : 'fine',
      machine.virtual === undefined
        ? 'The operating system does not report whether it runs under a hypervisor.'
        : machine.virtual
          ? 'The hypervisor may acknowledge a sync without writing to a disk, so syncs can be faster than on physical hardware.'
          : 'No hypervisor was detected.',
    ),
    check(
      'CPU frequency',
      machine.cpuGovernor === undefined ? 'unknown' : machine.cpuGovernor === 'performance' ? 'fine' : 'doubt',
      machine.cpuGovernor === undefined
        ? 'The operating system does not report its frequency governor.'
        : `Governor: ${machine.cpuGovernor}.`,
    ),
    check(
      'Load before the run',
      machine.loadAverage > machine.cores / 4 ? 'doubt' : 'fine',
      `The one-minute load average was ${plain(machine.loadAverage)} on ${counted(machine.cores, 'core')}.`,
    ),
  ];
}

function sentence(text: string): string {
  return /[.!?]$/.test(text) ? text : `${text}.`;
}
