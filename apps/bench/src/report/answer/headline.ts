import { counted, duration, exactMs, listed, lowered } from '../format.ts';
import type { FaultStudy } from '../result/fault-study.ts';
import type { AnswerSource } from './answer-source.ts';
import { faultCases } from './cases.ts';
import { minSeeds } from './judge.ts';
import { medianOf, stoppedShare } from './under-faults.ts';

type FaultCase = ReturnType<typeof faultCases>[number];

/** The faults in which some links fail while others work. Within one data center they are rare. */
const partialPartitions = new Set(['link-cut', 'flapping-link', 'leader-deaf', 'star', 'stale-star', 'bridge']);
/** Further differences are left to the table below the heat map. */
const maxExceptions = 3;

/** Says where the systems are alike, which system to take, and what the exceptions are. */
export function headline({ faults: study }: AnswerSource): readonly string[] {
  if (study?.interrupted === true)
    return ['The study was interrupted, so it advises no system. These are the cells that had all their seeds.'];
  const cases = study === undefined ? [] : faultCases(study);
  if (study === undefined || cases.length === 0) return [];
  const seeds = counted(study.settings.seeds, 'seed');
  if (study.settings.seeds < minSeeds) return [`${seeds} cannot show which system does best under faults. Ten usually can.`];
  const names = study.systems.map(({ name }) => name);
  const differing = cases.filter(({ judgment }) => judgment !== undefined);
  const open = cases.filter(({ isOpen }) => isOpen);
  const alike = cases.length - differing.length - open.length;
  const undecided =
    open.length === 0 ? [] : [`${seeds} cannot decide ${counted(open.length, 'case')}, whose medians may differ by chance.`];
  const count = `${listed(names)} behave alike in ${alike} of ${counted(cases.length, 'fault scenario')}`;
  if (differing.length === 0) return [`${count}, and no difference was found.`, ...undecided];
  const ordinary = differing.filter(({ row }) => !partialPartitions.has(row.name));
  const faults = [...new Set(differing.map(({ row }) => lowered(row.label)))];
  const where = faults.length > maxExceptions ? `in ${differing.length}` : `if ${faults.join(', or if ')}`;
  const worst = differing.toSorted((a, b) => lowestShare(a) - lowestShare(b)).slice(0, maxExceptions);
  return [
    `${count}. They differ ${ordinary.length === 0 ? 'only in partial network partitions' : where}.`,
    advice(names, ordinary, differing),
    ...worst.map(exception),
    ...undecided,
  ];
}

function lowestShare({ row }: FaultCase): number {
  return Math.min(...row.cells.map((cell) => medianOf(cell, 'availability')));
}

/** Advises all systems that were not beaten, because the study gives no reason to prefer one of them. */
function advice(names: readonly string[], ordinary: readonly FaultCase[], all: readonly FaultCase[]): string {
  const unbeaten = (cases: readonly FaultCase[]): readonly string[] =>
    names.filter((name) => !cases.some(({ judgment }) => judgment?.behind.some((one) => one.name === name)));
  const [usual, robust] = [unbeaten(ordinary), unbeaten(all)];
  if (usual.length === 0) return 'No system does best under all ordinary faults, so choose by the faults that you expect.';
  const best = `${robust.join(' or ')}: no other system does better under any of these faults`;
  if (robust.length === usual.length) return `Take ${best}.`;
  const instead = robust.length === 0 ? 'choose by the table' : `take ${best}`;
  return `For ordinary use, take ${usual.join(' or ')}: no system does better outside partial partitions. If links between your members can fail one by one, as between regions, ${instead}.`;
}

function exception({ need, row, judgment, cause }: FaultCase): string {
  const names = judgment?.behind.map(({ name }) => name) ?? [];
  const stops = row.cells.every((cell) => !names.includes(cell.system) || medianOf(cell, 'availability') < stoppedShare);
  const why = cause === undefined ? '' : `, because of ${cause.kind}`;
  return `${need}: writes ${stops ? 'stop' : 'wait longer'} with ${listed(names)}${why}.`;
}

/** Says which timers each system had, and what silence of its leader it tolerated. Results of earlier releases do not record that. */
export function termsText({ systems, settings }: FaultStudy): string {
  const timeout = exactMs(settings.electionTimeoutMs);
  const parts = systems.flatMap(({ name, terms = [] }) => {
    const sizes = terms.toReversed().map(({ members, electionTimeoutMs, toleranceMs }) => {
      const tolerates = toleranceMs === undefined ? 'no measured tolerance' : `tolerates ${duration(toleranceMs)}`;
      return `${exactMs(electionTimeoutMs)} with ${members} members (${tolerates})`;
    });
    return sizes.length === 0 ? [] : [`${name} ${listed(sizes)}`];
  });
  const same = `All systems were given the election timeout ${timeout}, so they may wait for a silent leader for different times.`;
  const equal = `Equal terms: each system that takes its timers from the bench was set to tolerate a silent leader for ${timeout}.`;
  return parts.length === 0 ? same : `${settings.sameTimers === true ? same : equal} Election timeouts: ${parts.join('; ')}.`;
}
