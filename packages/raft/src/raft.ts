// An overview of the Raft core. "Raft §" refers to the extended paper by Ongaro and Ousterhout, and "thesis §" to Ongaro's
// dissertation.
//
// Raft keeps the members' logs equal by electing one leader for each term, whose log the others copy. A member votes once in a
// term, and only for a candidate whose log is at least as up to date as its own, so a leader has every committed entry. The
// leader sends each follower entries together with the index and term of the entry before them. The follower accepts them only if
// it has that entry, and replaces whatever conflicts with them. An entry of the leader's own term is committed once a majority
// has it on disk, and all earlier entries with it.
//
// The core does no I/O and reads no clock. `step` takes one input, such as a message, a proposal or a completed write. `drain`
// ends the turn: it runs the timers, advances the commit index, and returns one journal write and the messages to send. Appends
// and acknowledgements are built only then, so that one of each covers the whole turn. The replica performs those effects,
// applies the committed entries, and keeps the client sessions of Raft §8.
//
// Where the paper is in the files:
// - Figure 2: state.ts has the variables, and messages.ts the RPCs. term.ts encodes the persistent term and vote, and
//   log/recovery.ts restores the state after a restart. This file dispatches inputs and messages.
// - Elections (Raft §5.2) are in election/election.ts, and the comparison of logs (§5.4.1) in term.ts.
// - Log replication (§5.3): replication/replication.ts is the leader's side, with the commit rule of §5.4.2, and
//   replication/append-entries.ts the follower's. replication/progress.ts has nextIndex and matchIndex.
// - Membership changes (§6, thesis §4) are in membership/, and snapshots (§7) in log/snapshot.ts.
// - Reads without a log entry (thesis §6.4) are in reads.ts, and leadership transfer (thesis §3.10) in election/transfer.ts.
//
// Where the code departs from the paper:
// - Figure 2 stores state before it responds. Here a write completes later, so a response has a gate: the number of the write
//   that must be durable before the replica may send it. The leader sends entries while its own disk still writes (thesis
//   §10.2.1). It counts its own copy, as a candidate counts its own vote, only once that is durable.
// - Requests and responses are separate messages, and appends are pipelined within a window. A rejection carries a hint with
//   which the leader skips a whole term, instead of going back by one entry.
// - A heartbeat is a message of its own, and not an empty AppendEntries. It has no consistency check, so its commit index never
//   exceeds what that follower has acknowledged.
// - InstallSnapshot only offers a snapshot. The follower's replica pulls the bytes.
// - By default a member asks for pre-votes before it raises its term (thesis §9.6), and a leader without a quorum steps down
//   (thesis §6.2). So does a leader whose disk is stalled, because its heartbeats would prevent an election. A leader that steps
//   down in these ways tells its followers.
// - When the replica reports the leader as lost, the followers do not wait for their random timeouts. They all ask for pre-votes
//   at once, and the worse candidates withdraw (election/lost-leader.ts). Safety does not depend on that.
// - Every change of the voters uses joint consensus, also where the thesis would change a single server. The first
//   leader writes the initial membership to the log, so that the log alone defines the voters from then on.
// - The paper assumes correct members and disks. Here validation.ts rejects messages that no correct member could send, and a
//   member halts if it finds a conflict at a committed entry, or two leaders of one term.

import { invariant } from '@quorate/interface';
import type {
  GivenOptions,
  Core,
  CoreInput,
  CoreKind,
  CoreSetup,
  CoreStatus,
  Effects,
  EntryBatch,
  LinkId,
  MemberId,
} from '@quorate/interface';
import {
  cachedRun,
  configAt,
  evictPayloads,
  failForwards,
  castDeferredVotes,
  cacheBudget,
  recordPersisted,
  onReadReply,
  advanceClock,
  rejectMessage,
  releaseGrant,
  send,
  takeWrite,
  checkInput,
  checkTime,
  resolveSetup,
} from '@quorate/replicated-log';
import { onAppendEntries, onHeartbeat, sendAck } from './replication/append-entries.ts';
import {
  becomeFollower,
  campaign,
  checkQuorum,
  hearsLeader,
  onOwnVoteDurable,
  onPreVote,
  onPreVoteResponse,
  onRequestVote,
  onRequestVoteResponse,
  onTimeoutNow,
  resetElectionTimer,
  sendVoteRequests,
} from './election/election.ts';
import { endTurn } from './effects.ts';
import { termAt } from './log/log.ts';
import { savePreVote, onLeaderLost, onSuspect } from './election/lost-leader.ts';
import { maybeRecordGenesis, reportCommittedConfigs } from './membership/membership.ts';
import { validateMessage } from './validation.ts';
import { describeMessage } from './messages.ts';
import type { RaftMessage } from './messages.ts';
import { resolveRaftOptions } from './options.ts';
import type { RaftOptions } from './options.ts';
import type { Peer } from './replication/progress.ts';
import { confirmReads, forwardReads, onRead, onReadIndex, startReadRound } from './reads.ts';
import { continueReconfiguration, onReconfigure } from './membership/reconfiguration.ts';
import { recoverState } from './log/recovery.ts';
import {
  maybeCommit,
  onAppendResponse,
  onFetched,
  onHeartbeatResponse,
  onInstallResponse,
  onPeerLink,
  onPropose,
  sendAppends,
  sendHeartbeats,
} from './replication/replication.ts';
import { maybeCancelReceive, onInstallSnapshot, onSnapshotFailed, onSnapshotReceived, onSnapshotTaken } from './log/snapshot.ts';
import type { RaftState } from './state.ts';
import { readStatus } from './status.ts';
import { encodeHardState } from './term.ts';
import { maybeAbortTransfer, maybeSendTimeoutNow, onTransfer } from './election/transfer.ts';

