import { noops } from '@quorate/interface';
import type { CoreSetup, Index, MemberId } from '@quorate/interface';
import { appendEntries } from '../log/written-log.ts';
import { gateOfThisTurn, queueSend } from '../outbox.ts';
import { rejectMessage } from '../turn.ts';
import { acceptSlice, cancelDownload, commitUpTo } from './log-changes.ts';
import type { Message, Messages } from './messages.ts';
import type { Reads } from './reads.ts';
import type { KitState } from './state.ts';
import type { Streams } from './streams.ts';
import type { MessageDeclarations, ProtocolMember } from './protocol.ts';
import { checkCount, misuse } from './usage.ts';

/** What a core shares with the `ProtocolMember` that it gives to the author. */
export interface MemberParts {
  readonly state: KitState;
  readonly messages: Messages;
  readonly streams: Streams;
  readonly reads: Reads;
  /** True while the core runs the author's code. */
  isInTurn: boolean;
  /** The sender of the message that is being handled. */
  sender: MemberId | undefined;
  /** The index of the no-op with which this member last began to lead. */
  firstOfEpoch: Index;
  suspectedAt: number;
  electedAt: number;
}

type Methods<Name extends keyof ProtocolMember<MessageDeclarations>> = Pick<ProtocolMember<MessageDeclarations>, Name>;

/** Ends all that depends on the link to a peer. */
export function forgetLink({ state, streams, reads }: MemberParts, peer: MemberId): void {
  state.links.delete(peer);
  streams.byPeer.delete(peer);
  if (state.download?.peer === peer) cancelDownload(state);
  if (state.leader === peer) reads.reset();
}

/** Counts a message that no correct member sends, and closes its link. */
export function refuse(parts: MemberParts, peer: MemberId, reason: string): void {
  const link = parts.state.links.get(peer);
  if (link === undefined) return;
  rejectMessage(parts.state, link, reason);
  forgetLink(parts, peer);
}

/** Creates the object through which the author's handlers act. Each of its methods checks its arguments. */
export function createMember(parts: MemberParts, setup: CoreSetup, timeoutTicks: number): ProtocolMember<MessageDeclarations> {
  const { state, reads } = parts;
  const { self, peers, log } = state;
  return Object.freeze<ProtocolMember<MessageDeclarations>>({
    self,
    peers,
    voters: Object.freeze([self, ...peers].sort((a, b) => a - b)),
    majority: Math.floor((peers.length + 1) / 2) + 1,
    timeoutTicks,
    random: setup.random,
    stored: state.stored,
    get epoch() {
      return state.epoch;
    },
    get role() {
      return state.role;
    },
    get leader() {
      return state.leader;
    },
    get hasQuorum() {
      return reads.hasQuorum;
    },
    log: Object.freeze({
      get last() {
        return log.lastIndex;
      },
      get lastEpoch() {
        return log.lastEpoch;
      },
      get durable() {
        return state.durableIndex;
      },
      get commit() {
        return state.commitIndex;
      },
    }),
    ...roleMethods(parts),
    ...sendingMethods(parts),
    accept(slice) {
      const { sender } = parts;
      if (sender === undefined || !Array.isArray(slice?.entries))
        throw misuse('accept() takes the slice of a message. Call it in the handler of that message.');
      const result = acceptSlice(state, sender, slice);
      if (typeof result !== 'string') return result;
      refuse(parts, sender, result);
      return undefined;
    },
    commit(index) {
      checkTurn(parts);
      checkCount('the index of commit()', index);
      if (index > log.lastIndex)
        throw misuse(
          `commit(${index}) is beyond the last entry, ${log.lastIndex}. Commit at most the index that accept() returned.`,
        );
      commitUpTo(state, index);
    },
    refuse(peer, reason) {
      checkPeer(parts, 'refuse', peer);
      refuse(parts, peer, reason);
    },
  });
}

