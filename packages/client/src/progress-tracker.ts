import type { Host } from '@quorate/interface';
import { Backoff } from './backoff.ts';

/**
 * How often the stall timeout may double. The cap makes sure that the client still leaves a hung member, and most slow clusters
 * respond within the resulting time.
 */
const maxDoublings = 3;

/**
 * Detects that commands, or reads, have stalled. Each kind has its own tracker, because a member can answer reads while commands
 * are stuck.
 */
export class ProgressTracker {
  readonly backoff: Backoff;
  /** True if the last reply said that the member is not ready. */
  isRefused = false;
  readonly #host: Pick<Host, 'monotonicMs' | 'random'>;
  readonly #stallMs: number;
  /** The monotonic time of the last reply, or of the start of the wait if that is later. */
  #progressAtMs = 0;
  #stalls = 0;

  constructor(host: Pick<Host, 'monotonicMs' | 'random'>, stallMs: number) {
    this.#host = host;
    this.#stallMs = stallMs;
    this.backoff = new Backoff(host);
  }

  /**
   * The current stall timeout. It doubles after each stall, because retries add load, and could keep an overloaded cluster from
   * ever responding in time.
   */
  get timeoutMs(): number {
    return this.#stallMs * 2 ** Math.min(this.#stalls, maxDoublings);
  }

  get stalledAtMs(): number {
    return this.#progressAtMs + this.timeoutMs;
  }

  /** Restarts the stall timer, for example when the first operation begins to wait. */
  began(): void {
    this.#progressAtMs = this.#host.monotonicMs();
  }

  /**
   * Called when an operation was answered. The timeout is reset only if the operation was sent just once, because the reply to a
   * retried one says nothing about latency (Karn and Partridge, SIGCOMM'87).
   */
  progressed(sentOnce: boolean): void {
    this.began();
    if (sentOnce) this.#stalls = 0;
  }

  /** Called when the stall timeout has passed without a reply. */
  stalled(): void {
    this.began();
    this.#stalls++;
  }
}
