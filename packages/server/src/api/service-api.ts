import type { IncomingMessage, ServerResponse } from 'node:http';
import type { TLSSocket } from 'node:tls';
import { checkOptionNames } from '@quorate/interface';
import { isLoopback } from '@quorate/member/internal';
import { sendError } from '../http/bodies.ts';
import { httpError } from '../http/http-error.ts';
import {
  httpLimitNames,
  openHttpListener,
  wrongHost,
  type HttpLimits,
  type HttpListener,
  type HttpListenerOptions,
} from '../http/http-listener.ts';
import type { HttpResponse } from '../http/http-messages.ts';
import { isCrossSiteRequest, type HttpTarget } from '../http/http-request-filter.ts';
import type { ServiceContext } from '../service/service-definition.ts';
import { builtInRoutes, type BuiltInRoute } from './built-in-routes.ts';

/** The options of {@link openServiceApi}. */
export interface ServiceApiOptions extends HttpLimits, Pick<HttpListenerOptions, 'reject' | 'hasLogin'> {
  /** The `http` and `https` URLs to listen on, such as `flags.listenClientUrls`. */
  readonly listenUrls: readonly string[];
  /** The version that `/version` reports. */
  readonly version: string;
  /** Handles each request that is not for a built-in route, and checks its access. The path is still percent-encoded. */
  readonly serve: (request: IncomingMessage, response: ServerResponse, target: HttpTarget) => void;
  /**
   * Returns why a request for a built-in route is refused with 403, or undefined to allow it. `client`: `/status.json` and the list
   * of members. `privileged`: changes of members, and backups. The other routes are open to all. Default: `privileged` needs
   * loopback, a verified client certificate or `--insecure`.
   */
  readonly deny?: (level: 'client' | 'privileged', request: IncomingMessage) => string | undefined;
  /** If true, `/status.json`, `/v1/members` and `/v1/backup` are left to `serve`, as a service that runs on a node needs. Default false. */
  readonly monitoringOnly?: boolean;
  /** Returns the service's own fields of `/status.json`. Default: none. */
  readonly status?: () => object;
  /** The files of a status page, from `statusPageFiles`. Default: no page. */
  readonly page?: ReadonlyMap<string, (response: HttpResponse) => void>;
  /** A cheap query that the state machine accepts. The probes make it and ignore its reply. Default: no bytes. */
  readonly probeQuery?: Uint8Array;
  /** Called once when graceful shutdown begins. Answer long polls here; connections that stay busy are cut two seconds later. */
  readonly onClose?: () => void;
}

type PathRoutes = ReadonlyMap<string, BuiltInRoute>;

const allMethods = 'GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS';

const stopping = httpError(503, 'E_STOPPED', 'this member is shutting down. Use another member.');
const crossSite = httpError(
  403,
  'E_PERMISSION',
  "a page of another origin may not send this request. Add the page's origin to --cors.",
);
const noRoute = httpError(404, 'E_ROUTE', 'no route matches this path. Use /livez, /readyz, /health, /version or /metrics.');
const anonymous =
  'this operation is not open to anonymous clients on other machines. Start the member with --trusted-ca-file for client certificates, or with --insecure.';

/**
 * Opens the HTTP listener of a service. It serves `/livez`, `/readyz`, `/health`, `/version`, `/metrics`, `/status.json`,
 * `/v1/members`, `/v1/backup` and the status page, and passes all other requests to `serve`. It follows the member's flags for TLS,
 * `--cors` and `--host-whitelist`, and refuses cross-site POST requests. Rejects if a port cannot be opened.
 *
 * @example
 * ```ts
 * const openDoors = async (context) => [
 *   await openServiceApi(context, {
 *     listenUrls: context.flags.listenClientUrls,
 *     version: '1.0.0',
 *     serve: (_request, response) => response.end('hello'),
 *   }),
 * ];
 * ```
 */
