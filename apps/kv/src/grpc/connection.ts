import type { Socket } from 'node:net';
import type { Http2Connection } from '@quorate/http2-server';
import { certificateUser } from '@quorate/server/internal';

/** The gRPC server's state for one client connection. */
export class Connection {
  readonly socket: Socket;
  /** True if the bytes of the socket pass through `authorityFilter`. */
  readonly isAuthorityReplaced: boolean;
  readonly commonName: string | undefined;
  /** The buffered bytes of this connection's requests that are incomplete or not yet handled. */
  incompleteBytes = 0;
  private readonly http2: Http2Connection;
  private readonly maxCalls: number;
  private streams = 0;
  private allowed: number;

  constructor(http2: Http2Connection, socket: Socket, isAuthorityReplaced: boolean, maxCalls: number) {
    this.http2 = http2;
    this.socket = socket;
    this.isAuthorityReplaced = isAuthorityReplaced;
    this.commonName = certificateUser(socket);
    this.maxCalls = maxCalls;
    this.allowed = maxCalls;
  }

  /**
   * Counts a streaming call that opens (1) or closes (-1), and raises HTTP/2's concurrent stream limit as needed. Some clients
   * open one stream per watcher, and would otherwise have none left for unary calls.
   */
  count(change: 1 | -1): void {
    this.streams += change;
    if (this.allowed - this.streams >= this.maxCalls / 2) return;
    this.allowed *= 2;
    this.http2.allowStreams(this.allowed);
  }
}
