import { decodeText, encodeText } from '@quorate/interface';
import { encodeLogEntry } from '../../src/format/commands.ts';
import { encodeQuery } from '../../src/format/queries.ts';
import { decodeReply } from '../../src/format/replies.ts';
import { endOfKeys } from '../../src/keys.ts';
import { PartitionMachine } from '../../src/partition/partition-machine.ts';

/** Stores the command as the record. An empty command deletes it, and `if absent` is refused if there is one. */
export const store = {
  name: 'store',
  version: 2,
  apply: (record, command) =>
    record !== undefined && decodeText(command) === 'if absent'
      ? { refusal: record }
      : { record: command.length === 0 ? null : command.slice() },
};

export const put = (key: string, text: string, ifVersion?: number) => ({ key, ifVersion, command: encodeText(text) });
export const look = (key: string) => ({ key, ifVersion: undefined, command: undefined });
export const idOf = (counter: number, incarnation = 1) => ({ router: 7, incarnation, counter });
export const wholeSpace = { start: '', end: endOfKeys, entries: [], lastVersion: 0, lastDeletion: 0, kindVersion: 1 };

/** One replica of a partition, which is called through the encoded formats. */
export class TestPartition {
  readonly machine: PartitionMachine;

  constructor({ isOpen = true, machine = new PartitionMachine(store) } = {}) {
    this.machine = machine;
    if (isOpen) this.apply({ do: 'adopt', ...wholeSpace });
  }

  apply(command, forget = []) {
    let reply;
    const ordinal = this.machine.state.ordinal + 1;
    const sink = { awaited: true, reply: (bytes) => void (reply = bytes), emit() {} };
    const entry = encodeLogEntry({ command, forget });
    this.machine.apply(entry, { ordinal, index: ordinal, clusterMs: 0, wallMs: 0, version: 1 }, sink);
    // A replica uses the buffer again.
    entry.fill(0xff);
    return decodeReply(reply);
  }

  run(...steps) {
    return this.apply({ do: 'run', steps, mayGrow: true });
  }

  prepare(id, ...steps) {
    return this.apply({ do: 'prepare', id, participants: [1, 2], steps, mayGrow: true });
  }

  query(query) {
    return decodeReply(this.machine.query(encodeQuery(query)));
  }

  /** Returns the record as text, or else what the partition says instead. */
  get(key: string, isLocal = false): string | undefined {
    const reply = this.query({ ask: 'get', isLocal, keys: [key] });
    if (reply.is !== 'read') return reply.is;
    return reply.results[0].bytes && decodeText(reply.results[0].bytes);
  }
}

export function bytesIn(reader, chunkBytes = 65_536): Uint8Array {
  const chunks = [];
  for (let chunk = reader.next(chunkBytes); chunk !== undefined; chunk = reader.next(chunkBytes)) chunks.push(Buffer.from(chunk));
  return new Uint8Array(Buffer.concat(chunks));
}

export function restored(bytes: Uint8Array, chunkBytes = 65_536): TestPartition {
  const partition = new TestPartition({ isOpen: false });
  const sink = partition.machine.restore();
  for (let at = 0; at < bytes.length; at += chunkBytes) sink.write(bytes.subarray(at, at + chunkBytes));
  sink.finish();
  return partition;
}
