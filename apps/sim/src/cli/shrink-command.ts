import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { invariant } from '@quorate/interface';
import type { FlagValue } from '@quorate/server/service';
import type { Plan, Violation } from '@quorate/simulator';
import { shrinkPlan } from '@quorate/testing/seeds';
import type { Executor } from '../campaign/task.ts';
import { protocolNamed } from '../protocols.ts';
import { checkoutOf } from '../report/checkout.ts';
import { planOf } from '../run-seed.ts';
import { runName } from '../services.ts';
import { writePlanFile } from '../shrink/plan-file.ts';
import { chosenPlan } from './chosen-plan.ts';
import type { CommandIo } from './command-io.ts';

/** The names of the protocol and the service of a run. */
interface Subject {
  readonly protocol: string;
  readonly workload: string;
}

/** Where and for how long to shrink: the executor, the maximum number of runs, and the path of the resulting plan file. */
/** The executor for the runs, the maximum number of runs, and the path of the resulting plan file. */
interface ShrinkContext {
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
  values: ReadonlyMap<string, FlagValue>,
  executorFor: (jobs: number) => Executor,
  io: CommandIo,
): Promise<number> {
  const chosen = chosenPlan(values);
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
    const asked = String(values.get('out'));
    const out =
      asked === ''
        ? join(
            mkdtempSync(join(tmpdir(), 'quorate-sim-')),
            `${runName(chosen.protocol.name, chosen.service.name)}-seed-${chosen.plan.seed}.plan.json`,
          )
        : asked;
    const shrunk = await shrinkOne({ protocol: chosen.protocol.name, workload: chosen.service.name }, chosen.plan, {
      executor,
      io,
      mostRuns: Number(values.get('shrink-runs')),
      out,
    });
    if (shrunk !== undefined) io.stdout(`${JSON.stringify(shrunk, undefined, 2)}\n`);
    if (interrupted) return 130;
    return shrunk === undefined ? 0 : 1;
  } finally {
    removeHandler();
    await executor.close();
  }
}

/** Shrinks the failure of a seed. Resolves with true if a plan was written. */
export async function shrinkFailure(
  { protocol, workload, seed, seconds }: Subject & { readonly seed: number; readonly seconds: number },
  context: ShrinkContext,
): Promise<boolean> {
  const known = protocolNamed(protocol);
  invariant(known !== undefined, 'the protocol of a failed seed must exist');
  return (await shrinkOne({ protocol, workload }, planOf(known, seed, seconds), context)) !== undefined;
}

async function shrinkOne(
  subject: Subject,
  plan: Plan,
  { executor, io, mostRuns, out }: ShrinkContext,
): Promise<Plan | undefined> {
  const violationsOf = async (candidate: Plan): Promise<readonly Violation[]> => {
    const answer = await executor.run({ kind: 'plan', ...subject, plan: candidate });
    return answer?.kind === 'plan' ? answer.violations : [];
  };
  const [broken] = await violationsOf(plan);
  if (broken === undefined) {
    io.stderr(`seed ${plan.seed} violates no invariant: there is nothing to shrink\n`);
    return undefined;
  }
  io.stderr(
    `shrinking ${broken.invariant} of seed ${plan.seed}: ${plan.actions.length} faults, ${plan.voters} voters, ${plan.chaosMs} ms\n`,
  );
  const {
    plan: small,
    runs,
    minimal,
  } = await shrinkPlan(plan, {
    mostRuns,
    failedAtMs: broken.atMs,
    stillFails: async (candidate) =>
      (await violationsOf(candidate)).some((violation) => violation.invariant === broken.invariant),
    onRun: (step) => {
      if (!step.smaller) return;
      const { actions, voters, chaosMs } = step.plan;
      io.stderr(`  run ${step.runs}: ${step.what}; left: ${actions.length} faults, ${voters} voters, ${chaosMs} ms\n`);
    },
  });
  const { commit, dirty } = checkoutOf(fileURLToPath(new URL('.', import.meta.url)));
  const text = broken.text.split('\n')[0] ?? '';
  writePlanFile(out, {
    ...subject,
    commit: dirty ? `${commit} and changes` : commit,
    invariant: broken.invariant,
    text,
    plan: small,
  });
  io.stderr(`${minimal ? 'smallest' : 'smallest so far'} after ${runs} runs: ${out}\n  npx quorate-sim replay --plan ${out}\n`);
  return small;
}
