import type { BenchRun } from '../../measure/bench-run.ts';
import { attempt, attemptStep } from '../../measure/record-failure.ts';
import type { GroupsOnProcesses, ManyGroups, ManyGroupsPlan } from '../../report/result/many-groups.ts';
import { measureProcesses, processStages } from './measure-processes.ts';
import { measureRegions } from './measure-regions.ts';
import { coreOf } from './subjects.ts';
import type { VirtualSetup } from './virtual-nodes.ts';

/** What a study of nodes measures: `parts` lists `processes`, `regions` or both. */
export interface Choice<Plan> {
  readonly protocols: readonly string[];
  readonly parts: readonly string[];
  readonly plan: Plan;
}

/** A part of a study: its stages for each protocol, and their estimated duration. */
interface Part<Given> {
  readonly stages: number;
  readonly secondsEach: number;
  measure(given: Given): Promise<void>;
}

/** Measures each protocol with many groups. */
export function runGroups(run: BenchRun, choice: Choice<ManyGroupsPlan>): Promise<void> {
  const { plan } = choice;
  const result: ManyGroups = { plan, processes: [], regions: [] };
  run.manyGroups = result;
  const onProcesses = (protocol: string): Promise<void> => {
    const measured: GroupsOnProcesses = { protocol, footprints: {}, idle: [], single: [], busy: [] };
    result.processes.push(measured);
    return measureProcesses(run, plan, measured);
  };
  return runParts(
    run,
    choice,
    { stages: processStages, secondsEach: 4 + ((plan.rounds + 3) * plan.sliceMs) / 1000, measure: onProcesses },
    {
      secondsEach: plan.virtualGroups / 15,
      measure: async (setup) => void result.regions.push(await measureRegions(setup, plan)),
    },
  );
}

/** Runs the chosen parts for each protocol. A failure ends only that protocol's part, and what it has measured is kept. */
export async function runParts(
  run: BenchRun,
  { protocols, parts }: Choice<unknown>,
  processes: Part<string>,
  regions: Omit<Part<VirtualSetup>, 'stages'>,
): Promise<void> {
  const { progress, settings, children } = run;
  const [real = [], virtual = []] = ['processes', 'regions'].map((part) => (parts.includes(part) ? protocols : []));
  progress.expect(real.length * processes.stages, processes.secondsEach);
  progress.expect(virtual.length, regions.secondsEach);
  for (const protocol of real) await attempt(run, `${protocol} with real processes`, () => processes.measure(protocol));
  for (const protocol of virtual) {
    const setup = { core: await coreOf(protocol), seed: settings.seed, isInterrupted: () => children.interrupted };
    await attemptStep(run, `${protocol} in virtual time`, () => regions.measure(setup));
  }
}
