import type { IncomingMessage, ServerResponse } from 'node:http';
import { readJsonBody, sendBody, sendError, sendJson } from '../http/bodies.ts';
import { httpError } from '../http/http-error.ts';
import { clusterStatus } from '../observability/cluster-status.ts';
import type { ServiceContext } from '../service/service-definition.ts';
import { MemberRoutes } from './member-routes.ts';
import { routeTable, type FoundPath } from './route-table.ts';
import type { ServiceApiOptions } from './service-api.ts';
import { requestTimeoutOf } from '../service/request-timeout.ts';

/** A route that every service has. */
export interface BuiltInRoute {
  readonly method: string;
  readonly path: string;
  readonly level: 'open' | 'client' | 'privileged';
  /** `id` is the member id in the path, if there is one. */
  readonly serve: (response: ServerResponse, query: URLSearchParams, id: string) => void;
}

type Row = readonly [method: string, path: string, level: BuiltInRoute['level'], serve: BuiltInRoute['serve']];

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

/** Returns the handlers of the probes, `/version` and `/metrics` by path. They answer GET, and are open to all. */
export function probeRoutes(
  member: MemberRoutes,
  identify: () => { readonly service: string; readonly version: string },
  renderMetrics: () => string,
): ReadonlyMap<string, (response: ServerResponse, query: URLSearchParams) => void> {
  const skipsQuorum = (query: URLSearchParams): boolean =>
    query.getAll('exclude').join(',').split(',').includes('linearizable_read');
  return new Map([
    ['/livez', (response) => sendJson(response, 200, { live: true })],
    ['/livez/serializable_read', (response) => member.liveness(response)],
    ['/readyz', (response, query) => member.readiness(response, skipsQuorum(query))],
    ['/readyz/serializable_read', (response) => member.readiness(response, true)],
    ['/readyz/linearizable_read', (response) => member.readiness(response, false)],
    ['/health', (response, query) => member.health(response, query.get('serializable') === 'true')],
    ['/version', (response) => sendJson(response, 200, identify())],
    ['/metrics', (response) => sendBody(response, 200, metricsHeaders, renderMetrics())],
  ]);
}

/** Returns the table of the built-in routes. */
export function builtInRoutes(
  context: ServiceContext,
  options: ServiceApiOptions,
): (path: string) => FoundPath<BuiltInRoute> | undefined {
  const { replica, host, flags, metrics, health } = context;
  const { version, probeQuery = new Uint8Array(0), page = [] } = options;
  const member = new MemberRoutes({ ...context, probeQuery, requestTimeoutMs: requestTimeoutOf(flags) });
  const status = (): object => ({
    ...clusterStatus(replica.status(), host.monotonicMs()),
    health: health(),
    ...options.status?.(),
  });
  const identify = () => ({ service: replica.status().machine.service, version });
  const probes = probeRoutes(member, identify, () => metrics.render());
  const ofMember: readonly Row[] = [
    ['GET', '/status.json', 'client', (response) => sendJson(response, 200, status())],
    ['GET', '/v1/members', 'client', (response) => member.listMembers(response)],
    ['POST', '/v1/members', 'privileged', (response, query) => addMember(member, response.req, response, query)],
    ['DELETE', '/v1/members/{id}', 'privileged', (response, _query, id) => member.removeMember(response, id)],
    ['POST', '/v1/members/{id}/promote', 'privileged', (response, _query, id) => member.promoteMember(response, id)],
    ['POST', '/v1/protocol', 'privileged', (response) => changeProtocol(member, response)],
    ['GET', '/v1/backup', 'privileged', (response, query) => backup(member, response, query)],
  ];
  const open = ([path, serve]: readonly [string, BuiltInRoute['serve']]): Row => ['GET', path, 'open', serve];
  const rows = [...[...probes].map(open), ...(options.monitoringOnly === true ? [] : ofMember), ...[...page].map(open)];
  const find = routeTable(
    rows.flatMap(([verb, path, level, serve]) =>
      (verb === 'GET' ? [verb, 'HEAD'] : [verb]).map((method) => ({ method, path, level, serve })),
    ),
  );
  // Health checks are often configured with a trailing slash.
  const withSlash = new Map(rows.filter(([, path]) => path !== '/').map(([, path]) => [`${path}/`, path]));
  return (path) => find(withSlash.get(path) ?? path);
}

function backup(member: MemberRoutes, response: ServerResponse, query: URLSearchParams): void {
  const isValid = [...query].every(([name, value]) => name === 'consistency' && /^(?:linearizable|serializable)$/u.test(value));
  if (isValid) member.backup(response, query.get('consistency') === 'serializable');
  else sendError(response, badConsistency);
}

function changeProtocol(member: MemberRoutes, response: ServerResponse): void {
  readJsonBody(response.req, response, maxMemberBytes, (body, error) =>
    error === undefined ? member.changeProtocol(response, body) : sendError(response, error),
  );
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
