import type { ConsensusError, ReadReport } from '@quorate/interface';
import { ShortTimeout } from '@quorate/runtime/internal';
import type { ReplicaContext } from '../replica-context.ts';
import { Lateness } from '../user-code/lateness.ts';
import type { Claim } from '../user-code/time-budget.ts';

/** A state machine that says what a read asks for, as a plain state does. Reads of the `state` share their work, and others are barriers. */
export interface PacedMachine {
  readonly readKind?: (request: Uint8Array) => 'query' | 'state' | undefined;
}

interface Read {
  readonly request: Uint8Array | undefined;
  readonly deadlineMs: number;
  readonly slackMs?: number | undefined;
  readonly urgent?: boolean;
  readonly consumer?: { readonly hasRoom: boolean; readonly isGone: boolean };
}

type Method = ReadReport['method'];

/** A read that may be answered now. It stays correct while it waits, because the state only becomes newer. */
type Ready<R> = readonly [read: R, method: Method, dueMs: number];

interface Reader<R> {
  run(read: R, method: Method): void;
  fail(read: R, error: ConsensusError): void;
}

/** The pause after the whole state was read, as a multiple of the duration. Its limit keeps clients from taking the member for hung. */
const statePause = { factor: 3, maxMs: 750 } as const;

/** Keeps reads from crowding out commands and heartbeats. Queries run as the time budget allows, and the state is read in batches. */
export class PacedReads<M, R extends Read> {
  private readonly member: ReplicaContext<M>;
  private readonly reader: Reader<R>;
  private readonly machine: PacedMachine;
  private readonly claim: Claim;
  private readonly lateness: Lateness;
  private readonly short = new ShortTimeout();
  private readonly waiting: Record<'query' | 'state', Ready<R>[]> = { query: [], state: [] };
  /** The number of reads that have had to wait. */
  private queued = 0;
  private stateDueMs = Number.NEGATIVE_INFINITY;
  /** A lower bound on the deadlines of the waiting reads. */
  private earliestMs = Number.POSITIVE_INFINITY;
  /** True while a read runs. Its callback may start another, which ends the measurement of the first. */
  private isRunning = false;
  /** The time that reads have taken since the last turn. */
  private spentMs = 0;

  constructor(member: ReplicaContext<M>, reader: Reader<R>) {
    this.member = member;
    this.reader = reader;
    this.machine = member.options.stateMachine as PacedMachine;
    this.claim = member.userTime.budget.claim('reads', member.schedule);
    this.lateness = new Lateness(2 * member.options.limits.waitMs);
  }

  get size(): number {
    return this.waiting.query.length + this.waiting.state.length;
  }

  /** True while reads must wait for their time. On a node, one replica must not take the slice of all. */
  get isBehind(): boolean {
    const { share, options } = this.member;
    return this.claim.isWaiting || (share !== undefined && this.spentMs >= options.limits.sliceMs);
  }

  get hasBacklog(): boolean {
    return this.waiting.query.length > 0 && this.isBehind;
  }

  take(read: R, method: Method): void {
    const { member, machine, reader } = this;
    const kind = machine.readKind === undefined ? 'query' : machine.readKind(read.request as Uint8Array);
    if (kind === undefined) return reader.run(read, method);
    const waiting = this.waiting[kind];
    if (
      waiting.length === 0 &&
      (kind === 'query' ? this.tryQuery(read, method) : this.tryState([[read, method, read.deadlineMs]]))
    )
      return;
    if (this.size >= member.options.limits.pendingReads) {
      member.counters.overloaded += 1;
      const text = 'too many reads are pending on this member. Try again later.';
      return reader.fail(read, member.error('E_OVERLOADED', text, 'not-applied'));
    }
    const wantedUntilMs = read.urgent === true ? Number.POSITIVE_INFINITY : read.deadlineMs - (read.slackMs ?? 0);
    const now = member.now();
    this.lateness.arrived(this.short, wantedUntilMs - now, now);
    waiting.push([read, method, this.lateness.dueMs(this.short, wantedUntilMs, now, ++this.queued)]);
    this.earliestMs = Math.min(this.earliestMs, read.deadlineMs);
    // The turn sets the timer for the deadline.
    member.schedule();
  }

