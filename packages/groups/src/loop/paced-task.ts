import type { Host } from '@quorate/interface';

/** A node counts as overloaded while a task waits longer than this for its turn. An election takes about ten turns. */
const maxLagMs = 40;

/**
 * Work that is done in steps, one in each turn, and that causes more work, as the start of replicas does. Each step learns whether
 * the node keeps up, so that it can do less before elections time out and cause further ones.
 */
export class PacedTask {
  private readonly host: Host;
  private readonly step: (isOverloaded: boolean) => void;
  private requestedAtMs: number | undefined;

  constructor(host: Host, step: (isOverloaded: boolean) => void) {
    this.host = host;
    this.step = step;
  }

  /** Schedules a step, unless one is scheduled already. */
  request(): void {
    if (this.requestedAtMs !== undefined) return;
    const requestedAtMs = this.host.monotonicMs();
    this.requestedAtMs = requestedAtMs;
    this.host.endOfTurn(() => {
      this.requestedAtMs = undefined;
      this.step(this.host.monotonicMs() - requestedAtMs > maxLagMs);
    });
  }
}
