import { type ClientHttp2Session, connect, constants, type IncomingHttpHeaders } from 'node:http2';
import type { SecureContext } from 'node:tls';

/** A gRPC status other than OK, or a connection that failed (code 14). */
export class EtcdError extends Error {
  override readonly name = 'EtcdError';
  readonly code: number;

  constructor(code: number, text: string, cause?: Error) {
    super(text, { cause });
    this.code = code;
  }

  /** True if the request certainly never entered the log. Otherwise it may or may not have been applied. */
  get neverApplied(): boolean {
    return this.code === 3 || this.code === 8 || (this.cause as NodeJS.ErrnoException | undefined)?.code === 'ECONNREFUSED';
  }
}

/** Makes unary gRPC calls over one HTTP/2 connection, and reconnects if it is lost. */
export interface UnaryCaller {
  /** Resolves with the response message, rejects with an {@link EtcdError}. */
  call(path: string, request: Uint8Array, timeoutMs: number): Promise<Uint8Array>;
  close(): void;
}

const prefixBytes = 5;
const unavailable = 14;
const deadlineExceeded = 4;

/** Creates a gRPC caller for the server at `url`. It connects on the first call. */
export function createUnaryCaller(url: string): UnaryCaller {
  return securedUnaryCaller(url, { token: () => undefined });
}

/** The certificates for an `https` URL, and the current token of etcd's authentication, if there is one. */
export interface GrpcCredentials {
  readonly secureContext?: SecureContext;
  readonly token: () => string | undefined;
}

/** Like {@link createUnaryCaller}, with credentials. */
export function securedUnaryCaller(url: string, { secureContext, token }: GrpcCredentials): UnaryCaller {
  let session: ClientHttp2Session | undefined;
  const connected = (): ClientHttp2Session => {
    if (session !== undefined && !session.closed && !session.destroyed) return session;
    const opened = connect(url, { secureContext });
    opened.on('error', () => undefined); // Its streams get the error too.
    session = opened;
    return opened;
  };
  return {
    call: (path, request, timeoutMs) => callOnce(connected(), { path, request, timeoutMs, token: token() }),
    close: () => session?.destroy(),
  };
}

interface Call {
  readonly path: string;
  readonly request: Uint8Array;
  readonly timeoutMs: number;
  readonly token: string | undefined;
}

function callOnce(session: ClientHttp2Session, { path, request, timeoutMs, token }: Call): Promise<Uint8Array> {
  return new Promise((resolve, reject) => {
    const stream = session.request({
      ':method': 'POST',
      ':path': path,
      'content-type': 'application/grpc',
      te: 'trailers',
      'grpc-timeout': `${timeoutMs}m`,
      ...(token !== undefined && { token }),
    });
    const chunks: Buffer[] = [];
    let status: EtcdError | 'ok' | undefined;
    const timer = setTimeout(() => {
      // The stream would close only once its connection is established, which may be never.
      reject(new EtcdError(deadlineExceeded, 'context deadline exceeded'));
      stream.close(constants.NGHTTP2_CANCEL);
    }, timeoutMs);
    const readStatus = (headers: IncomingHttpHeaders): void => {
      const code = Number(headers['grpc-status'] ?? Number.NaN);
      if (code === 0) status = 'ok';
      else if (code > 0) status = new EtcdError(code, decodeURIComponent(single(headers['grpc-message'])));
    };
    stream.on('response', readStatus);
    stream.on('trailers', readStatus);
    stream.on('data', (chunk: Buffer) => chunks.push(chunk));
    let cause: Error | undefined;
    // The 'close' event follows, and rejects the call.
    stream.on('error', (error: Error) => (cause = (error.cause as Error | undefined) ?? error));
    stream.on('close', () => {
      clearTimeout(timer);
      if (status === 'ok') resolve(Buffer.concat(chunks).subarray(prefixBytes));
      else reject(status ?? new EtcdError(unavailable, cause?.message || 'the connection was lost', cause));
    });
    stream.end(framed(request));
  });
}

function single(header: string | string[] | undefined): string {
  return Array.isArray(header) ? header.join(', ') : (header ?? '');
}

function framed(message: Uint8Array): Buffer {
  const frame = Buffer.allocUnsafe(prefixBytes + message.length);
  frame[0] = 0;
  frame.writeUInt32BE(message.length, 1);
  frame.set(message, prefixBytes);
  return frame;
}