  /** Called once per turn. */
  proceed(): void {
    this.spentMs = 0;
    if (this.size === 0) return this.lateness.observe(false, 0);
    const { waiting } = this;
    this.expire(this.member.now());
    const states = waiting.state.splice(0);
    if (states.length > 0 && !this.tryState(states)) waiting.state = states.concat(waiting.state);
    const { query: queries } = waiting;
    const left: Ready<R>[] = [];
    let seen = 0;
    // Reads that callbacks add meanwhile wait for the next turn, because the clock may stand still.
    for (const { length } = queries; seen < length && !this.isBehind; seen++) {
      const ready = queries[seen] as Ready<R>;
      if (this.isWanted(ready, this.member.now()) && !this.tryQuery(ready[0], ready[1])) left.push(ready);
    }
    if (seen > 0) waiting.query = left.concat(queries.slice(seen));
    if (this.size > 0 && this.isBehind && !this.claim.isWaiting) this.member.schedule();
    return this.lateness.observe(this.hasBacklog, this.member.now());
  }

  /** Polling is needed because nothing reports when a client's send queue has drained. */
  nextDeadlineMs(now: number): number {
    if (this.size === 0) return Number.POSITIVE_INFINITY;
    if (this.claim.isWaiting) return this.earliestMs;
    return Math.min(now + this.member.options.limits.retryMs, this.waiting.state.length > 0 ? this.stateDueMs : Infinity);
  }

  giveUpAll(error: ConsensusError): void {
    for (const [read] of [...this.waiting.query.splice(0), ...this.waiting.state.splice(0)]) this.reader.fail(read, error);
  }

  private expire(now: number): void {
    if (now < this.earliestMs) return;
    this.earliestMs = Number.POSITIVE_INFINITY;
    for (const kind of ['query', 'state'] as const) {
      const left = this.waiting[kind].splice(0).filter((ready) => this.isWanted(ready, now));
      for (const [{ deadlineMs }] of left) this.earliestMs = Math.min(this.earliestMs, deadlineMs);
      this.waiting[kind] = left.concat(this.waiting[kind]);
    }
  }

  private isWanted([read, , dueMs]: Ready<R>, now: number): boolean {
    if (now < read.deadlineMs && !this.lateness.isLate(dueMs, now) && read.consumer?.isGone !== true) return true;
    this.member.counters.timedOut += 1;
    const text = 'the read waited too long behind others, and was dropped. Send fewer or cheaper ones.';
    this.reader.fail(read, this.member.error('E_TIMEOUT', text, 'not-applied'));
    return false;
  }

  private tryQuery(read: R, method: Method): boolean {
    // The answer of a plain query may have any size, and is not streamed.
    if (this.machine.readKind !== undefined && read.consumer?.hasRoom === false) return false;
    if (!this.begin()) return false;
    try {
      this.reader.run(read, method);
    } finally {
      this.lateness.took(this.end() - this.claim.startMs);
    }
    return true;
  }

  private tryState(reads: readonly Ready<R>[]): boolean {
    const { member, claim } = this;
    if (member.now() < this.stateDueMs || !this.begin()) return false;
    try {
      for (const ready of reads) if (this.isWanted(ready, Number.NEGATIVE_INFINITY)) this.reader.run(ready[0], ready[1]);
    } finally {
      const durationMs = this.end() - claim.startMs;
      if (durationMs >= member.options.limits.sliceMs)
        this.stateDueMs = claim.startMs + durationMs + Math.min(statePause.factor * durationMs, statePause.maxMs);
    }
    return true;
  }

  private begin(): boolean {
    if (this.isRunning) this.end();
    return (this.isRunning = !this.isBehind && this.claim.begin());
  }

  private end(): number {
    if (!this.isRunning) return this.member.now();
    this.isRunning = false;
    const nowMs = this.claim.end(false);
    this.spentMs += nowMs - this.claim.startMs;
    return nowMs;
  }
}
