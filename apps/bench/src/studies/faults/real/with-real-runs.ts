import { measureCoarseTimers } from '../../../measure/calibrate/coarse-timers.ts';
import { Interrupted } from '../../../measure/child-processes.ts';
import { Fault } from '../../../measure/faults.ts';
import { defaultRate } from '../../../report/result/fault-study.ts';
import type { FaultCell, FaultRow, FaultStudy, RealFigures } from '../../../report/result/fault-study.ts';
import type { Trials } from '../../virtual/trials.ts';
import { faultUnits, recoveryUnits, stepsOf, unitOf } from '../fault-cases.ts';
import type { FaultExperiments } from '../run-faults.ts';
import { batchesOf } from './batches.ts';
import { RealCluster } from './real-cluster.ts';
import { realActions, runReal } from './real-run.ts';
import type { RealPlan } from './real-run.ts';

type Choices = Pick<FaultExperiments, 'systems' | 'faults'> & { readonly transports: readonly string[] };
type Plan = RealPlan & { readonly cell: FaultCell; readonly text: string };

/** Repeats each cell of a study once on each transport, with real processes. An interruption keeps the runs that have ended. */
export async function withRealRuns(trials: Trials, study: FaultStudy, choices: Choices): Promise<FaultStudy> {
  const { progress } = trials.run;
  const plans = study.faults.flatMap((row) => plansOf(row, trials, { ...choices, study }));
  const found: (RealFigures | undefined)[] = [];
  const batches = batchesOf(plans);
  progress.expect(batches.length, ((faultUnits + recoveryUnits + 7) * unitOf(study.settings)) / 1000);
  for (const batch of batches) {
    if (trials.run.children.interrupted) break;
    progress.begin(`real processes: ${batch[0]?.text}`);
    found.push(...(await Promise.all(batch.map((plan) => attempt(trials, plan)))));
    progress.done();
  }
  const withReal = (cell: FaultCell): FaultCell => ({
    ...cell,
    real: plans.flatMap((plan, i) => (plan.cell === cell && found[i]) || []),
  });
  const coarseTimers = await measureCoarseTimers([2 * study.settings.delayMs]);
  return {
    ...study,
    ...(coarseTimers && { coarseTimers }),
    faults: study.faults.map((row) => ({ ...row, cells: row.cells.map(withReal) })),
  };
}

function plansOf(
  row: FaultRow,
  { leftOut, hangMs }: Trials,
  { study, systems, faults, transports }: Choices & { study: FaultStudy },
): Plan[] {
  const { heartbeatMs, delayMs, rate = defaultRate } = study.settings;
  const [size, unitMs] = [row.members ?? study.settings.members, unitOf(study.settings)];
  const steps = faults.flatMap(([name, fault]) => (name === row.name ? stepsOf(fault, size, unitMs) : []));
  const [, lacking] = steps.find(([, name]) => realActions[name] === undefined) ?? [];
  if (lacking !== undefined) {
    const what = `${row.name} on real processes`;
    if (!leftOut.some((one) => one.what === what))
      leftOut.push({ what, why: `The step ${lacking} exists only in virtual time.` });
    return [];
  }
  return transports.flatMap((transport) =>
    systems.flatMap((system) => {
      const cell = row.cells.find((one) => one.system === system.name);
      const terms = study.systems.find(({ name }) => name === system.name)?.terms?.find(({ members }) => members === size);
      if (cell === undefined || terms === undefined) return [];
      const timers = { electionTimeoutMs: terms.givenTimeoutMs ?? terms.electionTimeoutMs, heartbeatMs };
      const text = `${row.name}, ${size} members, ${transport}`;
      return { cell, text, system, transport, size, timers, delayMs, hangMs, steps, unitMs, rate };
    }),
  );
}

async function attempt({ run, leftOut }: Trials, { cell: _cell, text, ...plan }: Plan): Promise<RealFigures | undefined> {
  try {
    return await run.children.using(
      () => new RealCluster(plan),
      (cluster) => runReal(cluster, plan),
    );
  } catch (error) {
    if (error instanceof Interrupted) return undefined;
    const { name } = plan.system;
    const fault = error instanceof Fault && { fault: { of: error.of, kind: error.kind, name } };
    leftOut.push({ what: `${name}, ${text}`, why: `on real processes, ${(error as Error).message}`, ...fault });
    return undefined;
  }
}
