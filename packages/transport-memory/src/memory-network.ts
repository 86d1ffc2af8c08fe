import { checkOptionNames, invariant, resolveOptions } from '@quorate/interface';
import type { GivenOptions, Host, LinkId, OptionTable, Transport } from '@quorate/interface';
import { Endpoint } from './endpoint.ts';
import type { MemoryLink } from './memory-link.ts';

/** The options of an in-memory network. */
export interface MemoryNetworkOptions {
  /** The scheduler. Frames are delivered, in order, at the end of the turn in which they were flushed. */
  readonly host: Pick<Host, 'endOfTurn'>;
  /**
   * With `reference` (the default), a frame of one chunk is delivered without copying. With `serialised`, every frame is copied,
   * as on a real network, so that sender and receiver never share a buffer.
   */
  readonly mode?: 'reference' | 'serialised';
  /** The queued bytes above which a link ends with `E_OVERFLOW`. Default 32 MiB. */
  readonly queueBytes?: number;
}

/** A set of transports that reach each other by URL. Tests can cut connections. */
export interface MemoryNetwork {
  /**
   * Creates a transport at `url`, which may be the URL of a closed transport. A transport without a URL can dial but cannot be
   * dialled, like a native client. `queueBytes` replaces the network's limit for what this transport sends.
   */
  transport(url?: string, options?: { readonly queueBytes?: number | undefined }): Transport;
  /** Ends the link between two URLs and prevents new ones. */
  cut(a: string, b: string): void;
  /** Allows links between two URLs again. */
  heal(a: string, b: string): void;
}

/**
 * Creates an empty network, whose transports deliver `fifo`. Throws a `RangeError` (`E_USAGE`) if an option is invalid.
 *
 * @example
 * ```ts
 * const network = memoryNetwork({ host });
 * const first = network.transport('memory://1');
 * const second = network.transport('memory://2');
 * network.cut('memory://1', 'memory://2');
 * ```
 */
export function memoryNetwork(options: GivenOptions<MemoryNetworkOptions>): MemoryNetwork {
  return new Network(resolveOptions(table, options));
}

const table: OptionTable<Required<MemoryNetworkOptions>> = {
  of: 'memoryNetwork',
  defaults: { mode: 'reference', queueBytes: 32 * 1_048_576 },
  rules: {
    host: { having: ['endOfTurn'] },
    mode: { oneOf: ['reference', 'serialised'] },
    queueBytes: { wholeFrom: 1 },
  },
};

/** A frame or callback in flight. Deliveries run in order at the end of the turn. */
export type Delivery =
  | { readonly type: 'frame'; readonly link: MemoryLink; readonly to: Endpoint; readonly frame: Uint8Array }
  | { readonly type: 'call'; readonly run: () => void };

/** The network's transports, the pairs of URLs that are cut off from each other, and the frames in flight. */
export class Network implements MemoryNetwork {
  readonly serialised: boolean;
  private readonly queueBytes: number;
  private readonly host: Pick<Host, 'endOfTurn'>;
  private readonly ends = new Map<string, Endpoint>();
  private readonly cuts = new Set<string>();
  private inFlight: Delivery[] = [];
  private asked = false;
  private dialScheduled = false;
  private lastLink: LinkId = 0;
  private readonly clients = new Set<Endpoint>();

  constructor(options: Required<MemoryNetworkOptions>) {
    this.host = options.host;
    this.serialised = options.mode === 'serialised';
    this.queueBytes = options.queueBytes;
  }

  transport(url?: string, options?: { readonly queueBytes?: number | undefined }): Transport {
    checkOptionNames('transport', options, ['queueBytes']);
    const { queueBytes } = resolveOptions(table, { host: this.host, queueBytes: options?.queueBytes ?? this.queueBytes });
    return new Endpoint(this, url, queueBytes);
  }

  cut(a: string, b: string): void {
    this.cuts.add(pairOf(a, b));
    const one = this.ends.get(a);
    const two = this.ends.get(b);
    if (one !== undefined && two !== undefined) one.linkTo(two)?.end('the network is cut', 'the network is cut');
  }

  heal(a: string, b: string): void {
    this.cuts.delete(pairOf(a, b));
    this.changed();
  }

  /** Makes a transport reachable by the others. Returns an error text if its URL is already in use. */
  register(end: Endpoint): string | undefined {
    if (end.url === undefined) this.clients.add(end);
    else if (this.ends.has(end.url))
      return `E_ADDRESS_IN_USE: another transport listens at this URL (url, got=${end.url}). Close it first.`;
    else this.ends.set(end.url, end);
    this.changed();
    return undefined;
  }

  unregister(end: Endpoint): void {
    this.clients.delete(end);
    if (end.url !== undefined && this.ends.get(end.url) === end) this.ends.delete(end.url);
  }

  /** The transport at a URL, if it exists and the connection is not cut. */
  reach(from: Endpoint, url: string): Endpoint | undefined {
    return from.url !== undefined && this.cuts.has(pairOf(from.url, url)) ? undefined : this.ends.get(url);
  }

  nextLink(): LinkId {
    return ++this.lastLink;
  }

  deliver(delivery: Delivery): void {
    this.inFlight.push(delivery);
    if (this.asked) return;
    this.asked = true;
    this.host.endOfTurn(() => this.run());
  }

  /** Lets every transport dial its missing peers at the end of the turn. */
  dialSoon(): void {
    if (this.dialScheduled) return;
    this.dialScheduled = true;
    const run = (): void => {
      this.dialScheduled = false;
      for (const end of [...this.ends.values(), ...this.clients]) end.dial();
    };
    this.deliver({ type: 'call', run });
  }

  private changed(): void {
    for (const end of [...this.ends.values(), ...this.clients]) end.clearRefusals();
    this.dialSoon();
  }

  private run(): void {
    invariant(this.asked, 'the end-of-turn callback runs only once per request');
    this.asked = false;
    const deliveries = this.inFlight;
    this.inFlight = [];
    for (const delivery of deliveries) {
      if (delivery.type === 'call') delivery.run();
      else delivery.link.arrive(delivery.to, delivery.frame);
    }
  }
}

function pairOf(a: string, b: string): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}