function roleMethods(parts: MemberParts): Methods<'follow' | 'elect' | 'lead'> {
  const { state } = parts;
  const { self, log } = state;
  return {
    follow(epoch, leader) {
      if (leader !== undefined) checkPeer(parts, 'follow', leader);
      become(parts, 'follower', epoch, leader);
    },
    elect: (epoch) => become(parts, 'candidate', epoch, undefined),
    lead(epoch) {
      if (epoch <= log.lastEpoch)
        throw misuse(
          `lead(${epoch}) needs an epoch above log.lastEpoch, ${log.lastEpoch}. Lead each epoch once, even across restarts.`,
        );
      become(parts, 'leader', epoch, self);
      parts.firstOfEpoch = log.lastIndex + 1;
      parts.electedAt = state.now;
      appendEntries(state, noops(parts.firstOfEpoch, 1, { round: epoch, owner: 0 }));
      return parts.firstOfEpoch;
    },
  };
}

function sendingMethods(parts: MemberParts): Methods<'send' | 'stream' | 'isStreaming' | 'acknowledge' | 'acknowledged'> {
  const { state, streams } = parts;
  const { self, log } = state;
  return {
    send(to, message) {
      checkTurn(parts);
      const receivers = Array.isArray(to) ? (to as MemberId[]) : [to as MemberId];
      for (const peer of receivers) checkPeer(parts, 'send', peer);
      sendTo(parts, receivers, message, gateOfThisTurn);
    },
    stream(peer, after, wrap, { early = false } = {}) {
      checkPeer(parts, 'stream', peer);
      checkCount('the index of stream()', after);
      if (typeof wrap !== 'function') throw misuse('stream() needs a function that puts a slice into a message.');
      streams.open(peer, after, (slice) => {
        const message = wrap(slice) as Message | undefined;
        if (message === undefined || !Object.values(message).includes(slice))
          throw misuse('the function of stream() must return a message that holds the slice, even an empty one.');
        sendTo(parts, [peer], message, early && state.persisted >= state.epochWrite ? 0 : gateOfThisTurn);
      });
    },
    isStreaming: (peer) => streams.byPeer.has(peer),
    acknowledge(peer, index) {
      checkPeer(parts, 'acknowledge', peer);
      checkCount('the index of acknowledge()', index);
      if (index <= log.lastIndex) streams.acknowledge(peer, index);
      else if (streams.byPeer.has(peer)) refuse(parts, peer, 'an acknowledgement beyond the end of the log');
    },
    acknowledged(peer) {
      if (peer === self) throw misuse('acknowledged() is for peers. For this member, use log.durable.');
      return streams.byPeer.get(peer)?.acknowledged ?? 0;
    },
  };
}

function become(parts: MemberParts, role: KitState['role'], epoch: number, leader: MemberId | undefined): void {
  const { state } = parts;
  checkTurn(parts);
  checkCount('the epoch', epoch);
  if (epoch < state.epoch)
    throw misuse(`the epoch cannot go back from ${state.epoch} to ${epoch}. Drop the messages of earlier epochs in admit().`);
  if (epoch === state.epoch && role === state.role && leader === state.leader) return;
  if (leader === undefined && state.leader !== undefined) parts.suspectedAt = state.now;
  if (epoch > state.epoch) {
    state.hardStateChanged = true;
    state.epochWrite = Number.POSITIVE_INFINITY;
  }
  state.epoch = epoch;
  state.role = role;
  state.leader = leader;
  parts.streams.byPeer.clear();
  parts.reads.reset();
  cancelDownload(state);
}

// All of the author's messages use one lane, so that they arrive in the order in which they were sent.
function sendTo({ state, messages }: MemberParts, peers: readonly MemberId[], given: Message, gate: number): void {
  const { message, entries } = messages.pack(given);
  for (const peer of peers) {
    const link = state.links.get(peer);
    if (link !== undefined) queueSend(state.out, { links: [link], lane: 'log', gate, message, entries });
  }
}

function checkTurn({ isInTurn }: MemberParts): void {
  if (!isInTurn) throw misuse('a member was used outside its handlers. Count ticks instead of using timers or promises.');
}

function checkPeer(parts: MemberParts, method: string, peer: MemberId): void {
  checkTurn(parts);
  const { peers, self } = parts.state;
  if (peers.includes(peer)) return;
  const advice =
    peer === self ? 'That is this member: handle its own case directly.' : `Pass one of member.peers: ${peers.join(', ')}.`;
  throw misuse(`${method}() needs a peer, but got ${String(peer)}. ${advice}`);
}
