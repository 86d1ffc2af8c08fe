import { resolveOptions, type OptionTable } from '@quorate/interface';
import { defaultWindowBytes, maxWindowBytes } from './frames/frames.ts';

/** The flow-control windows and limits of each connection. A client that exceeds a limit is sent GOAWAY and disconnected. */
export interface Http2ServerOptions {
  /** The receive window of each stream, in bytes. Default 1 MiB. */
  readonly streamWindowBytes: number;
  /** The receive window of the whole connection, in bytes. Default 8 MiB. */
  readonly connectionWindowBytes: number;
  /**
   * The maximum number of open streams. Until the client has acknowledged this setting, excess streams are refused without
   * closing the connection. Default 1,000.
   */
  readonly maxConcurrentStreams: number;
  /**
   * The maximum size of a request's headers, both encoded and decoded. A decoded header counts its name and value plus 32 bytes.
   * Default 64 KiB.
   */
  readonly maxHeaderListBytes: number;
  /**
   * The maximum number of response bytes that are buffered for a slow client. It must exceed what the handler writes to one
   * connection in one turn. Default 64 MiB.
   */
  readonly maxUnsentBytes: number;
  /**
   * The maximum number of streams per `floodPeriodMs` that the client resets, or makes the server reset by a stream error.
   * Default 20,000.
   */
  readonly maxResets: number;
  /**
   * The maximum number of PING frames per `floodPeriodMs`. Each socket write with DATA allows one more, because clients estimate
   * bandwidth with pings. Default 1,000.
   */
  readonly maxPings: number;
  /** The maximum number of SETTINGS frames per `floodPeriodMs`. Default 100. */
  readonly maxSettings: number;
  /**
   * The maximum number of frames per `floodPeriodMs` that carry no part of a request. Each request, `write` and sent DATA frame
   * allows two more. Default 10,000.
   */
  readonly maxEmptyFrames: number;
  /**
   * The period of the rate limits `maxResets`, `maxPings`, `maxSettings` and `maxEmptyFrames`. A client may use a whole period's
   * budget in one burst. Default 10,000.
   */
  readonly floodPeriodMs: number;
  /** The timeout for a client to complete its preface, a header block, or a frame other than DATA. Default 10,000. */
  readonly patienceMs: number;
  /**
   * How long the acknowledgement of the first PING after DATA may be delayed, so that it can share a write with other frames.
   * Keep it far below the clients' ping timeouts. The bandwidth probe of grpc-go, which has none, may wait 20 times as long. Default 0.
   */
  readonly pingDelayMs: number;
}

/** The default options. Their limits are high enough for gRPC clients under full load. */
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
    streamWindowBytes: { wholeFrom: defaultWindowBytes, upTo: maxWindowBytes },
    connectionWindowBytes: { wholeFrom: defaultWindowBytes, upTo: maxWindowBytes },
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
