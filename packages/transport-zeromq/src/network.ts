import type { CertificateCredentials, TransportFailure } from '@quorate/interface';
import type { LinkHost, Listener, TcpAddress } from '@quorate/links';

/** The ZeroMQ sockets that links need. The folder `sockets` implements them; tests use fakes. No callback runs within a call. */
export interface Network {
  readonly host: LinkHost;
  /** Opens a DEALER with one connection, which does not reconnect by itself. */
  dial(address: TcpAddress, handlers: SocketHandlers): Socket;
  /** Finds all addresses of a host name. Absent: `listen` receives names as they are. */
  resolve?(address: TcpAddress, done: (hosts: readonly string[] | TransportFailure) => void): void;
  /** Opens a port. Closing it cuts all its connections. */
  listen(address: TcpAddress, port: PortHandlers, done: (result: Listener | TransportFailure) => void): void;
}

/** The events of an open port. */
export interface PortHandlers {
  /** Called for the first message of a connection. The returned handlers receive it and all later ones; undefined drops them. */
  accept(socket: Socket, message: Uint8Array): SocketHandlers | undefined;
  /** A line for the log: `E_NAME: text`. */
  trouble(text: string): void;
}

/** One connection, dialled or accepted. */
export interface Socket {
  /** The other end, for the log. */
  readonly remote: string;
  /** With CURVE: the owner of the key that the other end holds. */
  readonly credentials?: CertificateCredentials | undefined;
  /** Sends a message, which the socket owns from now on. `sent` reports the result; no other message may be sent before that. */
  send(message: Uint8Array): void;
  /** Lifts the limits that an accepted connection has until its link is up. */
  linked?(): void;
  /** Closes a dialled connection at once. An accepted one delivers no more messages, and is cut later. */
  destroy(): void;
}

/** `full`: the message was not accepted, try again later. */
export type SendResult = 'taken' | 'full';

/** The events of a connection. */
export interface SocketHandlers {
  /** Called once at the dialling end, after ZeroMQ's own handshake. */
  opened(): void;
  message(message: Uint8Array): void;
  sent(result: SendResult): void;
  /** The connection has ended. `error` is empty, a cause in a few words, or a whole `E_NAME: text`. */
  closed(error: string): void;
}
