import type { SystemUnderTest } from '../report/result/cell.ts';
import type { FaultReport } from '../report/result/warning.ts';
import type { BenchRun } from './bench-run.ts';
import { buildGroup } from './build-group.ts';
import { Fault } from './faults.ts';
import { Interrupted } from './child-processes.ts';

/** The system and the workload of a measurement, either of which a fault may disqualify. */
export interface Subject {
  readonly system: Pick<SystemUnderTest, 'name' | 'protocol' | 'transport' | 'storage'>;
  readonly workload?: string;
}

/** Runs a measurement, and records its failure. Resolves with true if it succeeded, and rejects only with `Interrupted`. */
export async function attempt(run: BenchRun, what: string, work: () => Promise<unknown>, subject?: Subject): Promise<boolean> {
  try {
    await work();
    return true;
  } catch (error) {
    if (error instanceof Interrupted) throw error;
    recordFailure(run, what, error, subject);
    return false;
  }
}

/** Like {@link attempt}, as one step of the progress display. It skips a subject that is disqualified. */
export async function attemptStep(run: BenchRun, what: string, work: () => Promise<unknown>, subject?: Subject): Promise<void> {
  if (subject !== undefined && isDisqualified(run, subject)) return run.progress.skip(1);
  run.progress.begin(what);
  if (await attempt(run, what, work, subject)) run.progress.done();
  else run.progress.skip(1);
}

/** Records a failed measurement, and marks the run as incomplete. A `Fault` also disqualifies its subject. */
export function recordFailure(run: BenchRun, what: string, error: unknown, subject?: Subject): void {
  const why = error instanceof Error ? error.message : String(error);
  const absent = /E_TRANSPORT: the transport \S+ cannot be loaded here.*/u.exec(why);
  if (absent !== null && subject !== undefined) {
    // A transport that is not installed is listed in the report, but does not make the run fail.
    run.notMeasured.push({ what: transportText(subject), why: absent[0] });
    return;
  }
  const fault = error instanceof Fault && subject !== undefined ? reportOf(error, subject) : undefined;
  run.notMeasured.push({ what, why, ...(fault && { fault }) });
  run.incomplete = true;
  run.progress.note(`${fault === undefined ? 'not measured' : `faulty ${fault.of}`}: ${what}: ${why}`);
}

function reportOf({ kind, of }: Fault, { system, workload = '' }: Subject): FaultReport {
  return { of, name: of === 'system' ? nameOf(system) : workload, kind };
}

function nameOf({ name, protocol, transport, storage }: Subject['system']): string {
  return name ?? [protocol, transport, storage].join(' · ');
}

function transportText({ system }: Subject): string {
  return `transport ${system.transport}`;
}

/** True if the system or the workload has had a fault, or the system's transport is not installed. */
export function isDisqualified({ notMeasured }: BenchRun, subject: Subject): boolean {
  return notMeasured.some(({ what, fault }) =>
    fault === undefined
      ? what === transportText(subject)
      : fault.name === (fault.of === 'system' ? nameOf(subject.system) : subject.workload),
  );
}

/** Removes all figures of faulty systems and workloads, including those from before the fault, and ranks the others again. */
export function withdrawFaulty(run: BenchRun): void {
  const keep = <T>(list: T[], isKept: (item: T) => boolean): void => void list.splice(0, list.length, ...list.filter(isKept));
  keep(run.cells, ({ system, workload }) => !isDisqualified(run, { system, workload: workload.name }));
  keep(run.failovers, ({ system }) => !isDisqualified(run, { system }));
  keep(run.loadCurves ?? [], (curve) => !isDisqualified(run, curve));
  keep(run.warnings, ({ cell }) => cell === undefined || [...run.cells, ...run.failovers].some(({ id }) => id === cell));
  const groups = run.groups.flatMap(({ id, text, cells: ids }) => {
    const cells = run.cells.filter((cell) => ids.includes(cell.id));
    return cells.length === 0 ? [] : [buildGroup({ id, text }, cells)];
  });
  run.groups.splice(0, run.groups.length, ...groups);
  const { simulatedSystems: simulated, faults: study } = run;
  if (study !== undefined) {
    const isSound = (name: string): boolean =>
      !run.notMeasured.some(({ fault }) => fault?.of === 'system' && fault.name === name);
    const faults = study.faults.map((row) => ({ ...row, cells: row.cells.filter(({ system }) => isSound(system)) }));
    run.faults = { ...study, systems: study.systems.filter(({ name }) => isSound(name)), faults };
  }
  if (simulated === undefined) return;
  const faults = run.notMeasured.flatMap(({ fault }) => fault ?? []);
  const rows = simulated.rows.filter((row) => !faults.some(({ of, name }) => row[of] === name));
  run.simulatedSystems = { ...simulated, rows };
}
