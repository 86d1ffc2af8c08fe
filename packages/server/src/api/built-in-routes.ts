import type { IncomingMessage, ServerResponse } from 'node:http';
import { readJsonBody, sendBody, sendError, sendJson } from '../http/bodies.ts';
import { httpError } from '../http/http-error.ts';
import { clusterStatus } from '../observability/cluster-status.ts';
import type { ServiceContext } from '../service/service-definition.ts';
import { MemberRoutes } from './member-routes.ts';
import type { ServiceApiOptions } from './service-api.ts';

/** A route that every service has. */
interface BuiltInRoute {
  readonly level: 'open' | 'client' | 'privileged';
  /** `id` is the member id in the path, if there is one. */
  readonly serve: (response: ServerResponse, query: URLSearchParams, id: string) => void;
}

/** The routes of one path, by method. */
export type PathRoutes = ReadonlyMap<string, BuiltInRoute>;

type Serve = BuiltInRoute['serve'];

// The request timeout is this plus two election timeouts.
const baseTimeoutMs = 5000;
const maxMemberBytes = 16_384;
const metricsHeaders = { 'Content-Type': 'text/plain; version=0.0.4; charset=utf-8', 'Cache-Control': 'no-store' };

const badConsistency = httpError(
  400,
  'E_REQUEST_FORM',
  'the only query parameter is consistency. Set it to linearizable or serializable.',
);
const memberInQuery = httpError(400, 'E_REQUEST_FORM', 'learner and name are not query parameters. Send them in the body.');
const badMember = httpError(
  400,
  'E_REQUEST_FORM',
  'the body does not describe a member. Send an object with peerUrls (a list of URLs), and optionally name (up to 128 characters) and learner (true or false).',
);

/** Returns the built-in routes by path. `{id}` stands for a member's id. */
export function builtInRoutes(context: ServiceContext, options: ServiceApiOptions): ReadonlyMap<string, PathRoutes> {
  const { replica, host, flags, metrics, health } = context;
  const { version, probeQuery = new Uint8Array(0), page = [] } = options;
  const member = new MemberRoutes({ ...context, probeQuery, requestTimeoutMs: baseTimeoutMs + 2 * flags.electionTimeoutMs });
  const skipsQuorum = (query: URLSearchParams): boolean =>
    query.getAll('exclude').join(',').split(',').includes('linearizable_read');
  const status = (): object => ({
    ...clusterStatus(replica.status(), host.monotonicMs()),
    health: health(),
    ...options.status?.(),
  });
  const probes: readonly (readonly [method: string, path: string, level: BuiltInRoute['level'], serve: Serve])[] = [
    ['GET', '/livez', 'open', (response) => sendJson(response, 200, { live: true })],
    ['GET', '/livez/serializable_read', 'open', (response) => member.liveness(response)],
    ['GET', '/readyz', 'open', (response, query) => member.readiness(response, skipsQuorum(query))],
    ['GET', '/readyz/serializable_read', 'open', (response) => member.readiness(response, true)],
    ['GET', '/readyz/linearizable_read', 'open', (response) => member.readiness(response, false)],
    ['GET', '/health', 'open', (response, query) => member.health(response, query.get('serializable') === 'true')],
    ['GET', '/version', 'open', (response) => sendJson(response, 200, { service: replica.status().machine.service, version })],
    ['GET', '/metrics', 'open', (response) => sendBody(response, 200, metricsHeaders, metrics.render())],
  ];
  const ofMember: typeof probes = [
    ['GET', '/status.json', 'client', (response) => sendJson(response, 200, status())],
    ['GET', '/v1/members', 'client', (response) => member.listMembers(response)],
    ['POST', '/v1/members', 'privileged', (response, query) => addMember(member, response.req, response, query)],
    ['DELETE', '/v1/members/{id}', 'privileged', (response, _query, id) => member.removeMember(response, id)],
    ['POST', '/v1/members/{id}/promote', 'privileged', (response, _query, id) => member.promoteMember(response, id)],
    ['GET', '/v1/backup', 'privileged', (response, query) => backup(member, response, query)],
  ];
  const files = [...page].map(([path, send]) => ['GET', path, 'open', send] as const);
  const paths = new Map<string, Map<string, BuiltInRoute>>();
  for (const [method, path, level, serve] of [...probes, ...(options.monitoringOnly === true ? [] : ofMember), ...files]) {
    const routes = paths.get(path) ?? new Map<string, BuiltInRoute>();
    paths.set(path, routes.set(method, { level, serve }));
    if (method === 'GET') routes.set('HEAD', { level, serve });
  }
  return paths;
}

function backup(member: MemberRoutes, response: ServerResponse, query: URLSearchParams): void {
  const isValid = [...query].every(([name, value]) => name === 'consistency' && /^(?:linearizable|serializable)$/u.test(value));
  if (isValid) member.backup(response, query.get('consistency') === 'serializable');
  else sendError(response, badConsistency);
}

function addMember(member: MemberRoutes, request: IncomingMessage, response: ServerResponse, query: URLSearchParams): void {
  readJsonBody(request, response, maxMemberBytes, (body, error) => {
    if (error !== undefined) return sendError(response, error);
    if (query.has('learner') || query.has('name')) return sendError(response, memberInQuery);
    // Unknown fields are refused, because a misspelt `learner` would add a voter.
    const { peerUrls, name = '', learner = false, ...unknown } = (body ?? {}) as Readonly<Record<string, unknown>>;
    const isValid = isTextList(peerUrls) && typeof name === 'string' && name.length <= 128 && typeof learner === 'boolean';
    if (!isValid || Object.keys(unknown).length > 0) return sendError(response, badMember);
    return member.addMember(response, { peerUrls, name, learner });
  });
}

function isTextList(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((item) => typeof item === 'string');
}