/**
 * The Raft protocol (Ongaro & Ousterhout 2014; Ongaro's thesis). It tolerates reordered messages, commits in log order, and
 * serves reads with ReadIndex. It can elect a leader as long as one member with an up-to-date log reaches a quorum, even if the
 * others cannot reach each other.
 *
 * {@link RaftOptions} gives the defaults. Throws a `RangeError` (`E_USAGE`) that lists every invalid option.
 *
 * @example
 * ```ts
 * const core = raft({ electionTimeoutMs: 500, heartbeatMs: 50 });
 * ```
 */
export function raft(options: GivenOptions<Partial<RaftOptions>> = {}): CoreKind<RaftMessage> {
  const resolved = resolveRaftOptions(options);
  return {
    protocol: 'raft',
    formatVersion: 1,
    needs: { fifoLinks: false },
    abilities: {
      outOfOrderChoice: false,
      quorumReads: false,
      reconfigure: true,
      // Otherwise two members that share only a follower depose each other for ever (thesis §4.2.3).
      electsThroughPartialLinks: resolved.voteStickiness,
      changesAtOnce: false,
    },
    electionTimeoutMs: resolved.electionTimeoutMs,
    baseAt: (_index, _config, epoch = { round: 1, owner: 0 }) => ({
      epoch,
      core: noBytes,
      hardState: encodeHardState({ currentTerm: epoch.round, votedFor: 0 }),
    }),
    create: (setup) => createRaft(setup, resolved),
    describe: describeMessage,
  };
}

function createRaft(setup: CoreSetup, options: RaftOptions): Core<RaftMessage> {
  const state = recoverState(resolveSetup(setup), options);
  return {
    step(input, now) {
      if (state.halted === undefined) checkInput(state, input, now);
      step(state, input, now);
    },
    progress: (peer, progress, now) => {
      if (progress === 'delayed') onDelayed(state, peer, now);
    },
    drain(now) {
      checkTime(state, now);
      return drain(state, now);
    },
    cached: (from, maxBytes) => cachedRun(state.log, from, maxBytes),
    metaAt: (index) => metaAt(state, index),
    status: (): CoreStatus => readStatus(state),
  };
}

function step(state: RaftState, input: CoreInput<RaftMessage>, now: number): void {
  if (state.halted !== undefined) return;
  compensateForStall(state, now);
  switch (input.type) {
    case 'message':
      return onMessage(state, input);
    case 'propose':
      return onPropose(state, input.run);
    case 'persisted':
      return onPersisted(state, input.write);
    case 'applied':
      return onApplied(state, input.index);
    case 'linkUp':
      return onLinkUp(state, input.peer, input.link);
    case 'linkDown':
      return onLinkDown(state, input.peer, input.link);
    case 'read':
      return onRead(state, input.context);
    case 'fetched':
      return onFetched(state, input.fetch, input.entries, input.lost);
    case 'snapshotTaken':
      return onSnapshotTaken(state, input.meta);
    case 'snapshotReceived':
      return onSnapshotReceived(state, input.meta);
    case 'snapshotFailed':
      return onSnapshotFailed(state, input.meta);
    case 'transfer':
      return onTransfer(state, input.to);
    case 'campaign':
      return campaign(state, false);
    case 'suspect':
      return input.lost === true ? onLeaderLost(state, input.peer) : onSuspect(state, input.peer);
    case 'reconfigure':
      return onReconfigure(state, input.change, input.expectedId);
    case 'wake':
      return; // Timers run in `drain`, after all pending inputs are handled.
  }
}

/**
 * Ends a turn, after all its inputs: runs the timers, collects one journal write, and builds the outgoing messages from each
 * peer's progress.
 */
