import type { WorkloadDescription } from '../config/describe-config.ts';
import type { BenchRun } from '../measure/bench-run.ts';
import type { RunSettings } from '../report/result/bench-result.ts';
import type { Distance } from '../report/result/cell.ts';
import { simulateConfig } from '../studies/configured/simulate-config.ts';
import type { ConfigSimulation } from '../studies/configured/simulate-config.ts';
import { measureCurves } from '../studies/load/measure-curves.ts';
import { compareSimulated } from '../studies/simulated/compare-simulated.ts';
import { Refusal } from '../studies/virtual/study.ts';
import { parseSyncDelay } from '../systems/disk/sync-delay.ts';
import { usageExit } from './exit-codes.ts';
import { protocolSystems } from './study-command.ts';
import { runSteps, virtualCommand } from './virtual-command.ts';

interface Setup {
  readonly settings: RunSettings;
  readonly distance: Distance | undefined;
  readonly simulation: ConfigSimulation;
  readonly hasConfig: boolean;
}

/** Runs `quorate-bench compare --simulated`. Returns the exit code, or rejects with a `Refusal`. */
export function simulatedCommand(line: Parameters<typeof virtualCommand>[0], setup: Setup): Promise<number> {
  const { settings, distance, simulation, hasConfig } = setup;
  const { members, seed, electionTimeoutMs, heartbeatMs, loadSteps: steps = 0 } = settings;
  const { sizes, hangMs, version } = simulation;
  const underLoad = async (
    run: Pick<BenchRun, 'children' | 'progress'>,
    cases: readonly { readonly system: ConfigSimulation['systems'][number]; readonly workload: WorkloadDescription }[],
  ): Promise<Partial<Awaited<ReturnType<typeof measureCurves>>>> => {
    if (steps === 0) return {};
    const megabitsPerSecond = Number(line.values.get('bandwidth'));
    const syncMs = parseSyncDelay(String(line.values.get('sync-time'))) ?? 0;
    return measureCurves(run, {
      cases: cases.map(({ system, workload }) => ({ system, load: { ...workload, sizes } })),
      settings: { members, distance, megabitsPerSecond, syncMs, valueBytes: sizes.valueBytes },
      times: { electionTimeoutMs, heartbeatMs },
      seed,
      steps,
      hangMs,
    });
  };
  if (!hasConfig)
    return virtualCommand(line, 'simulated', async (run) => ({
      ...(await runSteps(run, compareSimulated({ version, seed }), 30)),
      ...(await underLoad(
        run,
        protocolSystems(line.values).map((system) => ({ system, workload: { workload: 'put' } })),
      )),
    }));
  return virtualCommand(line, 'simulatedSystems', async (run) => {
    const result = await simulateConfig({ ...run, settings }, simulation);
    if (result.rows.length === 0 && result.leftOut.every(({ fault }) => fault === undefined)) {
      const reasons = result.leftOut.map(({ what, why }) => `\nLeft out: the ${what}. ${why}`).join('');
      throw new Refusal(
        `E_FLAG_CONFLICT: nothing in the config can run in virtual time. Leave out --simulated.${reasons}`,
        usageExit,
      );
    }
    const sound = simulation.workloads
      .flatMap((workload) => simulation.systems.map((system) => ({ system, workload })))
      .filter(({ system, workload }) =>
        result.rows.some((row) => row.system === system.name && row.workload === workload.workload),
      );
    const { load, leftOut = [] } = await underLoad(run, sound);
    // What turns out to be faulty under load has no other figures either.
    const isSound = (names: Record<'system' | 'workload', string>): boolean =>
      !leftOut.some(({ fault }) => fault !== undefined && names[fault.of] === fault.name);
    const loaded = load && { load: { ...load, curves: load.curves.filter(isSound) } };
    return { ...result, rows: result.rows.filter(isSound), ...loaded, leftOut: [...result.leftOut, ...leftOut] };
  });
}
