import type { MetricLabels, MetricSample } from './metrics.ts';

/** Creates a gauge sample. An undefined value becomes NaN, which is omitted from `/metrics`. */
export function gauge(name: string, help: string, value: number | boolean | undefined, labels: MetricLabels = {}): MetricSample {
  return { kind: 'gauge', name, help, value: Number(value), labels };
}

/** Returns a function like {@link gauge}, which puts `prefix` and an underscore before each name. */
export function prefixedGauge(prefix: string): typeof gauge {
  return (name, ...rest) => gauge(`${prefix}_${name}`, ...rest);
}
