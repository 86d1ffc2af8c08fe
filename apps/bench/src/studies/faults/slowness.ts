import { median } from '../../measure/statistics/median.ts';
import type { SlownessFigures } from '../../report/result/fault-study.ts';
import { rounded } from '../virtual/experiment.ts';
import type { Step } from './fault-cases.ts';
import type { Sent } from './write-figures.ts';

/** A member has become ready to lead. */
export interface Takeover {
  readonly atMs: number;
  readonly member: number;
}

/** True for a step that makes one member slow without stopping it. */
export function slowsMember([, name]: Step): boolean {
  return name === 'slow-disk' || name === 'limit-cpu' || name === 'delay-packets';
}

/**
 * Derives the figures for the time from the first step that slows a member until the next `heal`. A fault without such a step has none.
 * `takeovers` begins with the leader that the fault found.
 */
export function slownessFigures(
  steps: readonly Step[],
  sent: readonly Sent[],
  takeovers: readonly Takeover[],
  { fromMs, endMs }: Readonly<Record<'fromMs' | 'endMs', number>>,
): SlownessFigures {
  const first = steps.find(slowsMember);
  if (first === undefined) return {};
  const heal = steps.slice(steps.indexOf(first)).find(([, name]) => name === 'heal');
  const [beganMs, untilMs] = [fromMs + first[0], heal === undefined ? endMs : fromMs + heal[0]];
  const isLeader = first[2] === 'leader' || first[2] === 'first-leader';
  const slow = first[2] === 'leader' ? takeovers.findLast(({ atMs }) => atMs <= beganMs) : takeovers[0];
  // A move has healed nothing if the slow member leads again afterwards.
  const inTime = isLeader ? takeovers.filter(({ atMs }) => atMs < untilMs) : [];
  const healedMs = inTime[inTime.findLastIndex(({ member }) => member === slow?.member) + 1]?.atMs;
  // The fast operations after the healing would hide the slow ones before it.
  const during = sent.filter(({ sentMs, isProbe }) => isProbe !== true && sentMs >= beganMs && sentMs < (healedMs ?? untilMs));
  if (during.length === 0) return {};
  const medianMs = rounded(median(during.map(({ sentMs, endedMs }) => (endedMs ?? endMs) - sentMs)));
  return isLeader ? { medianMs, healMs: healedMs === undefined ? null : rounded(healedMs - beganMs) } : { medianMs };
}
