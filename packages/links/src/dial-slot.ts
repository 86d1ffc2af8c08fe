import type { TransportPeer } from '@quorate/interface';
import type { Connection } from './connection.ts';
import type { LinkHost } from './link-host.ts';
import type { LinkOptions } from './link-options.ts';

/** The functions of the link table that a slot uses. */
export interface SlotOwner {
  readonly host: LinkHost;
  readonly options: LinkOptions;
  /** True while a link to this peer is up, dialled by either end. */
  isLinked(slot: DialSlot): boolean;
  /** Starts one attempt; undefined where the URL is not valid. */
  dial(slot: DialSlot, url: string): Connection | undefined;
}

/** Dials one peer while there is no link to it, for as long as the peer belongs to the set. */
export class DialSlot {
  readonly peer: TransportPeer;
  /** The present attempt or link. */
  connection: Connection | undefined;
  private readonly owner: SlotOwner;
  private attempts = 0;
  private nextUrl = 0;
  private timer: { cancel(): void } | undefined;
  private closed = false;

  constructor(owner: SlotOwner, peer: TransportPeer) {
    this.owner = owner;
    this.peer = peer;
  }

  /** Dials now, unless there is a link, an attempt, or a pause that is not over. */
  start(): void {
    if (this.closed || this.timer !== undefined || this.connection !== undefined || this.owner.isLinked(this)) return;
    const { urls } = this.peer;
    const url = urls[this.nextUrl % Math.max(urls.length, 1)];
    this.nextUrl++;
    if (url !== undefined) this.connection = this.owner.dial(this, url);
    if (this.connection === undefined && url !== undefined) this.pause();
  }

  /**
   * Called when a connection to this peer has ended. `upMs`: how long its link was up, in milliseconds; undefined where no link came up.
   */
  ended(connection: Connection, upMs: number | undefined): void {
    if (this.connection === connection) this.connection = undefined;
    // After a link that ended at once the pause must grow, or this end would dial again and again.
    if (upMs === undefined || upMs < this.owner.options.reconnectMaxMs) return this.pause();
    // Only a new dial tells a broken connection from a dead process, and an election may be waiting for the answer.
    this.attempts = 0;
    return this.startIn(0);
  }

  /** Called when a link to this peer is up, so that another attempt of this end is no longer needed. */
  linked(connection: Connection): void {
    this.timer?.cancel();
    this.timer = undefined;
    const own = this.connection;
    if (own !== undefined && own !== connection && !own.isUp) own.end('another connection came first');
  }

  /** Stops dialling. The caller handles the connection. */
  close(): void {
    this.closed = true;
    this.timer?.cancel();
    this.timer = undefined;
  }

  private pause(): void {
    if (this.closed || this.timer !== undefined) return;
    const { reconnectMinMs, reconnectMaxMs } = this.owner.options;
    const full = Math.min(reconnectMaxMs, reconnectMinMs * 2 ** Math.min(this.attempts, 30));
    this.attempts++;
    // Half of the pause is random, so that members that lost each other at the same time do not dial at the same time.
    this.startIn(full * (0.5 + this.owner.host.random() / 2));
  }

  private startIn(delayMs: number): void {
    if (this.closed) return;
    this.timer?.cancel();
    this.timer = this.owner.host.after(delayMs, () => {
      this.timer = undefined;
      this.start();
    });
  }
}
