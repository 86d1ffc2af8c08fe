import { lastOf, payloadBytes } from '@quorate/interface';
import type { EntryBatch, Index, MemberId } from '@quorate/interface';
import { addInflight, createInflight, releaseInflight, resetInflight, windowSpace } from '../inflight.ts';
import type { Inflight } from '../inflight.ts';
import { epochAt, matchesLog } from '../log/entry-log.ts';
import { collectEntries, firstCached } from '../log/log-cache.ts';
import { noEntries } from '../outbox.ts';
import type { KitState } from './state.ts';
import type { LogSlice } from './protocol.ts';

interface Stream {
  readonly peer: MemberId;
  readonly send: (slice: LogSlice) => void;
  readonly window: Inflight;
  next: Index;
  acknowledged: Index;
  /** The commit index when the last slice was sent, or -1 if a slice is due in any case. */
  sentCommit: Index;
  /** The number of the journal read that is under way, and the entries that the last one returned. */
  fetch: number | undefined;
  fetched: readonly EntryBatch[];
  /** The journal could not read the next entries, and is not asked again before this time. */
  unreadableUntil: number;
}

/** Sends the log to peers within their windows: from the cache, else from the journal, else as the offer of a snapshot. */
export class Streams {
  readonly #state: KitState;
  readonly #retryMs: number;
  readonly byPeer: Map<MemberId, Stream> = new Map();
  #lastFetch = 0;

  constructor(state: KitState, retryMs: number) {
    this.#state = state;
    this.#retryMs = retryMs;
  }

  open(peer: MemberId, after: Index, send: Stream['send']): void {
    const { links, log, limits } = this.#state;
    if (!links.has(peer)) return;
    this.byPeer.set(peer, {
      peer,
      send,
      window: createInflight(limits.windowMessages),
      next: Math.min(after, log.lastIndex) + 1,
      acknowledged: 0,
      sentCommit: -1,
      fetch: undefined,
      fetched: noEntries,
      unreadableUntil: 0,
    });
  }

  acknowledge(peer: MemberId, index: Index): void {
    const stream = this.byPeer.get(peer);
    if (stream === undefined || index <= stream.acknowledged) return;
    stream.acknowledged = index;
    stream.next = Math.max(stream.next, index + 1);
    releaseInflight(stream.window, index);
  }

  tick(): void {
    for (const stream of this.byPeer.values()) stream.sentCommit = -1;
  }

  fetched(fetch: number, entries: readonly EntryBatch[]): void {
    const { log, now } = this.#state;
    for (const stream of this.byPeer.values()) {
      if (stream.fetch !== fetch) continue;
      stream.fetch = undefined;
      // A lost read has no entries. Repeating it at once would fail again, and the member would never end its turn.
      if (matchesLog(log, entries, entries[0]?.first ?? 0)) stream.fetched = entries;
      else stream.unreadableUntil = now + this.#retryMs;
    }
  }

  /** Sends what is due at the end of a turn. */
  sendAll(): void {
    const { commitIndex, log, unwritten, snapshot, now } = this.#state;
    for (const stream of this.byPeer.values()) {
      if (unwritten.truncateFrom !== undefined) rewind(stream, unwritten.truncateFrom);
      const isUnavailable = stream.next <= log.baseIndex || (now < stream.unreadableUntil && stream.next < firstCached(log));
      if (isUnavailable && snapshot !== undefined && stream.next <= snapshot.index) {
        // The offer is repeated at each tick. That restarts a failed download, and the answer tells when one has finished.
        if (stream.sentCommit < 0)
          stream.send({ after: snapshot.index, epoch: snapshot.epoch.round, entries: noEntries, snapshot });
        stream.sentCommit = commitIndex;
        continue;
      }
      while (this.#sendEntries(stream));
      if (stream.sentCommit < commitIndex) this.#send(stream, noEntries);
    }
  }

  /** Sends one message with entries. Returns false if there are none to send now. */
  #sendEntries(stream: Stream): boolean {
    const { log, limits, out, now } = this.#state;
    const { peer, next, window } = stream;
    const maxBytes = Math.min(limits.messageBytes, windowSpace(window, limits.windowBytes));
    if (next > log.lastIndex || maxBytes === 0) return false;
    const entries = stream.fetched[0]?.first === next ? stream.fetched : collectEntries(log, next, log.lastIndex, maxBytes);
    stream.fetched = noEntries;
    const last = entries.at(-1);
    if (last === undefined) {
      if (stream.fetch !== undefined || now < stream.unreadableUntil) return false;
      stream.fetch = ++this.#lastFetch;
      out.fetches.push({ fetch: stream.fetch, peer, range: { from: next, to: firstCached(log) - 1 }, maxBytes });
      return false;
    }
    this.#send(stream, entries);
    stream.next = lastOf(last) + 1;
    const bytes = entries.reduce((sum, batch) => sum + payloadBytes(batch), 0);
    addInflight(window, lastOf(last), bytes);
    return true;
  }

  #send(stream: Stream, entries: readonly EntryBatch[]): void {
    const after = stream.next - 1;
    stream.sentCommit = this.#state.commitIndex;
    stream.send({ after, epoch: epochAt(this.#state.log, after) ?? 0, entries });
  }
}

/** Takes a stream back to a truncation. That happens on a member that passes on a log while it receives one, as in a chain. */
function rewind(stream: Stream, from: Index): void {
  if (stream.next <= from) return;
  stream.next = from;
  stream.acknowledged = Math.min(stream.acknowledged, from - 1);
  resetInflight(stream.window);
}
