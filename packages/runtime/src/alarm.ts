import type { Host } from '@quorate/interface';

/** A timer that runs its callback once, at the earliest of the times that it was set to. */
export class Alarm {
  private readonly host: Pick<Host, 'at' | 'monotonicMs'>;
  private readonly run: () => void;
  private timer: { cancel(): void } | undefined;
  private atMs = Number.POSITIVE_INFINITY;

  constructor(host: Pick<Host, 'at' | 'monotonicMs'>, run: () => void) {
    this.host = host;
    this.run = run;
  }

  /** Makes the callback run no later than the monotonic time `atMs`. Infinity has no effect. */
  set(atMs: number): void {
    if (atMs >= this.atMs) return;
    this.timer?.cancel();
    this.atMs = atMs;
    this.timer = this.host.at(atMs, () => {
      this.atMs = Number.POSITIVE_INFINITY;
      this.run();
    });
  }

  setIn(delayMs: number): void {
    this.set(this.host.monotonicMs() + delayMs);
  }

  /** Cancels the timer, which can be set again. */
  clear(): void {
    this.timer?.cancel();
    if (this.atMs !== Number.NEGATIVE_INFINITY) this.atMs = Number.POSITIVE_INFINITY;
  }

  /** Cancels the timer for good. */
  stop(): void {
    this.timer?.cancel();
    this.atMs = Number.NEGATIVE_INFINITY;
  }
}
