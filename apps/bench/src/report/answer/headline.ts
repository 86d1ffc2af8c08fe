import { counted, duration, exactMs, listed, whole } from '../format.ts';
import type { FaultStudy } from '../result/fault-study.ts';
import { advice, lostBy } from './advice.ts';
import type { AnswerSource } from './answer-source.ts';
import { faultCases } from './cases.ts';
import { minSeeds } from './judge.ts';

/** Says which system to take, when to take another, and how often the systems differ under faults. */
export function headline({ faults: study, measured }: AnswerSource): readonly string[] {
  if (study === undefined) return [];
  if (study.interrupted === true) return ['The study was interrupted, so it advises no system. Only complete cells are shown.'];
  const names = study.systems.map(({ name }) => name);
  const cases = faultCases(study);
  if (cases.length === 0)
    return names.length === 1 ? [`Only ${names[0]} has figures under faults, so there is nothing to choose.`] : [];
  const advised = advice(study, cases, measured);
  const seeds = counted(study.settings.seeds, 'seed');
  if (study.settings.seeds < minSeeds)
    return [...advised, `${seeds} cannot show which system does best under faults. Ten usually can.`];
  const open = cases.filter(({ isOpen }) => isOpen).length;
  const alike = cases.filter(({ judgment }) => judgment === undefined).length - open;
  const behind = names.flatMap((name) => (lostBy(name, cases).length === 0 ? [] : `${name} in ${lostBy(name, cases).length}`));
  const tally = [
    `In virtual time ${listed(names)} behave alike in ${alike} of ${counted(cases.length, 'fault scenario')}.`,
    ...(behind.length === 0
      ? []
      : [`They differ in ${cases.length - alike - open}; of those, another system beats ${listed(behind)}.`]),
    ...(open === 0 ? [] : [`More seeds are needed to decide the remaining ${open === 1 ? 'one' : whole(open)}.`]),
  ];
  return [...advised, tally.join(' ')];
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
