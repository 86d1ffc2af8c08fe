import { at, compareEpochs, invariant, lastOf, sameEpoch } from '@quorate/interface';
import type { EntryBatch, Index, MemberId } from '@quorate/interface';
import { isQuorum } from '@quorate/quorum';
import { noEntries, send, afterGrantExpires } from '@quorate/replicated-log';
import { higherBallot, instanceOf, nextBallot, openingBallot } from '../ballot.ts';
import type { Ballot } from '../ballot.ts';
import { becomeLeader } from './become-leader.ts';
import { recordChosenElsewhere } from '../catch-up/gaps.ts';
import { collectVotes } from '../log/log.ts';
import type { Nack, Prepare, Promised } from '../messages.ts';
import type { Peer } from '../replication/progress.ts';
import { observeBallot, resetElectionTimer, setLeader } from './roles.ts';
import { addRange, createRanges, endOfRange } from '../log/slot-ranges.ts';
import { raisePromise, sendEntries } from '../state.ts';
import type { MultiPaxosState } from '../state.ts';
import type { PromiseState, Phase1 } from '../substates.ts';

/**
 * Starts phase 1, after a timeout or on request (`asked`). Unlike in Raft, any voter may lead regardless of its log, because
 * phase 1 supplies the votes that it lacks.
 */
export function campaign(state: MultiPaxosState, asked: boolean): void {
  if (state.phase === 'steady') return;
  if (!state.isVoter || (!asked && state.options.damping && !reachesQuorum(state))) return resetElectionTimer(state);
  if (state.suspectedAt === 0) state.suspectedAt = state.now;
  setLeader(state, 0);
  if (state.phase === 'preparing') {
    // No acceptor has reported a higher ballot, so a new ballot would do no better. Send the same Prepare again.
    state.attempts++;
    scheduleRetries(state);
    resetElectionTimer(state);
    return;
  }
  becomePreparing(state);
}

/**
 * True if a phase-1 quorum is connected. Preparing without one would only raise our ballot, and depose a working leader when we
 * reconnect (Paxos Made Live §5.2).
 */
export function reachesQuorum(state: MultiPaxosState): boolean {
  return isQuorum(state.q1, (id) => id === state.self || state.links.has(id));
}

/** Postpones the election after this member has reconnected to a quorum, so that it can hear from an existing leader first. */
export function postponeElection(state: MultiPaxosState): void {
  if (!state.options.damping || state.phase === 'steady') return;
  state.electionDeadline = Math.max(state.electionDeadline, state.now + state.options.heartbeatMs * (2 + state.random()));
}

function becomePreparing(state: MultiPaxosState): void {
  state.phase = 'preparing';
  const opening = openingBallot(state.instance.number, state.self);
  state.ballot = nextBallot(higherBallot(opening, higherBallot(state.seen, state.promised)), state.self);
  state.seen = state.ballot;
  // Our own promise is durable before the Prepare is sent, so that after a restart we cannot reuse this ballot with other values.
  raisePromise(state, state.ballot);
  state.phase1 = {
    fromSlot: state.commitIndex + 1,
    answers: new Map(),
    ownDurable: false,
    reached: 0,
    reported: 0,
    reportAt: 0,
    partialSteps: 0,
    progressAt: state.now,
    leadAt: Number.POSITIVE_INFINITY,
  };
  state.counters.elections++;
  for (const peer of state.peers) {
    peer.preparePending = peer.isVoter;
    peer.prepareWaitMs = prepareMs(state);
  }
  resetElectionTimer(state);
  if (state.tracing) state.out.trace.push({ event: 'candidate', ballot: state.ballot });
}

function prepareMs(state: MultiPaxosState): number {
  return 2 * state.options.heartbeatMs;
}

export function awaitsPromise(state: MultiPaxosState, id: MemberId): boolean {
  const isAsked = state.peerById.get(id)?.isVoter === true;
  return state.phase1 !== undefined && isAsked && !isComplete(state.phase1, state.phase1.answers.get(id));
}