function drain(state: RaftState, now: number): Effects<RaftMessage> {
  if (state.halted !== undefined) return endTurn(state, undefined);
  compensateForStall(state, now);
  castDeferredVotes(state);
  runTimers(state);
  if (state.role === 'leader') {
    maybeCommit(state);
    maybeRecordGenesis(state);
  }
  reportCommittedConfigs(state);
  if (state.role === 'leader') continueReconfiguration(state);
  maybeCancelReceive(state);
  const write = takeWrite(state, state.hardStateChanged ? encodeHardState(state) : undefined);
  if (state.role === 'leader') {
    const roundBegan = startReadRound(state);
    confirmReads(state);
    sendHeartbeats(state, roundBegan);
    sendAppends(state);
    maybeSendTimeoutNow(state);
  } else {
    forwardReads(state);
    sendVoteRequests(state);
    sendAck(state);
  }
  const evictable = Math.min(state.commitIndex, state.durableIndex);
  evictPayloads(state.log, evictable, cacheBudget(state, evictable));
  return endTurn(state, write);
}

function runTimers(state: RaftState): void {
  if (state.role !== 'leader') {
    if (state.now >= state.electionDeadline) campaign(state, false);
    return;
  }
  maybeAbortTransfer(state);
  if (state.role === 'leader' && state.options.checkQuorum && state.now >= state.checkQuorumDeadline) checkQuorum(state);
}

// If this process stalled, postpone the timers by the length of the stall. Silence during that time says nothing about the peers.
function compensateForStall(state: RaftState, now: number): void {
  const late = advanceClock(state, now, state.options.heartbeatMs);
  if (late === 0) return;
  if (state.role !== 'leader') resetElectionTimer(state);
  // Shift the deadline instead of restarting it: a leader that stalls repeatedly and hears only a minority must still step down.
  state.checkQuorumDeadline += late;
  for (const peer of state.peers) peer.respondedAt = Math.min(now, peer.respondedAt + late);
  state.transferDeadline += late;
  state.leaderContactAt = Math.min(now, state.leaderContactAt + late);
}

// Heartbeats or their responses wait behind bytes that are arriving, so the peer is not silent.
function onDelayed(state: RaftState, id: MemberId, now: number): void {
  if (state.halted !== undefined) return;
  compensateForStall(state, now);
  const peer = state.peerById.get(id);
  if (peer !== undefined) peer.respondedAt = peer.lastContactAt = now;
  if (state.role !== 'follower' || state.leader !== id || state.leaderLost) return;
  state.leaderContactAt = now;
  resetElectionTimer(state);
}

function onPersisted(state: RaftState, write: number): void {
  if (!recordPersisted(state, write)) return;
  state.commitChecked = false;
  onOwnVoteDurable(state);
}

function onApplied(state: RaftState, index: number): void {
  invariant(index <= state.commitIndex, 'only committed entries are applied');
  if (index <= state.appliedIndex) return;
  state.appliedIndex = index;
  if (state.replaced.length > 0 && index >= state.log.baseIndex) state.replaced.length = 0;
}

function onLinkUp(state: RaftState, peer: MemberId, link: LinkId): void {
  state.links.set(peer, link);
  onPeerLink(state, peer, link);
}

function onLinkDown(state: RaftState, peer: MemberId, link: LinkId): void {
  if (state.links.get(peer) !== link) return; // A newer link has already replaced this one.
  state.links.delete(peer);
  onPeerLink(state, peer, 0);
  if (peer === state.leader) failForwards(state);
}

function onMessage(state: RaftState, input: Extract<CoreInput<RaftMessage>, { type: 'message' }>): void {
  const { from, link, message, entries } = input;
  const problem = from === state.self ? 'a message from this member itself' : validateMessage(from, message, entries);
  if (problem !== undefined) return rejectMessage(state, link, problem);
  state.stallCompensated = false;
  const peer = state.peerById.get(from);
  if (peer !== undefined) peer.lastContactAt = state.now;
  // Release the grant even if the heartbeat is from an earlier term: the next leader's vote request may have overtaken it.
  if (message.kind === 'heartbeat' && message.lease !== true)
    releaseGrant(state, { epoch: { round: message.term, owner: 0 }, round: message.readContext });
  if (!admitTerm(state, from, message)) return;
  const isResponse = message.kind === 'append-response' || message.kind === 'heartbeat-response';
  if (peer !== undefined && isResponse && message.term === state.currentTerm) peer.respondedAt = state.now;
  const violation = dispatch(state, { from, peer, message, entries });
  if (violation !== undefined) rejectMessage(state, link, violation);
}

interface Received {
  readonly from: MemberId;
  readonly peer: Peer | undefined;
  readonly message: RaftMessage;
  readonly entries: readonly EntryBatch[];
}

/**
 * Dispatches a message whose term equals ours (pre-votes may have a higher one). Returns an error text if the message violates
 * the protocol.
 */
