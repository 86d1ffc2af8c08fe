import { resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { at } from '@quorate/interface';
import type { FlagValue } from '@quorate/server/service';
import { combinedSystems, describeSystems } from '../config/describe-config.ts';
import type { ConfigDescription } from '../config/describe-config.ts';
import { chooseHosts } from '../hosts/read-hosts.ts';
import { withHosts } from '../hosts/with-hosts.ts';
import type { BenchRun } from '../measure/bench-run.ts';
import { ChildProcesses, Interrupted } from '../measure/child-processes.ts';
import { planSweep } from '../studies/compare/compare-plan.ts';
import type { CompareChoices, SweepPoint } from '../studies/compare/compare-plan.ts';
import { runCompare } from '../studies/compare/run-compare.ts';
import { simulateConfig } from '../studies/configured/simulate-config.ts';
import type { ConfigSimulation } from '../studies/configured/simulate-config.ts';
import { numbersOf } from '../studies/distance/distance-flags.ts';
import { withProtocolOptions } from '../studies/distance/protocol-options.ts';
import { readPoints } from '../studies/distance/read-points.ts';
import { settingsAt, warningsAt } from '../studies/distance/settings-at.ts';
import { addShortFaults } from '../studies/faults/short-form.ts';
import { compareBriefly } from '../studies/simulated/compare-briefly.ts';
import { listOf } from './command-line.ts';
import { filesExit, interruptedExit, usageExit } from './exit-codes.ts';
import { ProgressBar } from './progress-bar.ts';
import { readConfig } from './read-config.ts';
import { runCommand } from './run-command.ts';
import { runSettings } from './run-settings.ts';
import { simulatedCommand } from './simulated-command.ts';
import { protocolSystems } from './study-command.ts';
import type { CommandIo } from './command-io.ts';
import { printFirstAnswer, writeReport } from './write-report.ts';
import { provenanceOf } from './provenance.ts';

type Values = ReadonlyMap<string, FlagValue>;

/** Runs `quorate-bench compare`. `given` are the flags on the command line. Returns the exit code, or rejects with a `Refusal`. */
export async function compareCommand(
  argv: readonly string[],
  { values, given }: { readonly values: Values; readonly given: ReadonlySet<string> },
  io: CommandIo,
): Promise<number> {
  const file = String(values.get('config'));
  const isSimulated = values.get('simulated') === true;
  if (isSimulated && !given.has('config')) return simulatedCommand(argv, values, io);
  const hangMs = Number(values.get('hang-timeout')) * 1000;
  const config = given.has('config') ? await readConfig(file, given, hangMs) : undefined;
  if (config !== undefined && 'problems' in config) {
    for (const problem of config.problems) io.stderr(`${problem}\n`);
    return config.exit;
  }
  const { choices, points } = await readSetup(values, given, compareChoices(values, io.version, config));
  const settings = settingsAt(points, runSettings(values), given);
  for (const warning of warningsAt(points, choices, settings)) io.stderr(`warning: ${warning}\n`);
  const sizes = {
    keyBytes: Number(values.get('key-bytes')),
    valueBytes: at(points, 0).valueBytes,
    keys: Number(values.get('keys')),
    ...(given.has('read-share') && { readShare: Number(values.get('read-share')) / 100 }),
  };
  const simulation = { ...choices, sizes, hangMs };
  if (isSimulated) return simulatedConfigCommand(argv, simulation, values, io);
  const measure = async (run: BenchRun): Promise<void> => {
    const short = { seeds: Number(values.get('fault-seeds')), hangMs, config: config?.systems && file, own: config?.faults };
    // The fixed comparisons have distances of their own, which would contradict those of the run.
    const isLocal = at(points, 0).distance === undefined && !given.has('hosts');
    // Virtual time occupies the cores, so no cluster may be measured at the same time.
    if (isLocal && config !== undefined) await simulateSystems(run, simulation);
    await addShortFaults(run, { ...short, systems: config?.systems ?? protocolSystems(values) });
    if (run.faults !== undefined) printFirstAnswer(run.faults, run.progress, io);
    if (isLocal && config === undefined) await simulateAnswers(run, io.version);
    await runCompare(run, { plan: planSweep(choices, points), sizes, inFlight: choices.inFlight, hangMs });
  };
  const calibrateMs = values.get('short') === true ? 100 : settings.quick ? 500 : 2000;
  const command = { command: 'compare', argv, values, settings } as const;
  if (!given.has('hosts')) return runCommand({ ...command, calibrateMs, measure }, io);
  const entries = chooseHosts(String(values.get('hosts')), Math.max(...numbersOf(values, 'members')), given);
  const hosts = { entries, config: config && resolve(file), hangMs };
  return runCommand({ ...command, measure: (run) => withHosts(run, hosts, () => measure(run)) }, io);
}

/** Adds the distances and the sweeps of the flags to the choices. Rejects with a `Refusal`. */
async function readSetup(
  values: Values,
  given: ReadonlySet<string>,
  choices: CompareChoices,
): Promise<{ readonly choices: CompareChoices; readonly points: readonly SweepPoint[] }> {
  const points = readPoints(values, given);
  const times = { ...runSettings(values), leaseMs: Number(values.get('read-lease')) };
  return { choices: await withProtocolOptions(choices, listOf(values, 'protocol-options'), points, times), points };
}

/** Reads the choices for a comparison from the config, and from the flags of `compare` where the config is silent. */
export function compareChoices(values: Values, version: string, config?: ConfigDescription): CompareChoices {
  const parts = {
    protocols: listOf(values, 'protocols'),
    transports: listOf(values, 'transports'),
    storages: listOf(values, 'storages'),
  };
  return {
    systems: config?.systems ?? describeSystems(combinedSystems(parts)),
    isNamed: config !== undefined,
    workloads: config?.workloads ?? listOf(values, 'workloads').map((workload) => ({ workload })),
    loops: listOf(values, 'loops'),
    members: at(numbersOf(values, 'members'), 0),
    inFlight: Number(values.get('in-flight')),
    rate: Number(values.get('rate')),
    version,
  };
}

/** Runs `quorate-bench compare --simulated --config FILE`. */
async function simulatedConfigCommand(
  argv: readonly string[],
  simulation: ConfigSimulation,
  values: Values,
  io: CommandIo,
): Promise<number> {
  const run = { settings: runSettings(values), children: new ChildProcesses(), progress: new ProgressBar(io) };
  const removeHandlers = io.onInterrupt(() => run.children.interrupt());
  try {
    const provenance = provenanceOf(argv, values);
    const result = { ...(await simulateConfig(run, simulation).finally(() => run.progress.end())), provenance };
    if (!writeReport({ simulatedSystems: result }, result, values, io)) return filesExit;
    if (result.leftOut.some(({ fault }) => fault !== undefined)) return 1;
    if (result.rows.length > 0) return 0;
    io.stderr('E_FLAG_CONFLICT: nothing in the config can run in virtual time. Leave out --simulated.\n');
    return usageExit;
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    io.stderr('The comparison was interrupted, so there is no report.\n');
    return interruptedExit;
  } finally {
    removeHandlers();
  }
}

/** Adds a config's systems in virtual time to a run. Their faults count like those of real processes. */
async function simulateSystems(run: BenchRun, simulation: ConfigSimulation): Promise<void> {
  const simulated = await simulateConfig(run, simulation);
  const faults = simulated.leftOut.filter(({ fault }) => fault !== undefined);
  run.simulatedSystems = { ...simulated, leftOut: simulated.leftOut.filter((one) => !faults.includes(one)) };
  run.notMeasured.push(...faults);
  run.incomplete ||= faults.length > 0;
}

/** Adds the short comparison of the protocols in virtual time to a run. */
async function simulateAnswers(run: BenchRun, version: string): Promise<void> {
  const { progress, children } = run;
  progress.expect(1, 8);
  progress.begin('the protocols in virtual time');
  const steps = compareBriefly(version);
  for (;;) {
    const step = steps.next();
    if (step.done === true) {
      run.simulated = step.value;
      progress.done();
      return;
    }
    // Yield between trials, so that signal handlers can run.
    await setImmediate();
    if (children.interrupted) throw new Interrupted('the command was interrupted');
  }
}
