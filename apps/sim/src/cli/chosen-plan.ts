import type { FlagValue } from '@quorate/server/service';
import type { Plan } from '@quorate/simulator';
import { blamedOnCore } from '@quorate/testing/internal';
import { loadCore } from '../check/core-under-test.ts';
import type { Config } from '../config.ts';
import { readPlanFile } from '../shrink/plan-file.ts';
import { anySubjectOf, serviceSubject } from '../subject.ts';
import type { AnySubject } from '../subject.ts';

/** The plan that `replay` or `shrink` runs: that of a seed, of a file, or of a config's `replay`. */
export interface ChosenPlan {
  readonly subject: AnySubject;
  readonly plan: Plan;
  /** A warning to print before the run. */
  readonly note?: string;
}

/** Why no plan can be chosen. */
interface Refusal {
  readonly problem: string;
  readonly exit: 64 | 65 | 74;
}

/** Returns the plan that `--seed`, `--plan` or the config selects, or the reason why there is none. */
export async function chosenPlan(
  values: ReadonlyMap<string, FlagValue>,
  config: Config | undefined,
): Promise<ChosenPlan | Refusal> {
  const path = String(values.get('plan'));
  if (values.has('parts') && values.get('parts') !== '') return planOfCheck(path, String(values.get('parts')));
  if (path !== '') return planOfFile(path, values.get('workload'), config);
  if (config !== undefined && !values.has('seed')) return planOfReplay(config);
  const seed = Number(values.get('seed'));
  const protocol = String(values.get('protocol') ?? config?.fuzzer.protocolOf(seed).name);
  const subject = anySubjectOf(
    { protocol, workload: String(values.get('workload')), quiesce: values.get('quiesce') === true },
    config,
  );
  return { subject, plan: subject.planOf(seed, Number(values.get('seconds'))) };
}

function planOfFile(path: string, workload: FlagValue | undefined, config: Config | undefined): ChosenPlan | Refusal {
  const file = readPlanFile(path, config);
  if ('problem' in file) return file;
  if (workload !== undefined && workload !== file.workload)
    return { problem: `E_FLAG_CONFLICT: ${path} is a plan for the workload ${file.workload}. Remove --workload.`, exit: 64 };
  const chosen = { subject: anySubjectOf(file, config), plan: file.plan };
  if (file.unknown.length === 0) return chosen;
  return { ...chosen, note: `${path}: ignoring fields that this version does not know: ${file.unknown.join(', ')}` };
}

async function planOfCheck(path: string, parts: string): Promise<ChosenPlan | Refusal> {
  const core = await loadCore({ parts });
  if ('problem' in core) return { ...core, exit: 65 };
  const file = readPlanFile(path, undefined, [core.protocol.name]);
  if ('problem' in file) return file;
  const subject = serviceSubject(await core.protocolFor(file.plan), file.workload);
  const run: typeof subject.run = (plan, hooks) => {
    const report = subject.run(plan, hooks);
    return { ...report, violations: report.violations.map(blamedOnCore) };
  };
  return { subject: { ...subject, run }, plan: file.plan };
}

async function planOfReplay(config: Config): Promise<ChosenPlan | Refusal> {
  const { fuzzer, path } = config;
  const { replay } = fuzzer.options;
  if (replay === undefined)
    return { problem: `E_FLAG_MISSING: pass either --seed N or --plan FILE, or set replay in ${path}.`, exit: 64 };
  try {
    const { protocol, plan } = await fuzzer.replayed(replay);
    return { subject: anySubjectOf({ protocol: protocol.name, workload: fuzzer.name }, config), plan };
  } catch (error) {
    return { problem: `E_FORMAT: ${path}: ${(error as Error).message}`, exit: 65 };
  }
}
