import type { CertificateCredentials } from '@quorate/interface';
import { formatTcpUrl, type TcpAddress } from '@quorate/links';
import type { Dealer, Observer } from 'zeromq';
import type { Socket, SocketHandlers } from '../network.ts';
import { z85 } from './curve-keys.ts';
import { codeOf, openDealer, post, receiveAll, type DealerOptions, type SocketOptions } from './dealer.ts';

/** The limits of an attempt to connect to one address of a host name. */
interface DialLimits extends SocketOptions {
  readonly connectMs: number;
}

/** One connection that was dialled. */
export class DialledSocket implements Socket {
  readonly remote: string;
  /** The identity listed for the key that was dialled. The handshake succeeds only if the other end holds that key. */
  readonly credentials: CertificateCredentials | undefined;
  private readonly curve: DealerOptions | undefined;
  private dealer: Dealer | undefined;
  private readonly handlers: SocketHandlers;
  private over = false;

  constructor(address: TcpAddress, limits: SocketOptions, handlers: SocketHandlers) {
    this.remote = formatTcpUrl(address);
    this.handlers = handlers;
    const { keys } = limits;
    if (keys !== undefined) {
      const expected = keys.nextAt(this.remote);
      if (expected === undefined) {
        this.finish(
          `E_CURVE_HANDSHAKE: ${keys.files.trustedKeysFile} has no key for ${this.remote}. Add the line of that member.`,
        );
        return;
      }
      this.credentials = expected.credentials;
      this.curve = { ...keys.own(), curveServerKey: z85(expected.publicKey) };
    }
    // ZeroMQ gets no name, because it would block its I/O thread while resolving, and would try only one address.
    const hosts = address.resolved ?? [address.host];
    this.tryNext(hosts, address.port, { ...limits, connectMs: Math.ceil(limits.handshakeMs / hosts.length) });
  }

  send(message: Uint8Array): void {
    if (this.dealer !== undefined && !this.over) post(this.dealer, message, this.handlers);
  }

  destroy(): void {
    this.finish('');
  }

  /** Connects to the first of `hosts`, and after a failure to the next one. */
  private tryNext([host, ...others]: readonly string[], port: number, limits: DialLimits): void {
    if (this.over) return;
    if (host === undefined) {
      this.finish('refused, or the host is unreachable');
      return;
    }
    try {
      this.connect({ host, port }, limits, () => this.tryNext(others, port, limits));
    } catch (error) {
      // This throws if the port is 0, or if no file descriptor is left.
      this.finish(codeOf(error));
    }
  }

  private connect(address: TcpAddress, limits: DialLimits, next: () => void): void {
    const dealer = openDealer(limits, {
      ipv6: address.host.includes(':'),
      connectTimeout: limits.connectMs,
      handshakeInterval: limits.handshakeMs,
      ...this.curve,
    });
    this.dealer = dealer;
    let isOpen = false;
    void observe(dealer.events, (type) => {
      if (this.over || this.dealer !== dealer) return;
      if (type === 'handshake') {
        isOpen = true;
        this.handlers.opened();
      } else if (type === 'handshake:error:auth')
        this.finish("E_CURVE_HANDSHAKE: the other end does not trust this end's key. Add it to the trusted keys there.");
      else if (type === 'disconnect') this.finish(isOpen ? '' : this.handshakeProblem());
      else if (type === 'close') {
        dealer.close();
        next();
      }
    });
    dealer.connect(formatTcpUrl(address));
    void receiveAll(dealer, (message) => this.handlers.message(message));
  }

  private handshakeProblem(): string {
    if (this.credentials === undefined)
      return 'the other end does not speak ZeroMQ, or requires CURVE\nGive all members the same transport and keys, or correct the address.';
    return `E_CURVE_HANDSHAKE: the other end does not use CURVE, or does not hold the key that is listed for ${this.credentials.commonName}. Compare its key file with the trusted keys.`;
  }

  private finish(error: string): void {
    if (this.over) return;
    this.over = true;
    this.dealer?.close();
    setImmediate(() => this.handlers.closed(error));
  }
}

/** Reports the events of the monitor, until the socket is closed. */
async function observe(observer: Observer, onEvent: (type: string) => void): Promise<void> {
  for await (const { type } of observer) onEvent(type);
}
