import type { TransportFailure } from '@quorate/interface';
import { FakeHost, type FakeLinks } from '@quorate/link-testing';
import { formatTcpUrl, type Listener, type TcpAddress } from '@quorate/links';
import type { Network, PortHandlers, SendResult, Socket, SocketHandlers } from '../src/network.ts';

type Direction = 'dialled' | 'accepted';

/** Fake ZeroMQ sockets: messages move only when the test calls for it. */
export class FakeNetwork implements Network, FakeLinks {
  readonly host: FakeHost = new FakeHost(() => this.dealers.map((dealer) => dealer.deliver()).includes(true));
  /** Replaces a message on its way, to lose, change or duplicate it. */
  tamper: ((message: Uint8Array, from: Direction) => readonly Uint8Array[]) | undefined;
  /** The number of messages that a connection holds in one direction before it is full. */
  capacity: number = Number.POSITIVE_INFINITY;
  /** Transports of this direction do not read. */
  deaf: Direction | 'both' | undefined;
  /** The number of bytes of every sent message. */
  readonly writes: number[] = [];
  readonly dials: string[] = [];
  readonly dealers: FakeDealer[] = [];
  private readonly listeners = new Map<string, FakePort>();

  silence(side: Direction): void {
    this.tamper = (message, from) => (from === side ? [] : [message]);
  }

  openDials(): readonly string[] {
    return this.dealers.filter(({ over }) => !over).map(({ remote }) => remote);
  }

  dial(address: TcpAddress, handlers: SocketHandlers): FakeDealer {
    const url = formatTcpUrl(address);
    this.dials.push(url);
    const dealer = new FakeDealer(this, url, handlers);
    this.dealers.push(dealer);
    this.host.soon(() => dealer.connect(this.listeners.get(url)));
    return dealer;
  }

  listen(address: TcpAddress, port: PortHandlers, done: (result: Listener | TransportFailure) => void): void {
    const url = formatTcpUrl(address);
    if (this.listeners.has(url)) {
      this.host.soon(() => done({ code: 'E_ADDRESS_IN_USE', text: `another one listens at ${url}.` }));
      return;
    }
    const listener = new FakePort(this, url, port);
    this.listeners.set(url, listener);
    const close = (closed: () => void): void => {
      this.listeners.delete(url);
      for (const dealer of this.dealers) if (dealer.remote === url) dealer.lose();
      this.host.soon(closed);
    };
    this.host.soon(() => done({ address, close }));
  }

  /** The arriving copies of a message: a network does not share memory. */
  passOn(message: Uint8Array, from: Direction): Uint8Array[] {
    this.writes.push(message.length);
    return (this.tamper?.(message, from) ?? [message]).map((one) => Uint8Array.from(one));
  }
}

/** One DEALER with its only connection. */
export class FakeDealer implements Socket {
  readonly remote: string;
  readonly handlers: SocketHandlers;
  over = false;
  toPort: Uint8Array[] = [];
  toDealer: Uint8Array[] = [];
  listener: FakePort | undefined;
  private readonly network: FakeNetwork;

  constructor(network: FakeNetwork, remote: string, handlers: SocketHandlers) {
    this.network = network;
    this.remote = remote;
    this.handlers = handlers;
  }

  connect(listener: FakePort | undefined): void {
    if (this.over) return;
    this.listener = listener;
    if (listener === undefined) this.lose('refused');
    else this.handlers.opened();
  }

  send(message: Uint8Array): void {
    this.network.host.soon(() => {
      if (this.over) return;
      const isFull = this.toPort.length >= this.network.capacity;
      if (!isFull) this.toPort.push(...this.network.passOn(message, 'dialled'));
      this.handlers.sent(isFull ? 'full' : 'taken');
    });
  }

  destroy(): void {
    this.lose();
  }

  /** Kills the process of the dialling end, which receives no further events. */
  kill(): void {
    if (this.over) return;
    this.over = true;
    this.network.host.soon(() => this.listener?.ended(this));
  }

  /** Breaks the connection. */
  lose(error = ''): void {
    if (this.over) return;
    this.kill();
    this.network.host.soon(() => this.handlers.closed(error));
  }

  /** Delivers the messages that have arrived, at both ends. */
  deliver(): boolean {
    const { deaf } = this.network;
    const toPort = deaf === 'accepted' || deaf === 'both' ? [] : this.toPort.splice(0);
    const toDealer = deaf === 'dialled' || deaf === 'both' ? [] : this.toDealer.splice(0);
    for (const message of toPort) if (!this.over) this.listener?.receive(this, message);
    for (const message of toDealer) if (!this.over) this.handlers.message(message);
    return toPort.length + toDealer.length > 0;
  }
}

class FakePort {
  private readonly handlers: PortHandlers;
  private readonly url: string;
  private readonly network: FakeNetwork;
  private readonly routes = new Map<FakeDealer, SocketHandlers>();

  constructor(network: FakeNetwork, url: string, port: PortHandlers) {
    this.network = network;
    this.url = url;
    this.handlers = port;
  }

  ended(dealer: FakeDealer): void {
    this.routes.get(dealer)?.closed('');
  }

  receive(dealer: FakeDealer, message: Uint8Array): void {
    const handlers = this.routes.get(dealer) ?? this.accept(dealer, message);
    handlers?.message(message);
  }

  private accept(dealer: FakeDealer, message: Uint8Array): SocketHandlers | undefined {
    const send = (reply: Uint8Array): void =>
      this.network.host.soon(() => this.routes.get(dealer)?.sent(this.send(dealer, reply)));
    const answerOnce = (reply: Uint8Array): void =>
      this.routes.has(dealer) ? send(reply) : this.network.host.soon(() => void this.send(dealer, reply));
    const destroy = (): void => void this.routes.delete(dealer);
    const handlers = this.handlers.accept({ remote: this.url, send: answerOnce, destroy }, message);
    if (handlers !== undefined) this.routes.set(dealer, handlers);
    return handlers;
  }

  private send(dealer: FakeDealer, reply: Uint8Array): SendResult {
    if (dealer.over) return 'full';
    if (dealer.toDealer.length >= this.network.capacity) return 'full';
    dealer.toDealer.push(...this.network.passOn(reply, 'accepted'));
    return 'taken';
  }
}