function dispatch(state: RaftState, { from, peer, message, entries }: Received): string | undefined | void {
  switch (message.kind) {
    case 'append':
      return onAppendEntries(state, from, message, entries);
    case 'heartbeat':
      return onHeartbeat(state, from, message);
    case 'install-snapshot':
      return onInstallSnapshot(state, from, message);
    case 'timeout-now':
      return onTimeoutNow(state, from, message);
    case 'pre-vote':
      return onPreVote(state, from, message);
    case 'request-vote':
      return onRequestVote(state, from, message);
    case 'pre-vote-response':
      return onPreVoteResponse(state, from, message);
    case 'request-vote-response':
      return onRequestVoteResponse(state, from, message);
    case 'read-index':
      return onReadIndex(state, from, message);
    case 'read-index-response':
      return onReadReply(state, message);
    case 'append-response':
    case 'heartbeat-response':
    case 'install-snapshot-response':
      return state.role === 'leader' && peer !== undefined ? onResponse(state, peer, message) : undefined;
  }
}

function onResponse(
  state: RaftState,
  peer: Peer,
  message: Extract<RaftMessage, { kind: 'append-response' | 'heartbeat-response' | 'install-snapshot-response' }>,
): string | undefined {
  if (message.kind === 'append-response') return onAppendResponse(state, peer, message);
  return message.kind === 'heartbeat-response'
    ? onHeartbeatResponse(state, peer, message)
    : onInstallResponse(state, peer, message);
}

/** Applies the term rules of Raft §5.1 to a message. Returns false if the message must not be processed further. */
function admitTerm(state: RaftState, from: MemberId, message: RaftMessage): boolean {
  if (message.term === state.currentTerm) return true;
  if (message.term < state.currentTerm) {
    // Stale responses are dropped, because the entries they refer to may have been replaced. Stale requests are rejected with our
    // term.
    rejectStale(state, from, message);
    return false;
  }
  switch (message.kind) {
    case 'pre-vote':
      if (!hearsLeader(state)) return true; // A pre-vote never changes the receiver's term (thesis §9.6).
      savePreVote(state, message);
      return false;
    case 'pre-vote-response':
      if (!message.granted) becomeFollower(state, message.term, 0);
      return true;
    case 'request-vote':
      // While we hear a leader, ignore the request and its term, unless that leader asked for the election (thesis §4.2.3).
      if (!message.transfer && hearsLeader(state)) return false;
      becomeFollower(state, message.term, 0);
      return true;
    case 'append':
    case 'heartbeat':
    case 'install-snapshot':
      becomeFollower(state, message.term, from);
      return true;
    default:
      becomeFollower(state, message.term, 0);
      return true;
  }
}

// Rejects a request from an earlier term. The response carries our term, without which a deposed leader or a stale candidate
// might never step down.
function rejectStale(state: RaftState, to: MemberId, message: RaftMessage): void {
  const term = state.currentTerm;
  switch (message.kind) {
    case 'pre-vote':
      return send(state, to, 'control', { kind: 'pre-vote-response', term, granted: false }, false);
    case 'request-vote':
      return send(state, to, 'control', { kind: 'request-vote-response', term, granted: false }, true);
    case 'append': {
      const { prevLogIndex: rejectedIndex } = message;
      const refusal = {
        kind: 'append-response',
        term,
        success: false,
        matchIndex: 0,
        rejectedIndex,
        hintIndex: 0,
        hintTerm: 0,
      } as const;
      return send(state, to, 'log', refusal, true);
    }
    case 'heartbeat':
      return send(state, to, 'control', { kind: 'heartbeat-response', term, readContext: 0 }, false);
    case 'install-snapshot':
      return send(
        state,
        to,
        'log',
        { kind: 'install-snapshot-response', term, offeredIndex: message.meta.index, acceptedUpTo: 0 },
        true,
      );
    case 'read-index': {
      const { incarnation, context } = message;
      return send(
        state,
        to,
        'control',
        { kind: 'read-index-response', term, incarnation, context, confirmed: false, index: 0 },
        false,
      );
    }
    default:
  }
}

// Returns the metadata for a snapshot at `index`. While a received snapshot is being persisted and loaded, the replica's applied
// index is still below the log's base, so the lookup uses the replaced log.
function metaAt(state: RaftState, index: number): ReturnType<Core<RaftMessage>['metaAt']> {
  const replaced = index < state.log.baseIndex ? state.replaced.findLast(({ log }) => log.baseIndex <= index) : undefined;
  const { log, configs } = replaced ?? state;
  const term = termAt(log, index);
  invariant(term !== undefined && index <= state.commitIndex, 'a snapshot covers only applied entries');
  return { index, epoch: { round: term, owner: 0 }, configs: [configAt(configs, index)], core: noBytes };
}

const noBytes = new Uint8Array(0);
