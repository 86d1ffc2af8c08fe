// An overview of the ZAB core. It follows Zab 1.0, the variant that ZooKeeper runs, and uses the message names of the paper by
// Junqueira, Reed and Serafini. messages.ts gives ZooKeeper's names beside them.
//
// ZAB calls the log a history, and an entry a transaction (txn). A txn's zxid is the epoch of the leader that proposed it, and a
// counter. The protocol guarantees primary order: no member delivers a txn without those that its leader proposed earlier. To
// achieve that, a new leader makes a quorum's histories equal to its own before it proposes anything. A member passes through
// four phases:
// - Election. The members exchange votes until a quorum agrees on the member with the newest history. A vote promises nothing and
//   is not stored, because the next phase checks the result.
// - Discovery. The followers report the last epoch that they have accepted (CEPOCH). The leader proposes a higher one (NEWEPOCH),
//   and each follower stores it and reports its last zxid (ACK-E).
// - Synchronisation. The leader brings each follower to its own history, and sends NEWLEADER. Once a quorum has stored the
//   history and the epoch (ACK-LD), that whole history is committed, so no no-op is needed as in Raft.
// - Broadcast. The leader sends PROPOSE, the followers store the txns and ACK, and the leader sends COMMIT when a quorum has
//   them.
//
// ZAB does not resend single messages. It relies on ordered links without loss, and treats a link as a session between the leader
// and one learner, which here means a follower or an observer. A gap, a timeout or an unexpected message closes the link, and the
// learner begins again with the election. If the leader still has a quorum, the learner rejoins it in the same epoch.
//
// The core does no I/O and reads no clock. `step` takes one input, such as a message, a proposal or a completed write. `drain`
// ends the turn: it runs the timers, advances the commit index, and returns one journal write and the messages to send. An
// acknowledgement has a gate, which is the number of the write that must be durable before the replica may send it.
//
// Where the phases are in the files:
// - state.ts and substates.ts have the variables, and zxid.ts the zxids and the two stored epochs. log/log.ts converts between
//   zxids and the log indexes that the replica uses. This file dispatches inputs and messages.
// - The election is ZooKeeper's Fast Leader Election, which the paper leaves to an oracle: election/votes.ts and
//   election/election.ts. election/leader.ts and election/follower.ts take up the roles, and election/sessions.ts ends them.
// - Discovery is in election/discovery.ts, for both sides.
// - Synchronisation and broadcast are in replication/synchronization.ts and replication/broadcast.ts for the leader, and in
//   replication/learner.ts for the others.
// - membership/ and election/transfer.ts follow "Dynamic Reconfiguration of Primary/Backup Clusters" by Shraer et al.
//
// Where the code departs from the paper, as Zab 1.0 does:
// - The leader does not adopt a follower's history in discovery. The election should have found the newest one, so the leader
//   drops a follower that is ahead of it, and needs a quorum without that follower.
// - NEWLEADER does not carry the history. Before it, the leader sends the missing txns (DIFF), has extra ones removed (TRUNC), or
//   offers a snapshot (SNAP). History and epoch are then two writes, and the history must be durable first: a member with the new
//   epoch and an old history could win an election and lose committed txns.
//
// Where it departs from ZooKeeper:
// - A quorum confirms the leader for each linearizable read, unless it holds a lease (reads.ts). ZooKeeper's `sync` asks no
//   quorum.
// - TRUNC may cross an epoch boundary if no snapshot lies beyond it. SNAP only offers the snapshot, and the learner's replica
//   pulls the bytes.
// - Learners report what they have stored, which bounds the memory of a long synchronisation.
// - A leader starts a new epoch for a member that is stranded in a later one (election/leader.ts), and can transfer its
//   leadership on request.
// - If the winner of an election establishes no epoch, the next rounds exclude it (election/exclusion.ts), and a member follows a
//   leader that itself says it has a quorum. Both help under partial partitions, and safety depends on neither.

