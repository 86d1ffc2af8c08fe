import type { Host } from '@quorate/interface';

/** While the budget is used up, a client that reads nothing for this long loses its stream. */
const patienceMs = 2000;

/** A stream, as its budget sees it. */
export interface Spender {
  /** Called when there is room again. */
  wake(): void;
  /** Drops the stream with all that it holds. */
  destroy(): void;
}

/** Bounds the bytes that all streams together have sent and their clients have not read. Above the bound all streams are full. */
export class StreamBudget {
  private readonly host: Pick<Host, 'monotonicMs' | 'at'>;
  private readonly mostBytes: number;
  /** The streams with unread bytes, and when their clients last read. */
  private readonly owing = new Map<Spender, { bytes: number; sinceMs: number }>();
  private waiting = new Set<Spender>();
  private bytes = 0;
  private timer: { cancel(): void } | undefined;

  constructor(host: StreamBudget['host'], mostBytes: number) {
    this.host = host;
    this.mostBytes = mostBytes;
  }

  /** Where the answer is false, the stream is woken later. */
  hasRoomFor(spender: Spender): boolean {
    if (this.bytes < this.mostBytes) return true;
    this.waiting.add(spender);
    this.arm();
    return false;
  }

  spend(spender: Spender, bytes: number): void {
    this.bytes += bytes;
    const owed = this.owing.get(spender);
    if (owed === undefined) this.owing.set(spender, { bytes, sinceMs: this.host.monotonicMs() });
    else owed.bytes += bytes;
  }

  /** The client has read so many bytes. Infinity: the stream is gone. */
  repay(spender: Spender, bytes: number): void {
    const owed = this.owing.get(spender);
    if (bytes === Infinity) this.waiting.delete(spender);
    if (owed === undefined) return;
    this.bytes -= Math.min(bytes, owed.bytes);
    owed.bytes -= bytes;
    if (owed.bytes <= 0) this.owing.delete(spender);
    else owed.sinceMs = this.host.monotonicMs();
    if (this.timer === undefined || this.bytes >= this.mostBytes) return;
    this.timer.cancel();
    this.timer = undefined;
    const { waiting } = this;
    this.waiting = new Set();
    for (const one of waiting) one.wake();
  }

  private arm(): void {
    const now = this.host.monotonicMs();
    this.timer ??= this.host.at(now + patienceMs, () => {
      this.timer = undefined;
      this.arm();
      for (const [spender, { sinceMs }] of this.owing) if (sinceMs <= now) spender.destroy();
    });
  }
}
