import type { CoreKind } from '@quorate/interface';
import { defineState } from '@quorate/member';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import type { ReplicaEvent } from '@quorate/replica';
import { zab } from '@quorate/zab';

export const cores = Object.entries({ raft, multiPaxos, zab }) as [string, () => CoreKind<never>][];
export const book = { type: 'book' } as const;
export const total = { type: 'total' } as const;
export const scan = { type: 'scan' } as const;

/** Returns a state whose functions count their runs, and an `onEvent` that collects new leaders and warnings. */
export function shop(kind: 'mutations' | 'commands' = 'mutations') {
  const seen = { runs: 0, bulkRuns: 0, scans: 0, leaders: 0, warnings: [] as string[] };
  const functions = {
    book: (state: { total: number }, _command: object, _stamp: unknown, out: { emit(event: object): void }) => {
      seen.runs += 1;
      out.emit({});
      return ++state.total;
    },
    bulk: (state: { total: number }) => ((seen.bulkRuns += 1), (state.total += 1000)),
  };
  const queries = {
    total: (state: { total: number }) => state.total,
    scan: (state: { total: number }) => ((seen.scans += 1), state.total),
  };
  const common = { name: 'shop', initial: { total: 0 }, queries };
  const state =
    kind === 'commands' ? defineState({ ...common, commands: functions }) : defineState({ ...common, mutations: functions });
  const onEvent = (event: ReplicaEvent): void => {
    if (event.type === 'role' && event.role.role === 'leader' && event.role.settled) seen.leaders += 1;
    if (event.type === 'log' && event.level === 'warn') seen.warnings.push(event.text);
  };
  return { state, onEvent, seen };
}

export const times = <T>(count: number, call: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => call(i));

/** Counts calls by `ok`, or by the code and the outcome of their error. */
export async function outcomes(calls: readonly Promise<unknown>[]): Promise<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const one of await Promise.allSettled(calls)) {
    const key = one.status === 'fulfilled' ? 'ok' : `${one.reason.code} ${one.reason.outcome}`;
    counts[key] = (counts[key] ?? 0) + 1;
  }
  return counts;
}