import { invariant } from '@quorate/interface';
import type {
  GivenOptions,
  Core,
  CoreInput,
  CoreKind,
  CoreSetup,
  CoreStatus,
  Effects,
  LinkId,
  MemberId,
} from '@quorate/interface';
import {
  cachedRun,
  configAt,
  epochAt,
  evictPayloads,
  castDeferredVotes,
  cacheBudget,
  recordGrant,
  recordPersisted,
  onReadReply,
  advanceClock,
  takeWrite,
  checkInput,
  checkTime,
  resolveSetup,
} from '@quorate/replicated-log';
import { maybeCommit, onAck, onFetched, onPropose, retryDamaged, sendStreams } from './replication/broadcast.ts';
import { onAckEpoch, onFollowerInfo, onNewEpoch, onOwnWriteDurable } from './election/discovery.ts';
import { endTurn } from './effects.ts';
import { onNotification, runElectionTimers, sendNotifications } from './election/election.ts';
import { runLeaderTimers, sendPings } from './election/leader.ts';
import {
  acceptNewLeader,
  onCommit,
  onDiff,
  onInform,
  onNewLeader,
  onPing,
  onProposal,
  onTruncate,
  onUpToDate,
  sendAcks,
  writesHistoryFirst,
} from './replication/learner.ts';
import { validateMessage } from './validation.ts';
import { activateConfigs, maybeRecordGenesis } from './membership/membership.ts';
import { describeMessage } from './messages.ts';
import type { Pong, ZabMessage } from './messages.ts';
import { resolveZabOptions } from './options.ts';
import type { ZabOptions } from './options.ts';
import type { Peer } from './replication/progress.ts';
import { confirmReads, forwardReads, onRead, onSync, startReadRound } from './reads.ts';
import { learnActivation, maybeResign, onReconfigure } from './membership/reconfiguration.ts';
import { recoverState } from './log/recovery.ts';
import { becomeLooking, endLink, onLinkLost, onLinkUp } from './election/sessions.ts';
import { onSnap, onSnapshotFailed, onSnapshotReceived, onSnapshotTaken } from './log/snapshot.ts';
import type { ZabState } from './state.ts';
import { readStatus } from './status.ts';
import type { HeldMessage } from './substates.ts';
import { onAckLeader, onStored, retrySynchronizations } from './replication/synchronization.ts';
import { maybeDesignate, onDesignate, onTransfer } from './election/transfer.ts';
import { countVotes } from './election/votes.ts';
import { encodeEpochStarts, encodeHardState } from './zxid.ts';

/**
 * The ZAB protocol (Zab 1.0 as in ZooKeeper; Junqueira, Reed & Serafini 2011). It needs FIFO links without loss, commits in zxid
 * order, and serves reads with a SYNC that a quorum confirms. An election is only guaranteed to finish if the members of some
 * majority can all reach each other.
 *
 * {@link ZabOptions} gives the defaults. Throws a `RangeError` (`E_USAGE`) that lists every invalid option.
 *
 * @example
 * ```ts
 * const core = zab({ electionTimeoutMs: 500, heartbeatMs: 50 });
 * ```
 */
export function zab(options: GivenOptions<Partial<ZabOptions>> = {}): CoreKind<ZabMessage> {
  const resolved = resolveZabOptions(options);
  return {
    protocol: 'zab',
    formatVersion: 1,
    needs: { fifoLinks: true },
    abilities: { outOfOrderChoice: false, quorumReads: false, reconfigure: true, electsThroughPartialLinks: false },
    electionTimeoutMs: resolved.electionTimeoutMs,
    timesLeaderOut: true,
    baseAt: (first, _config, epoch = { round: 1, owner: 0 }) => ({
      epoch,
      core: encodeEpochStarts([{ epoch: epoch.round, first }]),
      hardState: encodeHardState({ acceptedEpoch: epoch.round, currentEpoch: epoch.round }),
    }),
    create: (setup) => createZab(setup, resolved),
    describe: describeMessage,
  };
}

