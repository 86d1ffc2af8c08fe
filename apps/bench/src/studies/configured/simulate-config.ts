import type { ConfigRequests } from '../../config/config-requests.ts';
import type { SystemDescription, WorkloadDescription } from '../../config/describe-config.ts';
import { Interrupted } from '../../measure/child-processes.ts';
import type { BenchRun } from '../../measure/bench-run.ts';
import { RequestChild } from '../../measure/child/request-child.ts';
import { Fault } from '../../measure/faults.ts';
import { serviceOf } from '../../measure/workload/workload.ts';
import type { WorkloadSizes } from '../../measure/workload/workload.ts';
import { capital } from '../../report/format.ts';
import { simulatedSystemsFormat } from '../../report/result/simulated-systems.ts';
import type { SimulatedRow, SimulatedSystems } from '../../report/result/simulated-systems.ts';
import type { NotMeasured } from '../../report/result/warning.ts';
import type { LeaderLoss } from '../simulated/failover-delay.ts';
import { defaultTimes } from '../simulated/variant-parts.ts';

/** The systems and workloads to run in virtual time. */
export interface ConfigSimulation {
  readonly systems: readonly SystemDescription[];
  readonly workloads: readonly WorkloadDescription[];
  readonly sizes: WorkloadSizes;
  readonly hangMs: number;
  readonly version: string;
}

type Run = Pick<BenchRun, 'settings' | 'children' | 'progress'>;

const maxFailoverTrials = 10;

/** Starts the process that runs a config's code. */
export function startConfigProcess(name: string, hangMs: number): RequestChild<ConfigRequests> {
  return new RequestChild({ module: 'config/config-process', name, guard: { of: 'system', hangMs } });
}

/** Runs each pure system under each workload in virtual time, and lists the others with the reason. Rejects with `Interrupted`. */
export async function simulateConfig(run: Run, options: ConfigSimulation): Promise<SimulatedSystems> {
  const { settings, progress } = run;
  const isLock = ({ workload, own }: WorkloadDescription): boolean => own === undefined && serviceOf(workload) === 'lock';
  const leftOut: NotMeasured[] = [
    ...options.systems.flatMap(({ name, impure }) => (impure === undefined ? [] : [{ what: `system ${name}`, why: impure }])),
    ...options.workloads
      .filter(isLock)
      .map(({ workload }) => ({ what: `workload ${workload}`, why: 'Its clients run only as real processes.' })),
  ];
  const pure = options.systems.filter(({ impure }) => impure === undefined);
  const cases = options.workloads.filter((one) => !isLock(one)).flatMap((load) => pure.map((system) => ({ system, load })));
  const isFaulty = (names: Record<'system' | 'workload', string>): boolean =>
    leftOut.some(({ fault }) => fault !== undefined && names[fault.of] === fault.name);
  const rows: SimulatedRow[] = [];
  progress.expect(cases.length, 2);
  for (const { system, load } of cases) {
    const names = { system: system.name, workload: load.workload };
    const what = `${system.name}, ${load.workload}`;
    progress.begin(`virtual time: ${what}`);
    try {
      if (!isFaulty(names)) {
        const { noFailover, ...figures } = await figuresOf(run, options, system, load);
        rows.push({ ...names, ...figures });
        const failover = `failover of ${system.name}`;
        if (noFailover !== undefined && !leftOut.some((one) => one.what === failover))
          leftOut.push({ what: failover, why: `${capital(noFailover)}.` });
      }
    } catch (error) {
      if (error instanceof Interrupted) throw error;
      const { kind, of, message } = error instanceof Fault ? error : new Fault('threw', (error as Error).message);
      leftOut.push({ what, why: `in virtual time, ${message}`, fault: { of, name: names[of], kind } });
      progress.note(`faulty ${of}: ${what}: in virtual time, ${message}`);
    }
    progress.done();
  }
  const head = { version: options.version, seed: settings.seed, members: settings.members, delayMs: defaultTimes.delayMs };
  return { format: simulatedSystemsFormat, ...head, rows: rows.filter((row) => !isFaulty(row)), leftOut };
}

function figuresOf(
  { settings, children }: Run,
  { sizes, hangMs }: ConfigSimulation,
  system: SystemDescription,
  load: WorkloadDescription,
): Promise<Omit<SimulatedRow, 'system' | 'workload'> & { readonly noFailover: string | undefined }> {
  const { members: voters, seed, electionTimeoutMs, heartbeatMs, failoverTrials } = settings;
  const trial = { ...load, system, sizes, voters, seed, times: { electionTimeoutMs, heartbeatMs } };
  return children.using(
    () => startConfigProcess('the simulation', hangMs),
    async (child) => {
      const { noFailover, ...cost } = await child.askWithin(hangMs, 'simulate', trial);
      const trials = voters < 3 ? 0 : Math.min(failoverTrials, maxFailoverTrials);
      const pauses = async (loss: LeaderLoss): Promise<number[]> => {
        const found: number[] = [];
        if (noFailover !== undefined) return found;
        while (found.length < trials) {
          const ownSeed = (seed + found.length) % Number.MAX_SAFE_INTEGER;
          found.push(await child.askWithin(hangMs, 'failover', { ...trial, seed: ownSeed, loss }));
        }
        return found;
      };
      return {
        ...cost,
        noFailover: trials === 0 ? undefined : noFailover,
        killedPausesMs: await pauses('killed'),
        silentPausesMs: await pauses('power lost'),
      };
    },
  );
}
