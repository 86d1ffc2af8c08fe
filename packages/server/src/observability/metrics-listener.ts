import type { IncomingMessage, RequestListener, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { closeServers } from '../http/http-listener.ts';
import { openListenerPorts } from '../http/listener-ports.ts';
import { httpRequestFilter } from '../http/http-request-filter.ts';
import type { HttpTarget } from '../http/http-request-filter.ts';
import type { ServiceListener, ServiceContext } from '../service/service-definition.ts';

// An import of node:http would also load Node's WebSocket client, which delays every start.
const { createServer } = process.getBuiltinModule('node:http');

// An allowlist, because this listener may be open to everyone: a route that a service adds later must not appear here.
const monitoringPath = /^\/(?:metrics|version|health|(?:livez|readyz)(?:\/[a-z_]+)?)\/?$/u;
const allowedMethods = 'GET, HEAD, OPTIONS';
const maxConnections = 1024;
// Pipelining is limited because Node starts all pipelined requests of a connection at once, and each probe costs the cluster a
// read.
const maxPipelined = 16;
// The keep-alive timeout exceeds the usual scrape interval and the idle timeout of common load balancers, both 60 s.
const timeouts = { headersTimeout: 10_000, requestTimeout: 10_000, keepAliveTimeout: 75_000, connectionsCheckingInterval: 1000 };

type Serve = NonNullable<ServiceListener['serveMonitoring']>;

/**
 * Opens `--listen-metrics-urls`, which serves only the health probes, `/version` and `/metrics`. The responses come from the
 * service's own listener, so that they are the same on both ports. Rejects if a port cannot be opened.
 */
export async function openMetricsListener(
  context: ServiceContext,
  listeners: readonly ServiceListener[],
  version: string,
): Promise<ServiceListener> {
  const { flags, host, logger } = context;
  const listenUrls = flags.listenMetricsUrls ?? [];
  const owner = listeners.find((one) => one.serveMonitoring !== undefined);
  const serve = owner?.serveMonitoring?.bind(owner) ?? defaultPages(context, version);
  const listener = monitoringOnly(
    httpRequestFilter({ listenUrls, hosts: flags.hostWhitelist, alwaysCheckHost: flags.alwaysCheckHost, origins: flags.cors }),
    serve,
  );
  const { urls, servers } = await openListenerPorts(listenUrls, {
    createServer: (): Server => Object.assign(createServer(timeouts, listener), { maxConnections }),
    tls: flags.clientTls,
    trouble: (text) => logger.warn(text),
  });
  if (urls.length > 0) logger.info('serving metrics', { urls: urls.join(',') });
  return { close: (deadlineMs) => closeServers(servers, host, deadlineMs) };
}

function monitoringOnly(
  filter: (request: IncomingMessage, response: ServerResponse) => HttpTarget,
  serve: Serve,
): RequestListener {
  const pending = new WeakMap<Socket, number>();
  return (request, response) => {
    const { socket } = request.resume();
    const count = (change: number): number => pending.set(socket, (pending.get(socket) ?? 0) + change).get(socket) ?? 0;
    if (count(1) > maxPipelined) return void socket.destroy();
    response.on('close', () => count(-1));
    const target = filter(request, response);
    if (target.only === 'host')
      return sendText(
        response,
        421,
        'E_HOST: the Host header does not name this member. Use an IP address, or add the name to --host-whitelist.',
      );
    if (!monitoringPath.test(target.path)) return sendText(response, 404, '404 page not found');
    if (request.method === 'GET' || request.method === 'HEAD') return serve(request, response, target);
    response.setHeader('Allow', allowedMethods);
    return target.only === 'preflight' ? void response.writeHead(204).end() : sendText(response, 405, 'Method Not Allowed');
  };
}

/** Serves the monitoring endpoints for a service whose listeners do not implement `serveMonitoring`. */
function defaultPages(context: ServiceContext, version: string): Serve {
  return (_request, response, { path }) => {
    const { healthy, reason } = context.health();
    const sendJson = (status: number, body: object): void =>
      void response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(body));
    switch (path.replace(/\/$/u, '')) {
      case '/metrics':
        return void response.setHeader('Content-Type', 'text/plain; version=0.0.4; charset=utf-8').end(context.metrics.render());
      case '/version':
        return sendJson(200, { version });
      case '/health':
        return sendJson(healthy ? 200 : 503, { health: String(healthy), reason });
      case '/livez':
        return sendText(response, 200, 'ok');
      case '/readyz':
        return healthy ? sendText(response, 200, 'ok') : sendText(response, 503, reason);
      default:
        return sendText(response, 404, '404 page not found');
    }
  };
}

function sendText(response: ServerResponse, status: number, line: string): void {
  response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8', 'X-Content-Type-Options': 'nosniff' });
  response.end(`${line}\n`);
}
