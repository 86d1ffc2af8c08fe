import type { EngineStatus } from '@quorate/replica';
import type { MetricSample } from '../metrics.ts';

/** Returns the metrics of a member's engine, or of the worst of a node's. There are none without an engine. */
export function engineSamples(engines: readonly EngineStatus[], prefix: string): readonly MetricSample[] {
  if (engines.length === 0) return [];
  const most = (of: (engine: EngineStatus) => number): number => engines.reduce((max, one) => Math.max(max, of(one)), -Infinity);
  const freeBytes = -most((engine) => -(engine.freeBytes ?? Infinity));
  const gauges = [
    [
      'wait_seconds',
      'For how long the engine has kept its replica waiting without progress.',
      most(({ waitedMs }) => waitedMs / 1000),
    ],
    [
      'pressure',
      'Unsaved changes. From 1 on a checkpoint is due, and from 2 on commands wait.',
      most(({ pressure }) => pressure),
    ],
    ['free_bytes', "The room on the engine's disk, if the engine tells.", Number.isFinite(freeBytes) ? freeBytes : Number.NaN],
    ['damaged', 'Whether the scrub has found damage in the engine.', most(({ isDamaged }) => Number(isDamaged === true))],
  ] as const;
  return gauges.map(([name, help, value]) => ({ kind: 'gauge', name: `${prefix}_engine_${name}`, help, value }));
}
