import { invariantDescriptions } from '@quorate/simulator';
import type { FaultKind } from '@quorate/simulator';
import type { DrawnFaults } from '../campaign/drawn-faults.ts';
import { seedsOfShard, wholeRun } from '../campaign/shard.ts';
import type { Shard } from '../campaign/shard.ts';
import type { Failure } from '../campaign/task.ts';
import type { Totals } from '../campaign/totals.ts';
import { marksOf } from '../coverage.ts';
import type { CoverageCounts, CoveragePoint } from '../coverage.ts';
import { engineMarksOf } from '../engines/engine-marks.ts';
import type { BugDetectionReport } from '../injected-bugs/detect.ts';
import { lifecycleNames } from '../lifecycle/lifecycle-plan.ts';
import { baseWorkload } from '../workloads/base-workload.ts';
import { runsOnNodes } from '../workloads/base-workload.ts';
import { kvUnderTest } from '../services.ts';
import type { SubjectNames } from '../subject.ts';
import type { Checkout } from './checkout.ts';

/** Faults that no plan contains. A clean report says nothing about them. */
export const restrictions: readonly string[] = [
  'bit rot in the last batch of a journal: recovery could not tell it from a torn write',
  'a torn batch whose end marker survives: recovery could not tell it from corruption',
  'corrupt disks on a majority: corrupt entries are not repaired from other members, so a member with a corrupt disk stays down',
  'retries of commands without a session: only sessions guarantee that a retried command is applied once',
];

/** These replace the restriction on sessions for the workloads on nodes. */
const nodeRestrictions: readonly string[] = [
  'forcing a new directory after it has lost its majority: such a run counts as halted',
  'overload, leader tasks, lease reads and links that are not ordered',
];

const shardRestrictions: readonly string[] = [
  'a partition that has lost its majority for good: such a run counts as halted',
  'stale data directories, quotas, splits by load, new versions of a record function (except in shards-heavy), and dropping a space by force',
];

const lifecycleRestrictions: readonly string[] = [
  ...restrictions.slice(0, 2),
  'stale copies that no reachable member can notice: a run has at most one, and all members have seen its successor',
  'forcing a new cluster or salvaging after a majority is lost for good: such a run counts as halted',
];

/**
 * A run fails if more than this fraction of its history checks is inconclusive, because an inconclusive check must not count as a
 * pass.
 */
export const unknownShare = 0.005;

/** The result of shrinking a failure. */
export interface ShrunkFailure {
  /** The path of the smallest failing plan that was found. */
  readonly plan: string;
  /** For a config: that plan's violation, commands and faults. */
  readonly shrunk?: string;
}

/** A shard, with those settings of the whole run that the report does not have elsewhere. */
export interface ReportedShard extends Shard {
  readonly seeds: number;
  readonly version: string;
  readonly replayTwice: boolean;
  readonly keepGoing: boolean;
  readonly configChecksum?: string;
}

/** A failure with the facts that the report adds. */
export interface ReportedFailure extends Failure, Partial<ShrunkFailure> {
  /** The description of the violated invariant. */
  readonly claim: string;
  readonly commit: string;
  /** The command that reproduces the failure. */
  readonly reproduce: string;
}

/** The settings of a run, and the time that it took. */
export interface RunFacts extends SubjectNames {
  readonly shard?: ReportedShard;
  /** What the protocols of a config leave out. */
  readonly leftOut?: readonly string[] | undefined;
  /** The coverage points of a config. Default: those of the protocol and the workload. */
  readonly marks?: readonly CoveragePoint[] | undefined;
  readonly checkout: Checkout;
  readonly firstSeed: number;
  readonly seeds: number;
  readonly seconds: number;
  readonly jobs: number;
  readonly cpuSeconds: number;
  readonly wallSeconds: number;
  readonly interrupted: boolean;
  /** The result of the check with the injected bug, or undefined if the run was interrupted first or has a config. */
  readonly plant: BugDetectionReport | undefined;
  readonly traceDirectory: string;
  /** The shrunk failures, by seed. */
  readonly plans: ReadonlyMap<number, ShrunkFailure>;
}

/** The results of a run, as plain data. */
export interface Report extends SubjectNames {
  /**
   * `void` means that the injected bug was not detected or that no command of a config was applied, and `unknown` that too many
   * history checks were inconclusive.
   */
  readonly verdict: 'clean' | 'violations' | 'void' | 'unknown' | 'interrupted';
  readonly shard?: ReportedShard;
  readonly commit: string;
  readonly dirty: boolean;
  readonly seeds: {
    readonly first: number;
    readonly asked: number;
    readonly done: number;
    readonly twice: number;
    readonly failed: number;
  };
  readonly endings: { readonly live: number; readonly halted: number };
  readonly secondsPerSeed: number;
  readonly speed: {
    readonly jobs: number;
    readonly simulatedSeconds: number;
    readonly cpuSeconds: number;
    readonly wallSeconds: number;
    readonly simulatedSecondsPerCpuSecond: number;
    readonly events: number;
    readonly eventsPerCpuSecond: number;
    readonly microsecondsPerEvent: number;
  };
  readonly operations: number;
  readonly committed: number;
  readonly histories: { readonly judged: number; readonly unknown: number; readonly unknownAllowed: number };
  readonly drawn: DrawnFaults;
  /** The faults that took effect. */
  readonly faults: Readonly<Record<FaultKind, number>>;
  readonly marks: Readonly<Partial<CoverageCounts>>;
  readonly marksNeverReached: readonly CoveragePoint[];
  readonly plant: BugDetectionReport | undefined;
  readonly failures: readonly ReportedFailure[];
  readonly restrictions: readonly string[];
  readonly traceDirectory: string;
}

