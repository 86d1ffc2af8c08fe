import { crc32 } from 'node:zlib';
import { formatLink } from '@quorate/playground';
import { machines, scenarioSettings } from '@quorate/playground/internal';
import type { Distance } from '../../report/result/cell.ts';
import type { FaultCell, FaultFigures, FaultSettings, FaultSystem, Terms } from '../../report/result/fault-study.ts';
import type { ExperimentSetup } from '../virtual/experiment.ts';
import { withLoad } from '../virtual/simulated-load.ts';
import type { LoadDescription } from '../virtual/simulated-load.ts';
import { simulatedParts } from '../virtual/simulated-parts.ts';
import type { TrialPlan } from '../virtual/trials.ts';
import { equalTerms } from './equal-terms.ts';
import { unitOf } from './fault-cases.ts';
import type { Step } from './fault-cases.ts';
import { runFault } from './fault-run.ts';
import type { FaultRun, Load } from './fault-run.ts';

/** One seed of one system under one fault. */
export interface FaultPlan extends TrialPlan {
  readonly steps: readonly Step[];
  readonly members: number;
  readonly distance?: Distance | undefined;
  readonly load?: LoadDescription | undefined;
  readonly settings: FaultSettings;
  readonly seed: number;
}

/** The outcome of a trial. It has no run if the core's declarations exclude the fault or the number of members. */
export interface FaultAnswer {
  readonly declared: Pick<FaultSystem, 'outOfOrderChoice' | 'reconfigure' | 'protocol'>;
  readonly terms?: Terms;
  readonly run?: Omit<FaultCell, 'system' | 'runs'> & { readonly figures: FaultFigures };
}

/** Runs a trial in a child process. Rejects with a `Fault`. */
export async function faultTrial({ system, steps, members, distance, load, settings, seed }: FaultPlan): Promise<FaultAnswer> {
  const { electionTimeoutMs, heartbeatMs, delayMs, rate } = settings;
  const { core } = await simulatedParts(system, members, { electionTimeoutMs, heartbeatMs });
  const { outOfOrderChoice, reconfigure } = core.abilities;
  const declared = { outOfOrderChoice, reconfigure, protocol: core.protocol };
  const reconfigures = steps.some(([, name]) => name === 'add' || name === 'remove');
  if ((reconfigures && !reconfigure) || core.votersProblem?.(members) !== undefined) return { declared };
  const { timers, toleranceMs } = await equalTerms(system, members, { electionTimeoutMs, heartbeatMs }, settings.sameTimers);
  const parts = await simulatedParts(system, members, timers);
  let traceHash = '';
  const ended = (hash: string): void => void (traceHash = hash);
  const setup = {
    parts: parts.of,
    voters: members,
    seed,
    ...timers,
    delayMs,
    crc32,
    ended,
    ...(distance && networkOf(distance)),
  };
  const script = { rate, steps, leader: distance?.placement.indexOf(distance.leader) };
  const run = (own?: Load): FaultRun => runFault(setup, { ...script, load: own }, unitOf(settings));
  const { figures, timeline, scenario, fromMs } = load === undefined ? run() : await withLoad(load, seed, run);
  const requests = Math.min(scenario.requests, scenarioSettings.requests.max);
  const link = formatLink({ scenario: { ...scenario, requests, delay: delayMs }, atMs: fromMs });
  const terms = { members, electionTimeoutMs: parts.core.electionTimeoutMs ?? timers.electionTimeoutMs, toleranceMs };
  const given = terms.electionTimeoutMs !== timers.electionTimeoutMs && { givenTimeoutMs: timers.electionTimeoutMs };
  return { declared, terms: { ...terms, ...given }, run: { figures, timeline, link, traceHash } };
}

/** A member that is added later stands in the first leader's site. The base delay is that within a site. */
function networkOf({ sites, roundTripsMs, placement, leader }: Distance): Pick<ExperimentSetup, 'delayMs' | 'distancesMs'> {
  const positions = Array.from({ length: machines }, (_, i) => sites.indexOf(placement[i] ?? leader));
  return { delayMs: 0.1, distancesMs: positions.map((from) => positions.map((to) => (roundTripsMs[from]?.[to] ?? 0) / 2)) };
}
