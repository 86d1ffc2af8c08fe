import { ConsensusError } from '@quorate/interface';
import type { CallLimit, CallMemory } from '@quorate/replica/internal';

/** The limit is consulted whenever a call has grown by this much, so a small call pays for no measurement. */
const stepBytes = 2 ** 20;
const suspicionsPerStep = 512;

/** Adds up estimates of the memory that one call of a mutation or a query takes, and ends the call before it exhausts the heap. */
export class CallMeter implements CallMemory {
  bytes = 0;
  least: CallMemory['least'];
  /** Set once the call has exceeded its limit. The call has then failed, even if it catches the error. */
  problem: string | undefined;
  /** The part of the memory that the call's patch holds until it is applied. */
  keptBytes = 0;
  readonly #kind: 'mutation' | 'read';
  readonly #limit: CallLimit | undefined;
  #error: ConsensusError | undefined;
  #checkAtBytes = stepBytes;

  constructor(kind: 'mutation' | 'read', limit?: CallLimit) {
    this.#kind = kind;
    this.#limit = limit;
  }

  /** Counts memory that stays until the call ends. Throws `E_TOO_LARGE` if there is no room for it, as do the other methods. */
  add(bytes: number): void {
    if ((this.bytes += bytes) > this.#checkAtBytes) this.#check(bytes);
  }

  /** Counts memory that outlives the call, and `furtherBytes` that do not. */
  keep(bytes: number, furtherBytes = 0): void {
    this.keptBytes += bytes;
    this.add(bytes + furtherBytes);
  }

  /** Asks for memory that is garbage after the next operation. */
  borrow(bytes: number): void {
    this.add(bytes);
    this.bytes -= bytes;
    this.#checkAtBytes = Math.min(this.#checkAtBytes, this.bytes + stepBytes);
  }

  /** Notes that the call may allocate what no estimate sees. That brings the next measurement of the process closer. */
  suspect(): void {
    if ((this.#checkAtBytes -= stepBytes / suspicionsPerStep) < this.bytes) this.#check(0);
  }

  #check(nextBytes: number): void {
    this.#checkAtBytes = this.bytes + stepBytes;
    if (this.#error === undefined) {
      const clause = this.#limit?.(this, nextBytes);
      if (clause === undefined) return;
      this.problem = `this ${this.#kind} ${clause}.`;
      this.#error = new ConsensusError('E_TOO_LARGE', this.problem, 'not-applied');
    }
    this.#checkAtBytes = -Infinity;
    throw this.#error;
  }
}
