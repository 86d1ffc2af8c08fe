import { prose } from '../document.ts';
import type { Section } from '../document.ts';
import { duration, exactMs } from '../format.ts';
import type { BenchResult } from '../result/bench-result.ts';
import { journalSync } from './calibration.ts';
import { busyText } from './machine.ts';

/** The id of the section that says that the disk's speed is simulated. */
export const simulatedDiskId = 'simulated-disk';

/** States the measured time of a sync, and how much of that time `--sync-delay` has added. */
export function diskSentence(syncMs: number | undefined, delayMs = 0): string {
  const measured = syncMs === undefined ? [] : [`A small write and its sync took ${duration(syncMs)} in the median.`];
  const simulated = `The disk’s speed is simulated: every sync of every system waited ${exactMs(delayMs)} before it began. Writes, reads and bandwidth were not limited.`;
  return [...measured, ...(delayMs > 0 ? [simulated] : [])].join(' ');
}

/** Builds the section on the disk, which decides much of every result with real processes. */
export function diskSection({ calibration, machine, settings: { syncDelayMs }, hosts = [] }: BenchResult): Section | undefined {
  const localMs = calibration && journalSync(calibration)?.p50Ms;
  const busy = localMs === undefined ? [] : busyText(machine);
  const sentences = [
    diskSentence(localMs, syncDelayMs),
    ...busy.map((text) => `${text} The time of a sync may therefore include a wait for a CPU.`),
    ...hosts.flatMap(({ name, syncMs }) => (syncMs === undefined ? [] : `${name}: ${diskSentence(syncMs)}`)),
  ].filter((sentence) => sentence !== '');
  if (sentences.length === 0) return undefined;
  return { id: syncDelayMs === undefined ? 'disk' : simulatedDiskId, heading: 'Disk', brief: true, blocks: sentences.map(prose) };
}
