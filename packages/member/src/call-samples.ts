import type { CallTimes } from '@quorate/replica/internal';
import type { MetricSample } from './metrics.ts';

/** Returns the metrics of users' functions, by state, kind and type. */
export function* callSamples(times: CallTimes | undefined, prefix: string): Iterable<MetricSample> {
  for (const { state, kind, type, calls, ms, overruns } of times?.all() ?? []) {
    const sample = { kind: 'counter', labels: { state, kind, type } } as const;
    yield { ...sample, name: `${prefix}_function_calls_total`, help: "Calls of a plain state's functions.", value: calls };
    yield { ...sample, name: `${prefix}_function_seconds_total`, help: 'The time that those calls took.', value: ms / 1000 };
    const help = 'Those calls that took longer than the time slice.';
    yield { ...sample, name: `${prefix}_function_overruns_total`, help, value: overruns };
  }
}
