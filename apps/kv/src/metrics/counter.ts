import type { MetricSample } from '@quorate/server/service';

/** Creates a counter sample. */
export function counter(name: string, help: string, value: number | undefined): MetricSample {
  return { kind: 'counter', name, help, value: Number(value) };
}
