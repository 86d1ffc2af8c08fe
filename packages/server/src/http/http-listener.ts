import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { checkOptionNames } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import type { TlsOptions } from '@quorate/transport-tcp';
import type { Logger } from '../observability/logger.ts';
import type { ServiceListener } from '../service/service-definition.ts';
import { sendError } from './bodies.ts';
import { timeOutStalledBodies } from './body-timeout.ts';
import { httpError, type HttpError } from './http-error.ts';
import { httpRequestFilter, type HttpRequestFilterOptions, type HttpTarget } from './http-request-filter.ts';
import { openListenerPorts } from './listener-ports.ts';
import { Pipelining } from './pipelining.ts';
import { refuseRequest } from './refuse-request.ts';
import { processMemory } from '../service/process-memory.ts';

// An import of node:http would also load Node's WebSocket client, which delays every start.
const { createServer } = process.getBuiltinModule('node:http');

/** The limits of an HTTP listener. Each applies to one of its addresses. */
export interface HttpLimits {
  /** The largest number of connections; further ones are closed at once. Default 10,000. */
  readonly maxConnections?: number | undefined;
  /** The time within which the headers of a request, and each 32 KiB of its body, must arrive, in milliseconds. Default 10,000. */
  readonly requestArrivesMs?: number | undefined;
  /** The total size of the responses that clients have not read yet. Beyond it, the oldest lose their connections. Default 256 MiB, or less with little memory. */
  readonly maxUnsentBytes?: number | undefined;
  /** The total size of the request bodies that have arrived in part. Beyond it, the oldest lose their connections. Default: the same. */
  readonly maxArrivingBytes?: number | undefined;
}

/** The names of the {@link HttpLimits}. */
export const httpLimitNames: readonly string[] = ['maxConnections', 'requestArrivesMs', 'maxUnsentBytes', 'maxArrivingBytes'];
const optionNames = [
  'listenUrls',
  'hosts',
  'alwaysCheckHost',
  'hasLogin',
  'origins',
  'host',
  'logger',
  'tls',
  'serve',
  'reject',
  'answerOtherProtocol',
  ...httpLimitNames,
];

/** The options of {@link openHttpListener}. */
export interface HttpListenerOptions extends HttpRequestFilterOptions, HttpLimits {
  readonly host: Pick<Host, 'at'>;
  readonly logger: Pick<Logger, 'warn'>;
  /** The TLS settings, required for `https` URLs. */
  readonly tls?: TlsOptions | undefined;
  /**
   * Handles a request. An OPTIONS request has `only: 'preflight'`, and one with `only: 'probe'` must get no data. Every response
   * emits `close`, also if its connection breaks.
   */
  readonly serve: (request: IncomingMessage, response: ServerResponse, target: HttpTarget) => void;
  /** Answers a request whose Host or Expect header is refused. Default: sends the error as JSON. */
  readonly reject?: (response: ServerResponse, error: HttpError, target?: HttpTarget) => void;
  /** Returns the answer to bytes that are not HTTP, or undefined for the default, which is status 400. */
  readonly answerOtherProtocol?: (bytes: Buffer) => string | undefined;
}

/** An open HTTP listener. */
export interface HttpListener extends ServiceListener {
  /** The URLs at which it listens, in the order of `listenUrls`, with port 0 replaced by the actual port. */
  readonly urls: readonly string[];
}

const noHost = httpError(400, 'E_REQUEST_FORM', 'the Host header is missing. HTTP/1.1 requires it.');

/** The refusal of a foreign host name. */
export const wrongHost: HttpError = httpError(
  421,
  'E_HOST',
  'the Host header is not a name of this member. Use localhost, an IP address or an advertised name, or add the name to --host-whitelist.',
);

const noExpectation = httpError(
  417,
  'E_EXPECTATION',
  'the Expect header has a value other than 100-continue. Remove the header.',
);

/**
 * Opens an HTTP/1.1 listener that has no routes, but guards against DNS rebinding, slow clients and unbounded pipelining. Most
 * services use `openServiceApi`, which adds a member's own routes. Rejects if a port cannot be opened.
 */
