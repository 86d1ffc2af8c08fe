import type { RequestHead } from '@quorate/http2-server';

const unitMs = new Map(Object.entries({ H: 3_600_000, M: 60_000, S: 1000, m: 1, u: 0.001, n: 0.000_001 }));

/** The request headers that matter to gRPC and etcd. */
export interface CallHead {
  readonly path: string;
  readonly isGrpc: boolean;
  /** The Origin header, with which a browser identifies the web page that sent the request. */
  readonly origin: string | undefined;
  readonly token: string | undefined;
  readonly requiresLeader: boolean;
  readonly encoding: string | undefined;
  readonly timeoutMs: number;
}

/** Extracts the relevant headers. If one is repeated, its first value is used. */
export function callHead({ method, path, headers }: RequestHead): CallHead {
  let type, token, authorization, hasLeader, encoding, timeout, origin;
  for (const { name, value } of headers) {
    if (name === 'content-type') type ??= value;
    else if (name === 'grpc-timeout') timeout ??= value;
    else if (name === 'token') token ??= value;
    else if (name === 'authorization') authorization ??= value;
    else if (name === 'hasleader') hasLeader ??= value;
    else if (name === 'grpc-encoding') encoding ??= value;
    else if (name === 'origin') origin ??= value;
  }
  return {
    path,
    isGrpc: method === 'POST' && (type === 'application/grpc' || type?.startsWith('application/grpc') === true),
    origin,
    token: tokenOf(token ?? authorization),
    requiresLeader: hasLeader === 'true',
    encoding,
    timeoutMs: grpcTimeoutMs(timeout),
  };
}

/** Parses a `grpc-timeout` header into milliseconds. Returns Infinity if the header is missing or malformed. */
export function grpcTimeoutMs(header: string | undefined): number {
  if (header === undefined || header.length < 2 || header.length > 9) return Infinity;
  let amount = 0;
  for (let at = 0; at < header.length - 1; at++) {
    const digit = header.charCodeAt(at) - 0x30;
    if (digit < 0 || digit > 9) return Infinity;
    amount = 10 * amount + digit;
  }
  const unit = unitMs.get(header.charAt(header.length - 1));
  return unit === undefined ? Infinity : amount * unit;
}

/** Returns the token in a header value, without any `Bearer` prefix. */
export function tokenOf(header: string | undefined): string | undefined {
  return header?.replace(/^Bearer /u, '');
}

/** Returns the user and password in a header of Basic authentication, or undefined for any other header. */
export function basicLoginOf(header: string | undefined): { readonly user: string; readonly password: string } | undefined {
  const encoded = /^basic +(.*)$/iu.exec(header ?? '')?.[1];
  if (encoded === undefined) return undefined;
  const [user = '', ...rest] = Buffer.from(encoded, 'base64').toString().split(':');
  return { user, password: rest.join(':') };
}
