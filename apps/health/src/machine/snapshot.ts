// A snapshot is JSON lines. Each table has a heading `[name, index, number of records]`, followed by one line for each record.
import { encodeText, invariant } from '@quorate/interface';
import type { SnapshotReader, SnapshotSink } from '@quorate/interface';
import { HealthState } from './health-state.ts';
import { decodeJson } from './json.ts';
import type { Table } from './table.ts';

const newline = 10;
/** Lines are encoded in batches of about this many characters, which takes well under a millisecond. */
const batchLength = 32 * 1024;

/** Returns a reader of the state as it is now. It copies only references, because records are never modified. */
export function readSnapshot(state: HealthState): SnapshotReader {
  let lines: object[] = [];
  for (const [name, table] of state.tables) {
    const { index, records } = table.settled();
    lines = lines.concat([[name, index, records.length]], records);
  }
  let position = 0;
  let rest: Uint8Array = new Uint8Array(0);
  return {
    next(maxBytes) {
      if (rest.length === 0) {
        let text = '';
        while (position < lines.length && text.length < batchLength) text += `${JSON.stringify(lines[position++])}\n`;
        rest = encodeText(text);
      }
      const chunk = rest.subarray(0, maxBytes);
      rest = rest.subarray(chunk.length);
      return chunk.length > 0 ? chunk : undefined;
    },
    close: () => void (lines = []),
  };
}

/** Builds a new state from a snapshot, and passes it to `done`. The sink throws if the snapshot is malformed or incomplete. */
export function restoreSnapshot(done: (state: HealthState) => void): SnapshotSink {
  const state = new HealthState();
  const unread = new Map(state.tables);
  let table: Table<object> | undefined;
  let recordsLeft = 0;
  let partial: Uint8Array[] = [];
  const load = (line: unknown): void => {
    invariant(typeof line === 'object' && line !== null, 'each line of a snapshot is a heading or a record');
    if (recordsLeft-- > 0) return table?.set(line);
    const [name, index, size] = Array.isArray(line) ? (line as [string, number, number]) : [];
    table = unread.get(name ?? '');
    invariant(table !== undefined && index !== undefined && size !== undefined, 'a snapshot has one heading for each table');
    unread.delete(name ?? '');
    table.index = index;
    recordsLeft = size;
  };
  return {
    write(chunk) {
      let start = 0;
      for (let end = chunk.indexOf(newline); end >= 0; start = end + 1, end = chunk.indexOf(newline, start)) {
        load(decodeJson(joined([...partial, chunk.subarray(start, end)])));
        partial = [];
      }
      if (start < chunk.length) partial.push(Uint8Array.from(chunk.subarray(start)));
    },
    finish() {
      invariant(partial.length === 0 && recordsLeft === 0 && unread.size === 0, 'the snapshot is complete');
      done(state);
    },
  };
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  if (parts.length === 1 && parts[0]) return parts[0];
  const whole = new Uint8Array(parts.reduce((bytes, part) => bytes + part.length, 0));
  parts.reduce((offset, part) => (whole.set(part, offset), offset + part.length), 0);
  return whole;
}
