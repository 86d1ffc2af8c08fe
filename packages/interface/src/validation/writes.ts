import { decodeConfig, encodeConfig } from '../core/config.ts';
import type { EntryBatch } from '../core/entries.ts';
import type { Index } from '../identifiers.ts';
import type { JournalBatch } from '../storage/journal.ts';
import type { SnapshotMeta } from '../storage/snapshot.ts';
import { argumentError, describeValue, isBytes } from './arguments.ts';

// What storages and transports demand of their callers. Each check throws a `TypeError` (`E_USAGE`). They run on every write, so they read
// no payload, and their loops count indexes instead of allocating iterators.

/**
 * Checks that a journal can recover the batch. `below` is the highest `compactBelow` of the earlier batches, durable or not, and at least 1.
 * Returns its value for the next batch.
 */
export function checkBatch(batch: JournalBatch, below: Index): Index {
  checkArray(batch?.entries, 'entries');
  const { entries, commit, truncateFrom = 0, compactBelow = 0, hardState, snapshotMark, met } = batch;
  if (commit !== undefined) checkCount(commit, 'commit');
  checkCount(truncateFrom, 'truncateFrom');
  checkCount(compactBelow, 'compactBelow');
  if (hardState !== undefined) checkChunk(hardState, 'hardState');
  if (snapshotMark !== undefined) checkSnapshotMeta(snapshotMark);
  for (let i = 0; i < entries.length; i++) checkEntries(entries[i] as EntryBatch, below);
  if (met !== undefined) {
    checkArray(met, 'met');
    for (let i = 0; i < met.length; i++) {
      checkCount(met[i]?.member, 'met.member');
      checkCount(met[i]?.life, 'met.life');
      checkCount(met[i]?.held, 'met.held');
    }
  }
  return Math.max(below, compactBelow);
}

function checkEntries(run: EntryBatch, below: Index): void {
  checkCount(run?.first, 'the index of an entry', 1);
  const { first, count, epoch, kind } = run;
  checkCount(count, 'the count of entries');
  checkCount(first + (count - 1), 'the index of an entry');
  if (first < below && count > 0)
    throw argumentError(
      `entry ${first} would be lost, because the log is compacted below ${below}. Append at ${below} or above.`,
    );
  checkCount(epoch?.round, 'epoch.round');
  checkCount(epoch.owner, 'epoch.owner');
  if (kind !== 'command' && kind !== 'noop' && kind !== 'config') refuse('kind', '"command", "noop" or "config"', kind);
  checkChunks(run.body, 'body');
  if (!isPacked(run))
    throw argumentError(
      `count, ends, checksums and body do not fit together from entry ${first} on. Build them with packPayloads.`,
    );
}

/** True if the payloads fill the chunks exactly, and none spans two of them. */
function isPacked({ count, ends, checksums, body }: EntryBatch): boolean {
  if (ends?.length !== count || checksums?.length !== count) return false;
  let position = 0;
  let end = 0;
  let chunkEnd = 0;
  for (let i = 0; i < body.length; i++) {
    chunkEnd += (body[i] as Uint8Array).length;
    while (end < chunkEnd) {
      const next = ends[position++] as number;
      if (!Number.isInteger(next) || next < end || next > chunkEnd) return false;
      end = next;
    }
  }
  while (position < count) if (ends[position++] !== end) return false;
  return true;
}

/** Checks that a snapshot's metadata can be read back. */
export function checkSnapshotMeta(meta: SnapshotMeta): void {
  for (const name of ['id', 'stateMachine'] as const)
    if (typeof meta?.[name] !== 'string') refuse(`a snapshot's ${name}`, 'a string', meta?.[name]);
  for (const name of ['index', 'ordinal', 'version', 'bytes'] as const) checkCount(meta[name], `a snapshot's ${name}`);
  for (const name of ['round', 'owner'] as const) checkCount(meta.epoch?.[name], `a snapshot's epoch.${name}`);
  checkChunk(meta.core, "a snapshot's core");
  checkArray(meta.configs, "a snapshot's configs");
  for (const config of meta.configs)
    if (decodeConfig(encodeConfig(config)) === undefined)
      throw argumentError("a snapshot's configs must have all fields of Config, and distinct member ids from 1 to 2^48 - 1.");
}

/** Checks that the value is an array of `Uint8Array`. */
export function checkChunks(chunks: readonly Uint8Array[], name: string): void {
  checkArray(chunks, name);
  for (let i = 0; i < chunks.length; i++) checkChunk(chunks[i], 'a chunk');
}

/** Checks that the value is a `Uint8Array`. It avoids `buffer`, which would move a small array off V8's heap. */
export function checkChunk(value: unknown, name: string): void {
  if (!isBytes(value)) refuse(name, 'a Uint8Array', value);
}

function checkArray(value: unknown, name: string): void {
  if (!Array.isArray(value)) refuse(name, 'an array', value);
}

function checkCount(value: unknown, name: string, min = 0): void {
  if (!Number.isSafeInteger(value) || (value as number) < min) refuse(name, `a safe integer of at least ${min}`, value);
}

function refuse(name: string, allowed: string, value: unknown): never {
  throw argumentError(`${name} must be ${allowed}, got ${typeof value === 'number' ? value : describeValue(value)}.`);
}
