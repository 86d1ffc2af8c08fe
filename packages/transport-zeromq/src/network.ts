import type { CertificateCredentials, TransportFailure } from '@quorate/interface';
import type { LinkHost, Listener, Lookup, TcpAddress } from '@quorate/links';

/**
 * The ZeroMQ sockets that links need. The folder `sockets` implements them, and tests use fakes. Callbacks are always
 * asynchronous.
 */
export interface Network {
  readonly host: LinkHost;
  /** Looks up the host names that are dialled. */
  readonly lookup?: Lookup;
  /** Opens a DEALER with one connection, which does not reconnect by itself. */
  dial(address: TcpAddress, handlers: SocketHandlers): Socket;
  /** Resolves a host name to all its addresses. Without this method, `listen` receives host names unresolved. */
  resolve?(address: TcpAddress, done: (hosts: readonly string[] | TransportFailure) => void): void;
  /** Opens a port. Closing it cuts all its connections. */
  listen(address: TcpAddress, port: PortHandlers, done: (result: Listener | TransportFailure) => void): void;
}

/** The events of an open port. */
export interface PortHandlers {
  /** Called for the first message of a connection. The returned handlers receive it and all later ones; undefined drops them. */
  accept(socket: Socket, message: Uint8Array): SocketHandlers | undefined;
  /** Receives a warning for the log, as `E_NAME: text`. */
  warn(text: string): void;
}

/** One connection, dialled or accepted. */
export interface Socket {
  /** The remote address, for log lines. */
  readonly remote: string;
  /** With CURVE, the identity listed for the other end's key. */
  readonly credentials?: CertificateCredentials | undefined;
  /** Sends a message, which the socket owns from now on. `sent` reports the result; no other message may be sent before that. */
  send(message: Uint8Array): void;
  /** Lifts the limits that an accepted connection has until its link is up. */
  linked?(): void;
  /** Closes a dialled connection at once. An accepted connection stops delivering messages, and is closed after a delay. */
  destroy(): void;
}

/** The result of a send. `full` means that the socket did not accept the message, and the caller should retry later. */
export type SendResult = 'taken' | 'full';

/** The events of a connection. */
export interface SocketHandlers {
  /** Called once at the dialling end, after ZeroMQ's own handshake. */
  opened(): void;
  message(message: Uint8Array): void;
  sent(result: SendResult): void;
  /** Called when the connection has ended. `error` is empty, a short cause, or a complete `E_NAME: text`. */
  closed(error: string): void;
}