function isComplete({ fromSlot }: Phase1, answer: PromiseState | undefined): boolean {
  return answer !== undefined && endOfRange(answer.covered, fromSlot) === Number.POSITIVE_INFINITY;
}

/** Schedules a Prepare for a peer that has just connected, if its promise is still missing. */
export function schedulePrepare(state: MultiPaxosState, id: MemberId): void {
  const peer = state.peerById.get(id);
  if (peer !== undefined) peer.preparePending = awaitsPromise(state, id);
}

/** Sends the pending Prepares at the end of a turn: first requests, retries, and requests for the rest of a partial promise. */
export function sendPrepares(state: MultiPaxosState): void {
  const { phase1 } = state;
  if (phase1 === undefined) return;
  if (state.now >= state.prepareDeadline) scheduleRetries(state);
  let next = Number.POSITIVE_INFINITY;
  for (const peer of state.peers) {
    if (peer.link === 0) continue;
    const isPending = peer.preparePending;
    peer.preparePending = false;
    // The peer's last chunk may have arrived in the same turn in which a retry was scheduled.
    if (!awaitsPromise(state, peer.id)) continue;
    if (isPending) sendPrepare(state, phase1, peer);
    next = Math.min(next, peer.prepareAgainAt);
  }
  state.prepareDeadline = Math.min(next, phase1.leadAt, reportProgress(state, phase1));
}

/**
 * Tells acceptors whose promise is complete that phase 1 is still progressing, so that they do not time out while a long promise
 * is transferred. Returns when to call this again.
 */
function reportProgress(state: MultiPaxosState, phase1: Phase1): number {
  const progress = phase1.reached + phase1.partialSteps;
  if (progress === phase1.reported) return Number.POSITIVE_INFINITY;
  if (state.now < phase1.reportAt) return phase1.reportAt;
  phase1.reported = progress;
  phase1.reportAt = state.now + prepareMs(state);
  for (const { id, isVoter, link } of state.peers) {
    if (!isVoter || link === 0 || awaitsPromise(state, id)) continue;
    send(state, id, 'control', { kind: 'prepare', ballot: state.ballot, fromSlot: progress + 1 }, true);
  }
  return Number.POSITIVE_INFINITY;
}

// Retries use exponential backoff, because a large promise may take long to arrive, and each retry puts more of it on the same
// link.
function sendPrepare(state: MultiPaxosState, { answers, fromSlot }: Phase1, peer: Peer): void {
  peer.prepareAgainAt = state.now + peer.prepareWaitMs;
  peer.prepareWaitMs = Math.min(2 * peer.prepareWaitMs, state.options.electionTimeoutMs);
  const covered = answers.get(peer.id)?.covered;
  const end = covered === undefined ? 0 : endOfRange(covered, fromSlot);
  send(state, peer.id, 'control', { kind: 'prepare', ballot: state.ballot, fromSlot: end === 0 ? fromSlot : end + 1 }, true);
}

/**
 * Schedules a retry for peers whose promise has made no progress within their backoff. A promise whose chunks keep arriving is
 * not requested again.
 */
function scheduleRetries(state: MultiPaxosState): void {
  for (const peer of state.peers) if (state.now >= peer.prepareAgainAt) peer.preparePending = awaitsPromise(state, peer.id);
}

/**
 * Handles Prepare: the acceptor's side of phase 1 (Paxos Made Simple §2.2). It promises to accept no lower ballot in any slot,
 * and reports its votes.
 */
export function onPrepare(state: MultiPaxosState, from: MemberId, { ballot, fromSlot }: Prepare): void {
  if (compareEpochs(ballot, state.promised) < 0)
    return send(state, from, 'control', { kind: 'nack', ballot, promised: state.promised }, false);
  observeBallot(state, ballot);
  if (compareEpochs(ballot, state.promised) > 0) {
    raisePromise(state, ballot);
    state.promiseAskedFrom = 0;
    if (state.tracing) state.out.trace.push({ event: 'promised', ballot });
  }
  // A request for a later chunk shows that the proposer is making progress. Give it time to finish, because a promise with many
  // votes takes long.
  if (fromSlot > state.promiseAskedFrom) {
    state.promiseAskedFrom = fromSlot;
    resetElectionTimer(state);
  } else if (state.now < (state.peerById.get(from)?.sendingUntil ?? 0)) return; // The promise is still on its way.
  afterGrantExpires(state, from, () => {
    if (sameEpoch(ballot, state.promised) && instanceOf(ballot) === state.instance.number)
      sendPromise(state, from, ballot, fromSlot);
  });
}

