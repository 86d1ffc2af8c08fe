// The core that runs an author's handlers.
//
// It turns the replica's inputs into calls of the handlers, and serves those that need no decision itself: proposals, syncs, journal
// reads, snapshots and reads. The handlers act through a `ProtocolMember` (member.ts), which collects effects in the shared state
// (state.ts). At the end of a turn the author's commit rule runs, then the streams send what is due (streams.ts), and last the journal
// batch is taken, so that every waiting message is gated on a write that holds all changes of the turn.
//
// The kit relies on two properties of the protocol: an epoch has one leader, so that an index and an epoch identify an entry; and a
// member enters an epoch before it helps to elect that epoch's leader, so that probes confirm reads (reads.ts).

import type { Core, CoreInput, CoreSetup, CoreStatus, Effects, EntryBatch, Index, RoleChange } from '@quorate/interface';
import { cacheBudget } from '../log/cache-budget.ts';
import { cachedRun, evictPayloads } from '../log/log-cache.ts';
import { gateOf, recordPersisted, takeWrite } from '../log/written-log.ts';
import { reportCommit, takeEffects } from '../turn.ts';
import { checkInput, checkTime } from '../usage/check-input.ts';
import { appliedEpochAt, compactAt, installSnapshot, propose } from './log-changes.ts';
import { createMember, forgetLink, refuse } from './member.ts';
import type { MemberParts } from './member.ts';
import type { Message, Messages } from './messages.ts';
import { Reads } from './reads.ts';
import type { ReadMessage } from './reads.ts';
import { changedHardState, isReady, recoverState } from './state.ts';
import { Streams } from './streams.ts';
import type { MessageDeclarations, MessageOf, ProtocolDefinition, ProtocolHandlers } from './protocol.ts';
import { misuse } from './usage.ts';

/** A checked definition, with the timers of one cluster. */
export interface KitProtocol {
  readonly definition: Required<ProtocolDefinition<MessageDeclarations>>;
  readonly messages: Messages;
  readonly heartbeatMs: number;
  readonly electionTimeoutMs: number;
}

export class KitCore implements Core<Message> {
  readonly #setup: CoreSetup;
  readonly #heartbeatMs: number;
  readonly #parts: MemberParts;
  readonly #handlers: ProtocolHandlers<MessageDeclarations>;
  #nextTick: number;
  #role: RoleChange;

