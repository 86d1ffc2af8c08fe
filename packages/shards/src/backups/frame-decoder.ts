import { at, decodeText } from '@quorate/interface';
import { isName, resolvePlacement } from '@quorate/groups/internal';
import { ByteReader } from '../format/byte-streams.ts';
import type { Slice } from '../format/commands.ts';
import { readEntry } from '../format/fields.ts';
import { endOfKeys } from '../keys.ts';
import type { Key } from '../keys.ts';
import { maxKeyBytes, maxRecordBytes, maxSettingsLength } from '../limits.ts';
import type { SavedRange, SavedSpace } from './backup-frames.ts';

/** A slice of a backup, with the positions of its space and of its range in that space. */
export interface SavedSlice {
  readonly space: number;
  readonly range: number;
  readonly slice: Slice;
}

/** Far above what a partition reaches, and low enough that adding margins keeps a number exact. */
const maxCount = 2 ** 52;

/**
 * Decodes the frames of a backup in their order. It throws at anything that a partition or the directory must not be given, because a restore
 * from a stream learns the checksum only at the end.
 */
export class FrameDecoder {
  readonly spaces: (SavedSpace & { readonly ranges: SavedRange[] })[] = [];
  private readonly names = new Set<string>();
  private spacesLeft: number | undefined;
  private rangesLeft = 0;
  private space = 0;
  private range = 0;
  /** The start of the last slice, unless that has completed its range. */
  private end: Key | undefined;

  /** True until `spaces` is complete. */
  get needsDefinition(): boolean {
    return this.spacesLeft !== 0 || this.rangesLeft > 0;
  }

  get needsSlice(): boolean {
    return this.space < this.spaces.length;
  }

  takeDefinition(frame: Uint8Array): void {
    const fields: unknown = JSON.parse(decodeText(frame) ?? '');
    if (this.spacesLeft === undefined) this.spacesLeft = count((fields as { spaces: unknown }).spaces);
    else if (this.rangesLeft > 0) this.addRange(fields as SavedRange);
    else {
      this.addSpace(fields as SavedSpace);
      this.spacesLeft -= 1;
    }
  }

  /** The records in the result are views of the frame. */
  takeSlice(frame: Uint8Array): SavedSlice {
    const { space, range } = this;
    const { ranges } = at(this.spaces, space);
    const { bytes: _bytes, records: _records, ...whole } = at(ranges, range);
    const from = new ByteReader(frame);
    const slice = { ...whole, start: from.key(), end: this.end ?? whole.end, entries: from.list(readEntry) };
    demand(from.isAtEnd && isKey(slice.start) && whole.start <= slice.start && slice.start < slice.end, 'slice');
    let above = slice.end;
    for (const [key, { version, bytes }] of slice.entries) {
      demand(slice.start <= key && key < above && key.length <= maxKeyBytes, 'key');
      demand(version > 0 && version <= slice.lastVersion && bytes?.length <= maxRecordBytes, 'record');
      above = key;
    }
    this.end = slice.start === whole.start ? undefined : slice.start;
    if (this.end === undefined && ++this.range === ranges.length) [this.space, this.range] = [space + 1, 0];
    return { space, range, slice };
  }

  private addSpace({ name, kind, placement, settings, revision, ranges }: SavedSpace): void {
    demand(isName(name) && !this.names.has(name) && isName(kind), 'name');
    demand(typeof settings === 'string' && settings.length <= maxSettingsLength, 'definition');
    JSON.parse(settings);
    this.rangesLeft = count(ranges);
    demand(this.rangesLeft > 0, 'definition');
    this.names.add(name);
    this.spaces.push({ name, kind, placement: resolvePlacement(placement), settings, revision: count(revision), ranges: [] });
  }

  private addRange({ start, end, lastVersion, lastDeletion, kindVersion, generation, bytes, records }: SavedRange): void {
    const { ranges } = at(this.spaces, this.spaces.length - 1);
    const hasValidEnd = --this.rangesLeft === 0 ? end === endOfKeys : isKey(end);
    demand(start === (ranges.at(-1)?.end ?? '') && hasValidEnd && start < end, 'range');
    for (const value of [lastVersion, lastDeletion, kindVersion, bytes, records]) count(value);
    demand(Number.isSafeInteger(generation) && generation >= 0, 'number');
    ranges.push({ start, end, lastVersion, lastDeletion, kindVersion, generation, bytes, records });
  }
}

function isKey(key: unknown): boolean {
  return typeof key === 'string' && key.length <= maxKeyBytes && !/[\u0100-\u{10FFFF}]/u.test(key);
}

function count(value: unknown): number {
  demand(typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= maxCount, 'number');
  return value as number;
}

function demand(isValid: boolean, what: string): void {
  if (!isValid) throw new Error(`it has an invalid ${what}`);
}
