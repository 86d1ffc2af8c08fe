import { prose } from '../document.ts';
import type { Section } from '../document.ts';
import { duration, exactMs } from '../format.ts';
import type { ReportSource, SavedResult } from '../report-source.ts';
import type { CoarseTimers } from '../result/machine.ts';

export const timersId = 'coarse-timers';

/** Builds the warning that precedes figures which were measured with coarse timers. Returns undefined if there are none. */
export function timersSection({ measured, study, baseline }: ReportSource): Section | undefined {
  const blocks = [...textsOf(measured), ...textsOf(study), ...textsOf(baseline).map((text) => `Baseline: ${text}`)].map(prose);
  return blocks.length === 0 ? undefined : { id: timersId, heading: 'Coarse timers', brief: true, blocks };
}

/** Says what the timers took, and which figures include that. */
export function timersText({ tickMs, roundTrips }: CoarseTimers): string {
  return [
    `The timers of the machine were coarse: a timer of ${exactMs(1)} took ${duration(tickMs)}.`,
    ...roundTrips.map(
      ({ askedMs, tookMs }) => `A round trip set to ${exactMs(askedMs)} took ${duration(tookMs)} in an idle process.`,
    ),
    'Latencies at a distance or in an open loop, and times to detect a failure, include such waits. An open loop sends in bursts.',
  ].join(' ');
}

function textsOf(result: (SavedResult & { readonly coarseTimers?: CoarseTimers }) | undefined): readonly string[] {
  return result?.coarseTimers === undefined ? [] : [timersText(result.coarseTimers)];
}