export async function openHttpListener(options: HttpListenerOptions): Promise<HttpListener> {
  checkOptionNames('openHttpListener', options, optionNames);
  const { serve, reject = sendError, listenUrls, hosts = [], alwaysCheckHost, hasLogin, origins = [] } = options;
  const filter = httpRequestFilter({ listenUrls, hosts, alwaysCheckHost, hasLogin, origins });
  let closed: Promise<void> | undefined;
  const handle = (request: IncomingMessage, response: ServerResponse): void => {
    const target = filter(request, response);
    if (closed !== undefined) response.setHeader('Connection', 'close');
    const lacksHost = request.headers.host === undefined && request.httpVersion === '1.1';
    if (!lacksHost && target.only !== 'host') return serve(request, response, target);
    request.resume();
    return reject(response, lacksHost ? noHost : wrongHost, target);
  };
  const { urls, servers } = await openListenerPorts(listenUrls, {
    createServer: () => limitedServer(options, handle),
    tls: options.tls,
    trouble: (text) => options.logger.warn(text),
  });
  return { urls, close: (deadlineMs) => (closed ??= closeServers(servers, options.host, deadlineMs)) };
}

/** Stops listening, and closes each connection once it is idle, or at the monotonic deadline at the latest. */
export async function closeServers(servers: readonly Server[], host: Pick<Host, 'at'>, deadlineMs: number): Promise<void> {
  const late = host.at(deadlineMs, () => {
    for (const server of servers) server.closeAllConnections();
  });
  // `close` ends only the connections that are idle at that moment.
  const sweep = setInterval(() => {
    for (const server of servers) server.closeIdleConnections();
  }, 50);
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  clearInterval(sweep);
  late.cancel();
}

function limitedServer(
  options: HttpListenerOptions,
  handle: (request: IncomingMessage, response: ServerResponse) => void,
): Server {
  const { requestArrivesMs = 10_000, maxConnections = 10_000, reject = sendError } = options;
  const server = createServer({
    headersTimeout: requestArrivesMs,
    requestTimeout: 0,
    // Longer than the idle timeout of common connection pools, so that it is usually the client that closes a connection.
    keepAliveTimeout: 75_000,
    connectionsCheckingInterval: Math.min(1000, requestArrivesMs),
    // Requests without a Host header are rejected by our own handler, so that they get the usual JSON error body.
    requireHostHeader: false,
  });
  timeOutStalledBodies(server, requestArrivesMs);
  server.maxConnections = maxConnections;
  const { heapBytes, totalBytes } = processMemory();
  const defaultMaxBytes = Math.min(256 * 2 ** 20, heapBytes / 4, totalBytes / 8);
  const pipelining = new Pipelining(options.maxUnsentBytes ?? defaultMaxBytes, options.maxArrivingBytes ?? defaultMaxBytes);
  server.on('request', (request, response) => pipelining.add(response, () => handle(request, response)));
  server.on('checkExpectation', (request, response) =>
    pipelining.add(response, () => {
      request.resume();
      reject(response, noExpectation);
    }),
  );
  server.on('clientError', (error, socket) => refuseClient(error, socket, options));
  return server;
}

const clientErrors: Readonly<Record<string, readonly [status: string, code: string, text: string]>> = {
  ERR_HTTP_REQUEST_TIMEOUT: [
    '408 Request Timeout',
    'E_SLOW',
    'the request did not arrive in time. Send its headers and body without pausing.',
  ],
  HPE_HEADER_OVERFLOW: [
    '431 Request Header Fields Too Large',
    'E_TOO_LARGE',
    'the request headers are too large. Send fewer or shorter headers.',
  ],
};

/**
 * Responds to a malformed or timed-out request. Node provides no response object in that case, so this writes directly to the
 * socket.
 */
function refuseClient(
  error: NodeJS.ErrnoException & { readonly rawPacket?: Buffer },
  socket: Duplex,
  { answerOtherProtocol }: HttpListenerOptions,
): void {
  const answer = error.rawPacket && answerOtherProtocol?.(error.rawPacket);
  if (answer !== undefined) return refuseRequest(error, socket, answer);
  const [status, code, text] = clientErrors[error.code ?? ''] ?? [
    '400 Bad Request',
    'E_HTTP',
    'the request is not HTTP/1.1. Send HTTP/1.1, without a PROXY line before it, and with TLS only to an https URL.',
  ];
  const body = JSON.stringify({ code, message: `${code}: ${text}`, outcome: 'not-applied' });
  const head = `HTTP/1.1 ${status}\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(body)}`;
  refuseRequest(error, socket, `${head}\r\nConnection: close\r\n\r\n${body}`);
}
