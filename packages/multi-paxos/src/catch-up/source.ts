import { at, lastOf, payloadBytes, sameEpoch, sliceEntries } from '@quorate/interface';
import type { EntryBatch, Index } from '@quorate/interface';
import { noEntries } from '@quorate/replicated-log';
import { ballotAt, collectVotes } from '../log/log.ts';
import type { LearnRequest } from '../messages.ts';
import type { Peer } from '../replication/progress.ts';
import { offerSnapshot } from '../log/snapshot.ts';
import { bytesInFlight, confirmReplies } from './sent-replies.ts';
import { sendEntries } from '../state.ts';
import type { MultiPaxosState } from '../state.ts';

/** A LearnReply up to this size is repeated whenever it is requested. */
const maxRepeatedReplyBytes = 16_384;

/** Serves chosen values to a member that is catching up. Any member that has them responds, not only the leader. */
export function onLearnRequest(state: MultiPaxosState, peer: Peer, { fromSlot }: LearnRequest): void {
  const { log, commitIndex } = state;
  const { sentReplies } = peer;
  const isNext = confirmReplies(sentReplies, fromSlot, state.now);
  if (isNext && sentReplies.replies.length > 0) {
    peer.largeReply = { fromSlot, at: state.now, waitMs: firstWaitMs(state) };
    return sendAhead(state, peer);
  }
  if (fromSlot > commitIndex) return reply(state, peer, fromSlot, noEntries);
  if (fromSlot <= log.base) return offerSnapshot(state, peer);
  // On a slow link the peer asks again while the reply is still on its way. A copy for each request would fill the link for good.
  const { largeReply } = peer;
  if (largeReply?.fromSlot === fromSlot && state.now < Math.max(largeReply.at + largeReply.waitMs, peer.sendingUntil)) return;
  // The peer has lost a reply, or has changed its source, so it may not want what follows.
  if (!isNext) sentReplies.windowBytes = 0;
  sentReplies.replies.length = 0;
  serve(state, peer, fromSlot);
}

/** On a long link, sends the values after those in flight without waiting for their request. */
function sendAhead(state: MultiPaxosState, peer: Peer): void {
  const { windowBytes, windowMessages, messageBytes } = state.limits;
  const { sentReplies } = peer;
  const last = sentReplies.replies.at(-1)?.to;
  if (last === undefined || last >= state.commitIndex || last < state.log.base || sentReplies.replies.length >= windowMessages)
    return;
  if (bytesInFlight(sentReplies) + messageBytes <= Math.min(windowBytes, sentReplies.windowBytes)) serve(state, peer, last + 1);
}

function serve(state: MultiPaxosState, peer: Peer, fromSlot: Index): void {
  const { log, limits, commitIndex, out } = state;
  if (fromSlot >= log.cachedFrom)
    return reply(
      state,
      peer,
      fromSlot,
      collectVotes(log, fromSlot, commitIndex, Math.min(limits.messageBytes, limits.windowBytes)),
    );
  if (peer.fetch !== 0 && peer.fetchFrom === fromSlot) return;
  peer.fetch = ++state.lastFetch;
  peer.fetchFrom = fromSlot;
  const range = { from: fromSlot, to: Math.min(commitIndex, log.cachedFrom - 1) };
  out.fetches.push({ fetch: peer.fetch, peer: peer.id, range, maxBytes: Math.min(limits.messageBytes, limits.windowBytes) });
}

/** Handles the result of a journal read that was started for a peer's LearnRequest. */
export function onFetched(
  state: MultiPaxosState,
  fetch: number,
  entries: readonly EntryBatch[],
  lost: 'compacted' | 'damaged' | undefined,
): void {
  const peer = state.peers.find((candidate) => candidate.fetch === fetch);
  if (peer === undefined) return; // The link has ended, or the peer has since requested other slots.
  const from = peer.fetchFrom;
  peer.fetch = 0;
  if (from <= state.log.base || lost === 'compacted') return offerSnapshot(state, peer);
  const chosen = lost === undefined ? chosenOnly(state, entries, from) : undefined;
  if (chosen === undefined) {
    // The entries are corrupt, so send an empty reply, which makes the peer ask another member.
    state.counters.damagedReads++;
    return reply(state, peer, from, noEntries);
  }
  reply(state, peer, from, chosen);
}

// Returns the chosen part of the entries read from the journal, or undefined if they contradict the log. Corrupt entries must not
// reach another member (openraft#1795).
function chosenOnly(state: MultiPaxosState, entries: readonly EntryBatch[], from: Index): readonly EntryBatch[] | undefined {
  let next = from;
  const chosen: EntryBatch[] = [];
  for (const batch of entries) {
    if (batch.count === 0 || batch.first !== next) return undefined;
    next = lastOf(batch) + 1;
    for (const slot of [batch.first, lastOf(batch)]) {
      const ballot = ballotAt(state.log, slot);
      if (ballot === undefined || !sameEpoch(ballot, batch.epoch)) return undefined;
    }
    if (batch.first > state.commitIndex) break;
    chosen.push(sliceEntries(batch, batch.first, Math.min(lastOf(batch), state.commitIndex)));
  }
  return chosen.length === 0 ? undefined : chosen;
}

function reply(state: MultiPaxosState, peer: Peer, fromSlot: Index, entries: readonly EntryBatch[]): void {
  const message = { kind: 'learn-reply', fromSlot, chosenUpTo: state.commitIndex } as const;
  sendEntries(state, peer.id, 'log', { message, entries, gated: false });
  const last = entries.at(-1);
  if (last === undefined) return;
  if (peer.offered !== undefined && at(entries, 0).first > peer.offered.index) peer.offered = undefined;
  const bytes = entries.reduce((sum, batch) => sum + payloadBytes(batch), 0);
  const { sentReplies } = peer;
  if (sentReplies.replies.at(-1)?.to !== fromSlot - 1) {
    sentReplies.replies.length = 0;
    if (bytes <= maxRepeatedReplyBytes) return;
    const waitMs = peer.largeReply?.fromSlot === fromSlot ? 2 * peer.largeReply.waitMs : firstWaitMs(state);
    peer.largeReply = { fromSlot, at: state.now, waitMs: Math.min(waitMs, 8 * firstWaitMs(state)) };
  }
  sentReplies.replies.push({ to: lastOf(last), bytes, inFlight: bytesInFlight(sentReplies) + bytes, at: state.now });
  sendAhead(state, peer);
}

/** A full reply takes longer than an Accept, and other members can serve the peer meanwhile. */
function firstWaitMs({ heartbeat, options }: MultiPaxosState): number {
  return 4 * heartbeat.resendAfter * options.heartbeatMs;
}