/** Builds the report of a run. */
export function reportOf(totals: Totals, facts: RunFacts): Report {
  const { protocol, workload, checkout, firstSeed, seeds, seconds, jobs, cpuSeconds, wallSeconds, plant, plans, traceDirectory } =
    facts;
  const { events } = totals;
  const { config, shard, quiesce } = facts;
  const onDisk = totals.marks['checkpoint committed'] > 0 ? engineMarksOf(workload) : [];
  const own = [...new Set([...(facts.marks ?? marksOf(protocol, workload, quiesce)), ...onDisk])];
  const simulatedSeconds = totals.simulatedMs / 1000;
  const report = {
    protocol,
    workload,
    ...(config !== undefined && { config }),
    ...(quiesce === true && { quiesce }),
    ...(shard && { shard }),
    commit: checkout.commit,
    dirty: checkout.dirty,
    seeds: {
      first: firstSeed,
      asked: seedsOfShard(seeds, shard ?? wholeRun),
      done: totals.seeds,
      twice: totals.seedsTwice,
      failed: totals.failedSeeds,
    },
    endings: { live: totals.live, halted: totals.halted },
    secondsPerSeed: seconds,
    speed: {
      jobs,
      simulatedSeconds,
      cpuSeconds,
      wallSeconds,
      simulatedSecondsPerCpuSecond: ratio(simulatedSeconds, cpuSeconds),
      events,
      eventsPerCpuSecond: ratio(events, cpuSeconds),
      microsecondsPerEvent: ratio(cpuSeconds * 1e6, events),
    },
    operations: totals.operations,
    committed: totals.committed,
    histories: {
      judged: totals.partitions,
      unknown: totals.unknownPartitions,
      unknownAllowed: Math.floor(totals.partitions * unknownShare),
    },
    // Threads and shards finish in any order, which must not show in the report.
    drawn: Object.fromEntries(Object.entries(totals.drawn).toSorted(([a], [b]) => (a < b ? -1 : 1))),
    faults: totals.faults,
    marks: Object.fromEntries(own.map((mark) => [mark, totals.marks[mark]])),
    marksNeverReached: own.filter((mark) => totals.marks[mark] === 0),
    plant,
    failures: totals.failures.map((failure) => reported(failure, facts, plans.get(failure.seed))),
    restrictions: restrictionsOf(facts),
    traceDirectory,
  };
  return { verdict: verdictOf(totals, facts, report.histories), ...report };
}

function restrictionsOf({ config, workload, leftOut = [] }: RunFacts): readonly string[] {
  if (config !== undefined) return [...new Set([...restrictions, ...leftOut])];
  if (lifecycleNames.includes(workload)) return lifecycleRestrictions;
  if (!runsOnNodes(workload)) return restrictions;
  const own = baseWorkload(workload) === 'shards' ? shardRestrictions : [];
  return [...restrictions.slice(0, -1), ...nodeRestrictions, ...own];
}

/** Returns the exit code: 0 for a clean run, 130 for an interrupted one, and 1 otherwise. */
export function exitCodeOf({ verdict }: Pick<Report, 'verdict'>): number {
  if (verdict === 'clean') return 0;
  return verdict === 'interrupted' ? 130 : 1;
}

function verdictOf(totals: Totals, { interrupted, plant, config }: RunFacts, histories: Report['histories']): Report['verdict'] {
  if (interrupted) return 'interrupted';
  if (config === undefined && plant?.found === undefined) return 'void';
  if (totals.failedSeeds > 0) return 'violations';
  if (config !== undefined && totals.seeds > 0 && totals.operations === 0) return 'void';
  return histories.unknown > histories.unknownAllowed ? 'unknown' : 'clean';
}

function reported(failure: Failure, facts: RunFacts, shrunk: ShrunkFailure | undefined): ReportedFailure {
  const { checkout, config, workload, seconds } = facts;
  const protocol = shellWord(failure.protocol ?? facts.protocol);
  const service = config !== undefined || workload === kvUnderTest.name ? '' : ` --workload ${workload}`;
  const quiesce = facts.quiesce === true ? ' --quiesce' : '';
  const reproduce = `${replayCommandOf(config)} --protocol ${protocol}${service}${quiesce} --seed ${failure.seed} --seconds ${seconds}`;
  return { ...failure, claim: invariantDescriptions[failure.invariant], commit: checkout.commit, reproduce, ...shrunk };
}

/** Returns the command line that replays the plan in a file. */
export function planCommandOf(path: string, config: string | undefined): string {
  return `${replayCommandOf(config)} --plan ${shellWord(path)}`;
}

/** Returns the command line that shows in a browser what a `replay` command line runs. */
export function viewCommandOf(replayCommand: string): string {
  return replayCommand.replace('quorate-sim replay', 'quorate-sim view');
}

function replayCommandOf(config: string | undefined): string {
  return `npx quorate-sim replay${config === undefined ? '' : ` --config ${shellWord(config)}`}`;
}

/** Quotes a word for a shell, if that is needed. */
export function shellWord(text: string): string {
  return /^[\w@+=:,./-]+$/u.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

function ratio(a: number, b: number): number {
  return b > 0 ? a / b : 0;
}
