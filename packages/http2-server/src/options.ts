import { resolveOptions, type OptionTable } from '@quorate/interface';
import { firstWindowBytes, maxWindowBytes } from './frames.ts';

/** The windows and limits of each connection. A client that exceeds a limit loses that connection. */
export interface Http2ServerOptions {
  /** The bytes that a client may send ahead on one stream. */
  readonly streamWindowBytes: number;
  /** The bytes that a client may send ahead on all streams. */
  readonly connectionWindowBytes: number;
  /** Open streams. Until the client has acknowledged this limit, further streams are merely refused. */
  readonly maxConcurrentStreams: number;
  /** The headers of one request, both encoded and decoded. A decoded header counts 32 bytes more than its name and value. */
  readonly maxHeaderListBytes: number;
  /** Bytes of answers that wait for the client. It must exceed all that the handler writes to one connection in one turn. */
  readonly maxUnsentBytes: number;
  /** Open streams that the client resets, or makes the server reset by a fault, per `floodPeriodMs`. */
  readonly maxResets: number;
  /** PING frames per `floodPeriodMs`. Each write with DATA allows one more, because clients measure the bandwidth with them. */
  readonly maxPings: number;
  /** SETTINGS frames per `floodPeriodMs`. */
  readonly maxSettings: number;
  /** Frames that carry no part of a request, per `floodPeriodMs`. Each request, `write` and sent DATA frame allows two more. */
  readonly maxEmptyFrames: number;
  /** The time in which the four allowances above refill. Each can be used up at once. */
  readonly floodPeriodMs: number;
  /** The time that a client has to complete its preface, a header block, or a frame other than DATA. */
  readonly patienceMs: number;
  /** How long the reply to the first ping after DATA may wait for another write to join. Keep it far below the clients' timeouts for pings. */
  readonly pingDelayMs: number;
}

/** The defaults, which bear gRPC clients under full load. */
export const defaultHttp2ServerOptions: Http2ServerOptions = {
  streamWindowBytes: 1 << 20,
  connectionWindowBytes: 8 << 20,
  maxConcurrentStreams: 1000,
  maxHeaderListBytes: 65_536,
  maxUnsentBytes: 64 << 20,
  maxResets: 20_000,
  maxPings: 1000,
  maxSettings: 100,
  maxEmptyFrames: 10_000,
  floodPeriodMs: 10_000,
  patienceMs: 10_000,
  pingDelayMs: 0,
};

const table: OptionTable<Http2ServerOptions> = {
  of: 'http2Server',
  defaults: defaultHttp2ServerOptions,
  rules: {
    streamWindowBytes: { wholeFrom: firstWindowBytes, upTo: maxWindowBytes },
    connectionWindowBytes: { wholeFrom: firstWindowBytes, upTo: maxWindowBytes },
    maxConcurrentStreams: { wholeFrom: 1, upTo: 2 ** 31 - 1 },
    maxHeaderListBytes: { wholeFrom: 256, upTo: 1 << 24 },
    maxUnsentBytes: { wholeFrom: 1 },
    maxResets: { wholeFrom: 1 },
    maxPings: { wholeFrom: 1 },
    maxSettings: { wholeFrom: 1 },
    maxEmptyFrames: { wholeFrom: 1 },
    floodPeriodMs: { above: 0, upTo: 2 ** 31 - 1 },
    patienceMs: { above: 0, upTo: 2 ** 31 - 1 },
    pingDelayMs: { from: 0, upTo: 10_000 },
  },
};

/** Fills in the defaults. Throws one `RangeError` that names all problems. */
export function resolveHttp2ServerOptions(given: Partial<Http2ServerOptions> | undefined): Http2ServerOptions {
  return resolveOptions(table, given);
}
