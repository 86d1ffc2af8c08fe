import type { SystemDescription } from '../../config/describe-config.ts';
import type { FaultCell, FaultSettings, FaultStudy, FaultSystem } from '../../report/result/fault-study.ts';
import type { Trials } from '../virtual/trials.ts';
import { faultCases, faultUnits, stepsOf, unitOf, withTrueNames } from './fault-cases.ts';
import type { FaultCase } from './fault-cases.ts';
import type { FaultAnswer, FaultPlan } from './fault-trial.ts';

/** Where `quorate-sim view --port 7380` serves the playground. */
export const localPlayground = 'http://127.0.0.1:7380/';

const secondsPerTrial = 0.1;

/** Systems × clusters × faults, under one load. */
export interface FaultExperiments extends Pick<FaultPlan, 'load'> {
  readonly systems: readonly SystemDescription[];
  readonly clusters: readonly Pick<FaultPlan, 'members' | 'distance'>[];
  readonly faults: readonly (readonly [name: string, fault: FaultCase])[];
  readonly settings: Omit<FaultSettings, 'members'>;
}

/** Runs each system under each fault with the same seeds. The largest cluster comes first. An interruption keeps the complete cells. */
export async function runFaults(trials: Trials, { systems, faults, load, ...given }: FaultExperiments): Promise<FaultStudy> {
  const clusters = given.clusters.toSorted((a, b) => b.members - a.members);
  const settings = { ...given.settings, members: clusters[0]?.members ?? 0 };
  const rows = clusters.flatMap((cluster) =>
    faults.flatMap(([name, fault]) => (cluster.members < (fault.minMembers ?? 0) ? [] : [{ name, fault, cluster }])),
  );
  const seeds = Array.from({ length: settings.seeds }, (_, i) => settings.seed + i);
  const plans = rows.flatMap(({ name, fault, cluster }, row) => {
    const plan = { row, ...cluster, load, settings, steps: stepsOf(fault, cluster.members, unitOf(settings)) };
    const text = `${name}, ${cluster.members} members, seed`;
    return systems.flatMap((system) => seeds.map((seed) => ({ ...plan, system, seed, text: `${text} ${seed}` })));
  });
  const found = await trials.map<(typeof plans)[number], FaultAnswer>('fault', plans, secondsPerTrial, { keepsPartial: true });
  const { interrupted } = trials.run.children;
  const cellOf = (system: SystemDescription, row: number): FaultCell[] => {
    const runs = found.flatMap(({ plan, answer }) => (plan.system === system && plan.row === row && answer.run) || []);
    const typical = runs.toSorted((a, b) => a.figures.pauseMs - b.figures.pauseMs)[runs.length >> 1];
    if (typical === undefined || runs.length < seeds.length) return [];
    const { link, traceHash, timeline } = typical;
    const { name = '', cluster } = rows[row] ?? {};
    // A step of the user's that names an absent member would otherwise pass for a fault that the system survived.
    const idle = timeline?.events.find(
      ({ atMs, text }) => text.startsWith('Nothing done') && atMs < faultUnits * unitOf(settings),
    );
    if (idle !== undefined && (!Object.hasOwn(faultCases, name) || idle.atMs === 0))
      trials.leftOut.push({
        what: `the step at ${idle.atMs} ms of ${name} (${system.name}, ${cluster?.members} members)`,
        why: `${idle.text}.`,
      });
    return [{ system: system.name, runs: runs.map(({ figures }) => figures), link, traceHash, timeline }];
  };
  const systemOf = (system: SystemDescription): FaultSystem[] => {
    const answers = found.flatMap(({ plan, answer }) => (plan.system === system ? [answer] : []));
    const terms = clusters.flatMap(({ members }) => answers.find((one) => one.terms?.members === members)?.terms ?? []);
    const isBuiltIn = system.parts.protocol === system.builtIn.protocol && system.parts.storage === system.builtIn.storage;
    return answers.slice(0, 1).map(({ declared }) => ({ name: system.name, ...declared, isBuiltIn, terms }));
  };
  return withTrueNames({
    settings,
    ...(interrupted && { interrupted }),
    systems: systems.flatMap(systemOf),
    faults: rows
      .map(({ name, fault: { label, text }, cluster: { members, distance } }, row) => {
        const sites = distance && { sites: distance.placement, leader: distance.leader };
        return { name, label, text, members, ...sites, cells: systems.flatMap((system) => cellOf(system, row)) };
      })
      .filter(({ cells }) => !interrupted || cells.length > 0),
  });
}
