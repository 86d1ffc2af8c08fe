import type { Host } from '@quorate/interface';

/** A timer that runs its callback once, at the earliest of the times that it was set to. */
export class Alarm {
  private readonly host: Host;
  private readonly run: () => void;
  private timer: { cancel(): void } | undefined;
  private atMs = Number.POSITIVE_INFINITY;

  constructor(host: Host, run: () => void) {
    this.host = host;
    this.run = run;
  }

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

  /** Cancels the timer for good. */
  stop(): void {
    this.timer?.cancel();
    this.atMs = Number.NEGATIVE_INFINITY;
  }
}
