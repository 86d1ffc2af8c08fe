import { CommandError } from '@quorate/server/service';
import { type CallSample, mergeCalls } from '../measure/load/call-tally.ts';
import { mergeLatencies } from '../measure/merge-latencies.ts';
import type { CallFigures } from '../report/result/cell.ts';
import type { Latency } from '../report/result/latency.ts';
import type { Provenance } from '../report/result/provenance.ts';

/** The `format` of a result of `run` and `merge`. */
export const remoteFormat = 'quorate-bench-run/1';

/** What each generator does. Results can be merged only if these are equal. */
export interface LoadSettings {
  readonly workload: string;
  readonly text: string;
  readonly client: 'native' | 'gRPC' | 'HTTP';
  readonly inFlight: number;
  /** The operations per second of an open loop, or 0 for a closed loop. */
  readonly rate: number;
  readonly seconds: number;
  readonly intervalSeconds: number;
  /** The N of `--shard I/N`. */
  readonly shards: number;
}

/** What one generator measured. */
export interface Generator {
  /** A random id, which is also part of its keys and lock names. */
  readonly id: string;
  readonly shard: number;
  readonly host: string;
  readonly endpoints: readonly string[];
  /** Absent in older results. */
  readonly provenance?: Provenance;
  /** The share of the time in which its event loop was busy. */
  readonly busyShare: number;
  /** Why operations failed, including those of the warm-up. */
  readonly reasons: readonly { readonly reason: string; readonly count: number }[];
  readonly notes: readonly string[];
  readonly intervals: readonly Interval[];
}

/** The operations that ended in one interval. */
export interface Interval {
  /** The start, in seconds since the Unix epoch. */
  readonly atSeconds: number;
  readonly succeeded: number;
  /** Includes operations with an unknown outcome. */
  readonly failed: number;
  /** The latencies of the successful ones: an HdrHistogram in microseconds (V2, compressed, base64). */
  readonly latency: string;
  /** Only for a workload of a config: the successful operations by type. */
  readonly calls?: readonly CallSample[];
}

/** The figures of all generators together, over the intervals that all of them measured. */
export interface Totals {
  readonly seconds: number;
  readonly succeeded: number;
  readonly failed: number;
  readonly operationsPerSecond: number;
  /** The throughput in the worst interval. */
  readonly lowestPerSecond: number;
  readonly latency: Latency;
  readonly calls?: readonly CallFigures[];
}

/** The result of one or more load generators. */
export interface RemoteResult {
  readonly format: typeof remoteFormat;
  readonly settings: LoadSettings;
  readonly totals: Totals;
  readonly generators: readonly Generator[];
}

/**
 * Adds up generators. Only the intervals that all of them measured count: a sum of rates from different times would claim a throughput
 * that the cluster never had.
 */
export function resultOf(settings: LoadSettings, generators: readonly Generator[]): RemoteResult {
  const byTime = new Map<number, Interval[]>();
  for (const interval of generators.flatMap(({ intervals }) => intervals))
    byTime.set(interval.atSeconds, [...(byTime.get(interval.atSeconds) ?? []), interval]);
  const shared = [...byTime.values()].filter(({ length }) => length === generators.length);
  const sum = (intervals: readonly Interval[], field: 'succeeded' | 'failed'): number =>
    intervals.reduce((total, interval) => total + interval[field], 0);
  const seconds = shared.length * settings.intervalSeconds;
  const succeeded = sum(shared.flat(), 'succeeded');
  const totals = {
    seconds,
    succeeded,
    failed: sum(shared.flat(), 'failed'),
    operationsPerSecond: seconds === 0 ? 0 : succeeded / seconds,
    lowestPerSecond: seconds === 0 ? 0 : Math.min(...shared.map((all) => sum(all, 'succeeded'))) / settings.intervalSeconds,
    latency: mergeLatencies(shared.flat().map(({ latency }) => latency)),
    ...mergeCalls(shared.flat(), seconds),
  };
  return { format: remoteFormat, settings, totals, generators };
}

/** Returns the results in a file or log. Each has a line of its own, and other lines are skipped. Throws `E_FORMAT` if there is none. */
export function resultsIn(text: string, source: string): readonly RemoteResult[] {
  const lines = text.match(new RegExp(`\\{"format":"${remoteFormat}".*`, 'gu')) ?? [];
  if (lines.length === 0)
    throw new CommandError(
      'E_FORMAT',
      `${source} has no result of quorate-bench run. Give what --json wrote, or a log that has it.`,
      65,
    );
  return lines.map((line) => {
    try {
      const { settings, generators } = JSON.parse(line) as RemoteResult;
      return resultOf(settings, generators);
    } catch {
      throw new CommandError('E_FORMAT', `a result in ${source} is truncated or corrupt. Copy it again.`, 65);
    }
  });
}

/** Merges results. Throws `E_SHARDS` if they are not the parts of one run. */
export function mergeResults(results: readonly RemoteResult[]): RemoteResult {
  const refusal = (text: string): CommandError => new CommandError('E_SHARDS', text, 65);
  const { settings } = results[0] as RemoteResult;
  for (const [name, value] of Object.entries(settings)) {
    const other = results.map((result) => result.settings[name as keyof LoadSettings]).find((one) => one !== value);
    if (other !== undefined)
      throw refusal(`the results differ in ${name} (${value}; ${other}). Give all generators the same flags.`);
  }
  const generators = results.flatMap((result) => result.generators).toSorted((a, b) => a.shard - b.shard);
  if (new Set(generators.map(({ id }) => id)).size < generators.length)
    throw refusal('a result is given twice. Give each one once.');
  // Generators that were started without --shard are all shard 0 of 1, and may be any number.
  for (let shard = 0; shard < settings.shards && settings.shards > 1; shard++) {
    const { length } = generators.filter((generator) => generator.shard === shard);
    if (length !== 1) throw refusal(`there are ${length} results of shard ${shard}/${settings.shards}. Give one of each shard.`);
  }
  const merged = resultOf(settings, generators);
  if (merged.totals.seconds === 0)
    throw refusal(
      'the generators never measured at the same time. Start them together, raise --seconds, or synchronize their clocks.',
    );
  return merged;
}
