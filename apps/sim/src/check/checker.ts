import { shrinkPlan } from '@quorate/testing/seeds';
import type { Executor } from '../campaign/task.ts';
import type { CheckAnswer, CheckTask, CoreSource, Finding, Step, Survey } from './check-task.ts';
import type { Stage } from './stages.ts';

/** The maximum number of runs to spend on shrinking a failure of the simulator. */
const shrinkRuns = 200;

/** What one stage has done. */
export interface StageResult {
  readonly title: string;
  readonly steps: number;
  done: number;
  readonly counts: Record<string, number>;
}

/**
 * Runs the stages of `check` on a pool of threads.
 *
 * `stages.ts` lists the work. It is cut into steps, such as one case or one seed, which `perform-step.ts` performs in a thread. After a
 * failure no further step starts, and of those that have failed the earliest in the list counts, so the result does not depend on the number
 * of threads. A failing plan is then shrunk. Every finding names one exact run, which is repeated for its trace, and by `--repeat`.
 */
export class Checker {
  readonly notChecked: Set<string> = new Set();
  results: readonly StageResult[] = [];
  private readonly source: CoreSource;
  private readonly executor: Executor;

  constructor(source: CoreSource, executor: Executor) {
    this.source = source;
    this.executor = executor;
  }

  /** Performs one step. Resolves with undefined if the executor was closed. */
  async perform(step: Step, traces = false): Promise<CheckAnswer | undefined> {
    const ask = async (more: Partial<CheckTask>): Promise<CheckAnswer | undefined> => {
      const pulse = new Int32Array(new SharedArrayBuffer(4));
      const answer = await this.executor.run({ kind: 'check', source: this.source, step, traces, pulse, ...more });
      return answer?.kind === 'check' ? answer : undefined;
    };
    const first = await ask({});
    const answer = first?.hungAt === undefined ? first : await ask({ hangsAt: first.hungAt });
    for (const text of answer?.notChecked ?? []) this.notChecked.add(text);
    return answer;
  }

  /** Runs the stages until one fails. `progress` is called after each step. */
  async search(
    stages: readonly Stage[],
    survey: Survey,
    progress: () => void,
  ): Promise<(Finding & { stage: string }) | undefined> {
    const work = stages.map((stage, position) => {
      const steps = stepsOf(stage, position, survey);
      const result: StageResult = { title: stage.title, steps: steps.length, done: 0, counts: {} };
      return { steps, result };
    });
    this.results = work.map(({ result }) => result);
    const queue = work.flatMap(({ steps, result }) => steps.map((step) => ({ step, result }))).entries();
    const findings: (Finding & { stage: string; position: number })[] = [];
    const lane = async (): Promise<void> => {
      for (const [position, { step, result }] of queue) {
        const answer = findings.length === 0 ? await this.perform(step) : undefined;
        if (answer === undefined) return;
        const finding = answer.finding ?? (answer.problem && { property: 'The module loads every time.', text: answer.problem });
        if (finding) findings.push({ ...finding, stage: result.title, position });
        else result.done++;
        for (const [unit, count] of Object.entries(answer.counts ?? {})) result.counts[unit] = (result.counts[unit] ?? 0) + count;
        progress();
      }
    };
    await Promise.all(Array.from({ length: this.executor.jobs }, lane));
    return findings.toSorted((a, b) => a.position - b.position)[0];
  }

  /** Returns the same failure in the shortest run that can be found. `progress` gets the number of runs so far. */
  async shorten(finding: Finding, progress: (runs: number) => void): Promise<Finding> {
    const { run } = finding;
    // Each run that hangs costs seconds.
    if (run?.kind !== 'plan' || finding.hangs === true) return finding;
    let shortest = finding;
    await shrinkPlan(run.plan, {
      mostRuns: shrinkRuns,
      ...(finding.atMs !== undefined && { failedAtMs: finding.atMs }),
      stillFails: async (plan) => {
        const found = (await this.perform({ ...run, plan }))?.finding;
        const failsAlike = found?.property === finding.property;
        if (failsAlike) shortest = found;
        return failsAlike;
      },
      onRun: ({ runs }) => progress(runs),
    });
    return shortest;
  }
}

function stepsOf(stage: Stage, position: number, { cases }: Survey): readonly Step[] {
  switch (stage.kind) {
    case 'suite':
      return cases.filter((name) => stage.takes(name)).map((name) => ({ kind: 'case', name }));
    case 'codec':
      return [{ kind: 'codec' }];
    case 'aimed':
      return Array.from({ length: stage.seeds }, (_, i) => ({ kind: 'case', name: `aimed faults (seed ${i + 1})` }));
    case 'exploration':
      return stage.searches.map((options) => ({ kind: 'search', options }));
    default:
      return Array.from({ length: stage.seeds }, (_, i) => ({ kind: 'seed', stage: position, seed: stage.firstSeed + i }));
  }
}
