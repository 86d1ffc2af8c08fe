import type { Server } from 'node:http';
import type { RequestListener, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { refuseRequest, timeOutStalledBodies } from '@quorate/server/internal';
import { statusPageFiles } from '@quorate/server/service';
import type { HttpRequest, HttpResponse, HttpTarget } from '@quorate/server/service';
import type { PageLogin } from '../api/auth/page-login.ts';
import type { Gateway } from './gateway/gateway.ts';
import type { CheckName, HealthChecks } from './health-checks.ts';
import { probeChecks, runProbe } from './probes.ts';

// An import of node:http would also load Node's WebSocket client, which delays every start.
const { createServer } = process.getBuiltinModule('node:http');

/** The statuses that Node would send itself. */
const refusals: Readonly<Record<string, string>> = {
  HPE_HEADER_OVERFLOW: '431 Request Header Fields Too Large',
  HPE_CHUNK_EXTENSIONS_OVERFLOW: '413 Payload Too Large',
  ERR_HTTP_REQUEST_TIMEOUT: '408 Request Timeout',
};

// The files are in bin/, because that folder is published as it is, even in the package `quorate`, which has no sources.
const files = statusPageFiles(new URL('../../bin/status-page/', import.meta.url), ['page.mjs', 'chart.mjs']);
const maxWaitingRequests = 256;

/** The handlers of the HTTP endpoints that are served on the same port as gRPC. */
export interface HttpPages {
  readonly gateway: Gateway;
  /** The text of `/version`. */
  readonly version: string;
  readonly health: HealthChecks;
  /** The text of `/metrics`. */
  readonly metrics: () => string;
  /** The text of `/status.json`. */
  readonly status: () => string;
  /** Authenticates requests for the status page and its data. */
  readonly logIn: PageLogin;
  /** Parses the request's URL, checks its Host header and sets the CORS headers. */
  readonly filter: (request: HttpRequest, response: HttpResponse) => HttpTarget;
}

// This exceeds the 60 s idle timeout of common load balancers. Otherwise one might send a request just as the server closes the
// connection.
const keepAliveTimeout = 75_000;

/** The time within which the headers of a request, and each `bodyProgressBytes` of its body, must arrive. */
export const requestTimeoutMs = 10_000;

/** Returns the gateway method in a URL path, such as `kv/put`, or undefined if the path does not belong to the gateway. */
export function gatewayName(path: string): string | undefined {
  return /^\/v3(?:beta)?\/(.*)$/u.exec(path)?.[1];
}

/**
 * Creates the HTTP/1.1 server for the gateway, metrics, probes and status page. It does not listen: the etcd server passes
 * sockets to it.
 */
export function createHttpServer(pages: HttpPages): Server {
  const responses = new WeakMap<Duplex, ServerResponse>();
  const server = createServer(
    { headersTimeout: requestTimeoutMs, requestTimeout: 0, keepAliveTimeout, connectionsCheckingInterval: 1000 },
    inOrder((request, response) => {
      responses.set(request.socket, response);
      servePages(pages, request, response, pages.filter(request, response));
    }),
  );
  timeOutStalledBodies(server, requestTimeoutMs);
  server.on('clientError', (error: NodeJS.ErrnoException, socket) => {
    // An answer must not interrupt a response that has begun.
    const response = responses.get(socket);
    if (response?.headersSent === true && !response.writableFinished) socket.destroy();
    else refuseRequest(error, socket, `HTTP/1.1 ${refusals[error.code ?? ''] ?? '400 Bad Request'}\r\nConnection: close\r\n\r\n`);
  });
  // Node enforces the timeouts only after the `listening` event, which this server would never emit by itself.
  server.emit('listening');
  return server;
}

/** Routes a request that has passed `httpRequestFilter` to the gateway or to a page. */
export function servePages(pages: HttpPages, request: HttpRequest, response: HttpResponse, target: HttpTarget): void {
  const { path, query, only } = target;
  if (only === 'host') return text(response, 421, unknownHost);
  const method = gatewayName(path);
  if (method !== undefined) return pages.gateway.serve(method, request, response);
  request.resume();
  if (only === 'preflight') return void response.writeHead(204, { Allow: allowed }).end();
  const page = pageOf(pages, path.length > 1 ? path.replace(/\/$/u, '') : path, new URLSearchParams(query));
  if (page === undefined) return text(response, 404, path.startsWith('/debug/') ? noDebugPages : '404 page not found\n');
  // For HEAD, Node omits the response body.
  if (request.method === 'GET' || request.method === 'HEAD') return page(response, request);
  response.setHeader('Allow', allowed);
  return text(response, 405, 'Method Not Allowed\n');
}

const allowed = 'GET, HEAD, OPTIONS';
const noDebugPages = 'there are no debug pages: see /metrics\n';
const unknownHost =
  'E_HOST: the Host header does not name this member. Use localhost, an IP address or an advertised name, or add the name to --host-whitelist.\n';

type Page = (response: HttpResponse, request: HttpRequest) => void;

interface NamedPage {
  /** True if the page requires a login while authentication is enabled. */
  readonly needsUser: boolean;
  readonly send: (pages: HttpPages, response: HttpResponse, query: URLSearchParams) => void;
}

/** The pages by URL path, except for the probes and the static files of the status page. */
export const namedPages: ReadonlyMap<string, NamedPage> = new Map<string, NamedPage>([
  ['/version', { needsUser: false, send: (pages, response) => json(response, 200, pages.version) }],
  ['/metrics', { needsUser: false, send: sendMetrics }],
  ['/health', { needsUser: false, send: sendHealth }],
  ['/status.json', { needsUser: true, send: sendStatus }],
]);

function pageOf(pages: HttpPages, path: string, query: URLSearchParams): Page | undefined {
  const checks = probeChecks(path, query);
  if (checks !== undefined) return (response) => probe(response, { pages, checks, verbose: query.has('verbose') });
  const named = namedPages.get(path);
  const send = named === undefined ? pageFile(path) : (response: HttpResponse): void => named.send(pages, response, query);
  if (send === undefined || named?.needsUser === false) return send;
  // The static files require a login too, so that the browser prompts for it once, before the page's script runs.
  return (response, request) => pages.logIn(request, response, () => send(response));
}

function sendStatus(pages: HttpPages, response: HttpResponse): void {
  // The report contains the members' addresses, so wildcard CORS must not expose it to every site that an operator visits.
  if (response.getHeader('Access-Control-Allow-Origin') === '*') response.removeHeader('Access-Control-Allow-Origin');
  json(response.setHeader('Cache-Control', 'no-store'), 200, pages.status());
}

function sendMetrics(pages: HttpPages, response: HttpResponse): void {
  response.setHeader('Content-Type', 'text/plain; version=0.0.4; charset=utf-8');
  response.end(pages.metrics());
}

function sendHealth(pages: HttpPages, response: HttpResponse, query: URLSearchParams): void {
  pages.health.overall(query, (healthy, reason) =>
    json(response, healthy ? 200 : 503, JSON.stringify({ health: String(healthy), reason })),
  );
}

interface Probe {
  readonly pages: HttpPages;
  readonly checks: readonly CheckName[];
  readonly verbose: boolean;
}

/** Responds to a probe. As in etcd, a failed probe always lists its checks, and a successful one only with `?verbose`. */
function probe(response: HttpResponse, { pages, checks, verbose }: Probe): void {
  runProbe(checks, pages.health, ({ ok, report }) => {
    if (ok) text(response, 200, `${verbose ? report : ''}ok\n`);
    else text(response, 503, report);
  });
}

function json(response: HttpResponse, status: number, body: string): void {
  response.writeHead(status, { 'Content-Type': 'application/json' });
  response.end(body);
}

function text(response: HttpResponse, status: number, body: string): void {
  response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8', 'X-Content-Type-Options': 'nosniff' });
  response.end(body);
}

/**
 * Serves pipelined HTTP/1.1 requests one at a time. Node would start all of them at once, without a limit, and would not notify
 * those queued behind a watch when the client disconnects.
 */
function inOrder(serve: RequestListener): RequestListener {
  const waiting = new WeakMap<Socket, { count: number }>();
  return (request, response) => {
    if (response.socket !== null) return serve(request, response);
    const { socket } = request;
    const queue = waiting.get(socket) ?? { count: 0 };
    waiting.set(socket, queue);
    if (++queue.count > maxWaitingRequests) return void socket.destroy();
    response.once('socket', () => {
      queue.count--;
      // Defer the request, because Node has not finished assigning the socket when it emits this event.
      queueMicrotask(() => (socket.destroyed ? undefined : serve(request, response)));
    });
  };
}

/** Returns the handler for a static file of the status page, or undefined if the path is not one. */
function pageFile(path: string): ((response: HttpResponse) => void) | undefined {
  return files.get(path);
}
