import type { LinkId, MemberId, Transport, TransportHandlers } from '@quorate/interface';
import { machineClock } from '../../studies/detectors/machine-clock.ts';
import { DelayLine } from './delay-line.ts';

/** How a transport is delayed. */
export interface Delays {
  /** Returns the round trip to the peer with this URL. It may change at any time. */
  readonly roundTripMs: (url: string) => number;
  /**
   * `both`: the peers are delayed too, and each end holds what it receives for half a round trip. `this`: this end holds it for a whole
   * one.
   */
  readonly ends: 'both' | 'this';
}

const stampBytes = 8;

/**
 * Puts a transport at a distance from its peers, by holding frames and link events where they are received. A frame therefore outlives a
 * sender that is killed, as on a network. Bandwidth is not limited: what is held is bounded by what a peer sends in one round trip.
 */
export function delayedTransport(inner: Transport, delays: Delays): Transport {
  const receiver = new Receiver(delays);
  return {
    delivery: inner.delivery,
    exposure: inner.exposure,
    start: (handlers, done) => inner.start(receiver.delaying(handlers), done),
    setPeers(peers) {
      for (const { id, urls } of peers) receiver.urls.set(id, urls[0] ?? '');
      inner.setPeers(peers);
    },
    send: (link, lane, chunks) => inner.send(link, lane, delays.ends === 'both' ? [stamp(), ...chunks] : chunks),
    flush: () => inner.flush(),
    queuedBytes: (link) => inner.queuedBytes(link),
    closeLink(link, reason) {
      receiver.openLinks.delete(link);
      inner.closeLink(link, reason);
    },
    ...(inner.remoteOf && { remoteOf: (link) => inner.remoteOf?.(link) }),
    close: (done) =>
      inner.close(() => {
        receiver.close();
        done();
      }),
  };
}

/** The time of sending. A member that is blocked in a sync reads its socket late, and that wait must not add to the delay. */
function stamp(): Uint8Array {
  const bytes = Buffer.allocUnsafe(stampBytes);
  bytes.writeDoubleLE(machineClock());
  return bytes;
}

class Receiver {
  readonly urls = new Map<MemberId, string>();
  /** The links whose frames the owner still wants. */
  readonly openLinks = new Set<LinkId>();
  readonly #peers = new Map<LinkId, MemberId>();
  readonly #lines = new Map<MemberId, DelayLine>();
  readonly #delays: Delays;

  constructor(delays: Delays) {
    this.#delays = delays;
  }

  delaying(handlers: TransportHandlers): TransportHandlers {
    const isStamped = this.#delays.ends === 'both';
    return {
      get hello() {
        return handlers.hello;
      },
      self: handlers.self,
      admit: (hello, credentials) => handlers.admit(hello, credentials),
      drained: (link) => handlers.drained(link),
      linkUp: (peer, link, kind) => {
        this.#peers.set(link, peer);
        this.openLinks.add(link);
        this.#hold(peer, () => handlers.linkUp(peer, link, kind));
      },
      linkDown: (peer, link, reason) => {
        this.#peers.delete(link);
        this.#hold(peer, () => {
          this.openLinks.delete(link);
          handlers.linkDown(peer, link, reason);
        });
      },
      frame: (link, frame) => {
        const sentMs = isStamped ? new DataView(frame.buffer, frame.byteOffset).getFloat64(0, true) : machineClock();
        const payload = isStamped ? frame.subarray(stampBytes) : frame;
        this.#hold(this.#peers.get(link) ?? 0, () => this.openLinks.has(link) && handlers.frame(link, payload), sentMs);
      },
      // On a network the dial starts only once the loss of the link is known, and takes a round trip to fail.
      unreachable: (peer) => this.#hold(peer, () => handlers.unreachable?.(peer), machineClock() + this.#roundTripMs(peer)),
      trouble: (peer, text) => this.#hold(peer ?? 0, () => handlers.trouble(peer, text)),
    };
  }

  close(): void {
    for (const line of this.#lines.values()) line.clear();
  }

  #roundTripMs(peer: MemberId): number {
    const url = this.urls.get(peer);
    return url === undefined ? 0 : this.#delays.roundTripMs(url);
  }

  #hold(peer: MemberId, deliver: () => void, sentMs = machineClock()): void {
    const line = this.#lines.get(peer) ?? new DelayLine();
    this.#lines.set(peer, line);
    line.add(sentMs + this.#roundTripMs(peer) / (this.#delays.ends === 'both' ? 2 : 1), deliver);
  }
}
