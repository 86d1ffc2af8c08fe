import { writeFileSync } from 'node:fs';
import { isRecord } from '@quorate/runtime/internal';
import { readJsonFile } from '@quorate/server/internal';
import type { Plan } from '@quorate/simulator';
import type { Config } from '../config.ts';
import { lifecycleNames } from '../lifecycle/lifecycle-plan.ts';
import { protocolNames } from '../protocols.ts';
import { workloadNames } from '../services.ts';
import { shapedPlan } from './plan-shape.ts';

/** A plan in a file, with the facts about its failure. */
export interface PlanFile {
  readonly protocol: string;
  readonly workload: string;
  /** The version of the code on which the plan failed. Other versions may behave differently. */
  readonly commit: string;
  /** The name of the violated invariant. It is informational only: files from older versions use other names. */
  readonly invariant: string;
  readonly text: string;
  readonly plan: Plan;
}

/** Writes a plan as JSON for `replay --plan`. */
export function writePlanFile(path: string, file: PlanFile): void {
  writeFileSync(path, `${JSON.stringify(file, undefined, 2)}\n`);
}

/** A plan that was read from a file. */
export interface ReadPlan extends PlanFile {
  /** Fields that this version does not know and ignores. */
  readonly unknown: readonly string[];
}

/** Reads a plan file, or returns what is wrong with it. Missing fields get the values of a plan without faults. `known`: the protocols without a config. */
export function readPlanFile(
  path: string,
  config?: Config,
  known: readonly string[] = protocolNames,
): ReadPlan | { readonly problem: string; readonly exit: 65 | 74 } {
  const read = readJsonFile(path);
  if ('problem' in read) {
    const code = read.exit === 74 ? 'E_PLAN_READ' : 'E_PLAN_FORMAT';
    return { problem: `${code}: ${path} ${read.problem}. Pass a file written by "quorate-sim shrink".`, exit: read.exit };
  }
  const wrong = (what: string): { readonly problem: string; readonly exit: 65 } => ({
    problem: `E_PLAN_FORMAT: ${path} is not a valid plan file: ${what}. Correct it, or pass a file written by "quorate-sim shrink".`,
    exit: 65,
  });
  const { protocol, workload, plan, ...about } = (isRecord(read.value) ? read.value : {}) as Partial<PlanFile>;
  if (isRecord(plan) && 'calls' in plan !== (config !== undefined)) {
    const advice =
      config === undefined ? 'is the plan of a config. Pass that with --config' : 'is not the plan of a config. Remove --config';
    return { problem: `E_PLAN_FORMAT: ${path} ${advice}.`, exit: 65 };
  }
  const protocols = config?.fuzzer.protocols.map(({ name }) => name) ?? known;
  const workloads = config === undefined ? workloadNames : [config.fuzzer.name];
  if (protocol === undefined || !protocols.includes(protocol))
    return wrong(`protocol is ${JSON.stringify(protocol)}, but must be one of ${protocols.join(', ')}`);
  if (workload === undefined || !workloads.includes(workload))
    return wrong(`workload is ${JSON.stringify(workload)}, but must be one of ${workloads.join(', ')}`);
  const shaped = shapedPlan(plan);
  if ('problem' in shaped) return wrong(shaped.problem);
  if (config === undefined && lifecycleNames.includes(workload) !== (shaped.plan.lifecycle !== undefined))
    return wrong(`plan.lifecycle must be present for ${lifecycleNames.join(' and ')}, and only for them`);
  return { commit: '', invariant: '', text: '', ...about, protocol, workload, ...shaped };
}