  constructor({ definition, messages, heartbeatMs, electionTimeoutMs }: KitProtocol, setup: CoreSetup) {
    const state = recoverState(setup, definition.stored);
    const timeoutTicks = Math.ceil(electionTimeoutMs / heartbeatMs);
    const quorum = readQuorum(definition, setup.genesis.voters.length);
    this.#setup = setup;
    this.#heartbeatMs = heartbeatMs;
    this.#nextTick = setup.now + heartbeatMs;
    this.#parts = {
      state,
      messages,
      streams: new Streams(state, electionTimeoutMs),
      reads: new Reads(state, { incarnation: setup.incarnation, quorum, timeoutTicks }),
      isInTurn: true,
      sender: undefined,
      firstOfEpoch: 0,
      suspectedAt: 0,
      electedAt: 0,
    };
    this.#handlers = checkedHandlers(definition.create(createMember(this.#parts, setup, timeoutTicks)), definition.messages);
    this.#parts.isInTurn = false;
    this.#role = this.#roleNow();
  }

  step(input: CoreInput<Message>, now: number): void {
    const parts = this.#parts;
    if (parts.state.halted !== undefined) return;
    checkInput(parts.state, input, now);
    parts.state.now = now;
    parts.isInTurn = true;
    this.#handle(input);
    parts.isInTurn = false;
  }

  #handle(input: CoreInput<Message>): unknown {
    const { state, streams, reads } = this.#parts;
    const handlers = this.#handlers;
    switch (input.type) {
      case 'message':
        // A message from an earlier link belongs to a conversation that has ended.
        return state.links.get(input.from) === input.link && this.#receive(input);
      case 'linkUp':
        if (!state.peers.includes(input.peer)) return undefined;
        forgetLink(this.#parts, input.peer);
        state.links.set(input.peer, input.link);
        return handlers.linkUp?.(input.peer);
      case 'linkDown':
        return state.links.get(input.peer) === input.link && forgetLink(this.#parts, input.peer);
      case 'propose':
        return propose(state, input.run);
      case 'read':
        return reads.read(input.context);
      case 'persisted':
        return recordPersisted(state, input.write);
      case 'applied':
        state.appliedIndex = Math.max(state.appliedIndex, input.index);
        if (state.replacedEpochs.length > 0 && state.appliedIndex >= state.log.baseIndex) state.replacedEpochs = [];
        return undefined;
      case 'fetched':
        return streams.fetched(input.fetch, input.lost === undefined ? input.entries : []);
      case 'snapshotTaken':
        return compactAt(state, input.meta);
      case 'snapshotReceived':
      case 'snapshotFailed':
        if (state.download?.meta.id !== input.meta.id) return undefined;
        state.download = undefined;
        return input.type === 'snapshotReceived' && installSnapshot(state, input.meta);
      case 'suspect':
        return input.lost === true && state.peers.includes(input.peer) && handlers.peerLost?.(input.peer);
      case 'campaign':
        return state.role !== 'leader' && handlers.campaign?.();
      case 'transfer':
        return state.role === 'leader' && state.peers.includes(input.to) && handlers.transfer?.(input.to);
      // `drain` looks at the time, and the kind declares that its members cannot change.
      case 'wake':
      case 'reconfigure':
        break;
    }
    return undefined;
  }

  #receive({ from, message: head, entries }: Extract<CoreInput<Message>, { type: 'message' }>): void {
    const parts = this.#parts;
    const unpacked = parts.messages.unpack(head, entries);
    if (typeof unpacked === 'string') return refuse(parts, from, unpacked);
    if (unpacked.type.startsWith('kit:')) return parts.reads.receive(unpacked as ReadMessage, from);
    const message = unpacked as MessageOf<MessageDeclarations>;
    const isAdmitted: unknown = this.#handlers.admit === undefined || this.#handlers.admit(message, from);
    if (typeof isAdmitted !== 'boolean') throw misuse('admit() must return true to handle a message, or false to drop it.');
    parts.sender = from;
    if (isAdmitted) this.#handlers.on[message.type]?.(message, from);
    parts.sender = undefined;
  }

  drain(now: number): Effects<Message> {
    const { state } = this.#parts;
    checkTime(state, now);
    state.now = now;
    if (state.halted !== undefined) return takeEffects(state, undefined, undefined, now);
    this.#endTurn(now);
    const write = takeWrite(state, changedHardState(state));
    state.epochWrite = Math.min(state.epochWrite, state.writeNumber);
    reportCommit(state, gateOf(state, state.commitIndex));
    const evictable = Math.min(state.commitIndex, state.durableIndex);
    evictPayloads(state.log, evictable, cacheBudget(state, evictable));
    this.#role = this.#roleNow();
    const changed = isSameRole(this.#role, state.lastRole) ? undefined : this.#role;
    state.lastRole = this.#role;
    return takeEffects(state, write, changed, this.#nextTick);
  }

  #endTurn(now: number): void {
    const parts = this.#parts;
    parts.isInTurn = true;
    if (now >= this.#nextTick) {
      this.#nextTick = now + this.#heartbeatMs;
      parts.reads.tick();
      parts.streams.tick();
      this.#handlers.tick?.();
    }
    this.#handlers.endOfTurn?.();
    parts.streams.sendAll();
    parts.reads.endOfTurn(this.#isSettled());
    parts.isInTurn = false;
  }

  #isSettled(): boolean {
    const { state, reads, firstOfEpoch } = this.#parts;
    return reads.hasQuorum && state.appliedIndex >= firstOfEpoch;
  }

  #roleNow(): RoleChange {
    const { state, suspectedAt } = this.#parts;
    const { role, leader } = state;
    const ready = isReady(state);
    const electedAt = role === 'leader' ? this.#parts.electedAt : 0;
    const readyAt = !ready
      ? 0
      : state.lastRole.ready && state.lastRole.epoch.round === state.epoch
        ? state.lastRole.readyAt
        : state.now;
    const epoch = { round: state.epoch, owner: 0 };
    return { role, epoch, leader, ready, settled: this.#isSettled(), suspectedAt, electedAt, readyAt };
  }

  cached(from: Index, maxBytes: number): EntryBatch | undefined {
    return cachedRun(this.#parts.state.log, from, maxBytes);
  }

  metaAt(index: Index): ReturnType<Core<Message>['metaAt']> {
    const epoch = { round: appliedEpochAt(this.#parts.state, index), owner: 0 };
    return { index, epoch, configs: [this.#setup.genesis], core: new Uint8Array(0) };
  }

  status(): CoreStatus {
    const { state, streams } = this.#parts;
    const progress = [...streams.byPeer.values()].map(({ peer, next, acknowledged }) => ({ peer, next, acknowledged }));
    return {
      role: this.#role,
      commit: state.commitIndex,
      applied: state.appliedIndex,
      first: state.log.baseIndex + 1,
      last: state.log.lastIndex,
      config: this.#setup.genesis,
      detail: { stored: { ...state.stored }, streams: progress, counters: { malformed: state.counters.malformed } },
    };
  }
}

/** A quorum that commits overlaps every quorum that elects, so it can also confirm a read. */
function readQuorum({ quorums }: KitProtocol['definition'], voters: number): number {
  const sizes: Partial<ReturnType<typeof quorums>> | undefined = quorums(voters);
  const { elect = 0, commit = 0 } = sizes ?? {};
  if ([elect, commit].every((size) => Number.isInteger(size) && size <= voters) && elect + commit > voters) return commit;
  throw misuse(
    `quorums(${voters}) returned ${JSON.stringify(sizes)}. Return { elect, commit }: two integers up to ${voters} whose sum is above ${voters}.`,
  );
}

function isSameRole(a: RoleChange, b: RoleChange): boolean {
  return (
    a.role === b.role &&
    a.epoch.round === b.epoch.round &&
    a.leader === b.leader &&
    a.ready === b.ready &&
    a.settled === b.settled
  );
}

const hooks = ['admit', 'tick', 'endOfTurn', 'linkUp', 'peerLost', 'campaign', 'transfer'];

/** Refuses handlers that would never be called, or that would act after their turn has ended. */
function checkedHandlers<H extends { readonly on: object }>(handlers: H | undefined, declared: MessageDeclarations): H {
  if (typeof handlers?.on !== 'object')
    throw misuse('create() must return the handlers at once, such as { on: { … }, tick() { … } }.');
  const { on, ...others } = handlers;
  const types = Object.keys(declared);
  for (const type of types) if (!(type in on)) throw misuse(`the message ${type} has no handler. Add on.${type}.`);
  for (const [group, allowed] of [[on, types] as const, [others, hooks] as const])
    for (const [name, handler] of Object.entries(group)) {
      if (!allowed.includes(name)) throw misuse(`the handler ${name} would never be called. Use one of: ${allowed.join(', ')}.`);
      if (Object.prototype.toString.call(handler) !== '[object Function]')
        throw misuse(`the handler ${name} must be a synchronous function. The kit waits for the disk and the network itself.`);
    }
  return handlers;
}
