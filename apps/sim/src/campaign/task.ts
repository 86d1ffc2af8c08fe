import type { Recording, Scenario } from '@quorate/playground';
import type { FaultKind, InvariantName, Plan, SimulationResult, Violation } from '@quorate/simulator';
import type { CheckAnswer, CheckTask } from '../check/check-task.ts';
import type { CoverageCounts } from '../coverage.ts';
import type { BugDetectionReport } from '../injected-bugs/detect.ts';
import type { SubjectNames } from '../subject.ts';
import type { DrawnFaults } from './drawn-faults.ts';

/** One piece of work for a thread, as plain data. */
export type Task = SeedTask | InjectedBugTask | PlanTask | ScenarioTask | CheckTask;

/** Runs one seed and checks its result. */
export interface SeedTask extends SubjectNames {
  readonly kind: 'seed';
  readonly seed: number;
  readonly seconds: number;
  /** If true, the seed is run twice and the two runs are compared. */
  readonly twice: boolean;
  /** The directory for the traces of failures. */
  readonly traceDirectory: string;
}

/** Checks that the invariants detect an injected bug. */
export interface InjectedBugTask {
  readonly kind: 'injected-bug';
  readonly protocol: string;
  readonly plant: string;
}

/** Runs one plan, as a step of shrinking. */
export interface PlanTask extends SubjectNames {
  readonly kind: 'plan';
  readonly plan: Plan;
}

/** Runs a scenario of the playground on a protocol of a config. */
export interface ScenarioTask {
  readonly kind: 'scenario';
  readonly config: string;
  /** True if `config` is the path of a module of parts. */
  readonly isParts?: boolean;
  readonly protocol: string;
  readonly scenario: Scenario;
  readonly untilMs: number;
}

/** The result of a task. */
export type Answer = SeedAnswer | InjectedBugAnswer | PlanAnswer | ScenarioAnswer | CheckAnswer;

/** The result of one seed. Only totals and failures are kept. */
export interface SeedAnswer {
  readonly kind: 'seed';
  readonly seed: number;
  readonly ending: SimulationResult['ending'];
  readonly events: number;
  readonly virtualMs: number;
  readonly committed: number;
  readonly operations: number;
  readonly partitions: number;
  readonly unknownPartitions: number;
  readonly faults: Readonly<Record<FaultKind, number>>;
  /** Absent if the run has ended its thread. */
  readonly drawn?: DrawnFaults;
  readonly marks: CoverageCounts;
  /** How often the seed was run: 1 or 2. */
  readonly runs: number;
  readonly failures: readonly Failure[];
}

/** The result of the check with an injected bug. */
export interface InjectedBugAnswer {
  readonly kind: 'injected-bug';
  readonly report: BugDetectionReport;
}

/** The violations that a plan caused. */
export interface PlanAnswer {
  readonly kind: 'plan';
  readonly violations: readonly Violation[];
  /** The commands, the faults and the final state of a config's run that failed. */
  readonly description?: string;
}

/** What happened in a scenario, or why it could not run. */
export type ScenarioAnswer = { readonly kind: 'scenario' } & ({ readonly recording: Recording } | { readonly problem: string });

/** Runs tasks: in threads, or in the caller's own thread. */
export interface Executor {
  /** The number of tasks that may run at the same time. */
  readonly jobs: number;
  /** Resolves with undefined if the executor was closed before the task finished. */
  run(task: Task): Promise<Answer | undefined>;
  close(): Promise<void>;
}

/** An invariant that was violated in the run of a seed, with the facts that are needed to reproduce it. */
export interface Failure {
  readonly seed: number;
  /** The protocol of this seed, in the run of a config. */
  readonly protocol?: string;
  readonly invariant: InvariantName;
  readonly text: string;
  /** The virtual time of the violation. */
  readonly atMs: number;
  /** The path of the readable trace. */
  readonly trace?: string;
}

/** Creates the failure for a run that itself went wrong: it threw, killed its thread, or timed out. */
export function processFailure(seed: number, text: string): Failure {
  return { seed, invariant: 'process', text, atMs: 0 };
}
