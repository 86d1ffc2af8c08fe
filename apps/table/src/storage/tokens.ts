import type { RecordResult } from '@quorate/shards';
import { compareBytes, concat, uint32, uint32At } from './bytes.ts';
import { Reason } from './commands.ts';

// The record of a token is the minute since 1970 in which it was used (4 bytes), and the hash of its request.

const minuteMs = 60_000;
const lifetimeMinutes = 10;

export function isTokenExpired(record: Uint8Array, wallMs: number): boolean {
  return Math.floor(wallMs / minuteMs) > uint32At(record, 0) + lifetimeMinutes;
}

/** Stores the token of a transaction, or cancels the transaction if the token is in use. */
export function useToken(
  record: Uint8Array | undefined,
  hash: Uint8Array,
  wallMs: number,
): RecordResult<Uint8Array, never, Uint8Array> {
  if (record === undefined || isTokenExpired(record, wallMs))
    return { record: concat(uint32(Math.floor(wallMs / minuteMs)), hash) };
  return { refuse: Uint8Array.of(compareBytes(record.subarray(4), hash) === 0 ? Reason.repeated : Reason.otherRequest) };
}
