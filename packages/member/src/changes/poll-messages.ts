import { decodeText, encodeText } from '@quorate/interface';
import type { Index } from '@quorate/interface';

/**
 * A client's long poll, which a member holds for at most `waitMs`. It is sent as a read of the plain state, so that it shares the
 * login, retries and failover of reads. A member of an older release gives it an empty reply.
 */
export type Poll = { readonly waitMs: number } & (
  | { readonly for: 'position' }
  /** A reply takes no further commands' events once it has `bytes`. Older releases ignore that field, and use {@link pageBytes}. */
  | { readonly for: 'events'; readonly after: Index; readonly bytes?: number }
  /** `hash` is the CRC-32 of the state that the client has. With `withAnswer`, it has none, and gets the current one at once. */
  | { readonly for: 'state'; readonly hash: number; readonly withAnswer?: boolean }
  /** `query` is the JSON of a query, and `hash` the CRC-32 of its last answer. */
  | { readonly for: 'query'; readonly hash: number; readonly query: string; readonly withAnswer?: boolean }
);

/** The reply to a {@link Poll}. It has no fields if nothing has happened. */
export interface PollReply {
  /** The index after which the client's next poll for events continues. */
  readonly index?: Index;
  /** The log to which `index` refers. Older releases do not name it. */
  readonly log?: string;
  /** What a read returns for the state at `index`. */
  readonly answer?: string;
  readonly batches?: readonly (readonly [Index, readonly object[]])[];
  /** True if further events did not fit. */
  readonly isFull?: boolean;
  readonly isGap?: boolean;
  readonly isChanged?: boolean;
}

/** A member holds no poll for longer. */
export const maxWaitMs = 30_000;

/** The default size of a page of events. */
export const pageBytes: number = 512 * 1024;

const pollPrefix = 'poll ';
/** Polls for queries have a prefix of their own, because older releases would call them malformed. */
const queryPrefix = 'watch ';
const replyPrefix = 'polled ';

export function encodePoll(poll: Poll): Uint8Array {
  return encodeText((poll.for === 'query' ? queryPrefix : pollPrefix) + JSON.stringify(poll));
}

export function isPoll(request: Uint8Array): boolean {
  return startsWith(request, queryPrefix) || (request.length <= 256 && startsWith(request, pollPrefix));
}

/** Returns undefined unless the request is a valid poll for a query. */
export function decodeQueryPoll(request: Uint8Array): Extract<Poll, { for: 'query' }> | undefined {
  const poll = parse(request, queryPrefix) as Poll | undefined;
  return poll?.for === 'query' && isCount(poll.waitMs) && isCount(poll.hash) && typeof poll.query === 'string' ? poll : undefined;
}

/** Returns undefined if the poll is malformed. */
export function decodePoll(request: Uint8Array): Poll | undefined {
  const poll = parse(request, pollPrefix) as Poll | undefined;
  if (!isCount(poll?.waitMs)) return decodeQueryPoll(request);
  if (poll.for === 'events') return isCount(poll.after) && isCount(poll.bytes ?? 0) ? poll : undefined;
  const isValid = poll.for === 'state' ? isCount(poll.hash) : poll.for === 'position';
  return isValid ? poll : undefined;
}

/** Encodes a reply, which is given as JSON because events are kept as JSON. */
export function encodePollReply(json: string): Uint8Array {
  return encodeText(replyPrefix + json);
}

/** Returns undefined if the bytes are not the reply to a poll. */
export function decodePollReply(bytes: Uint8Array): PollReply | undefined {
  return parse(bytes, replyPrefix);
}

function parse(bytes: Uint8Array, prefix: string): object | undefined {
  const text = startsWith(bytes, prefix) ? decodeText(bytes) : undefined;
  if (text?.startsWith(`${prefix}{`) !== true) return undefined;
  try {
    return JSON.parse(text.slice(prefix.length)) as object;
  } catch {
    return undefined;
  }
}

function startsWith(bytes: Uint8Array, prefix: string): boolean {
  for (let i = 0; i < prefix.length; i++) if (bytes[i] !== prefix.codePointAt(i)) return false;
  return true;
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