/**
 * The bytes of votes sent for one Prepare, and in one message. Both are small, so that the proposer sees progress early and a
 * retry is cheap.
 */
const promiseWindowBytes = 524_288;
const promiseMessageBytes = 65_536;

// Sends one window of the promise; the proposer requests the rest. Votes above the commit index are never evicted, so they are
// all in memory.
function sendPromise(state: MultiPaxosState, to: MemberId, ballot: Ballot, fromSlot: Index): void {
  const { log, limits, commitIndex } = state;
  const trimmedBelow = log.base + 1;
  let from = fromSlot;
  const messageBytes = Math.min(limits.messageBytes, promiseMessageBytes);
  let bytesLeft = Math.max(1, Math.min(limits.windowBytes, promiseWindowBytes));
  let chunks = Math.max(1, limits.windowMessages);
  while (chunks > 0 && bytesLeft > 0) {
    const first = Math.max(from, commitIndex + 1);
    const votes = first > log.last ? noEntries : collectVotes(log, first, log.last, Math.min(messageBytes, bytesLeft));
    const last = votes.length === 0 ? log.last : lastOf(at(votes, votes.length - 1));
    const toSlot = last >= log.last ? 0 : last;
    for (const batch of votes) bytesLeft -= at(batch.ends, batch.count - 1);
    chunks--;
    const paused = toSlot !== 0 && (chunks === 0 || bytesLeft <= 0);
    const message = { kind: 'promise', ballot, fromSlot: from, toSlot, chosenUpTo: commitIndex, trimmedBelow, paused } as const;
    sendEntries(state, to, 'log', { message, entries: votes, gated: true });
    if (toSlot === 0) return;
    from = toSlot + 1;
  }
}

/**
 * Handles one chunk of a promise. The promise counts only once all its chunks have arrived, because a missing chunk could contain
 * the vote for a chosen value.
 */
export function onPromise(state: MultiPaxosState, from: MemberId, message: Promised, votes: readonly EntryBatch[]): void {
  const { phase1 } = state;
  if (phase1 === undefined || !sameEpoch(message.ballot, state.ballot)) return;
  const peer = state.peerById.get(from);
  if (peer === undefined || !peer.isVoter) return;
  let answer = phase1.answers.get(from);
  if (answer === undefined) phase1.answers.set(from, (answer = { covered: createRanges(), votes: [], chosenUpTo: 0 }));
  if (isComplete(phase1, answer)) return;
  const end = message.toSlot === 0 ? Number.POSITIVE_INFINITY : message.toSlot;
  if (message.chosenUpTo > answer.chosenUpTo) answer.chosenUpTo = message.chosenUpTo;
  peer.claimed = answer.chosenUpTo;
  recordChosenElsewhere(state, message.chosenUpTo, from);
  const known = endOfRange(answer.covered, message.fromSlot);
  if (known < end) {
    addRange(answer.covered, message.fromSlot, end);
    phase1.progressAt = state.now;
    peer.prepareWaitMs = prepareMs(state);
    peer.prepareAgainAt = state.now + peer.prepareWaitMs;
    answer.votes.push(...votes);
    const reached = endOfRange(answer.covered, phase1.fromSlot);
    if (reached < Number.POSITIVE_INFINITY && reached > phase1.reached) phase1.reached = reached;
    if (message.toSlot > 0 && state.tracing) state.out.trace.push({ event: 'promiseInChunks', from });
  }
  // The acceptor has filled its window, and continues only when we request the first missing chunk.
  if (message.paused) peer.preparePending = awaitsPromise(state, from);
  maybeLead(state);
}

