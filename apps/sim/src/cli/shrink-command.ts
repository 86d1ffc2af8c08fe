import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Plan } from '@quorate/simulator';
import { shrinkPlan } from '@quorate/testing/seeds';
import type { Executor, PlanAnswer } from '../campaign/task.ts';
import { checkoutOf } from '../report/checkout.ts';
import { planCommandOf } from '../report/report.ts';
import { runName } from '../services.ts';
import { writePlanFile } from '../shrink/plan-file.ts';
import type { SubjectNames } from '../subject.ts';
import { chosenPlan } from './chosen-plan.ts';
import type { CommandInput, CommandIo } from './command-io.ts';

/** The executor for the runs, the maximum number of runs, and the path of the resulting plan file. */
export interface ShrinkContext {
  readonly executor: Executor;
  readonly io: CommandIo;
  readonly mostRuns: number;
  readonly out: string;
}

/**
 * `quorate-sim shrink`: finds a smaller plan that violates the same invariant. Returns the exit code: 1 if the plan violates an
 * invariant, and 0 if there is nothing to shrink.
 */
export async function shrinkCommand(
  { values, config }: CommandInput,
  executorFor: (jobs: number) => Executor,
  io: CommandIo,
): Promise<number> {
  const chosen = await chosenPlan(values, config);
  if ('problem' in chosen) {
    io.stderr(`${chosen.problem}\n`);
    return chosen.exit;
  }
  if (chosen.note !== undefined) io.stderr(`${chosen.note}\n`);
  const executor = executorFor(1);
  let interrupted = false;
  const removeHandler = io.onInterrupt(() => {
    interrupted = true;
    void executor.close();
  });
  try {
    const { names } = chosen.subject;
    const asked = String(values.get('out'));
    const name = `${runName(names.protocol, names.workload)}-seed-${chosen.plan.seed}.plan.json`;
    const out = asked === '' ? join(mkdtempSync(join(tmpdir(), 'quorate-sim-')), name) : asked;
    const shrunk = await shrinkFailure(names, chosen.plan, { executor, io, mostRuns: Number(values.get('shrink-runs')), out });
    if (shrunk?.text !== undefined) io.stderr(`${shrunk.text}\n`);
    if (shrunk !== undefined) io.stdout(`${JSON.stringify(shrunk.plan, undefined, 2)}\n`);
    if (interrupted) return 130;
    return shrunk === undefined ? 0 : 1;
  } finally {
    removeHandler();
    await executor.close();
  }
}

/**
 * Shrinks a failing plan and writes it to `out`. Resolves with that plan and, for a config, the description of its run; or with
 * undefined if the plan does not fail.
 */
export async function shrinkFailure(
  names: SubjectNames,
  plan: Plan,
  { executor, io, mostRuns, out }: ShrinkContext,
): Promise<{ readonly plan: Plan; readonly text: string | undefined } | undefined> {
  const answerTo = async (candidate: Plan): Promise<PlanAnswer> => {
    const answer = await executor.run({ kind: 'plan', ...names, plan: candidate });
    return answer?.kind === 'plan' ? answer : { kind: 'plan', violations: [] };
  };
  let smallest = await answerTo(plan);
  const [broken] = smallest.violations;
  if (broken === undefined) {
    io.stderr(`seed ${plan.seed} violates no invariant: there is nothing to shrink\n`);
    return undefined;
  }
  io.stderr(`shrinking ${broken.invariant} of seed ${plan.seed}: ${sizeOf(plan)}\n`);
  const result = await shrinkPlan(plan, {
    mostRuns,
    failedAtMs: broken.atMs,
    stillFails: async (candidate) => {
      const answer = await answerTo(candidate);
      const fails = answer.violations.some(({ invariant }) => invariant === broken.invariant);
      if (fails) smallest = answer;
      return fails;
    },
    onRun: (step) => {
      if (step.smaller) io.stderr(`  run ${step.runs}: ${step.what}; left: ${sizeOf(step.plan)}\n`);
    },
  });
  const { commit, dirty } = checkoutOf(fileURLToPath(new URL('.', import.meta.url)));
  writePlanFile(out, {
    protocol: names.protocol,
    workload: names.workload,
    commit: dirty ? `${commit} and changes` : commit,
    invariant: broken.invariant,
    text: broken.text.split('\n')[0] ?? '',
    plan: result.plan,
  });
  const how = result.minimal ? 'smallest' : 'smallest so far';
  io.stderr(`${how} after ${result.runs} runs: ${out}\n  ${planCommandOf(out, names.config)}\n`);
  const { description, violations } = smallest;
  return { plan: result.plan, text: description === undefined ? undefined : `${violations[0]?.text}\n${description}` };
}

function sizeOf({ calls, actions, voters, chaosMs }: Plan): string {
  return `${calls === undefined ? '' : `${calls.length} calls, `}${actions.length} faults, ${voters} voters, ${chaosMs} ms`;
}
