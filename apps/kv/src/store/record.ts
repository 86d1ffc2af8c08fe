// A record is an encoded `mvccpb.KeyValue` with its fields in this order: key, createRevision, modRevision, version, lease, value. Fields
// that are 0 or empty are left out. The value comes last, so that the answer to a `keys_only` range is the beginning of the record.
import { bigField, bytesFieldBytes, numberFieldBytes, putBytesField, putNumberField, varintAt, varintEnd } from './wire.ts';

/** The position of a version among all changes, and its lease. */
export interface Place {
  readonly lease?: bigint;
  readonly modRevision: number;
  readonly sub: number;
  readonly createRevision: number;
  readonly version: number;
}

/** What a record holds. */
export interface RecordFields {
  readonly key: Uint8Array;
  readonly place: Place;
  readonly value: Uint8Array;
}

/** The tags of its fields. */
export const RecordTag = { key: 0x0a, createRevision: 0x10, modRevision: 0x18, version: 0x20, lease: 0x30, value: 0x2a } as const;

const noField: readonly number[] = [];

export function recordBytesOf({ key, place, value }: RecordFields): number {
  const numbers = numberFieldBytes(place.createRevision) + numberFieldBytes(place.modRevision) + numberFieldBytes(place.version);
  return (
    bytesFieldBytes(key.length) + numbers + leaseField(place).length + (value.length === 0 ? 0 : bytesFieldBytes(value.length))
  );
}

export function writeRecord(target: Uint8Array, offset: number, { key, place, value }: RecordFields): void {
  let end = putBytesField(target, offset, RecordTag.key, key);
  end = putNumberField(target, end, RecordTag.createRevision, place.createRevision);
  end = putNumberField(target, end, RecordTag.modRevision, place.modRevision);
  end = putNumberField(target, end, RecordTag.version, place.version);
  for (const byte of leaseField(place)) target[end++] = byte;
  if (value.length > 0) putBytesField(target, end, RecordTag.value, value);
}

/** The offset of the field with this tag in the record from `start` to `end`; `end` where it is left out. Not for the key. */
export function findField(bytes: Uint8Array, start: number, end: number, tag: number): number {
  let offset = start + bytesFieldBytes(varintAt(bytes, start + 1));
  for (; offset < end && bytes[offset] !== tag; offset = varintEnd(bytes, offset + 1)) {
    if (bytes[offset] === RecordTag.value) return end;
  }
  return offset;
}

function leaseField({ lease = 0n }: Place): readonly number[] {
  return lease === 0n ? noField : bigField(RecordTag.lease, lease);
}
