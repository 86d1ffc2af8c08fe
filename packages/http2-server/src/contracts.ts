import type { Duplex } from 'node:stream';

/** An HTTP/2 server. It opens no port itself. */
export interface Http2Server {
  /** Takes over a connection, whose next bytes must be HTTP/2's preface. It may be passed on without its server, as a listener. */
  readonly adopt: (socket: Duplex) => Http2Connection;
  /** Sends GOAWAY, lets the open streams end, and resolves when all connections are closed. Later connections are closed at once. */
  close(): Promise<void>;
  /** Closes all connections at once. */
  destroy(): void;
}

/** Called when the headers of a request have arrived. Without a listener the body is dropped. Neither may throw. */
export type RequestHandler = (stream: Http2Stream, head: RequestHead) => RequestListener | undefined | void;

/** Receives what happens to a stream. It is never called within a method of a stream, a connection or the server. */
export interface RequestListener {
  /** A part of the body, between two offsets. The bytes are valid only during the call. */
  data?(bytes: Buffer, from: number, to: number): void;
  /** The request is complete. */
  end?(trailers: readonly Header[] | undefined): void;
  /** So many more bytes of the answer's body were passed to the socket. */
  sent?(bytes: number): void;
  /** The last call: the answer was passed to the socket, or the stream was reset, or the connection has ended. */
  closed?(): void;
}

/** One header. Each character stands for one byte. */
export interface Header {
  readonly name: string;
  readonly value: string;
}

/** The valid headers of a request. Requests with the same bytes may share one object. */
export interface RequestHead {
  readonly method: string;
  /** Empty for CONNECT, like `path`. */
  readonly scheme: string;
  readonly path: string;
  /** As the client sent it, which need not be a host name; empty where it is missing. */
  readonly authority: string;
  /** The value of `content-length`, to which the server holds the body. */
  readonly contentLength: number | undefined;
  /** All but the pseudo-headers, in their order. */
  readonly headers: readonly Header[];
}

/** Headers or trailers from `encodeHeaders`, which can be sent any number of times on any connection. */
export interface EncodedHeaders {
  readonly block: Uint8Array;
}

/** A request and its answer. Once the stream is closed or ended, `respond`, `write` and `end` do nothing. */
export interface Http2Stream {
  readonly connection: Http2Connection;
  /** True once nothing more can be sent or received. */
  readonly isClosed: boolean;
  /** The bytes of the body that wait for the end of the turn, for the client's window or for the socket. */
  readonly unsentBytes: number;
  /** Begins the answer: once, and before `write` and `end`. */
  respond(headers: EncodedHeaders): void;
  /** Adds to the body. The bytes must not change afterwards. */
  write(bytes: Uint8Array): void;
  /** Ends the answer. If the request is incomplete when the end is sent, the client is told to stop with NO_ERROR. */
  end(trailers?: EncodedHeaders): void;
  /** Drops what is unsent and closes the stream. Default: CANCEL. */
  reset(code?: number): void;
  /** Gives the client no more window on this stream until `releaseWindow`. Up to `streamWindowBytes` may still arrive. */
  holdWindow(): void;
  releaseWindow(): void;
}

/** The connection of one client. */
export interface Http2Connection {
  /** Raises `maxConcurrentStreams` for this connection. A number that is not higher is ignored. */
  allowStreams(count: number): void;
  /** Sends GOAWAY, and closes the connection when its open streams have ended. */
  close(): void;
  /** Closes the connection at once. */
  destroy(): void;
}
