import type { Index, MemberId } from '@quorate/interface';
import { takeAnswered, takeForwarded } from '../reads/read-forwards.ts';
import type { ReadForwards } from '../reads/read-forwards.ts';
import { beginReadRound, queueForwarded, takeConfirmed, takeUnconfirmed } from '../reads/read-rounds.ts';
import type { ReadRounds, WaitingRead } from '../reads/read-rounds.ts';
import { send } from '../turn.ts';
import type { readMessages } from './messages.ts';
import type { KitState } from './state.ts';
import type { MessageOf } from './protocol.ts';

/** A message of the kit itself. */
export type ReadMessage = MessageOf<typeof readMessages>;

/** The index that stands for a failed read. A real read index is at least that of the leader's no-op. */
const failed = 0;

/**
 * Serves linearizable reads by the ReadIndex method (Raft thesis §6.4). The leader notes its commit index, and then probes its peers.
 * If a quorum answers that it has entered no later epoch, no other leader can have committed anything before the read began.
 * Followers ask the leader for that index. The leader also probes at each tick, to learn whether it still has a quorum.
 */
export class Reads {
  readonly #state: KitState;
  readonly #incarnation: number;
  readonly #quorum: number;
  readonly #timeoutTicks: number;
  readonly #rounds: ReadRounds = { waiting: [], round: 0, rounds: [] };
  readonly #forwards: ReadForwards = { toForward: [], forwards: [], retryAt: 0, lastContext: 0 };
  /** The newest round that each peer has answered, and the newest that a quorum has. */
  readonly #answered = new Map<MemberId, number>();
  #confirmed = 0;
  #unconfirmedTicks = 0;

  constructor(state: KitState, options: { incarnation: number; quorum: number; timeoutTicks: number }) {
    this.#state = state;
    this.#incarnation = options.incarnation;
    this.#quorum = options.quorum;
    this.#timeoutTicks = options.timeoutTicks;
  }

  get hasQuorum(): boolean {
    return this.#state.role === 'leader' && this.#unconfirmedTicks <= this.#timeoutTicks;
  }

  read(context: number): void {
    if (this.#state.role === 'leader') this.#rounds.waiting.push({ member: 0, incarnation: 0, context });
    else this.#forwards.toForward.push(context);
  }

  receive(message: ReadMessage, from: MemberId): void {
    const state = this.#state;
    switch (message.type) {
      case 'kit:probe':
        if (state.epoch <= message.epoch) send(state, from, 'control', { ...message, type: 'kit:probeOk' }, false);
        return;
      case 'kit:probeOk':
        if (state.role !== 'leader' || message.epoch !== state.epoch || message.round > this.#rounds.round) return;
        this.#answered.set(from, message.round);
        return this.#confirm();
      case 'kit:read': {
        const read = { member: from, incarnation: message.incarnation, context: message.context };
        if (!this.hasQuorum || !queueForwarded(this.#rounds, read)) this.#answer(read, failed);
        return;
      }
      case 'kit:readIndex':
        if (message.incarnation !== this.#incarnation) return;
        for (const context of takeAnswered(this.#forwards, message.context)) this.#report(context, message.index);
    }
  }

  tick(): void {
    if (this.#state.role !== 'leader') return;
    this.#unconfirmedTicks++;
    this.#rounds.round++;
    this.#probe();
  }

  /** Starts a round for the reads of this turn, or forwards them. Before a leader is settled, its commit index may be stale. */
  endOfTurn(isSettled: boolean): void {
    const { role, leader, links, commitIndex } = this.#state;
    if (role === 'leader') {
      if (!this.hasQuorum) this.#failAll();
      else if (isSettled && beginReadRound(this.#rounds, commitIndex)) this.#probe();
      return;
    }
    const forwards = this.#forwards;
    if (forwards.toForward.length === 0) return;
    if (leader === undefined || !links.has(leader)) return this.#failAll();
    const context = ++forwards.lastContext;
    // A link loses nothing while it is up, so the request is never repeated.
    forwards.forwards.push({ context, reads: forwards.toForward.splice(0), dueAt: 0, waitMs: 0 });
    send(this.#state, leader, 'control', { type: 'kit:read', incarnation: this.#incarnation, context }, false);
  }

  /** Fails the waiting reads, because the leader has changed or its link has closed. The replica requests them again. */
  reset(): void {
    this.#failAll();
    this.#answered.clear();
    this.#unconfirmedTicks = 0;
  }

  #failAll(): void {
    for (const read of takeUnconfirmed(this.#rounds)) this.#answer(read, failed);
    for (const context of takeForwarded(this.#forwards)) this.#report(context, failed);
  }

  #probe(): void {
    const state = this.#state;
    const probe = { type: 'kit:probe', epoch: state.epoch, round: this.#rounds.round };
    for (const peer of state.peers) send(state, peer, 'control', probe, false);
    this.#confirm();
  }

  #confirm(): void {
    const round = [this.#rounds.round, ...this.#answered.values()].sort((a, b) => b - a)[this.#quorum - 1] ?? 0;
    if (round <= this.#confirmed) return;
    this.#confirmed = round;
    this.#unconfirmedTicks = 0;
    for (const { index, reads } of takeConfirmed(this.#rounds, round)) for (const read of reads) this.#answer(read, index);
  }

  #answer({ member, incarnation, context }: WaitingRead, index: Index): void {
    if (member === 0) this.#report(context, index);
    else send(this.#state, member, 'control', { type: 'kit:readIndex', incarnation, context, index }, false);
  }

  #report(context: number, index: Index): void {
    const validUntil = Number.POSITIVE_INFINITY;
    this.#state.out.reads.push({ context, index: index === failed ? undefined : index, method: 'read-index', validUntil });
  }
}
