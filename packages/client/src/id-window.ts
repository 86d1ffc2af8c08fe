import type { ClientCommands } from '@quorate/runtime';
import { isRetryable, refusalText } from './answer.ts';
import type { Answer } from './answer.ts';
import type { CallbackQueue } from './callback-queue.ts';
import type { WindowLimits } from './command-window.ts';
import { FullWindow, staleReason } from './full-window.ts';
import { outcomeNow } from './operation.ts';
import type { Operation, Reason } from './operation.ts';
import { commandsMessage } from './requests.ts';

/** The numbers begin far above those of commands without a session, whose replies arrive in the same frames. */
export const firstIdNumber: number = 2 ** 48;

/** One client's commands with ids. The id makes a repetition safe, so they need no session, and each attempt has a new number. */
export class IdWindow {
  pendingBytes = 0;
  readonly #limits: WindowLimits;
  readonly #callbacks: CallbackQueue;
  readonly #deliversOnce: boolean;
  /** The commands whose callers wait, in the order of their calls. */
  readonly #open = new Set<Operation>();
  readonly #sent = new Map<number, Operation>();
  readonly #full = new FullWindow();
  #next = firstIdNumber;

  constructor(deliversOnce: boolean, limits: WindowLimits, callbacks: CallbackQueue) {
    this.#deliversOnce = deliversOnce;
    this.#limits = limits;
    this.#callbacks = callbacks;
  }

  get pending(): number {
    return this.#open.size;
  }

  get inFlight(): number {
    return this.#sent.size;
  }

  add(operation: Operation): void {
    this.#full.arrived(operation);
    this.#open.add(operation);
    this.pendingBytes += operation.body.length;
  }

  /** Sends the oldest commands, as far as the limits allow. */
  flush(time: Parameters<typeof commandsMessage>[2], send: (message: ClientCommands, operation: Operation) => void): void {
    let bytes = 0;
    for (const operation of this.#open) {
      bytes += operation.body.length;
      if (this.#sent.size >= this.#limits.count || (bytes > this.#limits.bytes && this.#sent.size > 0))
        return this.#full.observe(true, time.nowMs);
      if (operation.outstanding) continue;
      if (this.#full.isStale(operation, time.nowMs)) {
        bytes -= operation.body.length;
        this.#callbacks.fail(operation, staleReason, 'not-applied');
        this.#drop(operation);
        continue;
      }
      operation.outstanding = true;
      this.#sent.set(this.#next, operation);
      const message = commandsMessage({ first: this.#next++, operations: [operation] }, { id: 0, lowestUnanswered: 0 }, time);
      send({ ...message, id: operation.id as string }, operation);
    }
    return this.#full.observe(false, time.nowMs);
  }

  /** Handles one reply. Returns true if the command was sent only once. */
  answered({ number, code, unknown, isLate, text, leader, result }: Answer): boolean {
    const operation = this.#sent.get(number);
    if (operation === undefined) return false;
    const sentOnce = !operation.maybeApplied;
    this.#sent.delete(number);
    operation.outstanding = false;
    operation.maybeApplied ||= unknown || !this.#deliversOnce;
    // Another command has the id, so no earlier attempt has had an effect either.
    if (code === 'E_ID_USED' && !unknown) operation.maybeApplied = false;
    if (code !== undefined && isRetryable(code) && !isLate) return sentOnce;
    if (code === undefined) this.#callbacks.succeed(operation, result);
    else this.#callbacks.fail(operation, { code, text: text ?? refusalText(code), leader }, outcomeNow(operation));
    this.#drop(operation);
    return sentOnce;
  }

  linkLost(): void {
    this.#full.observe(false, 0);
    for (const operation of this.#sent.values()) [operation.outstanding, operation.maybeApplied] = [false, true];
    this.#sent.clear();
  }

  /** Fails all commands for which `due` returns true. Those in flight keep counting, so that a silent member is noticed. */
  giveUp(due: (operation: Operation) => boolean, reason: (operation: Operation) => Reason): void {
    for (const operation of this.#open) {
      if (!due(operation)) continue;
      this.#callbacks.fail(operation, reason(operation), outcomeNow(operation));
      this.#drop(operation);
    }
  }

  each(visit: (operation: Operation) => void): void {
    for (const operation of this.#open) visit(operation);
  }

  #drop(operation: Operation): void {
    if (this.#open.delete(operation)) this.pendingBytes -= operation.body.length;
  }
}

/** Why a command with an id is not sent to a member whose hello lacks `takesClientIds`. */
export function takesNoIds(): Reason {
  const text =
    'the member takes no "id" from clients: it runs an older release, or a service. Upgrade the members, or omit the id.';
  return { code: 'E_VERSION', text, leader: undefined };
}
