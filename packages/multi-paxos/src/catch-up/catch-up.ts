import { at, compareEpochs, lastOf, sliceEntries } from '@quorate/interface';
import type { EntryBatch, Index, MemberId } from '@quorate/interface';
import { send } from '@quorate/replicated-log';
import { instanceOf } from '../ballot.ts';
import { nextRunFrom, runAt } from '../log/ballot-runs.ts';
import { agrees, markChosen } from '../replication/choice.ts';
import { isDiskBehind, storeVotes } from '../log/durability.ts';
import { gapMs, never, recordChosenElsewhere } from './gaps.ts';
import type { LearnReply } from '../messages.ts';
import { observeBallot } from '../election/roles.ts';
import { endOfRange, endOfSegment } from '../log/slot-ranges.ts';
import { isPulling } from '../log/snapshot.ts';
import { raisePromise } from '../state.ts';
import type { MultiPaxosState } from '../state.ts';
import type { CatchUp } from '../substates.ts';

export function createCatchUp(known: Index): CatchUp {
  return { known, source: 0, gapSince: never, askedAt: never, tries: 0, waitUntil: 0, failedPullIndex: 0, keepAliveAt: 0 };
}

/**
 * Sends a LearnRequest at the end of a turn if chosen values have been missing for a heartbeat interval, or the last request went
 * unanswered.
 */
export function maybeLearn(state: MultiPaxosState): void {
  const { catchUp } = state;
  if (catchUp.gapSince === never) catchUp.gapSince = state.now;
  if (state.now < learnDeadline(state)) return;
  const source = nextCatchUpSource(state);
  catchUp.askedAt = state.now;
  catchUp.tries++;
  const peer = state.peerById.get(source);
  if (peer !== undefined) peer.learnAskedFrom = state.commitIndex + 1;
  send(state, source, 'control', { kind: 'learn-request', fromSlot: state.commitIndex + 1 }, false);
}

/** Returns when the next LearnRequest is due, or Infinity if none is needed or possible. */
export function learnDeadline(state: MultiPaxosState): number {
  const { catchUp } = state;
  if (state.commitIndex >= catchUp.known || state.links.size === 0 || isPulling(state) || isDiskBehind(state)) return never;
  const dueAt = catchUp.askedAt === never ? catchUp.gapSince + gapMs(state) : catchUp.askedAt + 2 * gapMs(state);
  return Math.max(dueAt, catchUp.waitUntil);
}

// Picks the member to catch up from. Every second attempt goes to the member that reported the chosen slots, and the others to a
// random member. The leader is busy, so the random choice includes it only after others have failed.
function nextCatchUpSource(state: MultiPaxosState): MemberId {
  const { catchUp, links } = state;
  // Avoid a member that offered a snapshot and has been silent since.
  const silent = state.receiving?.peer;
  if (catchUp.tries % 2 === 1 && links.has(catchUp.source) && catchUp.source !== silent) return catchUp.source;
  // Consider all connected members, because every peer of our own configuration may have been replaced since.
  const linked = [...links.keys()].sort((a, b) => a - b);
  const others = linked.filter((id) => id !== silent && (id !== state.leader || catchUp.tries > 2));
  const there = others.length > 0 ? others : linked;
  return at(there, Math.floor(state.random() * there.length));
}

/** Handles a LearnReply, which may also arrive without a request. */
export function onLearnReply(state: MultiPaxosState, from: MemberId, message: LearnReply, entries: readonly EntryBatch[]): void {
  const { catchUp } = state;
  recordChosenElsewhere(state, message.chosenUpTo, from);
  const peer = state.peerById.get(from);
  if (peer !== undefined) peer.learnAskedFrom = 0;
  const before = state.commitIndex;
  learnValues(state, from, entries);
  // A reply that was sent ahead, or that follows another member's duplicate, finds no request open.
  if (catchUp.askedAt === never && state.commitIndex === before) return;
  catchUp.askedAt = never;
  // If the reply brought progress, ask the same member for more at once. Otherwise wait, and then try another member.
  if (state.commitIndex > before) {
    catchUp.gapSince = state.now - gapMs(state);
    catchUp.source = from;
    catchUp.tries = 1;
    catchUp.waitUntil = 0;
  } else catchUp.gapSince = state.now;
}

/** Stores chosen values as votes under their ballots. If this member never saw such a ballot, that raises its promise. */
export function learnValues(state: MultiPaxosState, from: MemberId, entries: readonly EntryBatch[]): void {
  for (const batch of entries) if (!learnBatch(state, batch)) return;
  const last = entries.at(-1);
  if (last === undefined || !state.tracing) return;
  state.out.trace.push({ event: 'learned', from, leader: from === state.leader, to: lastOf(last) });
}

function learnBatch(state: MultiPaxosState, batch: EntryBatch): boolean {
  // Skip values of a later instance. Their ballot would raise our promise into that instance, although we lack the slots that
  // lead to it and could not serve them to others.
  if (instanceOf(batch.epoch) > state.instance.number) return false;
  let slot = Math.max(batch.first, state.log.base + 1);
  while (slot <= lastOf(batch)) {
    const known = slot <= state.commitIndex ? state.commitIndex : endOfRange(state.chosen, slot);
    if (known !== 0) {
      const end = Math.min(lastOf(batch), known);
      if (!agrees(state, batch, slot, end)) return false;
      slot = end + 1;
      continue;
    }
    const held = runAt(state.log.runs, slot);
    const end = Math.min(
      lastOf(batch),
      endOfSegment(state.chosen, slot),
      held === undefined ? nextRunFrom(state.log.runs, slot) - 1 : held.to,
    );
    // A vote at or above the ballot in which a value was chosen is for that same value (Paxos Made Simple §2.2).
    if (held !== undefined && compareEpochs(held.ballot, batch.epoch) >= 0) {
      if (!agrees(state, batch, slot, end)) return false;
    } else storeLearned(state, sliceEntries(batch, slot, end));
    markChosen(state, slot, end, batch.epoch);
    slot = end + 1;
  }
  return true;
}

function storeLearned(state: MultiPaxosState, batch: EntryBatch): void {
  state.counters.learned += batch.count;
  observeBallot(state, batch.epoch);
  if (compareEpochs(batch.epoch, state.promised) > 0) raisePromise(state, batch.epoch);
  storeVotes(state, batch);
}
