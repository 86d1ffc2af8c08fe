// An overview of the Multi-Paxos core. Section numbers refer to Lamport's "Paxos Made Simple", unless another paper is named.
//
// Paxos chooses one value for each slot of the log. A member that wants to lead picks a ballot above all that it has seen. In
// phase 1 it asks the acceptors to promise that they will accept no lower ballot, and to report their votes. One promise covers
// all slots, so this happens once for each leader and not for each command. In every open slot, the new leader must propose the
// reported value with the highest ballot again, because it may have been chosen. From then on a command needs only phase 2: the
// leader sends an Accept for the next free slot, and the value is chosen once a quorum has its vote on disk. Every phase-1 quorum
// intersects every phase-2 quorum, so a later leader always finds a chosen value.
//
// Unlike in Raft, any voter can lead, whatever its log lacks, and each slot is chosen on its own. A log can therefore have holes,
// and is never truncated: a vote is only replaced by one of a higher ballot. The commit index is the end of the chosen slots that
// this member has without a gap. The replica applies only up to there, so a chosen slot waits for all slots before it.
//
// The core does no I/O and reads no clock. `step` takes one input, such as a message, a proposal or a completed write. `drain`
// ends the turn: it runs the timers, counts votes, and returns one journal write and the messages to send. A promise or an
// Accepted has a gate, which is the number of the write that must be durable before the replica may send it. A member counts its
// own promise and votes only once they are durable too.
//
// Where the papers are in the files:
// - state.ts and substates.ts have the variables, messages.ts the messages, and ballot.ts the ballots and the stored promise.
//   log/ keeps the acceptor's votes, and restores them after a restart. This file dispatches inputs and messages.
// - Phase 1 (§2.2) is in election/election.ts, for both sides. election/become-leader.ts proposes the reported values again, and
//   fills holes with no-ops (§3). election/roles.ts has the random timeouts that end duels between proposers (§2.4).
// - Phase 2 (§2.2): replication/proposing.ts and replication/send-accepts.ts propose, and replication/acceptor.ts votes and
//   records the responses.
// - Learning (§2.3): replication/choice.ts finds and announces the chosen slots, and catch-up/ fetches values that a member has
//   missed.
// - membership/ follows "Stoppable Paxos", quorum-reads.ts "Linearizable Quorum Reads in Paxos", and the options `q1Size` and
//   `q2Size` "Flexible Paxos". reads.ts has the reads through the leader.
//
// Where the code departs from "Paxos Made Simple":
// - Every voter is proposer, acceptor and learner at once. In the code, a "learner" is a member that does not vote.
// - A promise reports votes only above the slots that the acceptor knows to be chosen. The new leader fetches those slots through
//   catch-up, and never proposes in them. If nobody supplies them, it repeats phase 1 (election/catch-up-timeout.ts). A long
//   promise arrives in chunks, and counts only when it is complete.
// - A notice of chosen slots names their ballot, and not their values. A member whose own vote is older must fetch the value,
//   from any member that has it, or a snapshot if the slot was compacted.
// - The paper leaves the election of a leader open. By default, a member here first asks whether a quorum still hears a leader
//   (election/canvass.ts), or waits until a quorum has reported its loss (election/lost-leader.ts). A leader without a quorum
//   steps down (election/check-quorum.ts). Safety depends on none of these.
// - A membership change does not take effect α slots later (§3). It is a stop-sign, which ends one instance of Paxos; the next
//   begins with its own phase 1, and commands are rejected in between. So "instance" here means all slots of one configuration,
//   and not a single slot as in the paper.
// - The paper assumes correct members and disks. Here validation.ts rejects messages that no correct member could send, and a
//   member halts if it finds two different values for a chosen slot.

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
  configAt,
  failForwards,
  castDeferredVotes,
  cacheBudget,
  onReadReply,
  advanceClock,
  rejectMessage,
  send,
  checkInput,
  checkTime,
  resolveSetup,
} from '@quorate/replicated-log';
import { recordLearned, onAccept, onAccepted, onHeartbeatResponse, sendAccepted } from './replication/acceptor.ts';
import { sendAccepts } from './replication/send-accepts.ts';
import { baseBallot, encodePromised } from './ballot.ts';
import { onElectionTimeout } from './election/canvass.ts';
import { learnValues, maybeLearn, onLearnReply } from './catch-up/catch-up.ts';
import { checkQuorum } from './election/check-quorum.ts';
import { learnRuns, maybeChoose } from './replication/choice.ts';
import { durableUpTo, isDiskBehind, recordPersisted } from './log/durability.ts';
import { onLinkProgress } from './link-progress.ts';
import { endTurn } from './effects.ts';
import {
  schedulePrepare,
  campaign,
  postponeElection,
  maybeLead,
  onNack,
  onOwnPromiseDurable,
  onPrepare,
  onPromise,
  reachesQuorum,
  sendPrepares,
} from './election/election.ts';
import { onHeartbeat, sendHeartbeats } from './replication/heartbeats.ts';
import { admitInstance, answerEarlyRequest } from './membership/instances.ts';
import { ballotAt, cachedRun, evictPayloads } from './log/log.ts';
import { recordLoss, onLeaderLost, onSuspect, resendLoss } from './election/lost-leader.ts';
import { validateMessage } from './validation.ts';
import { maybeRecordGenesis } from './membership/membership.ts';
import { describeMessage } from './messages.ts';
import type { Chosen, Learned, MultiPaxosMessage } from './messages.ts';
import { quorumProblem, quorumSizes, resolveMultiPaxosOptions } from './options.ts';
import type { MultiPaxosOptions } from './options.ts';
import { becomeStream } from './replication/progress.ts';
import type { Peer } from './replication/progress.ts';
import { onPropose } from './replication/proposing.ts';
import { onQuorumRead, onReadQuery, onReadQueryReply, runQuorumReads } from './quorum-reads.ts';
import { confirmReads, forwardReads, onLeaderRead, onReadRequest, startReadRound } from './reads.ts';
import { onReconfigure, openNextInstance } from './membership/reconfiguration.ts';
import { recoverState } from './log/recovery.ts';
import { resetElectionTimer } from './election/roles.ts';
import {
  maybeCancelReceive,
  onHaveSnapshot,
  onSnapshotFailed,
  onSnapshotReceived,
  onSnapshotTaken,
  keepSourceAlive,
} from './log/snapshot.ts';
import { takeWrite } from './state.ts';
import type { MultiPaxosState } from './state.ts';
import { readStatus } from './status.ts';
import { createSentReplies } from './catch-up/sent-replies.ts';
import { onFetched, onLearnRequest } from './catch-up/source.ts';
import { maybeAbortTransfer, maybeSendTakeOver, onTakeOver, onTransfer } from './election/transfer.ts';
import { onCatchUpTimeout } from './election/catch-up-timeout.ts';

