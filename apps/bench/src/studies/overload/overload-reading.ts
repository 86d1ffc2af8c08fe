import { fetchMetrics } from '../../systems/cluster/fetch-metrics.ts';
import { byLabel, sumOf } from '../../systems/cluster/metrics-page.ts';
import type { MetricLine } from '../../systems/cluster/metrics-page.ts';

/** The gRPC code RESOURCE_EXHAUSTED, which members use for "too many requests". */
const resourceExhausted = '8';

/** Resident bytes, by endpoint. */
export type MemberMemory = ReadonlyMap<string, number>;

/** The members' error counts since their start, their memory, and the current leader with its election time. */
export interface OverloadReading {
  /** The most commands that a member has applied. */
  readonly applied: number;
  readonly refused: number;
  readonly failed: number;
  readonly memory: MemberMemory;
  readonly tenure: string;
}

/** The timeout for metrics requests. It is long, because an overloaded member responds slowly. */
const withinMs = 30_000;

/** Reads the metrics of members. */
export async function readMembers(endpoints: readonly string[]): Promise<OverloadReading> {
  const memory = new Map<string, number>();
  let [applied, refused, failed] = [0, 0, 0];
  let tenure = '';
  for (const endpoint of endpoints) {
    const lines = await fetchMetrics(endpoint, withinMs);
    memory.set(endpoint, sumOf(lines, 'process_resident_memory_bytes') ?? Number.NaN);
    applied = Math.max(applied, sumOf(lines, 'quorate_commands_delivered_total') ?? Number.NaN);
    for (const [code, count] of answersOf(lines)) {
      if (code === resourceExhausted) refused += count;
      else if (code !== '0') failed += count;
    }
    if (sumOf(lines, 'quorate_is_leader') !== 1) continue;
    const elected = byLabel(lines, 'quorate_leadership_timestamp_seconds', 'stage')?.['elected'];
    tenure = `${endpoint} since ${elected}`;
  }
  return { applied, refused, failed, memory, tenure };
}

/** Returns the counts of Put and Txn calls by gRPC status code. */
function answersOf(lines: readonly MetricLine[]): readonly (readonly [string, number])[] {
  return lines
    .filter(({ name, labels }) => name === 'quorate_grpc_calls_total' && /KV\/(?:Put|Txn)$/u.test(labels['method'] ?? ''))
    .map(({ labels, value }) => [labels['code'] ?? '', value]);
}

/** Returns the highest growth factor of any member's memory. */
export function growth(before: MemberMemory, after: MemberMemory): number {
  const ratios = [...after].map(([endpoint, bytes]) => bytes / (before.get(endpoint) ?? Number.NaN));
  return Math.max(...ratios.filter((ratio) => !Number.isNaN(ratio)));
}
