import type { ConsensusError } from '@quorate/interface';
import type { Member } from '../member.ts';

/** A state machine that answers reads in one step of any length, as a plain state does. Reads of the `state` share their work. */
export interface PacedMachine {
  readonly readKind?: (request: Uint8Array) => 'query' | 'state' | undefined;
}

/** A read that may be answered now. It stays correct while it waits, because the state only becomes newer. */
interface ReadyRead {
  readonly deadlineMs: number;
  readonly consumer: { readonly hasRoom: boolean; readonly isGone: boolean } | undefined;
  readonly answer: () => void;
  readonly fail: (error: ConsensusError) => void;
}

/** The pause after the whole state was read, as a multiple of the duration. Its limit keeps clients from taking the member for hung. */
const statePause = { factor: 3, maxMs: 750 } as const;

/** Keeps slow reads from crowding out commands and heartbeats. Queries get a time slice per turn, and the state is read in batches. */
export class PacedReads<M> {
  private readonly member: Member<M>;
  private readonly waiting: Record<'query' | 'state', ReadyRead[]> = { query: [], state: [] };
  private stateDueMs = Number.NEGATIVE_INFINITY;
  /** The time that reads have taken since the last turn. */
  private spentMs = 0;

  constructor(member: Member<M>) {
    this.member = member;
  }

  get size(): number {
    return this.waiting.query.length + this.waiting.state.length;
  }

  take(kind: 'query' | 'state', read: ReadyRead): void {
    const { member } = this;
    const waiting = this.waiting[kind];
    if (waiting.length === 0 && (kind === 'query' ? this.tryQuery(read) : this.tryState([read]))) return;
    if (this.size >= member.options.limits.pendingReads) {
      member.counters.overloaded += 1;
      return read.fail(
        member.error('E_OVERLOADED', 'too many reads are pending on this member. Try again later.', 'not-applied'),
      );
    }
    waiting.push(read);
    member.request();
  }

  /** Called once per turn. */
  proceed(): void {
    this.spentMs = 0;
    if (this.size === 0) return;
    const { waiting, member } = this;
    const now = member.now();
    const states = waiting.state.splice(0).filter((read) => this.isWanted(read, now));
    if (!this.tryState(states)) waiting.state = states.concat(waiting.state);
    const left = waiting.query.splice(0).filter((read) => this.isWanted(read, now) && !this.tryQuery(read));
    waiting.query = left.concat(waiting.query);
    if (left.length > 0 && this.spentMs > 0) member.request();
  }

  /** Polling is needed because nothing reports when a client's send queue has drained. */
  nextDeadlineMs(now: number): number {
    if (this.size === 0) return Number.POSITIVE_INFINITY;
    return Math.min(now + this.member.options.limits.retryMs, this.waiting.state.length > 0 ? this.stateDueMs : Infinity);
  }

  giveUpAll(error: ConsensusError): void {
    for (const read of [...this.waiting.query.splice(0), ...this.waiting.state.splice(0)]) read.fail(error);
  }

  private isWanted(read: ReadyRead, now: number): boolean {
    if (now < read.deadlineMs && read.consumer?.isGone !== true) return true;
    this.member.counters.timedOut += 1;
    read.fail(
      this.member.error('E_TIMEOUT', 'the deadline passed behind other reads. Send fewer or cheaper ones.', 'not-applied'),
    );
    return false;
  }

  private tryQuery(read: ReadyRead): boolean {
    const { member } = this;
    if (this.spentMs >= member.options.limits.sliceMs || read.consumer?.hasRoom === false) return false;
    const startMs = member.now();
    read.answer();
    this.spentMs += member.now() - startMs;
    return true;
  }

  private tryState(reads: readonly ReadyRead[]): boolean {
    const { member } = this;
    const startMs = member.now();
    if (startMs < this.stateDueMs) return false;
    for (const read of reads) read.answer();
    const durationMs = member.now() - startMs;
    if (durationMs >= member.options.limits.sliceMs)
      this.stateDueMs = startMs + durationMs + Math.min(statePause.factor * durationMs, statePause.maxMs);
    return true;
  }
}