/**
 * The Multi-Paxos protocol (Lamport 1998, 2001; van Renesse & Altinbuken 2015; Howard et al. 2016). It tolerates reordered
 * messages, chooses slots in any order, and serves reads through the leader or from a quorum. It can elect a leader as long as
 * one member reaches a quorum, even if the others cannot reach each other.
 *
 * {@link MultiPaxosOptions} gives the defaults. Throws a `RangeError` (`E_USAGE`) that lists every invalid option.
 *
 * @example
 * ```ts
 * // Flexible Paxos for five voters: two acceptors choose a value, and four elect a leader.
 * const core = multiPaxos({ q1Size: 4, q2Size: 2 });
 * ```
 */
export function multiPaxos(options: GivenOptions<Partial<MultiPaxosOptions>> = {}): CoreKind<MultiPaxosMessage> {
  const resolved = resolveMultiPaxosOptions(options);
  return {
    protocol: 'multi-paxos',
    formatVersion: 1,
    needs: { fifoLinks: false },
    abilities: { outOfOrderChoice: true, quorumReads: true, reconfigure: true, electsThroughPartialLinks: true },
    electionTimeoutMs: resolved.electionTimeoutMs,
    votersNeeded: (voters) =>
      quorumProblem(resolved, voters) === undefined ? Math.max(...Object.values(quorumSizes(resolved, voters))) : voters + 1,
    votersProblem: (voters) => quorumProblem(resolved, voters),
    quorumSizes: { q1: resolved.q1Size, q2: resolved.q2Size },
    forSingleVoter: () => multiPaxos({ ...resolved, q1Size: 0, q2Size: 0 }),
    baseAt: (_index, config, epoch = baseBallot(config)) => ({ epoch, core: noBytes, hardState: encodePromised(epoch) }),
    create: (setup) => createMultiPaxos(setup, resolved),
    describe: describeMessage,
  };
}

