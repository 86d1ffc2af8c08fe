import { at } from '@quorate/interface';
import { integer, studyFlags } from '../../cli/flag-tables.ts';
import type { SystemDescription } from '../../config/describe-config.ts';
import { rankSystems } from '../../report/studies/advice-ranking.ts';
import { lossText } from '../../report/studies/advice-report.ts';
import { adviceFormat } from '../../report/studies/advice-result.ts';
import type { AdviceFindings, Needs, Setup, Simulated } from '../../report/studies/advice-result.ts';
import { refuse } from '../../sites/site-flags.ts';
import type { LeaseTimes } from '../distance/protocol-options.ts';
import type { StudyRun, VirtualStudy } from '../virtual/study.ts';
import type { AdviceTrial, TrialAnswer, TrialFigures } from './advice-trial.ts';
import { commandsOf } from './commands.ts';
import { optionsOf } from './offers.ts';
import type { Offer, OfferRequest } from './offers.ts';
import { clientLatencies, memberTimes, operationTimes } from './predict.ts';
import { needFlags, readNeeds } from './read-needs.ts';
import { isSame, search, widestMs } from './search.ts';

/** `quorate-bench advise`. */
export const adviseStudy: VirtualStudy<AdviceFindings> = {
  format: adviceFormat,
  subcommand: {
    description: 'finds the protocol, placement, leader, quorums and timeouts for your sites',
    operands: 'FILE',
    flags: [
      ...needFlags,
      integer('seeds', { default: 12, min: 6, max: 1000 }, 'simulated failovers per system and timeout; at least 6'),
      ...studyFlags,
    ],
    notes: [
      'FILE has the round trips between sites, in milliseconds: CSV or Markdown with the sites in the first row and column, or JSON.',
      'Exit codes: 0 success, 1 a system is faulty, 64 usage, 65 wrong file format, 70 internal error, 74 file error, 130 interrupted.',
      '',
      'Example: quorate-bench advise sites.csv --client-sites Virginia=3,Tokyo',
    ],
  },
  run: advise,
};

/** One system with one timeout on one setup. Its last trial has the worst loss, and the others lose the leader. */
interface Candidate {
  readonly setup: Setup;
  readonly system: SystemDescription;
  readonly times: LeaseTimes;
  readonly plans: readonly AdviceTrial[];
}

async function advise({ values, operands, systems, trials }: StudyRun): Promise<AdviceFindings> {
  const needs = readNeeds({ values, operands });
  const firstSeed = Number(values.get('seed'));
  const seeds = Array.from({ length: Number(values.get('seeds')) }, (_, i) => firstSeed + i);
  const requests = systems.map((system) => ({
    system,
    text: 'its quorums',
    memberCounts: needs.memberCounts,
    reads: needs.reads,
  }));
  const offers = await trials.map<OfferRequest, Offer>('offer', requests, 0.2);
  const { searched, setups } = search(
    needs,
    offers.map(({ answer }) => answer.quorums),
  );
  const why = `By the declarations of its core, it cannot survive the loss of ${lossText(needs.survive)} with ${needs.memberCounts.join(' or ')} members${needs.reads?.methods.join() === 'lease' ? ', or it has parts of its own, for which --reads must allow more than lease' : ''}.`;
  if (setups.length === 0 && offers.length === systems.length)
    refuse(`E_FLAG_CONFLICT: no system fits. ${why} Add a built-in system to the config, such as raft: {}.`);
  const candidates = offers.flatMap(({ plan: { system }, answer }) => {
    const runnable = setups.filter(({ setup }) => answer.quorums.some((quorums) => isSame(quorums, setup)));
    if (runnable.length === 0) trials.leftOut.push({ what: `system ${system.name}`, why });
    return runnable.flatMap(({ setup }) =>
      timersOf(needs, setup, answer).map((times) => candidateOf(needs, { setup, system, times }, seeds)),
    );
  });
  const done = await trials.map<AdviceTrial, TrialAnswer>(
    'advice',
    candidates.flatMap(({ plans }) => plans),
    0.03,
  );
  const answers = new Map(done.map(({ plan, answer }) => [plan, answer]));
  const advice = setups.map(({ goal, setup }) => {
    const own = candidates.filter((one) => one.setup === setup && !trials.isFaulty(one.system));
    const simulated = own.map((one) => figuresOf(needs, one, answers));
    const best = own[simulated.indexOf(rankSystems(needs, simulated).best[0] as Simulated)];
    return { goal, setup, simulated, ...(best && { commands: commandsOf(needs, setup, { ...best, file: operands[0] ?? '' }) }) };
  });
  return { needs, firstSeed, searched, advice };
}

