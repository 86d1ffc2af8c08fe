import { invariant, isFailure, lastOf } from '@quorate/interface';
import type { EntryBatch, Failure, Journal, Recovered } from '@quorate/interface';
import { loop } from '../io/loop.ts';
import type { LogState } from './journal-state.ts';

const tailReadBytes = 1_048_576;

/**
 * Builds the result of `Journal.open`. It reads the entries that a core keeps in memory: those above the commit index, and all
 * configuration entries.
 */
export function describeLog(state: LogState, read: Journal['read'], done: (result: Recovered | Failure) => void): void {
  const { hardState, snapshot, commit, index } = state;
  const tail: EntryBatch[] = [];
  const configs: EntryBatch[] = [];
  const ranges: { into: EntryBatch[]; from: number; to: number }[] = [];
  for (let position = 0; position < index.count; position++) {
    const row = index.row(position);
    if (row.kind === 'config') ranges.push({ into: configs, from: row.from, to: row.to });
  }
  ranges.push({ into: tail, from: Math.max(commit + 1, index.below), to: index.last });
  loop((again) => {
    const range = ranges[0];
    if (range === undefined) return done({ hardState, snapshot, commit, runs: index.runs(), tail, configs, damaged: [] });
    read(range, tailReadBytes, (entries) => {
      if (isFailure(entries)) return done(entries);
      invariant(entries !== 'compacted', 'entries were compacted while recovery was reading them');
      range.into.push(...entries);
      const last = entries.at(-1);
      if (last === undefined || lastOf(last) >= range.to) ranges.shift();
      else range.from = lastOf(last) + 1;
      again();
    });
  });
}
