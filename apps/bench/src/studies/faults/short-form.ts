import type { ConfigDescription, SystemDescription } from '../../config/describe-config.ts';
import type { BenchRun } from '../../measure/bench-run.ts';
import { Trials } from '../virtual/trials.ts';
import { faultCases, ownCases, shortFaults } from './fault-cases.ts';
import { localPlayground, runFaults } from './run-faults.ts';
import { defaultTimes } from '../simulated/variant-parts.ts';

/** The short form of `faults` within `compare`. `config` is the file that lists the systems, if there is one. */
export interface ShortForm {
  readonly systems: readonly SystemDescription[];
  readonly seeds: number;
  readonly hangMs: number;
  readonly config: string | undefined;
  readonly own?: ConfigDescription['faults'];
}

/** Adds the short form to a run, on the default clusters of `faults`. A faulty system counts as it does in real processes. */
export async function addShortFaults(run: BenchRun, { systems, seeds, hangMs, config, own }: ShortForm): Promise<void> {
  const isSound = ({ name, impure }: SystemDescription): boolean =>
    impure === undefined && !run.notMeasured.some(({ fault }) => fault?.of === 'system' && fault.name === name);
  if (seeds === 0 || !systems.some(isSound)) return;
  const trials = new Trials(run, hangMs);
  const faults = [...Object.entries(faultCases).filter(([name]) => shortFaults.includes(name)), ...Object.entries(ownCases(own))];
  // A link of the playground has no room for larger seeds.
  const seed = run.settings.seed % 999_000_000;
  const settings = { ...defaultTimes, seed, seeds, playground: localPlayground, ...(config !== undefined && { config }) };
  run.faults = await runFaults(trials, {
    systems: systems.filter(isSound),
    clusters: [{ members: 3 }, { members: 5 }],
    faults,
    settings,
  });
  run.notMeasured.push(...trials.leftOut);
  run.incomplete ||= trials.leftOut.length > 0;
}