/** A timeout must cover the stall, the heartbeat before it and some round trips. How many an election needs differs between protocols. */
function timersOf(needs: Needs, setup: Setup, { ownTimeoutMs }: Offer): readonly LeaseTimes[] {
  const searched = [2, 5, 10].map((trips) =>
    Math.max(150, Math.ceil((1.25 * needs.stallMs + trips * widestMs(needs, setup)) / 50) * 50),
  );
  const timeouts = ownTimeoutMs === undefined ? [...new Set(searched)] : [ownTimeoutMs];
  return timeouts.map((electionTimeoutMs) => {
    const heartbeatMs = Math.ceil(electionTimeoutMs / 10);
    // A lease must last until the next heartbeat but one is acknowledged, after a tenth is deducted for the drift of clocks.
    const leaseMs = Math.ceil((2 * heartbeatMs + widestMs(needs, setup)) / 0.9);
    return { electionTimeoutMs, heartbeatMs, ...(setup.reads === 'lease' && { leaseMs }) };
  });
}

function candidateOf(
  { roundTripsMs, stallMs }: Needs,
  { setup, system, times }: Omit<Candidate, 'plans'>,
  seeds: readonly number[],
): Candidate {
  const distancesMs = setup.placement.map((from) => setup.placement.map((to) => (roundTripsMs[from]?.[to] ?? 0) / 2));
  const text = `${setup.members} members, election timeout ${times.electionTimeoutMs} ms`;
  const shared = { system, text, times, options: optionsOf(system, setup), distancesMs, stallMs, hasReads: 'reads' in setup };
  const failovers = seeds.map((seed) => ({ ...shared, seed, loss: setup.leaderLoss }));
  return { setup, system, times, plans: [...failovers, { ...shared, seed: seeds[0] ?? 0, loss: setup.worstLoss }] };
}

function figuresOf(needs: Needs, { setup, system, times, plans }: Candidate, all: Map<AdviceTrial, TrialAnswer>): Simulated {
  const answers = plans.map((plan) => all.get(plan) as TrialAnswer);
  const head = { system: system.name, ...times };
  const failed = answers.find((answer) => 'failure' in answer);
  if (failed !== undefined) return { ...head, ...failed, clientMs: [], afterLossMs: [], pausesMs: [] };
  const figures = answers as readonly TrialFigures[];
  const { placement, worstLoss } = setup;
  const survivors = placement.filter((_, member) => !worstLoss.members.includes(member));
  const ordered = figures.toSorted((a, b) => a.before.writeMs - b.before.writeMs);
  const { before } = at(ordered, Math.floor(ordered.length / 2));
  const predicted = operationTimes(needs, placement, memberTimes(needs, placement, setup));
  return {
    ...head,
    ...(needs.reads && { operations: { predicted, simulated: operationTimes(needs, placement, before) } }),
    clientMs: clientLatencies(needs, placement, setup, before),
    afterLossMs: clientLatencies(needs, survivors, setup, at(figures, figures.length - 1).after),
    pausesMs: figures.slice(0, -1).map(({ pauseMs }) => pauseMs),
  };
}