/** Handles a Nack: an acceptor has promised a higher ballot, which pre-empts ours. */
export function onNack(state: MultiPaxosState, { promised }: Nack): void {
  observeBallot(state, promised);
}

/** Counts the proposer's own promise after a write has completed. It must not count before it is durable. */
export function onOwnPromiseDurable(state: MultiPaxosState): void {
  if (state.phase1 !== undefined) afterGrantExpires(state, state.self, () => countOwnPromise(state));
}

function countOwnPromise(state: MultiPaxosState): void {
  const { phase1 } = state;
  if (phase1 === undefined || phase1.ownDurable || state.promiseChanged || state.persisted < state.promiseWrite) return;
  phase1.ownDurable = true;
  maybeLead(state);
}

/**
 * Becomes leader if a phase-1 quorum has promised. Our own promise must be durable first, even if the quorum would be complete
 * without it.
 */
export function maybeLead(state: MultiPaxosState): void {
  const { phase1, self } = state;
  if (phase1 === undefined || !phase1.ownDurable) return;
  if (!isQuorum(state.q1, (id) => id === self || isComplete(phase1, phase1.answers.get(id)))) return;
  const othersSuffice = isQuorum(state.q1, (id) => id === self || isUsablePromise(state, phase1, id));
  if (!othersSuffice && waitsForOthers(state, phase1)) return;
  invariant(sameEpoch(state.seen, state.ballot), "no ballot above the proposer's own is known when it becomes leader");
  // Keep only the promises that form the quorum. That is safe, because any phase-1 quorum justifies the proposals above its own
  // highest `chosenUpTo`.
  for (const [id, answer] of phase1.answers)
    if (!isComplete(phase1, answer) || (othersSuffice && !isUsablePromise(state, phase1, id))) phase1.answers.delete(id);
  if (state.tracing) tracePhase1(state, phase1);
  becomeLeader(state, [...phase1.answers.values()]);
}

/**
 * True if the acceptor's promise is complete and usable. It is unusable if it reports missing slots as chosen that the acceptor
 * already failed to supply when this member last led.
 */
function isUsablePromise(state: MultiPaxosState, phase1: Phase1, id: MemberId): boolean {
  const answer = phase1.answers.get(id);
  if (answer === undefined || !isComplete(phase1, answer)) return false;
  return answer.chosenUpTo <= state.commitIndex || !failedToSupply(state, id);
}

/**
 * True if it is worth waiting for a quorum that excludes acceptors which failed to supply chosen slots. The wait lasts for one
 * more retry, and is extended while any promise makes progress.
 */
function waitsForOthers(state: MultiPaxosState, phase1: Phase1): boolean {
  const mayArrive = (id: MemberId): boolean => state.links.has(id) && awaitsPromise(state, id) && !failedToSupply(state, id);
  if (!isQuorum(state.q1, (id) => id === state.self || isUsablePromise(state, phase1, id) || mayArrive(id))) return false;
  phase1.leadAt = phase1.progressAt + Math.min(2 * prepareMs(state), state.options.electionTimeoutMs);
  return state.now < phase1.leadAt;
}

// Traces the promises with their votes. The simulator checks every proposal against them.
function tracePhase1({ self, ballot, log, commitIndex, out }: MultiPaxosState, phase1: Phase1): void {
  const answers: object[] = [{ member: self, chosenUpTo: commitIndex, votes: log.runs.map((run) => ({ ...run })) }];
  for (const [member, answer] of phase1.answers) {
    const votes = answer.votes.map(({ first, count, epoch }) => ({ from: first, to: first + count - 1, ballot: epoch }));
    answers.push({ member, chosenUpTo: answer.chosenUpTo, votes });
  }
  out.trace.push({ event: 'phase1', ballot, fromSlot: phase1.fromSlot, answers });
}

/**
 * True if the member reported our first missing slot as chosen, but failed to supply it while we led. This ends as soon as we
 * learn that slot.
 */
export function failedToSupply({ peerById, commitIndex }: MultiPaxosState, id: MemberId): boolean {
  return peerById.get(id)?.unsuppliedSlot === commitIndex + 1;
}
