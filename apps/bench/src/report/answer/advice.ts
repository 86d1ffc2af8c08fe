import { placeOf } from '../document.ts';
import { listed } from '../format.ts';
import type { FaultStudy } from '../result/fault-study.ts';
import { protocolName } from '../systems.ts';
import type { AnswerSource } from './answer-source.ts';
import type { faultCases } from './cases.ts';
import { minSeeds } from './judge.ts';
import { slowerSystems } from './speed.ts';
import { medianOf, stoppedShare } from './under-faults.ts';

type FaultCase = ReturnType<typeof faultCases>[number];

/** The faults in which some links fail while others work. Within one data center they are rare. */
const partialPartitions = new Set(['link-cut', 'flapping-link', 'leader-deaf', 'star', 'stale-star', 'bridge']);

/**
 * Names one system to take and the reasons, and then the worst fault under which another system does better. Systems are compared in
 * pairs, so that a third one cannot turn the advice between two.
 */
export function advice(study: FaultStudy, cases: readonly FaultCase[], measured: AnswerSource['measured']): readonly string[] {
  const names = study.systems.map(({ name }) => name);
  const ordinary = cases.filter(({ row }) => !partialPartitions.has(row.name));
  const deciding = ordinary.length === 0 ? cases : ordinary;
  const bySpeed: Lead = (a, b) => slowerSystems(measured, [a, b]).reduce((sum, name) => sum + (name === b ? 1 : -1), 0);
  const defaultName = study.settings.config === undefined ? protocolName('raft') : undefined;
  // Each reason counts only among the systems that the earlier reasons have left equal.
  const tieBreakers: readonly (readonly [string, Lead])[] = [
    ['it is the default', (a, b) => Number(a === defaultName) - Number(b === defaultName)],
    ['it is beaten in the fewest partial partitions', leadIn(cases)],
    ['it is listed first', (a, b) => names.indexOf(b) - names.indexOf(a)],
  ];
  let best = unbeaten(names, (a, b) => leadIn(deciding)(a, b) || bySpeed(a, b));
  const isBySpeed = best.length < unbeaten(names, leadIn(deciding)).length;
  const reasons = isBySpeed ? [`it loses the fewest comparisons of speed on ${placeOf(measured)}`] : [];
  for (const [reason, lead] of tieBreakers) {
    const left = unbeaten(best, lead);
    if (left.length === 0 || left.length === best.length) continue;
    reasons.push(reason);
    best = left;
  }
  const [name] = best;
  if (name === undefined) return ['No system is the best: each does worse than another. Choose by the cases that matter to you.'];
  const isOverall = deciding.length === cases.length || lostBy(name, cases).length === 0;
  const { length: losses } = lostBy(name, deciding);
  const hasFewest = names.every((other) => lostBy(other, deciding).length >= losses);
  const verb = losses === 0 ? 'does better' : hasFewest ? 'is beaten less often' : 'wins a direct comparison with it';
  const record = `no other system ${verb} ${isOverall ? 'under these faults' : 'outside partial network partitions'}`;
  const take = `Take ${name}: ${[...(study.settings.seeds < minSeeds ? [] : [record]), ...reasons].join(', and ')}.`;
  const [worst] = lostBy(name, cases).toSorted((a, b) => shareOf(name, a) - shareOf(name, b));
  if (worst === undefined) return [take];
  const winners = names.filter((other) => beats(other, name, worst));
  const [other = ''] = [...unbeaten(winners, (a, b) => leadIn([worst])(a, b) || leadIn(cases)(a, b)), ...winners];
  const need = partialPartitions.has(worst.row.name)
    ? 'links between your members can fail one by one, as between regions'
    : 'the following case matters most to you';
  return [take, `Take ${other} instead if ${need}. ${exception(worst, name, other)}`];
}

/** Returns the cases in which another system beats the named system. */
export function lostBy(name: string, cases: readonly FaultCase[]): readonly FaultCase[] {
  return cases.filter(({ judgment }) => judgment?.behind.some((one) => one.name === name));
}

/** Compares two systems. It is positive if the first is ahead. */
type Lead = (a: string, b: string) => number;

function leadIn(cases: readonly FaultCase[]): Lead {
  return (a, b) => cases.reduce((sum, one) => sum + Number(beats(a, b, one)) - Number(beats(b, a, one)), 0);
}

function beats(a: string, b: string, { judgment }: FaultCase): boolean {
  return judgment?.defeats.some(({ winner, loser }) => winner === a && loser === b) === true;
}

function unbeaten(names: readonly string[], lead: Lead): readonly string[] {
  return names.filter((name) => !names.some((other) => other !== name && lead(other, name) > 0));
}

function shareOf(name: string, { row }: FaultCase): number {
  return Math.min(...row.cells.filter(({ system }) => system === name).map((cell) => medianOf(cell, 'availability')));
}

/** Says how the advised system loses to `other`, and names the systems that lose in the same way. */
function exception(lost: FaultCase, advised: string, other: string): string {
  const fateOf = (name: string): readonly [effect: string, why: string] => {
    const cause = lost.causes?.find(({ winner, loser }) => winner === other && loser === name);
    return [shareOf(name, lost) < stoppedShare ? 'stop' : 'wait longer', cause === undefined ? '' : `, because of ${cause.kind}`];
  };
  const [effect, why] = fateOf(advised);
  const names = lost.row.cells
    .map(({ system }) => system)
    .filter((name) => beats(other, name, lost) && fateOf(name).join() === [effect, why].join());
  return `In the scenario “${lost.need}”, writes ${effect} with ${listed(names)}${why}.`;
}
