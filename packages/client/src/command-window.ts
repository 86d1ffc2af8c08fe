import { invariant } from '@quorate/interface';
import { isRetryable, refusalText } from './answer.ts';
import type { Answer } from './answer.ts';
import { Deque } from './deque.ts';
import { FullWindow, staleReason } from './full-window.ts';
import { isUnsent, outcomeNow } from './operation.ts';
import type { Operation, Reason } from './operation.ts';
import { runBytes } from './request-size.ts';
import type { CallbackQueue } from './callback-queue.ts';

// How often the lowest outstanding command may fail with `E_OUT_OF_SEQUENCE` before the client abandons the session. A correct
// member never reports a gap before that command.
const maxGapReports = 3;

/** Commands with consecutive numbers, to be sent in one frame. */
export interface CommandRun {
  readonly first: number;
  readonly operations: readonly Operation[];
}

/** Limits on commands that are sent and not answered. */
export interface WindowLimits {
  readonly count: number;
  readonly bytes: number;
}

/** The delivery guarantees that the window can rely on. */
export interface WindowRules {
  readonly sessions: boolean;
  /**
   * False if the network may deliver a frame twice. A refusal then does not prove that the command had no effect, because a
   * duplicate may follow, or the refusal may belong to an earlier attempt.
   */
  readonly deliversOnce: boolean;
}

/**
 * A sliding window of one client's numbered commands, and a queue of commands that have no number yet.
 *
 * In a session, the numbers are sequence numbers. The replicated session table applies commands in order, answers a repeated
 * number with the stored reply, and refuses a number that would leave a gap (Raft thesis §6.3). So a number that may have been
 * applied belongs to its command until it is answered, even if the caller has given up. A number whose attempts were all refused
 * can be reused, but only at the end of the window, so that no gap remains.
 */
export class CommandWindow {
  readonly #sessions: boolean;
  readonly #deliversOnce: boolean;
  readonly #limits: WindowLimits;
  readonly #callbacks: CallbackQueue;
  readonly #queue = new Deque<Operation>();
  readonly #window = new Deque<Operation>();
  readonly #full = new FullWindow();
  #base = 1;
  #windowBytes = 0;
  #pendingBytes = 0;
  /**
   * True once the cluster has dropped the session. The client then waits for the outstanding replies, and opens a new session.
   */
  #expired = false;
  /** Every command with a lower number has been sent on the current link, or answered. */
  #sentBelow = 1;
  /**
   * How often in a row the lowest number was refused as out of sequence. That means that the session table has lost commands
   * which it had acknowledged.
   */
  #gaps = 0;
  /**
   * The number of commands that the member is believed to accept. It falls at a refusal for overload, and grows with each reply.
   * Otherwise every reply would make the client send all refused commands again.
   */
  #accepted = Infinity;

  constructor(rules: WindowRules, limits: WindowLimits, callbacks: CallbackQueue) {
    this.#sessions = rules.sessions;
    this.#deliversOnce = rules.deliversOnce;
    this.#callbacks = callbacks;
    this.#limits = limits;
  }

  /** The number of commands in the window and in the queue. */
  get pending(): number {
    return this.#queue.length + this.#window.length;
  }

  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  get inFlight(): number {
    return this.#window.length;
  }

  /** The time at which the oldest call in the window began, or Infinity if it is empty. */
  get oldestStartMs(): number {
    return this.#window.length === 0 ? Infinity : this.#window.get(0).startMs;
  }

  /** The lowest number that has no reply yet. The session table may discard the results of all lower ones. */
  get lowestUnanswered(): number {
    return this.#base;
  }

  /** True if the session has expired and no reply is outstanding, so that a new session can be opened. */
  get mustReopen(): boolean {
    return this.#expired && this.#window.length === 0;
  }

  add(operation: Operation): void {
    this.#full.arrived(operation);
    this.#queue.pushBack(operation);
    this.#pendingBytes += operation.body.length;
  }