function createMultiPaxos(setup: CoreSetup, options: MultiPaxosOptions): Core<MultiPaxosMessage> {
  const state = recoverState(resolveSetup(setup), options);
  return {
    step(input, now) {
      if (state.halted === undefined) checkInput(state, input, now);
      step(state, input, now);
    },
    progress(id, progress, now) {
      const peer = state.peerById.get(id);
      if (state.halted !== undefined || peer === undefined) return;
      compensateForStall(state, now);
      onLinkProgress(state, peer, progress);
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

function step(state: MultiPaxosState, input: CoreInput<MultiPaxosMessage>, now: number): void {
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
      return input.from === 'quorum' ? onQuorumRead(state, input.context) : onLeaderRead(state, input.context);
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
      return campaign(state, true);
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
function drain(state: MultiPaxosState, now: number): Effects<MultiPaxosMessage> {
  if (state.halted !== undefined) return endTurn(state, undefined);
  compensateForStall(state, now);
  answerEarlyRequest(state);
  castDeferredVotes(state);
  runTimers(state);
  const before = state.commitIndex;
  if (state.phase === 'steady') {
    maybeChoose(state);
    if (state.phase === 'steady') maybeRecordGenesis(state);
    else openNextInstance(state);
  }
  maybeCancelReceive(state);
  if (state.phase === 'steady') {
    const roundBegan = startReadRound(state);
    confirmReads(state);
    sendHeartbeats(state, roundBegan);
    sendAccepts(state);
    maybeSendTakeOver(state);
  } else {
    forwardReads(state);
    if (state.phase1 !== undefined) sendPrepares(state);
  }
  if (state.pendingAccepted.slots.count > 0) sendAccepted(state);
  if (state.catchUp.known > state.commitIndex) maybeLearn(state);
  runQuorumReads(state);
  if (!state.isVoter && (state.commitIndex > before || state.learnedNow)) sendLearned(state);
  const write = takeWrite(state, state.promiseChanged ? encodePromised(state.promised) : undefined);
  const evictable = durableUpTo(state);
  evictPayloads(state.log, evictable, cacheBudget(state, evictable));
  return endTurn(state, write);
}

// A learner reports its progress to the leader, which opens the window for more values.
function sendLearned(state: MultiPaxosState): void {
  state.learnedNow = false;
  if (state.leader !== 0) send(state, state.leader, 'control', { kind: 'learned', chosenUpTo: state.commitIndex }, false);
}

function runTimers(state: MultiPaxosState): void {
  if (state.phase1 !== undefined && state.now >= state.phase1.leadAt) maybeLead(state);
  if (state.phase === 'steady') maybeAbortTransfer(state);
  if (state.phase === 'steady' && state.now >= state.heartbeat.deadline) checkQuorum(state);
  if (state.now < state.electionDeadline) return;
  if (state.phase === 'steady') onCatchUpTimeout(state);
  else onElectionTimeout(state);
}

// If this process stalled, postpone the timers by the length of the stall. Silence during that time says nothing about the peers.
function compensateForStall(state: MultiPaxosState, now: number): void {
  const late = advanceClock(state, now, state.options.heartbeatMs);
  if (late === 0) return;
  resetElectionTimer(state);
  for (const peer of state.peers) {
    peer.lastContactAt = Math.min(now, peer.lastContactAt + late);
    peer.respondedAt = Math.min(now, peer.respondedAt + late);
  }
  state.transfer.deadline += late;
}

function onPersisted(state: MultiPaxosState, write: number): void {
  if (recordPersisted(state, write)) onOwnPromiseDurable(state);
}

function onApplied(state: MultiPaxosState, index: number): void {
  invariant(index <= state.commitIndex, 'only chosen slots are applied');
  if (index <= state.appliedIndex) return;
  state.appliedIndex = index;
  if (state.replaced.length > 0 && index >= state.log.base) state.replaced.length = 0;
}

function onLinkUp(state: MultiPaxosState, peer: MemberId, link: LinkId): void {
  const reached = reachesQuorum(state);
  state.links.set(peer, link);
  onPeerLink(state, peer, link);
  resendLoss(state);
  if (state.phase === 'preparing') schedulePrepare(state, peer);
  else if (!reached && reachesQuorum(state)) postponeElection(state);
}

function onLinkDown(state: MultiPaxosState, peer: MemberId, link: LinkId): void {
  if (state.links.get(peer) !== link) return; // A newer link has already replaced this one.
  state.links.delete(peer);
  state.losses.delete(peer);
  onPeerLink(state, peer, 0);
  if (peer === state.leader) failForwards(state);
}

// Messages in flight on the old link are lost, but slots that the acceptor has already acknowledged still count.
function onPeerLink(state: MultiPaxosState, member: MemberId, link: LinkId): void {
  const peer = state.peerById.get(member);
  if (peer === undefined) return;
  peer.link = link;
  peer.fetch = 0;
  peer.largeReply = undefined;
  peer.sentReplies = createSentReplies();
  peer.sendingUntil = 0;
  peer.learnAskedFrom = 0;
  peer.learnedUpTo = -1;
  becomeStream(peer, Math.max(state.commitIndex + 1, state.firstSlot));
}

function onMessage(state: MultiPaxosState, input: Received): void {
  const { from, link, message, entries } = input;
  const problem = from === state.self ? 'a message from this member itself' : validateMessage(from, message, entries);
  if (problem !== undefined) return rejectMessage(state, link, problem);
  state.stallCompensated = false;
  const peer = state.peerById.get(from);
  if (peer !== undefined) peer.lastContactAt = state.now;
  if (message.kind === 'heartbeat') keepSourceAlive(state);
  if (!admitInstance(state, from, message)) return;
  const violation = dispatch(state, input, peer);
  if (violation !== undefined) rejectMessage(state, link, violation);
}

type Received = Extract<CoreInput<MultiPaxosMessage>, { type: 'message' }>;

/** Dispatches a message to its handler. Returns an error text if the message violates the protocol. */
function dispatch(
  state: MultiPaxosState,
  { from, message, entries }: Received,
  peer: Peer | undefined,
): string | undefined | void {
  switch (message.kind) {
    case 'prepare':
      return onPrepare(state, from, message);
    case 'promise':
      return onPromise(state, from, message, entries);
    case 'nack':
      return onNack(state, message);
    case 'accept':
      return onAccept(state, from, message, entries);
    case 'accepted':
      return peer === undefined ? undefined : onAccepted(state, peer, message);
    case 'chosen':
      return onChosen(state, from, message, entries);
    case 'heartbeat':
      return onHeartbeat(state, from, message);
    case 'heartbeat-response':
      return peer === undefined ? undefined : onHeartbeatResponse(state, peer, message);
    case 'learn-request':
      return peer === undefined ? undefined : onLearnRequest(state, peer, message);
    case 'learn-reply':
      return onLearnReply(state, from, message, entries);
    case 'have-snapshot':
      return onHaveSnapshot(state, from, message);
    case 'learned':
      return peer === undefined ? undefined : onLearned(state, peer, message);
    case 'read-request':
      return onReadRequest(state, from, message);
    case 'read-reply':
      return onReadReply(state, message);
    case 'read-query':
      return onReadQuery(state, from, message);
    case 'read-query-reply':
      return onReadQueryReply(state, from, message);
    case 'take-over':
      return onTakeOver(state, message);
  }
}

function onLearned(state: MultiPaxosState, peer: Peer, message: Learned): void {
  if (peer.isVoter) recordLoss(state, peer.id, message);
  else recordLearned(peer, message.chosenUpTo);
}

function onChosen(state: MultiPaxosState, from: MemberId, { runs }: Chosen, entries: readonly EntryBatch[]): void {
  learnRuns(state, from, runs);
  if (entries.length === 0 || isDiskBehind(state)) return;
  learnValues(state, from, entries);
  state.learnedNow = true;
}

// Returns the metadata for a snapshot at `index`. While a received snapshot is being persisted and loaded, the replica's applied
// index is still below the log's base, so the lookup uses the replaced log.
function metaAt(state: MultiPaxosState, index: number): ReturnType<Core<MultiPaxosMessage>['metaAt']> {
  const replaced = index < state.log.base ? state.replaced.findLast(({ log }) => log.base <= index) : undefined;
  const { log, configs } = replaced ?? state;
  const ballot = ballotAt(log, index);
  invariant(ballot !== undefined && index <= state.commitIndex, 'a snapshot covers only applied slots');
  return { index, epoch: ballot, configs: [configAt(configs, index)], core: noBytes };
}

const noBytes = new Uint8Array(0);
