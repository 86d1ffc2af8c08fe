import { isIP } from 'node:net';
import { hostname } from 'node:os';
import type { TLSSocket } from 'node:tls';
import { checkOptionNames } from '@quorate/interface';
import type { HttpRequest, HttpResponse } from './http-messages.ts';
import { isLoopback } from '@quorate/member/internal';

/** Which host names and origins an HTTP listener accepts. */
export interface HttpRequestFilterOptions {
  /** The URLs at which the service listens. */
  readonly listenUrls: readonly string[];
  /** Additional host names that requests may use; `*` allows any. Default none. */
  readonly hosts?: readonly string[];
  /** If true, other host names are refused also with TLS or a login, and at `/health`. Default false. */
  readonly alwaysCheckHost?: boolean | undefined;
  /** Returns true while the service refuses anonymous callers. A listener beyond loopback then accepts any host name. Default: never. */
  readonly hasLogin?: (() => boolean) | undefined;
  /** Origins of web pages that may send requests (CORS), such as `https://app.example`; `*` allows any. Default none. */
  readonly origins?: readonly string[];
}

/** The parsed target of an HTTP request. */
export interface HttpTarget {
  readonly path: string;
  /** The query string, without the question mark. */
  readonly query: string;
  /**
   * Set if the request must not reach the service's routes. `preflight`: it is an OPTIONS request, which asks what is allowed.
   * `host`: it names a host that is not allowed, and must be rejected. `probe`: it names such a host, but may get a probe's answer.
   */
  readonly only?: 'preflight' | 'host' | 'probe';
}

const absoluteForm = /^https?:\/\/([^/?#]*)(.*)$/iu;
// Load balancers probe under names of their own, and a probe reveals no data.
const probePath = /^\/(?:health|(?:livez|readyz)(?:\/[a-z_]+)?)\/?$/u;
// The longest time for which browsers cache a preflight response.
const preflightSeconds = 7200;

/**
 * Creates the filter that runs before a service's routes. It parses the request target in every form that proxies send (RFC 9112
 * §3.2), flags requests that arrive under a foreign host name (DNS rebinding), and sets the CORS headers.
 */
export function httpRequestFilter(
  options: HttpRequestFilterOptions,
): (request: HttpRequest, response: HttpResponse) => HttpTarget {
  checkOptionNames('httpRequestFilter', options, ['listenUrls', 'hosts', 'alwaysCheckHost', 'hasLogin', 'origins']);
  const { listenUrls, alwaysCheckHost = false, hasLogin, origins = [] } = options;
  const own = [hostname(), ...listenUrls.map((url) => new URL(url).hostname)];
  const hosts = new Set([...(options.hosts ?? []).map(hostNameOf), ...own].map(plainName));
  const isAlwaysChecked = alwaysCheckHost || listenUrls.every((url) => isLoopback({ host: plainName(new URL(url).hostname) }));
  // A page has neither a certificate for its own name at this listener, nor a password. The address alone proves nothing,
  // because a container listens on all addresses even if its port is published on loopback.
  const acceptsAnyHost = ({ socket }: HttpRequest): boolean =>
    hosts.has('*') || (!isAlwaysChecked && ((socket as Partial<TLSSocket>).encrypted === true || hasLogin?.() === true));
  const isProbe = ({ method }: HttpRequest, path: string): boolean =>
    (method === 'GET' || method === 'HEAD') && probePath.test(path) && !(alwaysCheckHost && path.startsWith('/health'));
  return (request, response) => {
    const target = request.url ?? '/';
    const [, authority, rest = target] = absoluteForm.exec(target) ?? [];
    const mark = rest.indexOf('?');
    const path = mark < 0 ? rest : rest.slice(0, mark);
    const parsed = { path: path === '' ? '/' : path, query: mark < 0 ? '' : rest.slice(mark + 1) };
    const host = plainName((authority ?? request.headers.host ?? '').replace(/:\d*$/u, ''));
    if (!hosts.has(host) && isForeign(host) && !acceptsAnyHost(request))
      return { ...parsed, only: isProbe(request, path) ? 'probe' : 'host' };
    allowOrigin(origins, request.headers.origin, response);
    return request.method === 'OPTIONS' ? { ...parsed, only: 'preflight' } : parsed;
  };
}

/**
 * Detects cross-site request forgery: a browser sends a POST from any page without a CORS preflight, and attaches its stored login.
 * Call it after {@link httpRequestFilter}, so that the allowed origins pass.
 */
export function isCrossSiteRequest({ method, headers }: HttpRequest, response: HttpResponse): boolean {
  if (method !== 'POST' || response.getHeader('Access-Control-Allow-Origin') !== undefined) return false;
  const { origin, host, 'sec-fetch-site': site } = headers;
  return site === undefined ? origin !== undefined && !origin.endsWith(`://${host}`) : site !== 'same-origin';
}

/**
 * Returns true if a public web site could own this host name, which then contains a dot. A site cannot rebind IP addresses or
 * `localhost`, and the public DNS has no names under `.internal` (Docker), `.local` (mDNS, Kubernetes) or `.svc` (Kubernetes).
 */
function isForeign(host: string): boolean {
  return host.includes('.') && !/\.(?:localhost|internal|local|svc)$/u.test(host) && isIP(host) === 0;
}

/** Strips the scheme and the port, with which an entry of the list would never match. */
function hostNameOf(entry: string): string {
  return entry.replaceAll(/^https?:\/\/|(?::\d+)?\/?$/giu, '');
}

function plainName(host: string): string {
  return host.toLowerCase().replace(/^\[|\]$|\.$/gu, '');
}

function allowOrigin(origins: readonly string[], origin: string | undefined, response: HttpResponse): void {
  const any = origins.includes('*');
  if (origins.length > 0 && !any) response.setHeader('Vary', 'Origin');
  if (!any && (origin === undefined || !origins.includes(origin))) return;
  response.setHeader('Access-Control-Allow-Origin', any ? '*' : (origin ?? ''));
  response.setHeader('Access-Control-Allow-Methods', 'GET, HEAD, POST, DELETE, OPTIONS');
  response.setHeader('Access-Control-Allow-Headers', 'accept, content-type, authorization');
  response.setHeader('Access-Control-Max-Age', preflightSeconds);
}