  /** Starts a new session, in which numbers begin at 1. */
  reopen(): void {
    invariant(this.#window.length === 0, 'a session must not be replaced while replies are outstanding');
    this.#base = 1;
    this.#sentBelow = 1;
    this.#expired = false;
    this.#gaps = 0;
  }

  /**
   * Moves as many queued commands into the window as the limits allow, and returns all commands that need sending, in order. They
   * count as sent from now on.
   */
  take(nowMs: number): readonly CommandRun[] {
    if (this.#expired) return [];
    this.#fill(nowMs);
    this.#full.observe(this.#queue.length > 0, nowMs);
    const runs: CommandRun[] = [];
    let operations: Operation[] = [];
    let first = 0;
    let bytes = 0;
    const close = (): void => {
      if (operations.length > 0) runs.push({ first, operations });
      operations = [];
      bytes = 0;
    };
    let position = Math.max(this.#sentBelow - this.#base, 0);
    for (; position < this.#window.length; position++) {
      const operation = this.#window.get(position);
      // Commands after a refused number would be refused too.
      if (operation.state === 'refused' && this.#sessions) break;
      if (operation.outstanding || operation.state !== 'open') {
        close();
        continue;
      }
      if (operations.length === 0) first = this.#base + position;
      operation.outstanding = true;
      operations.push(operation);
      // A member also limits the number of requests in a frame.
      bytes += Math.max(operation.body.length, 1);
      if (bytes >= runBytes) close();
    }
    close();
    this.#sentBelow = this.#base + position;
    return runs;
  }

  /** Handles one reply. Returns true if the command was sent only once. An unexpected reply is ignored, and returns false. */
  answered(answer: Answer): boolean {
    const position = answer.number - this.#base;
    if (!Number.isInteger(position) || position < 0 || position >= this.#window.length) return false;
    const operation = this.#window.get(position);
    if (!operation.outstanding) return false;
    const sentOnce = !operation.maybeApplied;
    operation.outstanding = false;
    if (answer.code === undefined) {
      operation.state = 'applied';
      this.#gaps = 0;
      this.#accepted += 1;
      this.#callbacks.succeed(operation, answer.result);
    } else {
      this.#sentBelow = Math.min(this.#sentBelow, answer.number);
      if (answer.code === 'E_OUT_OF_SEQUENCE' && position === 0 && ++this.#gaps > maxGapReports) this.#expire();
      if (answer.code === 'E_OVERLOADED') this.#accepted = Math.max(Math.min(this.#accepted, position), 1);
      this.#refused(operation, answer);
    }
    this.#settle();
    return sentOnce;
  }

  /** Handles the loss of the link. Each unanswered command that was sent on it may have taken effect. */
  linkLost(reason: Reason): void {
    this.#full.observe(false, 0);
    this.#accepted = Infinity;
    this.#sentBelow = this.#base;
    for (let position = 0; position < this.#window.length; position++) {
      const operation = this.#window.get(position);
      if (!operation.outstanding) continue;
      operation.outstanding = false;
      operation.maybeApplied = true;
      if (!this.#sessions || this.#expired) this.#end(operation, reason);
    }
    this.#settle();
  }

  /** Fails the calls of all commands for which `due` returns true. Numbers that may have been applied stay in the window. */
  giveUp(due: (operation: Operation) => boolean, reason: (operation: Operation) => Reason): void {
    // Commands that were held back behind a refused one return to the queue.
    this.#shrink();
    for (let position = 0; position < this.#window.length; position++) {
      const operation = this.#window.get(position);
      if (operation.done === undefined || !due(operation)) continue;
      if (!this.#sessions && isUnsent(operation)) this.#end(operation, reason(operation));
      // In a session the command stays in the window and may still be sent, because dropping it would leave a gap.
      else this.#callbacks.fail(operation, reason(operation), 'unknown');
    }
    this.#queue.filter((operation) => {
      if (!due(operation)) return true;
      this.#pendingBytes -= operation.body.length;
      this.#callbacks.fail(operation, reason(operation), 'not-applied');
      return false;
    });
    this.#settle();
  }

  /** Ends the numbered commands that a new link's member cannot take, as if it had refused them. Queued ones are left to `giveUp`. */
  refuse(refusal: (operation: Operation) => Reason | undefined): void {
    for (let position = 0; position < this.#window.length; position++) {
      const operation = this.#window.get(position);
      const reason = operation.state === 'open' ? refusal(operation) : undefined;
      if (reason !== undefined) this.#end(operation, reason);
    }
  }

  /** Visits every operation, numbered or queued. */
  each(visit: (operation: Operation) => void): void {
    for (let position = 0; position < this.#window.length; position++) visit(this.#window.get(position));
    for (let position = 0; position < this.#queue.length; position++) visit(this.#queue.get(position));
  }

  /** True if a caller is waiting for a reply on the current link. */
  isAwaited(): boolean {
    for (let position = 0; position < this.#window.length; position++) {
      const operation = this.#window.get(position);
      if (operation.outstanding && operation.done !== undefined) return true;
    }
    return false;
  }

  #fill(nowMs: number): void {
    while (this.#queue.length > 0 && this.#window.length < Math.min(this.#limits.count, this.#accepted)) {
      const operation = this.#queue.get(0);
      const fits = this.#windowBytes + operation.body.length <= this.#limits.bytes;
      if (!fits && this.#window.length > 0) return;
      this.#queue.popFront();
      if (this.#full.isStale(operation, nowMs)) {
        this.#pendingBytes -= operation.body.length;
        this.#callbacks.fail(operation, staleReason, 'not-applied');
        continue;
      }
      this.#window.pushBack(operation);
      this.#windowBytes += operation.body.length;
    }
  }

  #refused(operation: Operation, answer: Answer): void {
    const { code } = answer;
    invariant(code !== undefined, 'a refusal must have an error code');
    if (answer.unknown || !this.#deliversOnce) operation.maybeApplied = true;
    if (code === 'E_SESSION_EXPIRED') this.#expire();
    // An earlier attempt may have been applied before the session expired. No member can tell any more, so a retry could apply
    // the command twice.
    const lost = this.#expired && operation.maybeApplied;
    const again = (isRetryable(code) && !answer.isLate) || code === 'E_SESSION_EXPIRED';
    const retry = again && !lost && (this.#sessions || !operation.maybeApplied);
    if (!retry) this.#end(operation, { code, text: answer.text ?? refusalText(code), leader: answer.leader });
  }

  /** Fails a command without retrying it. If its outcome is unknown, its number counts as used. */
  #end(operation: Operation, reason: Reason): void {
    const outcome = outcomeNow(operation);
    operation.state = outcome === 'unknown' ? 'applied' : 'refused';
    this.#callbacks.fail(operation, reason, outcome);
  }

  /** Handles the expiry of the session. Commands that may have been applied in it fail with the outcome `unknown`. */
  #expire(): void {
    this.#expired = true;
    const reason: Reason = { code: 'E_SESSION_EXPIRED', text: refusalText('E_SESSION_EXPIRED'), leader: undefined };
    for (let position = 0; position < this.#window.length; position++) {
      const operation = this.#window.get(position);
      if (operation.state === 'open' && operation.maybeApplied && !operation.outstanding) this.#end(operation, reason);
    }
  }

  #settle(): void {
    this.#shrink();
    if (this.pending === 0) this.#accepted = Infinity;
    if (!this.#stuck()) return;
    // A number was refused permanently, and a later one may have been used. The gap can never be filled, so the session is
    // abandoned.
    this.#expire();
    this.#shrink();
  }

  #shrink(): void {
    while (this.#window.length > 0 && this.#mayForget(this.#window.get(0))) {
      this.#drop(this.#window.popFront());
      this.#base++;
    }
    while (this.#window.length > 0) {
      const last = this.#window.get(this.#window.length - 1);
      const refused = last.state === 'refused' || (this.#expired && last.state === 'applied');
      if (!refused && !isUnsent(last)) return;
      this.#window.popBack();
      this.#windowBytes -= last.body.length;
      // If the caller has already given up, drop the command. Otherwise it goes back to the queue for a new number.
      if (last.done === undefined) this.#pendingBytes -= last.body.length;
      else this.#queue.pushFront(last);
    }
  }

  #mayForget(operation: Operation): boolean {
    if (operation.state === 'applied') return true;
    return operation.state === 'refused' && (!this.#sessions || this.#expired);
  }

  #drop(operation: Operation | undefined): void {
    invariant(operation !== undefined, 'the window must not be empty');
    this.#windowBytes -= operation.body.length;
    this.#pendingBytes -= operation.body.length;
  }

  /** True if a number was refused permanently, and no outstanding reply can still shrink the window. */
  #stuck(): boolean {
    if (!this.#sessions || this.#expired || this.#window.length === 0) return false;
    let refused = false;
    for (let position = 0; position < this.#window.length; position++) {
      const operation = this.#window.get(position);
      if (operation.outstanding) return false;
      refused ||= operation.state === 'refused';
    }
    return refused;
  }
}