function createZab(setup: CoreSetup, options: ZabOptions): Core<ZabMessage> {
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

function step(state: ZabState, input: CoreInput<ZabMessage>, now: number): void {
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
      // Only a follower reacts: a leader already leads, and a looking member is already in an election.
      if (state.role === 'following') becomeLooking(state);
      return;
    case 'suspect':
      return onSuspect(state, input.peer);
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
function drain(state: ZabState, now: number): Effects<ZabMessage> {
  if (state.halted !== undefined) return endTurn(state, undefined);
  compensateForStall(state, now);
  const isRegular = state.role === 'leading' && now >= state.heartbeatDeadline;
  castDeferredVotes(state);
  runTimers(state);
  if (state.role === 'leading') {
    maybeCommit(state);
    maybeRecordGenesis(state);
  } else if (state.follower.stage === 'accepting') maybeAcceptNewLeader(state);
  activateConfigs(state);
  maybeResign(state);
  const write = takeWrite(state, state.hardStateChanged ? encodeHardState(state) : undefined);
  if (state.role === 'leading') {
    const roundBegan = startReadRound(state);
    confirmReads(state);
    sendPings(state, roundBegan);
    if (isRegular) {
      retryDamaged(state);
      retrySynchronizations(state);
    }
    sendStreams(state);
    maybeDesignate(state);
  } else if (state.role === 'following') {
    forwardReads(state);
    sendAcks(state);
  }
  sendNotifications(state);
  const evictable = Math.min(state.commitIndex, state.durableIndex);
  evictPayloads(state.log, evictable, cacheBudget(state, evictable));
  return endTurn(state, write);
}

function runTimers(state: ZabState): void {
  if (state.role === 'looking') return runElectionTimers(state);
  if (state.role === 'leading') return runLeaderTimers(state);
  // A follower that hears nothing from its leader looks for another one.
  if (state.now >= state.follower.deadline) becomeLooking(state);
}

// Acknowledges NEWLEADER over two drains: the first writes the history, and the second the epoch. The messages held since
// NEWLEADER are handled afterwards.
function maybeAcceptNewLeader(state: ZabState): void {
  if (writesHistoryFirst(state)) {
    state.out.moreToSend = true;
    return;
  }
  acceptNewLeader(state);
  const { held, leader } = state.follower;
  state.follower.held = [];
  for (const { message, entries } of held) {
    const violation = state.follower.leader === leader ? onLeaderMessage(state, message, entries) : undefined;
    if (violation !== undefined) rejectMessage(state, leader, violation);
  }
}

// If this process stalled, postpone the timers by the length of the stall. Silence during that time says nothing about the peers.
function compensateForStall(state: ZabState, now: number): void {
  const late = advanceClock(state, now, state.options.heartbeatMs);
  if (late === 0) return;
  // Shift the deadlines instead of restarting them: a leader that stalls repeatedly and hears only a minority must still step
  // down.
  state.follower.deadline += late;
  state.discoveryDeadline += late;
  state.quorumDeadline += late;
  state.transferDeadline += late;
  for (const peer of state.peers) peer.lastContactAt = Math.min(now, peer.lastContactAt + late);
}

// Pings or their responses wait behind bytes that are arriving, so the peer is not silent.
function onDelayed(state: ZabState, id: MemberId, now: number): void {
  const peer = state.peerById.get(id);
  if (state.halted !== undefined || peer === undefined) return;
  compensateForStall(state, now);
  peer.lastContactAt = now;
  if (id === state.follower.leader) state.follower.deadline = now + state.options.electionTimeoutMs;
}

function onPersisted(state: ZabState, write: number): void {
  if (!recordPersisted(state, write)) return;
  state.commitChecked = false;
  onOwnWriteDurable(state);
}

function onApplied(state: ZabState, index: number): void {
  invariant(index <= state.commitIndex, 'only committed entries are applied');
  if (index <= state.appliedIndex) return;
  state.appliedIndex = index;
  if (index >= state.log.baseIndex) state.replaced.length = 0;
}

function onLinkDown(state: ZabState, peer: MemberId, link: LinkId): void {
  if (state.links.get(peer) !== link) return; // We closed this link ourselves, or a newer one has replaced it.
  if (state.redials && peer === state.follower.leader && state.follower.stage === 'active') state.election.redialled = peer;
  onLinkLost(state, peer);
  if (state.role === 'looking') countVotes(state);
}

// Called when the failure detector suspects a peer. If it is our leader, the follower's timeout is shortened by a random amount.
function onSuspect(state: ZabState, peer: MemberId): void {
  const { follower, options } = state;
  if (peer === state.election.redialled) {
    state.election.redialled = 0;
    countVotes(state);
  }
  if (state.role !== 'following' || peer !== follower.leader) return;
  follower.deadline = Math.min(follower.deadline, state.now + state.random() * options.electionTimeoutMs);
}

function onMessage(state: ZabState, input: Extract<CoreInput<ZabMessage>, { type: 'message' }>): void {
  const { from, link, message, entries } = input;
  if (state.links.get(from) !== link) return; // Ignore messages from a link that has ended.
  const problem = from === state.self ? 'a message from this member itself' : validateMessage(message, entries);
  if (problem !== undefined) {
    state.counters.malformed++;
    if (state.tracing) state.out.trace.push({ event: 'malformed', reason: problem });
    endLink(state, from, problem);
    return;
  }
  if (message.kind === 'notification' && message.config !== undefined) {
    learnActivation(state, message.config);
    if (state.links.get(from) !== link) return;
  }
  const peer = state.peerById.get(from);
  if (peer === undefined) return; // The sender is not in the current configuration.
  state.stallCompensated = false;
  peer.lastContactAt = state.now;
  const { follower } = state;
  // Notifications do not show that the sender leads. If they reset the timeout, a member that is still looking could keep us
  // waiting for as long as it resends its vote.
  if (from === follower.leader && message.kind !== 'notification')
    follower.deadline = state.now + state.options.electionTimeoutMs;
  const violation = dispatch(state, peer, { message, entries });
  if (violation !== undefined) rejectMessage(state, from, violation);
}

// Closes the link, and with it the session, after a message that no correct member would send in this state.
function rejectMessage(state: ZabState, from: MemberId, reason: string): void {
  state.counters.illegal++;
  if (state.tracing) state.out.trace.push({ event: 'illegal', from, reason });
  endLink(state, from, reason);
}

/** Dispatches a message to its handler. Returns an error text if the message is not allowed in the current state. */
function dispatch(state: ZabState, peer: Peer, { message, entries }: HeldMessage): string | undefined | void {
  switch (message.kind) {
    case 'notification':
      return onNotification(state, peer, message);
    case 'cepoch':
      return onFollowerInfo(state, peer, message);
    case 'ack-epoch':
    case 'ack-leader':
    case 'ack':
    case 'stored':
    case 'pong':
    case 'sync':
      return state.role === 'leading'
        ? onLearnerMessage(state, peer, message)
        : `${message.kind} sent to a member that is not the leader`;
    default:
      if (state.role !== 'following' || state.follower.leader !== peer.id || state.follower.link !== peer.link)
        return `${message.kind} from a member that is not our leader`;
      return onLeaderMessage(state, message, entries);
  }
}

type LearnerMessage = Extract<ZabMessage, { kind: 'ack-epoch' | 'ack-leader' | 'ack' | 'stored' | 'pong' | 'sync' }>;

function onLearnerMessage(state: ZabState, peer: Peer, message: LearnerMessage): string | undefined | void {
  if (peer.stage === 'none') return `${message.kind} without a CEPOCH`;
  switch (message.kind) {
    case 'ack-epoch':
      return onAckEpoch(state, peer, message);
    case 'ack-leader':
      return onAckLeader(state, peer, message);
    case 'ack':
      return onAck(state, peer, message);
    case 'stored':
      return onStored(state, peer, message);
    case 'pong':
      return onPong(state, peer, message);
    case 'sync':
      return onSync(state, peer.id, message);
  }
}

function onPong(state: ZabState, peer: Peer, { epoch, readRound, grant }: Pong): string | undefined {
  if (readRound > state.reads.round) return 'a confirmation of a read round that was never started';
  if (epoch !== 0 && epoch !== state.newEpoch) return 'a pong from another epoch';
  // Only a synchronised follower can confirm a read round. While it follows us, it cannot be part of a quorum for a later epoch.
  if (epoch !== 0 && peer.stage === 'synced' && readRound > peer.readAck) peer.readAck = readRound;
  if (epoch !== 0 && peer.stage === 'synced' && grant !== undefined)
    recordGrant(state, peer.id, { round: readRound, ms: grant.ms });
  return undefined;
}

function onLeaderMessage(state: ZabState, message: ZabMessage, entries: HeldMessage['entries']): string | undefined | void {
  const { follower } = state;
  switch (message.kind) {
    case 'new-epoch':
      return onNewEpoch(state, message);
    case 'diff':
      return onDiff(state, message);
    case 'trunc':
      return onTruncate(state, message);
    case 'snap':
      return onSnap(state, message);
    case 'new-leader':
      return onNewLeader(state, message);
    case 'up-to-date':
      return onUpToDate(state, message);
    case 'propose':
    case 'inform':
    case 'commit':
      // Messages after NEWLEADER are neither logged nor acknowledged until ACK-LD is queued (ZOOKEEPER-4685).
      if (follower.stage === 'accepting') follower.held.push({ message, entries });
      else if (message.kind === 'commit') return onCommit(state, message);
      else return message.kind === 'propose' ? onProposal(state, message, entries) : onInform(state, message, entries);
      return undefined;
    case 'ping':
      return onPing(state, message);
    case 'sync-response':
      return onReadReply(state, message);
    case 'designate':
      return onDesignate(state, message);
    default:
      return 'a kind of message that a leader never sends';
  }
}

// Returns the metadata for a snapshot at `index`. While a received snapshot is being persisted and loaded, the replica's applied
// index is still below the log's base, so the lookup uses the replaced log.
function metaAt(state: ZabState, index: number): ReturnType<Core<ZabMessage>['metaAt']> {
  const replaced = index < state.log.baseIndex ? state.replaced.findLast(({ log }) => log.baseIndex <= index) : undefined;
  const { log, configs } = replaced ?? state;
  const round = epochAt(log, index);
  invariant(round !== undefined && index <= state.commitIndex, 'a snapshot covers only applied txns');
  const core = encodeEpochStarts(log.epochs.filter(({ first }) => first <= index));
  return { index, epoch: { round, owner: 0 }, configs: [configAt(configs, index)], core };
}
