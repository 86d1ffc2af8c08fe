import type { Index } from '@quorate/interface';

/** If a reply is confirmed sooner, the round trip costs little, and each one is asked for. */
const longMs = 20;
/** Accepts wait behind the replies in flight, so those take at most this long. A narrow link therefore gets one at a time. */
const maxMs = 750;

/** The LearnReplies in flight to one peer. A LearnRequest for a later slot confirms them, in every release. */
export interface SentReplies {
  /** Oldest first. `inFlight` is the size of this reply and of those that were unconfirmed when it was sent. */
  readonly replies: { readonly to: Index; readonly bytes: number; readonly inFlight: number; readonly at: number }[];
  /** How many bytes may be in flight. */
  windowBytes: number;
  shortestMs: number;
}

export function createSentReplies(): SentReplies {
  return { replies: [], windowBytes: 0, shortestMs: Number.POSITIVE_INFINITY };
}

export function bytesInFlight({ replies }: SentReplies): number {
  return replies.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** Forgets the replies that end before `slot`, and sizes the window to three round trips. Returns false if there are none. */
export function confirmReplies(sent: SentReplies, slot: Index, now: number): boolean {
  const last = sent.replies.splice(0, sent.replies.findLastIndex(({ to }) => to < slot) + 1).at(-1);
  if (last === undefined) return false;
  const tookMs = now - last.at;
  sent.shortestMs = Math.min(sent.shortestMs, tookMs);
  sent.windowBytes = sent.shortestMs < longMs ? 0 : (last.inFlight * Math.min(3 * sent.shortestMs, maxMs)) / tookMs;
  return true;
}
