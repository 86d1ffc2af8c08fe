import { decodeConfig, lastOf, payloadBytes, payloadOf } from '@quorate/interface';
import type { Config, EntryBatch, SnapshotMeta } from '@quorate/interface';

/** Whether a number can be an index, an epoch or an amount. */
export function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}

/** Returns the fault in the numbers of a message, or undefined. */
export function malformedCounts(...values: readonly number[]): string | undefined {
  return values.every((value) => isCount(value)) ? undefined : 'a number that is no safe integer';
}

/** Returns the fault of a run of entries, or undefined. Each protocol checks the run's place in the log and its epoch itself. */
export function malformedContents(batch: EntryBatch): string | undefined {
  const { count, ends, checksums, body } = batch;
  if (ends.length !== count || checksums.length !== count) return 'a run with another number of ends or checksums';
  let bytes = 0;
  for (const chunk of body) bytes += chunk.length;
  if (bytes !== payloadBytes(batch)) return 'a body of another length than its ends say';
  return batch.kind === 'config' ? malformedConfigs(batch) : undefined;
}

function malformedConfigs(batch: EntryBatch): string | undefined {
  if (!holdsWholePayloads(batch)) return 'ends that fall, or a payload over two chunks';
  for (let index = batch.first; index <= lastOf(batch); index++) {
    const config = decodeConfig(payloadOf(batch, index));
    if (config === undefined || !hasVoters(config)) return 'a configuration that cannot be read, or has no voters';
  }
  return undefined;
}

// Configurations are read here, so that their places are looked at first; commands are opaque, and the wire's reader has checked theirs.
function holdsWholePayloads({ ends, body }: EntryBatch): boolean {
  let start = 0;
  let chunk = 0;
  let chunkEnd = 0;
  for (const end of ends) {
    if (end === start) continue;
    if (end < start) return false;
    while (chunkEnd <= start) {
      const piece = body[chunk++];
      if (piece === undefined) return false;
      chunkEnd += piece.length;
    }
    if (end > chunkEnd) return false;
    start = end;
  }
  return true;
}

/** A half without voters never has a quorum: the group would be stuck for good. */
export function hasVoters(config: Config): boolean {
  return config.voters.length > 0 && (config.next === undefined || config.next.voters.length > 0);
}

/** Returns the fault of a snapshot that a member offers, or undefined. Each protocol checks itself which epochs it allows. */
export function malformedSnapshot({ index, epoch, ordinal, bytes, configs }: SnapshotMeta): string | undefined {
  if (malformedCounts(index, epoch.round, epoch.owner, ordinal, bytes) !== undefined)
    return 'a snapshot with a number that is none';
  if (index === 0 || epoch.round === 0) return impossiblePosition;
  return configs.length > 0 && configs.every((config) => hasVoters(config)) ? undefined : 'a snapshot without a configuration';
}

/** Said of a snapshot at an index or an epoch where none can be. */
export const impossiblePosition = 'a snapshot of a position that cannot be';
