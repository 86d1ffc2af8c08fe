import type { GroupId } from '@quorate/groups/assembly';
import type { Key, KeyRange } from '../keys.ts';
import { ByteReader, ByteWriter } from './byte-streams.ts';
import {
  readClaim,
  writeClaim,
  readEntry,
  readHandover,
  readId,
  readNumber,
  readStep,
  writeEntry,
  writeHandover,
  writeId,
  writeNumber,
  writeStep,
} from './fields.ts';
import type { Handover, KeyStep, StoredEntry, TransactionId } from './fields.ts';

/** The steps of a call that fall into one partition. */
export interface Work {
  readonly steps: readonly KeyStep[];
  /** False if a node of the partition is above its quota. The router decides that, so that all replicas agree. */
  readonly mayGrow: boolean;
  /** The id under which the command reserves its keys if it is blocked. Without one it does not queue. */
  readonly claim?: TransactionId | undefined;
  /** True if the steps are those of several calls, so that keys may recur. Older releases cannot run this, so it needs version 2 of the directory. */
  readonly isBatch?: boolean | undefined;
}

/** Records that change hands, with what the new owner needs so that versions keep rising. */
export interface Slice extends KeyRange {
  readonly entries: readonly StoredEntry[];
  readonly lastVersion: number;
  readonly lastDeletion: number;
  /** The version of the record function that was active in the source. */
  readonly kindVersion: number;
  /** The generation of the source. It is absent while it is 0, as in the slices of older releases. */
  readonly generation?: number;
}

/** A command of a partition. Each checks its own precondition, because it may be applied late or without its predecessor. */
export type Command =
  /** Runs a transaction that lies within this partition. */
  | ({ readonly do: 'run' } & Work)
  /** Runs the steps, locks their keys and keeps the results aside, or refuses and keeps nothing. */
  | ({ readonly do: 'prepare'; readonly id: TransactionId; readonly participants: readonly GroupId[] } & Work)
  /** Reports the state of a transaction. If that is unknown here, it can no longer be prepared afterwards. */
  | { readonly do: 'ask'; readonly id: TransactionId }
  | { readonly do: 'commit' | 'abort'; readonly id: TransactionId }
  /** Forgets a commit without its router's knowledge. */
  | { readonly do: 'forget'; readonly id: TransactionId }
  /** Gives up a reservation. */
  | { readonly do: 'withdraw'; readonly id: TransactionId }
  /** Step 1 of a handover: closes the top of the partition's range, which in a merge may be all of it. */
  | ({ readonly do: 'close' } & Handover)
  /** Step 2: extends the range of the new owner downwards. An empty slice of all keys opens the first partition of a space. */
  | ({ readonly do: 'adopt' } & Slice)
  /** Step 3: deletes the keys from `start` on, which the partition `to` has adopted. */
  | { readonly do: 'release'; readonly start: Key; readonly to: GroupId }
  /** Refuses all new calls for good, because the space is being dropped. */
  | { readonly do: 'shut' }
  /** Does nothing, and only carries transactions to forget. */
  | { readonly do: 'nothing' };

/** An entry of a partition's log. */
export interface LogEntry {
  readonly command: Command;
  /** Commits that all participants have applied, as their router knows. */
  readonly forget: readonly TransactionId[];
}

/** A command's position here is its code, so new ones may only be appended. */
const kinds = [
  'run',
  'prepare',
  'ask',
  'commit',
  'abort',
  'forget',
  'close',
  'adopt',
  'release',
  'shut',
  'nothing',
  'withdraw',
] as const;
const out = new ByteWriter();

export function encodeLogEntry({ command, forget }: LogEntry): Uint8Array {
  out.number(kinds.indexOf(command.do)).list(forget, writeId);
  if ('id' in command) writeId(out, command.id);
  if (command.do === 'prepare') out.list(command.participants, writeNumber);
  if ('steps' in command) writeClaim(out, command.claim).flag(command.mayGrow).list(command.steps, writeStep);
  else if (command.do === 'close') writeHandover(out, command);
  else if (command.do === 'release') out.key(command.start).number(command.to);
  else if (command.do === 'adopt') {
    out.key(command.start).key(command.end).list(command.entries, writeEntry);
    out.number(command.lastVersion).number(command.lastDeletion).number(command.kindVersion);
    if (command.generation !== undefined) out.number(command.generation);
  }
  if ('steps' in command && command.isBatch === true) out.flag(true);
  return out.finish();
}

/** True if an entry only helps to end a transaction, whose keys stay locked or reserved until then. The code of its kind is one byte. */
export function endsTransaction(entry: Uint8Array): boolean {
  const kind = kinds[entry[0] ?? 0];
  return kind === 'ask' || kind === 'commit' || kind === 'abort' || kind === 'withdraw';
}

/** Throws if the entry is malformed or from a newer release. The bytes in the result are views of the argument. */
export function decodeLogEntry(bytes: Uint8Array): LogEntry {
  const from = new ByteReader(bytes);
  const kind = from.oneOf(kinds);
  return { forget: from.list(readId), command: readCommand(kind, from) };
}

function readWork(from: ByteReader): Work {
  const work = { claim: readClaim(from), mayGrow: from.flag(), steps: from.list(readStep) };
  return from.isAtEnd ? work : { ...work, isBatch: from.flag() };
}

function readCommand(kind: Command['do'], from: ByteReader): Command {
  switch (kind) {
    case 'run': {
      // This is the path of most writes, and a spread would copy the fields one by one.
      const work = readWork(from);
      if (work.isBatch !== undefined) return { do: kind, ...work };
      return { do: kind, claim: work.claim, mayGrow: work.mayGrow, steps: work.steps };
    }
    case 'prepare':
      return { do: kind, id: readId(from), participants: from.list(readNumber), ...readWork(from) };
    case 'close':
      return { do: kind, ...readHandover(from) };
    case 'release':
      return { do: kind, start: from.key(), to: from.number() };
    case 'adopt': {
      const slice = { start: from.key(), end: from.key(), entries: from.list(readEntry) };
      const versions = { lastVersion: from.number(), lastDeletion: from.number(), kindVersion: from.number() };
      return { do: kind, ...slice, ...versions, ...(!from.isAtEnd && { generation: from.number() }) };
    }
    case 'shut':
    case 'nothing':
      return { do: kind };
    default:
      return { do: kind, id: readId(from) };
  }
}
