import { encodeIntoCompressedBase64 } from 'hdr-histogram-js';
import type { Histogram } from 'hdr-histogram-js';
import type { CallFigures } from '../../report/result/cell.ts';
import { mergeLatencies } from '../merge-latencies.ts';
import type { Operation } from '../workload/workload.ts';
import { newHistogram, recordMs } from './histogram.ts';

/** The answered calls of one type in one measurement. `latency` is an HdrHistogram in microseconds (V2, compressed, base64). */
export interface CallSample extends Pick<CallFigures, 'type' | 'isRead' | 'refused' | 'warning'> {
  readonly latency: string;
}

/** Counts the answered operations of a user's workload by type. The workload bounds the number of types. */
export class CallTally {
  readonly #rows: {
    readonly type: string;
    readonly isRead: boolean;
    refused: number;
    warning?: string;
    readonly latency: Histogram;
  }[] = [];

  add({ call, isRead }: Operation, latencyMs: number): void {
    if (call === undefined) return;
    let row = this.#rows.find((known) => known.type === call.type && known.isRead === isRead);
    if (row === undefined) this.#rows.push((row = { type: call.type, isRead, refused: 0, latency: newHistogram() }));
    if (call.isRefused) row.refused++;
    if (call.warning !== undefined) row.warning ??= call.warning;
    recordMs(row.latency, latencyMs);
  }

  /** Returns the field `calls` of a measurement, or an empty object if nothing was counted. */
  samples(): { readonly calls?: readonly CallSample[] } {
    const calls = this.#rows.map((row) => ({ ...row, latency: encodeIntoCompressedBase64(row.latency) }));
    return calls.length === 0 ? {} : { calls };
  }
}

/**
 * Adds up measurements that together took `seconds`, and returns the field `calls` of a result, with the commands first. Returns an empty
 * object if nothing was counted.
 */
export function mergeCalls(
  measurements: readonly ReturnType<CallTally['samples']>[],
  seconds?: number,
): { readonly calls?: readonly CallFigures[] } {
  const samples = measurements.flatMap(({ calls }) => calls ?? []);
  const keyOf = ({ isRead, type }: CallSample): string => `${Number(isRead)}${type}`;
  const calls = [...new Set(samples.map(keyOf))].toSorted().map((key) => {
    const alike = samples.filter((sample) => keyOf(sample) === key);
    const { type, isRead } = alike[0] as CallSample;
    const { count, p50Ms, p99Ms } = mergeLatencies(alike.map(({ latency }) => latency));
    const refused = alike.reduce((sum, sample) => sum + sample.refused, 0);
    const warning = alike.find((sample) => sample.warning !== undefined)?.warning;
    const figures = { type, isRead, count, refused, ...(seconds !== undefined && { perSecond: count / seconds }), p50Ms, p99Ms };
    return warning === undefined ? figures : Object.assign(figures, { warning });
  });
  return calls.length === 0 ? {} : { calls };
}
