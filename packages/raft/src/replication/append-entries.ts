import { invariant, lastOf, lostDataAdvice, sliceEntries } from '@quorate/interface';
import type { EntryBatch, Index, MemberId } from '@quorate/interface';
import { advanceCommit, appendEntries, halt, offsetAfter, send, truncateEntries, withGrant } from '@quorate/replicated-log';
import { becomeFollower, resetElectionTimer } from '../election/election.ts';
import { onLeaderResigned } from '../election/lost-leader.ts';
import { firstConflict, hasEntry, newestWithTermAtMost, termAt } from '../log/log.ts';
import { recordConfigs, revertConfigs } from '../membership/membership.ts';
import type { AppendEntries, Heartbeat } from '../messages.ts';
import type { RaftState } from '../state.ts';

/**
 * Accepts the sender of an append, heartbeat or snapshot as leader of the current term, since only the leader sends those (Raft
 * §5.2). If another leader of this term is already known, the member halts. Returns false if the message must be ignored.
 */
export function followLeader(state: RaftState, from: MemberId): boolean {
  const other = state.role === 'leader' ? state.self : state.leader;
  if (other !== 0 && other !== from) {
    halt(state, `E_DIVERGED: members ${other} and ${from} both lead term ${state.currentTerm} (Raft §5.2, Election Safety).`);
    return false;
  }
  // A message that the resignation has overtaken must not cancel the election.
  if (state.resignedTerm === state.currentTerm) return false;
  if (state.role !== 'follower' || state.leader !== from) becomeFollower(state, state.currentTerm, from);
  state.leaderContactAt = state.now;
  state.leaderLost = false;
  resetElectionTimer(state);
  return true;
}

/** Handles AppendEntries on a follower (Raft §5.3). */
export function onAppendEntries(state: RaftState, from: MemberId, message: AppendEntries, entries: readonly EntryBatch[]): void {
  if (!followLeader(state, from)) return;
  const { prevLogIndex, prevLogTerm, leaderCommit, notice } = message;
  // Committed entries must equal the leader's (Leader Completeness). An append that starts below the commit index is therefore
  // only checked and acknowledged, and a mismatch halts the member.
  if (prevLogIndex < state.commitIndex) {
    if (agreesWithCommitted(state, message, entries) && !notice) scheduleAck(state, state.commitIndex);
    return;
  }
  if (!hasEntry(state.log, prevLogIndex, prevLogTerm)) {
    if (prevLogIndex === state.commitIndex) diverge(state, prevLogIndex, prevLogTerm);
    else rejectAppend(state, from, prevLogIndex, prevLogTerm);
    return;
  }
  let matched = prevLogIndex;
  for (const batch of entries) {
    acceptBatch(state, batch);
    matched = lastOf(batch);
  }
  learnCommit(state, Math.min(leaderCommit, matched));
  if (!notice) scheduleAck(state, matched);
}

function agreesWithCommitted(
  state: RaftState,
  { prevLogIndex, prevLogTerm }: AppendEntries,
  entries: readonly EntryBatch[],
): boolean {
  const { log, commitIndex } = state;
  const prevTerm = termAt(log, prevLogIndex);
  if (prevTerm !== undefined && prevTerm !== prevLogTerm) return diverge(state, prevLogIndex, prevLogTerm);
  for (const batch of entries) {
    const conflict = lastOf(batch) < log.baseIndex ? undefined : firstConflict(log, batch);
    if (conflict !== undefined && conflict <= commitIndex) return diverge(state, conflict, batch.epoch.round);
  }
  return true;
}

// Halts the member. Every later leader must have a committed entry (Raft §5.4, Leader Completeness), so a conflict proves that
// safety was already violated.
function diverge(state: RaftState, index: Index, term: number): false {
  halt(
    state,
    `E_DIVERGED: entry ${index} is committed here with term ${termAt(state.log, index)}, and the leader of term ${state.currentTerm} ` +
      `has term ${term} there (Raft §5.4, State Machine Safety).`,
  );
  return false;
}

