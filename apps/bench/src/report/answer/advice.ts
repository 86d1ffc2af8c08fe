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

/** Names one system to take and the reasons, and then the worst fault under which another system does better. */
export function advice(study: FaultStudy, cases: readonly FaultCase[], measured: AnswerSource['measured']): readonly string[] {
  const names = study.systems.map(({ name }) => name);
  const ordinary = cases.filter(({ row }) => !partialPartitions.has(row.name));
  const deciding = ordinary.length === 0 ? cases : ordinary;
  const slower = slowerSystems(measured);
  const defaultName = study.settings.config === undefined ? protocolName('raft') : undefined;
  // Each reason counts only among the systems that the earlier reasons have left equal.
  const tieBreakers: readonly (readonly [string, (name: string) => number])[] = [
    [`it loses the fewest comparisons of speed on ${placeOf(measured)}`, (name) => slower.filter((one) => one === name).length],
    ['it is the default', (name) => Number(name !== defaultName)],
    ['it is beaten in the fewest partial partitions', (name) => lostBy(name, cases).length],
    ['it is listed first', (name) => names.indexOf(name)],
  ];
  let best = lowest(names, (name) => lostBy(name, deciding).length);
  const reasons: string[] = [];
  for (const [reason, cost] of tieBreakers) {
    const left = lowest(best, cost);
    if (left.length < best.length) reasons.push(reason);
    best = left;
  }
  const [name] = best;
  if (name === undefined) return [];
  const isOverall = deciding.length === cases.length || lostBy(name, cases).length === 0;
  const verb = lostBy(name, deciding).length === 0 ? 'does better' : 'is beaten less often';
  const record = `no other system ${verb} ${isOverall ? 'under these faults' : 'outside partial network partitions'}`;
  const take = `Take ${name}: ${[...(study.settings.seeds < minSeeds ? [] : [record]), ...reasons].join(', and ')}.`;
  const [worst] = lostBy(name, cases).toSorted((a, b) => shareOf(name, a) - shareOf(name, b));
  const winners = names.filter((other) => worst?.judgment?.best.some((one) => one.name === other));
  const [other] = lowest(winners, (one) => lostBy(one, cases).length);
  if (worst === undefined || other === undefined) return [take];
  const need = partialPartitions.has(worst.row.name)
    ? 'links between your members can fail one by one, as between regions'
    : 'the following case matters most to you';
  return [take, `Take ${other} instead if ${need}. ${exception(worst)}`];
}

/** Returns the cases in which another system beats the named system. */
export function lostBy(name: string, cases: readonly FaultCase[]): readonly FaultCase[] {
  return cases.filter(({ judgment }) => judgment?.behind.some((one) => one.name === name));
}

function lowest(names: readonly string[], cost: (name: string) => number): readonly string[] {
  return names.filter((name) => names.every((other) => cost(name) <= cost(other)));
}

function shareOf(name: string, { row }: FaultCase): number {
  return Math.min(...row.cells.filter(({ system }) => system === name).map((cell) => medianOf(cell, 'availability')));
}

function exception(lost: FaultCase): string {
  const names = lost.judgment?.behind.map(({ name }) => name) ?? [];
  const stops = names.every((name) => shareOf(name, lost) < stoppedShare);
  const why = lost.cause === undefined ? '' : `, because of ${lost.cause.kind}`;
  return `In the scenario “${lost.need}”, writes ${stops ? 'stop' : 'wait longer'} with ${listed(names)}${why}.`;
}
