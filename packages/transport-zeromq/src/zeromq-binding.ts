import type { TransportFailure } from '@quorate/interface';
import type { Binding, Connection, ConnectionAcceptor, LinkHost, LinkOptions, Listener, TcpAddress } from '@quorate/links';
import { firstProblem, linkIsOver, refusalTo } from './first-message.ts';
import { MessageWire, type WireOwner } from './message-wire.ts';
import type { Network, Socket } from './network.ts';

/** Creates links over the sockets of one transport: it accepts connections, and keeps those that still have to receive a last frame. */
export class ZeromqBinding implements Binding, WireOwner {
  readonly host: LinkHost;
  readonly lookup: Binding['lookup'];
  private readonly network: Network;
  private readonly options: LinkOptions;
  private readonly leaving = new Set<MessageWire>();
  private whenEmpty: (() => void)[] = [];

  constructor(network: Network, options: LinkOptions) {
    this.host = network.host;
    this.lookup = network.lookup;
    this.network = network;
    this.options = options;
  }

  dial(address: TcpAddress, connection: Connection): MessageWire {
    const wire = new MessageWire(connection, this, this.options.maxFrameBytes);
    wire.socket = this.network.dial(address, wire);
    return wire;
  }

  resolve(address: TcpAddress, done: (hosts: readonly string[] | TransportFailure) => void): void {
    if (this.network.resolve === undefined) done([address.host]);
    else this.network.resolve(address, done);
  }

  listen(address: TcpAddress, acceptor: ConnectionAcceptor, done: (result: Listener | TransportFailure) => void): void {
    const port = {
      accept: (socket: Socket, message: Uint8Array) => this.accept(acceptor, socket, message),
      warn: (text: string) => acceptor.trouble(text, 'a listening port'),
    };
    this.network.listen(address, port, done);
  }

  whenHeard(done: () => void): void {
    this.whenEmpty.push(done);
    this.checkEmpty();
  }

  /**
   * Keeps a closing connection until its final frame is delivered. Above `maxInbound` such connections, the oldest is dropped.
   */
  left(wire: MessageWire): void {
    this.leaving.add(wire);
    if (this.leaving.size <= this.options.maxInbound) return;
    const [oldest] = this.leaving;
    oldest?.finish();
  }

  gone(wire: MessageWire): void {
    this.leaving.delete(wire);
    this.checkEmpty();
  }

  /** Accepts a connection by its first message, which must be a hello. */
  private accept(acceptor: ConnectionAcceptor, socket: Socket, message: Uint8Array): MessageWire | undefined {
    if (acceptor.isClosing) return undefined;
    const problem = firstProblem(message, this.host.crc32);
    if (problem !== undefined) {
      const refusal = refusalTo(problem, this.host);
      if (refusal !== undefined) socket.send(refusal);
      if (problem !== linkIsOver) acceptor.trouble(problem, socket.remote);
      return undefined;
    }
    return acceptor.accept((connection) => {
      const wire = new MessageWire(connection, this, this.options.maxFrameBytes);
      wire.socket = socket;
      return wire;
    });
  }

  private checkEmpty(): void {
    if (this.whenEmpty.length === 0 || this.leaving.size > 0) return;
    for (const done of this.whenEmpty.splice(0)) this.host.soon(done);
  }
}
