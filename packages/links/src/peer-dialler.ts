import type { TransportPeer } from '@quorate/interface';
import type { Connection } from './connection.ts';
import type { Resolution } from './host-names.ts';
import type { LinkHost } from './link-host.ts';
import type { LinkOptions } from './link-options.ts';

/** What a dialler needs from the link table. */
export interface DiallerOwner {
  readonly host: LinkHost;
  readonly options: LinkOptions;
  /** True while a link to this peer is up, dialled by either end. */
  isLinked(dialler: PeerDialler): boolean;
  /** Looks up the host name of a URL. Returns undefined, and does not call `done`, if there is nothing to look up. */
  resolve(url: string, done: (resolution: Resolution) => void): { cancel(): void } | undefined;
  /** Starts one connection attempt. Returns undefined if the URL is invalid, or its host has no address. */
  dial(dialler: PeerDialler, url: string, resolution?: Resolution): Connection | undefined;
}

/**
 * Dials one peer, with exponential backoff, whenever there is no link to it. Lives until the peer is removed or its URLs change.
 */
export class PeerDialler {
  readonly peer: TransportPeer;
  /** The current connection attempt, or the link that resulted from it. */
  connection: Connection | undefined;
  /** Why the current attempt uses the addresses of an earlier lookup, if it does. */
  lookupProblem: string | undefined;
  private readonly owner: DiallerOwner;
  private attempts = 0;
  private nextUrl = 0;
  /** The backoff, or the wait for a lookup. */
  private timer: { cancel(): void } | undefined;
  private closed = false;

  constructor(owner: DiallerOwner, peer: TransportPeer) {
    this.owner = owner;
    this.peer = peer;
  }

  /** Dials now, unless a link is up, an attempt is in progress, or the backoff has not elapsed. */
  start(): void {
    if (this.closed || this.timer !== undefined || this.connection !== undefined || this.owner.isLinked(this)) return;
    const { urls } = this.peer;
    const url = urls[this.nextUrl % Math.max(urls.length, 1)];
    this.nextUrl++;
    if (url === undefined) return;
    const dial = (resolution?: Resolution): void => {
      this.timer = undefined;
      this.lookupProblem = resolution?.problem;
      this.connection = this.owner.dial(this, url, resolution);
      if (this.connection === undefined) this.backOff();
    };
    this.timer = this.owner.resolve(url, dial);
    if (this.timer === undefined) dial();
  }

  /** Called when a connection to this peer has ended. `upMs` is how long its link was up, or undefined if no link came up. */
  ended(connection: Connection, upMs: number | undefined): void {
    if (this.connection === connection) this.connection = undefined;
    // A short-lived link counts as a failed attempt. Otherwise a peer that accepts and then closes would be redialled in a tight
    // loop.
    if (upMs === undefined || upMs < this.owner.options.reconnectMaxMs) return this.backOff();
    // Redial at once: only a new attempt can distinguish a broken connection from a dead process, and an election may be waiting
    // for the answer.
    this.attempts = 0;
    return this.startIn(0);
  }

  /** Called when a link to this peer is up. Cancels the backoff timer and any other attempt in progress. */
  linked(connection: Connection): void {
    this.timer?.cancel();
    this.timer = undefined;
    // A peer that dials in may be new or have moved. Its address is learned now, in case the name servers are down when it is needed.
    if (!connection.dialled) for (const url of this.peer.urls) this.owner.resolve(url, () => undefined)?.cancel();
    const own = this.connection;
    if (own !== undefined && own !== connection && !own.isUp) own.end('another connection to this peer was established first');
  }

  /** Stops dialling. The caller is responsible for closing the current connection. */
  close(): void {
    this.closed = true;
    this.timer?.cancel();
    this.timer = undefined;
  }

  private backOff(): void {
    if (this.closed || this.timer !== undefined) return;
    const { reconnectMinMs, reconnectMaxMs } = this.owner.options;
    const full = Math.min(reconnectMaxMs, reconnectMinMs * 2 ** Math.min(this.attempts, 30));
    this.attempts++;
    // Half of the backoff is jitter, so that members that were disconnected together do not all redial at the same time.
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
