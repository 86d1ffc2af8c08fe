import type { Key } from '../keys.ts';
import { ByteReader, ByteWriter } from './byte-streams.ts';
import { readEntry, readHandover, readResult, writeEntry, writeHandover, writeResult } from './fields.ts';
import type { Handover, StepResult, StoredEntry } from './fields.ts';

const causes = ['version', 'refused', 'threw', 'too-large'] as const;

/** Why a step failed. `bytes` is the reason that the record function gave, or the text of an error. */
export interface StepFailure extends StepResult {
  /** The position of the step. */
  readonly step: number;
  readonly cause: (typeof causes)[number];
}

/** A key is locked or changes hands. `ordinal` is that of the last command that the partition had applied. */
export interface Blocked {
  readonly is: 'blocked';
  readonly key: Key;
  readonly ordinal: number;
}

/** Why a partition cannot serve a key now. `shut` means that its space is dropped. */
export type Obstacle = Blocked | ({ readonly is: 'moved' } & Handover) | { readonly is: 'shut' };

/** The reply to a command or a query. Only `done` and `prepared` mean that steps have had an effect. */
export type Reply =
  | Obstacle
  | { readonly is: 'done' | 'prepared' | 'committed'; readonly results: readonly StepResult[] }
  | { readonly is: 'failed'; readonly failures: readonly StepFailure[] }
  /** `lastDeletion` stands in for the versions of the records that are absent. */
  | { readonly is: 'read'; readonly results: readonly StepResult[]; readonly lastDeletion: number }
  /** `next` is the bound at which the scan continues. */
  | { readonly is: 'page'; readonly entries: readonly StoredEntry[]; readonly next: Key }
  | { readonly is: 'status'; readonly start: Key; readonly bytes: number; readonly records: number; readonly kindVersion: number }
  /**
   * `never`: the transaction is not prepared here and never will be, and this partition has not forgotten its commit behind its router's back.
   * `forgotten`: the same, except that it may have.
   */
  | { readonly is: 'never' | 'forgotten' | 'fenced' | 'full' | 'too-large' | 'ok' };

/** A reply's position here is its code, so new ones may only be appended. */
const kinds = [
  ...(['blocked', 'moved', 'shut', 'done', 'prepared', 'committed', 'failed', 'read', 'page', 'status'] as const),
  ...(['never', 'forgotten', 'fenced', 'full', 'too-large', 'ok'] as const),
];
const out = new ByteWriter();

export function encodeReply(reply: Reply): Uint8Array {
  out.number(kinds.indexOf(reply.is));
  if ('results' in reply) out.list(reply.results, writeResult);
  if (reply.is === 'read') out.number(reply.lastDeletion);
  else if (reply.is === 'blocked') out.key(reply.key).number(reply.ordinal);
  else if (reply.is === 'moved') writeHandover(out, reply);
  else if (reply.is === 'page') out.list(reply.entries, writeEntry).key(reply.next);
  else if (reply.is === 'status') out.key(reply.start).number(reply.bytes).number(reply.records).number(reply.kindVersion);
  else if (reply.is === 'failed')
    out.list(reply.failures, (_, failure) =>
      writeResult(out.number(failure.step).number(causes.indexOf(failure.cause)), failure),
    );
  return out.finish();
}

/** Throws if the reply is malformed or from a newer release. The bytes in the result are views of the argument. */
export function decodeReply(bytes: Uint8Array): Reply {
  const from = new ByteReader(bytes);
  const is = from.oneOf(kinds);
  switch (is) {
    case 'done':
    case 'prepared':
    case 'committed':
      return { is, results: from.list(readResult) };
    case 'read':
      return { is, results: from.list(readResult), lastDeletion: from.number() };
    case 'blocked':
      return { is, key: from.key(), ordinal: from.number() };
    case 'moved':
      return { is, ...readHandover(from) };
    case 'page':
      return { is, entries: from.list(readEntry), next: from.key() };
    case 'status':
      return { is, start: from.key(), bytes: from.number(), records: from.number(), kindVersion: from.number() };
    case 'failed':
      return { is, failures: from.list(() => ({ step: from.number(), cause: from.oneOf(causes), ...readResult(from) })) };
    default:
      return { is };
  }
}