export async function openServiceApi(context: ServiceContext, options: ServiceApiOptions): Promise<HttpListener> {
  checkOptionNames('openServiceApi', options, [
    'listenUrls',
    'version',
    'serve',
    'reject',
    'deny',
    'hasLogin',
    'monitoringOnly',
    'status',
    'page',
    'probeQuery',
    'onClose',
    ...httpLimitNames,
  ]);
  const { flags, host, logger } = context;
  const { deny = (level, request) => (level === 'client' || flags.insecure || isTrusted(request) ? undefined : anonymous) } =
    options;
  const { reject = sendError } = options;
  const find = builtInRoutes(context, options);
  let isStopping = false;

  const handle = (request: IncomingMessage, response: ServerResponse, target: HttpTarget, serve = options.serve): void => {
    const { routes, values } = find(target.path) ?? {};
    if (target.only === 'preflight') return preflight(request, response, routes);
    if (isCrossSiteRequest(request, response)) return reject(response, crossSite, target);
    const route = routes?.get(request.method ?? '');
    if (isStopping && route?.level !== 'open') return reject(response, stopping, target);
    // Pages of the allowed origins may read the service's own headers.
    if (response.hasHeader('Access-Control-Allow-Origin')) response.setHeader('Access-Control-Expose-Headers', '*');
    if (routes === undefined)
      return target.only === 'probe' ? reject(response, wrongHost, target) : serve(request, response, target);
    if (route === undefined) return refuseMethod(response, routes);
    const denial = route.level === 'open' ? undefined : deny(route.level, request);
    if (denial !== undefined) return sendError(response, httpError(403, 'E_PERMISSION', denial));
    return route.serve(response, new URLSearchParams(target.query), values?.[1] ?? '');
  };

  const access = {
    tls: flags.clientTls,
    hosts: flags.hostWhitelist,
    alwaysCheckHost: flags.alwaysCheckHost,
    hasLogin: options.hasLogin,
    origins: flags.cors,
  };
  const { listenUrls, maxConnections, requestArrivesMs, maxUnsentBytes, maxArrivingBytes } = options;
  const limits = { maxConnections, requestArrivesMs, maxUnsentBytes, maxArrivingBytes };
  const listener = await openHttpListener({ listenUrls, ...limits, ...access, host, logger, serve: handle, reject });
  return {
    urls: listener.urls,
    // The port for monitoring may be open to everyone, so nothing from there reaches the service's routes.
    serveMonitoring: (request, response, target) => handle(request, response, target, () => sendError(response, noRoute)),
    close(deadlineMs) {
      const isFirst = !isStopping;
      isStopping = true;
      if (isFirst) options.onClose?.();
      return listener.close(deadlineMs);
    },
  };
}

function isTrusted({ socket }: IncomingMessage): boolean {
  return (
    isLoopback({ host: socket.remoteAddress?.replace(/^::ffff:/u, '') ?? '' }) ||
    (socket as Partial<TLSSocket>).authorized === true
  );
}

/** The service's methods and headers are not known here, so an allowed origin may use any. */
function preflight({ headers }: IncomingMessage, response: ServerResponse, routes: PathRoutes | undefined): void {
  const methods = routes === undefined ? allMethods : methodsOf(routes);
  const wanted = headers['access-control-request-headers'];
  if (response.hasHeader('Access-Control-Allow-Origin')) {
    response.setHeader('Access-Control-Allow-Methods', methods);
    if (wanted !== undefined) response.setHeader('Access-Control-Allow-Headers', wanted);
  }
  response.writeHead(204, { Allow: methods }).end();
}

function refuseMethod(response: ServerResponse, routes: PathRoutes): void {
  const methods = methodsOf(routes);
  sendError(
    response.setHeader('Allow', methods),
    httpError(405, 'E_METHOD', `this path does not support this method. Use ${methods}.`),
  );
}

function methodsOf(routes: PathRoutes): string {
  return [...routes.keys(), 'OPTIONS'].join(', ');
}
