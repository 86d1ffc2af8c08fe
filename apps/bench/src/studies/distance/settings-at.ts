import { at } from '@quorate/interface';
import type { RunSettings } from '../../report/result/bench-result.ts';
import { distanceWarnings, shortestRoundSeconds } from '../../systems/distance/placement.ts';
import type { CompareChoices, SweepPoint } from '../compare/compare-plan.ts';

/** Fits the settings to the points: the members are those of the first, and rounds are long enough unless `--seconds` is given. */
export function settingsAt(points: readonly SweepPoint[], settings: RunSettings, given: ReadonlySet<string>): RunSettings {
  const needed = given.has('seconds') ? [] : points.flatMap(({ distance }) => (distance ? [shortestRoundSeconds(distance)] : []));
  // A short slice would end before the first responses from a distant site.
  if (at(points, 0).distance !== undefined && !given.has('slices')) settings = { ...settings, slices: 1 };
  return { ...settings, members: at(points, 0).members, measureSeconds: Math.max(settings.measureSeconds, ...needed) };
}

/** Returns the distinct warnings about settings that are too short for a system at a point. */
export function warningsAt(
  points: readonly SweepPoint[],
  { systems }: CompareChoices,
  settings: RunSettings,
): ReadonlySet<string> {
  const warnings = systems.flatMap(({ electionTimeoutMs = settings.electionTimeoutMs }) =>
    points.flatMap(({ distance }) => (distance ? distanceWarnings(distance, { ...settings, electionTimeoutMs }) : [])),
  );
  return new Set(warnings);
}
