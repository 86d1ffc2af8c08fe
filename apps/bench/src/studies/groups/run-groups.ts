import type { BenchRun } from '../../measure/bench-run.ts';
import { Interrupted } from '../../measure/child-processes.ts';
import { recordFailure } from '../../measure/record-failure.ts';
import type { GroupsOnProcesses, ManyGroups, ManyGroupsPlan } from '../../report/result/many-groups.ts';
import { measureProcesses, processStages } from './measure-processes.ts';
import { measureRegions } from './measure-regions.ts';
import { coreOf } from './subjects.ts';

/** What `quorate-bench groups` measures: `parts` lists `processes`, `regions` or both. */
export interface GroupsChoice {
  readonly protocols: readonly string[];
  readonly parts: readonly string[];
  readonly plan: ManyGroupsPlan;
}

/** Measures each protocol with many groups. A failure ends only that protocol's part, and what it has measured is kept. */
export async function runGroups(run: BenchRun, { protocols, parts, plan }: GroupsChoice): Promise<void> {
  const { progress, settings, children } = run;
  const result: ManyGroups = { plan, processes: [], regions: [] };
  run.manyGroups = result;
  const [real = [], virtual = []] = ['processes', 'regions'].map((part) => (parts.includes(part) ? protocols : []));
  progress.expect(real.length * processStages, 4 + ((plan.rounds + 3) * plan.sliceMs) / 1000);
  progress.expect(virtual.length, plan.virtualGroups / 15);
  for (const protocol of real) {
    const measured: GroupsOnProcesses = { protocol, footprints: {}, idle: [], single: [], busy: [] };
    result.processes.push(measured);
    await attempt(run, `${protocol} with real processes`, () => measureProcesses(run, plan, measured));
  }
  for (const protocol of virtual) {
    progress.begin(`${protocol}: regions in virtual time`);
    const setup = { core: await coreOf(protocol), seed: settings.seed, isInterrupted: () => children.interrupted };
    await attempt(run, `${protocol} in virtual time`, async () => void result.regions.push(await measureRegions(setup, plan)));
    progress.done();
  }
}

async function attempt(run: BenchRun, what: string, measure: () => Promise<void>): Promise<void> {
  try {
    await measure();
  } catch (error) {
    if (error instanceof Interrupted) throw error;
    recordFailure(run, what, error);
  }
}
