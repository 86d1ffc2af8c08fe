import { decodeConfig, decodeText, encodeText } from '@quorate/interface';
import type { Config, Epoch, Index, IndexRange, QuorumSizes } from '@quorate/interface';

/**
 * A part of the log that one protocol orders. A cluster begins in era 0, which has no record. An era ends with a seal: an entry whose
 * command is the record of the next era.
 */
export interface Era {
  readonly number: number;
  readonly protocol: string;
  readonly formatVersion: number;
  readonly quorumSizes?: QuorumSizes | undefined;
  /** The core starts as if from a snapshot with this index, epoch and configuration. */
  readonly base: Index;
  readonly epoch: Epoch;
  readonly config: Config;
  /** The round under which `epoch` is reported, so that clients do not see epochs start again. */
  readonly firstRound: number;
}

/**
 * The distance from a seal to the base of the next era. The old core may have committed entries after the seal, and a stored commit index
 * never decreases, so the indexes that directly follow cannot be used again.
 */
export const eraGap: number = 2 ** 32;

/** Returns how many entries follow `from` up to `to`. The indexes that changes of protocol have skipped do not count. */
export function entriesBetween(from: Index, to: Index): number {
  const indexes = Math.max(0, to - from);
  return indexes < eraGap ? indexes : indexes % eraGap;
}

/** Shortens a range that spans a change of protocol, because a journal may visit every index of a range. */
export function readableRange(from: Index, to: Index): IndexRange {
  return { from, to: to - from > eraGap / 2 ? from + 65_536 : to };
}

/** Returns the base of the era that a seal at this index begins. */
export function baseAfter(seal: Index): Index {
  return seal + eraGap;
}

export function encodeJson(value: object): Uint8Array {
  return encodeText(JSON.stringify(value));
}

/** Returns the fields of a JSON object, or no fields if the bytes hold none. */
export function decodeJson(bytes: Uint8Array): Partial<Record<string, unknown>> {
  try {
    return { ...(JSON.parse(decodeText(bytes) ?? '') as object) };
  } catch {
    return {};
  }
}

export function areCounts(...values: readonly unknown[]): boolean {
  return values.every((value) => Number.isSafeInteger(value) && (value as number) >= 0);
}

export function isConfig(value: unknown): value is Config {
  return decodeConfig(encodeJson(value ?? {})) !== undefined;
}

export function isEra(value: unknown): value is Era {
  const { number, protocol, formatVersion, base, epoch, config, firstRound } = (value ?? {}) as Partial<Era>;
  return (
    typeof protocol === 'string' &&
    areCounts(number, formatVersion, base, epoch?.round, epoch?.owner, firstRound) &&
    isConfig(config)
  );
}

/** Returns the record in the command of a seal, or undefined if the seal has no effect at this index. */
export function sealedEra(command: Uint8Array, index: Index): Era | undefined {
  const era: unknown = decodeJson(command);
  // The leader has checked the log up to the index for which it has proposed the seal, and for no other.
  return isEra(era) && era.base === baseAfter(index) ? era : undefined;
}

/** Returns the epoch that status and events show for an epoch of the era's core. */
export function reportedEpoch(era: Era | undefined, epoch: Epoch): Epoch {
  return era === undefined ? epoch : { round: era.firstRound + Math.max(0, epoch.round - era.epoch.round), owner: epoch.owner };
}