// Truncate only at a real conflict (Raft §5.3). A short append that arrives late must not remove entries that were acknowledged
// in the meantime.
function acceptBatch(state: RaftState, batch: EntryBatch): void {
  const { log } = state;
  let fresh = log.lastIndex + 1;
  if (batch.first < fresh) {
    const conflict = firstConflict(log, batch);
    if (conflict !== undefined) {
      invariant(conflict > state.commitIndex, 'a conflicting entry is above the commit index');
      if (state.tracing) state.out.trace.push({ event: 'truncated', from: conflict, entries: log.lastIndex - conflict + 1 });
      truncateEntries(state, conflict);
      // Never acknowledge truncated entries. This matters only if a faulty leader overwrites entries that it sent earlier in this
      // turn.
      state.ackIndex = Math.min(state.ackIndex, conflict - 1);
      revertConfigs(state, conflict);
      fresh = conflict;
    }
  }
  if (lastOf(batch) < fresh) return;
  const added = batch.first === fresh ? batch : sliceEntries(batch, fresh, lastOf(batch));
  appendEntries(state, added);
  recordConfigs(state, added);
}

/** Advances the commit index as the leader instructs. The caller guarantees that our log matches the leader's up to `index`. */
function learnCommit(state: RaftState, index: Index): void {
  if (index > state.commitIndex) advanceCommit(state, index, offsetAfter(state.log, index));
}

// Acknowledgements are cumulative, so one response at the end of the turn covers all its appends.
function scheduleAck(state: RaftState, index: Index): void {
  state.ackIndex = state.ackPending ? Math.max(state.ackIndex, index) : index;
  state.ackPending = true;
}

/**
 * Acknowledges this turn's appends. The response is held until the term, any truncation and the entries are durable (Raft Figure
 * 2).
 */
export function sendAck(state: RaftState): void {
  if (!state.ackPending) return;
  state.ackPending = false;
  if (state.role !== 'follower' || state.leader === 0) return;
  invariant(state.ackIndex <= state.log.lastIndex, 'only entries in the log are acknowledged');
  const { currentTerm: term, ackIndex: matchIndex } = state;
  send(
    state,
    state.leader,
    'log',
    { kind: 'append-response', term, success: true, matchIndex, rejectedIndex: 0, hintIndex: 0, hintTerm: 0 },
    true,
  );
}

// Rejects an append, with a hint that skips all our entries of a term above `prevLogTerm`. The leader then needs one probe per
// differing term instead of one per entry (Raft §5.3).
function rejectAppend(state: RaftState, from: MemberId, rejectedIndex: Index, prevLogTerm: number): void {
  const { log, currentTerm: term } = state;
  const hintIndex = newestWithTermAtMost(log, rejectedIndex, prevLogTerm, state.commitIndex);
  const hintTerm = termAt(log, hintIndex) ?? 0;
  const refusal = { kind: 'append-response', term, success: false, matchIndex: 0, rejectedIndex, hintIndex, hintTerm } as const;
  // The hint may depend on a truncation that is not durable yet, so the response waits for this turn's write.
  send(state, from, 'log', refusal, true);
}

/**
 * Handles a heartbeat of the current term. The response echoes the read round, which lets the leader confirm reads (thesis §6.4).
 */
export function onHeartbeat(state: RaftState, from: MemberId, message: Heartbeat): void {
  if (!followLeader(state, from)) return;
  if (message.resigned === true) return onLeaderResigned(state, from);
  if (message.commit > state.log.lastIndex) {
    // A heartbeat's commit index never exceeds what this member acknowledged in this term. So these entries were durable here,
    // and the disk has lost them.
    halt(
      state,
      `E_LOG_LOST: the leader holds an acknowledgement of entry ${message.commit} by this member, whose log ends at ${state.log.lastIndex}: ` +
        `acknowledged entries vanished from the disk. ${lostDataAdvice}`,
    );
    return;
  }
  learnCommit(state, message.commit);
  const answer = { kind: 'heartbeat-response', term: state.currentTerm, readContext: message.readContext } as const;
  const position = { epoch: { round: message.term, owner: 0 }, round: message.readContext };
  send(state, from, 'control', message.lease === true ? withGrant(state, position, answer) : answer, false);
}
