import { decodeText, encodeText } from '@quorate/interface';
import type { Index } from '@quorate/interface';

/**
 * A client's long poll, which a member holds for at most `waitMs`. It is sent as a read of the plain state, so that it shares the
 * login, retries and failover of reads. A member of an older release gives it an empty reply.
 */
export type Poll = { readonly waitMs: number } & (
  | { readonly for: 'position' }
  | { readonly for: 'events'; readonly after: Index }
  /** `hash` is the CRC-32 of the state that the client has. */
  | { readonly for: 'state'; readonly hash: number }
);

/** The reply to a {@link Poll}. It has no fields if nothing has happened. */
export interface PollReply {
  /** The index after which the client's next poll for events continues. */
  readonly index?: Index;
  readonly batches?: readonly (readonly [Index, readonly object[]])[];
  readonly isGap?: boolean;
  readonly isChanged?: boolean;
}

const pollPrefix = 'poll ';
const replyPrefix = 'polled ';

export function encodePoll(poll: Poll): Uint8Array {
  return encodeText(pollPrefix + JSON.stringify(poll));
}

export function isPoll(request: Uint8Array): boolean {
  return request.length <= 256 && decodeText(request)?.startsWith(pollPrefix) === true;
}

/** Returns undefined if the poll is malformed. */
export function decodePoll(request: Uint8Array): Poll | undefined {
  const poll = parse(request, pollPrefix) as Poll | undefined;
  if (!isCount(poll?.waitMs)) return undefined;
  const isValid =
    poll.for === 'events' ? isCount(poll.after) : poll.for === 'state' ? isCount(poll.hash) : poll.for === 'position';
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
  const text = decodeText(bytes);
  if (text?.startsWith(`${prefix}{`) !== true) return undefined;
  try {
    return JSON.parse(text.slice(prefix.length)) as object;
  } catch {
    return undefined;
  }
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
