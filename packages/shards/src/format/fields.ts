import type { GroupId, NodeId } from '@quorate/groups/assembly';
import type { Key, KeyRange } from '../keys.ts';
import type { ByteReader, ByteWriter } from './byte-streams.ts';

// The values that commands, queries, replies and snapshots share.

/** Names one attempt at a transaction. The ids of one router only rise, also across its restarts. */
export interface TransactionId {
  readonly router: NodeId;
  readonly incarnation: number;
  readonly counter: number;
}

/** What a call does with one key. */
export interface KeyStep {
  readonly key: Key;
  /** The version that the record must have, with 0 for its absence. */
  readonly ifVersion: number | undefined;
  /** The command for the record's function. Without one the step reads the record. */
  readonly command: Uint8Array | undefined;
}

/** Stands for the version of a record that an earlier step of the same batch has written. No reader ever sees that state. */
export const intermediateVersion: number = Number.MAX_SAFE_INTEGER;

/** The result of a step. */
export interface StepResult {
  /** The version that the step found, which is 0 if there was no record. */
  readonly version: number;
  /** The reply to a command, or the record that was read. */
  readonly bytes: Uint8Array | undefined;
}

/** A record. Versions of one key only rise, even across deletions and splits. */
export interface StoredRecord {
  readonly version: number;
  readonly bytes: Uint8Array;
}

export type StoredEntry = readonly [Key, StoredRecord];

/** A range that a partition hands, or has handed, to another. */
export interface Handover extends KeyRange {
  readonly to: GroupId;
}

/** Returns a string that identifies a transaction, as the key of a map. */
export function nameOf({ router, incarnation, counter }: TransactionId): string {
  return `${router}.${incarnation}.${counter}`;
}

/** True if `id` is not newer than `mark`, which is of the same router. */
export function isUpTo(id: TransactionId, mark: TransactionId | undefined): boolean {
  return mark !== undefined && (id.incarnation - mark.incarnation || id.counter - mark.counter) <= 0;
}

export function writeId(out: ByteWriter, { router, incarnation, counter }: TransactionId): ByteWriter {
  return out.number(router).number(incarnation).number(counter);
}

export function readId(from: ByteReader): TransactionId {
  return { router: from.number(), incarnation: from.number(), counter: from.number() };
}

export function writeClaim(out: ByteWriter, claim: TransactionId | undefined): ByteWriter {
  return claim === undefined ? out.flag(false) : writeId(out.flag(true), claim);
}

export function readClaim(from: ByteReader): TransactionId | undefined {
  return from.flag() ? readId(from) : undefined;
}

export function writeNumber(out: ByteWriter, value: number): ByteWriter {
  return out.number(value);
}

export function readNumber(from: ByteReader): number {
  return from.number();
}

export function writeStep(out: ByteWriter, { key, ifVersion = -1, command }: KeyStep): ByteWriter {
  return out
    .key(key)
    .number(ifVersion + 1)
    .bytes(command);
}

export function readStep(from: ByteReader): KeyStep {
  const key = from.key();
  const ifVersion = from.number() - 1;
  return { key, ifVersion: ifVersion < 0 ? undefined : ifVersion, command: from.bytes() };
}

export function writeResult(out: ByteWriter, { version, bytes }: StepResult): ByteWriter {
  return out.number(version).bytes(bytes);
}

export function readResult(from: ByteReader): StepResult {
  return { version: from.number(), bytes: from.bytes() };
}

export function writeEntry(out: ByteWriter, [key, record]: StoredEntry): ByteWriter {
  return writeResult(out.key(key), record);
}

export function readEntry(from: ByteReader): StoredEntry {
  return [from.key(), readResult(from) as StoredRecord];
}

export function writeHandover(out: ByteWriter, { start, end, to }: Handover): ByteWriter {
  return out.key(start).key(end).number(to);
}

export function readHandover(from: ByteReader): Handover {
  return { start: from.key(), end: from.key(), to: from.number() };
}
