/** The HTTP/2 frame types and flags (RFC 9113 §6) that a gRPC client needs. */
export const frameType = { data: 0, headers: 1, rstStream: 3, settings: 4, ping: 6, goAway: 7, windowUpdate: 8 } as const;
export const endStream = 1;
export const acknowledge = 1;
const endHeaders = 4;

/** Flow-control window of HTTP/2 until a SETTINGS or WINDOW_UPDATE frame changes it. */
export const initialWindowBytes = 65_535;

/** The size of a frame header. */
export const frameHeadBytes = 9;

/** The size of a gRPC message prefix: a compression flag and the length. */
export const messagePrefixBytes = 5;

/** Encodes a frame. */
export function frame(type: number, flags: number, stream: number, payload: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(frameHeadBytes + payload.length);
  putFrameHead(bytes, 0, { type, flags, stream, length: payload.length });
  bytes.set(payload, frameHeadBytes);
  return bytes;
}

/** A frame header. */
export interface FrameHead {
  readonly type: number;
  readonly flags: number;
  readonly stream: number;
  readonly length: number;
}

/** Writes a frame header at `offset`. */
export function putFrameHead(bytes: Uint8Array, offset: number, { type, flags, stream, length }: FrameHead): void {
  bytes[offset] = length >>> 16;
  bytes[offset + 1] = length >>> 8;
  bytes[offset + 2] = length;
  bytes[offset + 3] = type;
  bytes[offset + 4] = flags;
  putUint32(bytes, offset + 5, stream);
}

/** Writes a big-endian 32-bit integer. */
export function putUint32(bytes: Uint8Array, offset: number, value: number): void {
  bytes[offset] = value >>> 24;
  bytes[offset + 1] = value >>> 16;
  bytes[offset + 2] = value >>> 8;
  bytes[offset + 3] = value;
}

/** Reads a big-endian 32-bit integer. */
export function uint32(bytes: Uint8Array, offset: number): number {
  return (
    (((bytes[offset] ?? 0) << 24) |
      ((bytes[offset + 1] ?? 0) << 16) |
      ((bytes[offset + 2] ?? 0) << 8) |
      (bytes[offset + 3] ?? 0)) >>>
    0
  );
}

const windowBytes = 0x7fff_ffff;
export const settingId = {
  maxConcurrentStreams: 3,
  enablePush: 2,
  initialWindowSize: 4,
} as const;

/**
 * Returns the connection preface. It disables server push and sets maximal windows, so that flow control never delays a response.
 */
export function clientPreface(): Uint8Array {
  const settings = new Uint8Array(12);
  const entries = [
    [settingId.enablePush, 0],
    [settingId.initialWindowSize, windowBytes],
  ] as const;
  for (const [i, [id, value]] of entries.entries()) {
    settings[i * 6 + 1] = id;
    putUint32(settings, i * 6 + 2, value);
  }
  const update = new Uint8Array(4);
  putUint32(update, 0, windowBytes - initialWindowBytes);
  return Buffer.concat([
    Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n', 'latin1'),
    frame(frameType.settings, 0, 0, settings),
    frame(frameType.windowUpdate, 0, 0, update),
  ]);
}

/** Returns the value of a setting in a SETTINGS payload, or undefined if it is absent. */
export function settingIn(settings: Uint8Array, id: number): number | undefined {
  for (let offset = 0; offset + 6 <= settings.length; offset += 6) {
    if (((settings[offset] ?? 0) << 8) + (settings[offset + 1] ?? 0) === id) return uint32(settings, offset + 2);
  }
  return undefined;
}

/**
 * The HEADERS frame for a call with the same path as the previous one. It refers to the HPACK entries that {@link requestHeaders}
 * added.
 */
export const repeatedHeaders: Uint8Array = frame(
  frameType.headers,
  endHeaders,
  0,
  Uint8Array.of(0x83, 0x86, 0xc1, 0xc0, 0xbf, 0xbe),
);

/**
 * Encodes the HEADERS frame of a gRPC call, with stream id 0 for the caller to fill in. Like stock clients, it adds the fields to
 * the server's HPACK table (RFC 7541 §6.2.1).
 */
export function requestHeaders(path: string, authority: string): Uint8Array {
  const post = Uint8Array.of(0x83);
  const http = Uint8Array.of(0x86);
  const fields = [
    indexedName(4, path),
    indexedName(1, authority),
    literal('content-type', 'application/grpc'),
    literal('te', 'trailers'),
  ];
  return frame(frameType.headers, endHeaders, 0, Buffer.concat([post, http, ...fields]));
}

/** Returns a copy of a call's HEADERS frame with the scheme `https` if `isSecure`, and with etcd's token, which is not indexed. */
export function securedHeaders(headers: Uint8Array, isSecure: boolean, token: string | undefined): Uint8Array {
  const fields = token === undefined ? [] : [Uint8Array.of(0), text('token'), text(token)];
  const payload = Buffer.concat([headers.subarray(frameHeadBytes), ...fields]);
  if (isSecure) payload[1] = 0x87;
  return frame(frameType.headers, endHeaders, 0, payload);
}

function indexedName(index: number, value: string): Uint8Array {
  return Buffer.concat([Uint8Array.of(0x40 | index), text(value)]);
}

function literal(name: string, value: string): Uint8Array {
  return Buffer.concat([Uint8Array.of(0x40), text(name), text(value)]);
}

function text(value: string): Uint8Array {
  const bytes = Buffer.from(value, 'latin1');
  // The length is an integer with a prefix of 7 bits (RFC 7541 §5.1).
  const length = [Math.min(bytes.length, 127)];
  for (let rest = bytes.length - 127; rest >= 0; rest = rest < 128 ? -1 : rest >>> 7)
    length.push(rest < 128 ? rest : 128 | (rest & 127));
  return Buffer.concat([Uint8Array.from(length), bytes]);
}
