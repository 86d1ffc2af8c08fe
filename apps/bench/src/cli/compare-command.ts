import { resolve } from 'node:path';
import { at } from '@quorate/interface';
import type { FlagValue } from '@quorate/server/service';
import { combinedSystems, describeSystems } from '../config/describe-config.ts';
import type { ConfigDescription } from '../config/describe-config.ts';
import { chooseHosts } from '../hosts/read-hosts.ts';
import { withHosts } from '../hosts/with-hosts.ts';
import type { BenchRun } from '../measure/bench-run.ts';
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
import { listOf } from './command-line.ts';
import { usageExit } from './exit-codes.ts';
import { readConfig } from './read-config.ts';
import { runCommand } from './run-command.ts';
import { runSettings } from './run-settings.ts';
import { protocolSystems } from './study-command.ts';
import type { CommandIo } from './command-io.ts';
import { printFaultMaps } from './write-report.ts';
import { simulatedCommand } from './simulated-command.ts';
import { runSteps } from './virtual-command.ts';
import { compareBriefly } from '../studies/simulated/compare-simulated.ts';
import { Refusal } from '../studies/virtual/study.ts';
import { faultMaps } from '../report/answer/under-faults.ts';
import { sharesProcess } from '../report/systems.ts';
import { runMatrix } from '../studies/compare/run-matrix.ts';

type Values = ReadonlyMap<string, FlagValue>;

/** Runs `quorate-bench compare`. `given` are the flags on the command line. Returns the exit code, or rejects with a `Refusal`. */
export async function compareCommand(
  argv: readonly string[],
  { values, given }: { readonly values: Values; readonly given: ReadonlySet<string> },
  io: CommandIo,
): Promise<number> {
  const file = String(values.get('config'));
  const hangMs = Number(values.get('hang-timeout')) * 1000;
  const config = given.has('config') ? await readConfig(file, given, hangMs) : undefined;
  if (config !== undefined && 'problems' in config) throw new Refusal(config.problems.join('\n'), config.exit);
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
  if (values.get('simulated') === true) {
    const setup = { settings, distance: at(points, 0).distance, simulation, hasConfig: config !== undefined };
    return simulatedCommand({ argv, values, io }, setup);
  }
  const measure = async (run: BenchRun): Promise<void> => {
    const options = { plan: planSweep(choices, points), sizes, inFlight: choices.inFlight, hangMs };
    if (settings.matrix === true) return runMatrix(run, options);
    const short = { seeds: Number(values.get('fault-seeds')), hangMs, config: config?.systems && file, own: config?.faults };
    // The fixed comparisons have distances of their own, which would contradict those of the run.
    const isLocal = at(points, 0).distance === undefined && !given.has('hosts');
    // Virtual time occupies the cores, so no cluster may be measured at the same time.
    if (isLocal && config !== undefined) await simulateSystems(run, simulation);
    await addShortFaults(run, { ...short, systems: config?.systems ?? protocolSystems(values) });
    const isFirstLook = isLocal && config === undefined;
    if (run.faults !== undefined) printFaultMaps(faultMaps(run, isFirstLook ? 'differing' : 'all'), run.progress, io);
    if (isFirstLook) run.simulated = await runSteps(run, compareBriefly(io.version), 8);
    await runCompare(run, options);
  };
  const calibrateMs = values.get('short') === true || settings.matrix === true ? 100 : settings.quick ? 500 : 2000;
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
  if (given.has('hosts') && [...choices.systems, ...(choices.extraSystems ?? [])].some(({ builtIn }) => sharesProcess(builtIn)))
    throw new Refusal(
      'E_FLAG_CONFLICT: the transport memory cannot connect hosts. Use another one, or leave out --hosts.',
      usageExit,
    );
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
  const transports = listOf(values, 'extra-transports').filter((name) => !parts.transports.includes(name));
  const extra = { protocols: parts.protocols.slice(0, 1), transports, storages: parts.storages.slice(0, 1) };
  return {
    extraSystems: describeSystems(combinedSystems(extra)),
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

/** Adds a config's systems in virtual time to a run. Their faults count like those of real processes. */
async function simulateSystems(run: BenchRun, simulation: ConfigSimulation): Promise<void> {
  const simulated = await simulateConfig(run, simulation);
  const faults = simulated.leftOut.filter(({ fault }) => fault !== undefined);
  run.simulatedSystems = { ...simulated, leftOut: simulated.leftOut.filter((one) => !faults.includes(one)) };
  run.notMeasured.push(...faults);
  run.incomplete ||= faults.length > 0;
}
