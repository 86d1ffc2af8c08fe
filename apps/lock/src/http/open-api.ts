import type { Access } from '../access/policy.ts';
import { backupRoute } from './routes/backup-route.ts';
import { clusterRoutes, memberSchema } from './routes/cluster-routes.ts';
import { errorSchema } from './api-error.ts';
import { electionRoutes } from './routes/election-routes.ts';
import type { JsonSchema } from './json-schema.ts';
import { lockRoutes } from './routes/lock-routes.ts';
import { healthRoutes } from './routes/health-routes.ts';
import { nodeLockRoutes } from './routes/node-lock-routes.ts';
import { contenderSchema, nodeLockSchema } from './routes/node-lock-view.ts';
import { znodeRoutes, statSchema } from './routes/znode-routes.ts';
import { responsesOf, pathSchemas, type Route, type RouteResponse } from './route.ts';
import { grantSchema, holderSchema, leaderSchema, lockSchema, sessionSchema, waiterSchema, waitingSchema } from './schemas.ts';
import { sessionRoutes } from './routes/session-routes.ts';
import { statusRoutes } from './routes/status-routes.ts';

/** All routes of the API. */
export const lockApiRoutes: readonly Route[] = [
  ...sessionRoutes,
  ...lockRoutes,
  ...nodeLockRoutes,
  ...znodeRoutes,
  ...electionRoutes,
  ...clusterRoutes,
  ...healthRoutes,
  backupRoute,
  ...statusRoutes,
];

/** The schemas that the OpenAPI description defines once, under `components`, and refers to by name. */
const named: ReadonlyMap<unknown, string> = new Map<unknown, string>([
  [errorSchema, 'Error'],
  [grantSchema, 'Grant'],
  [waitingSchema, 'Waiting'],
  [holderSchema, 'Holder'],
  [waiterSchema, 'Waiter'],
  [lockSchema, 'Lock'],
  [contenderSchema, 'Contender'],
  [nodeLockSchema, 'NodeLock'],
  [statSchema, 'Stat'],
  [sessionSchema, 'Session'],
  [leaderSchema, 'Leader'],
  [memberSchema, 'Member'],
]);

const securitySchemes = {
  basic: { type: 'http', scheme: 'basic', description: 'A user of --sasl-users-file, or that of --super-digest; in UTF-8.' },
};

const accessTexts: Readonly<Record<Access, string>> = {
  open: 'Needs no login.',
  client: 'With --require-sasl, needs a login.',
  session: 'With authentication on, needs the login that opened the session, or that of --super-digest.',
  reconfig: 'With authentication on, needs the permission to write /zookeeper/config, which at first only --super-digest has.',
  administrator: 'With authentication on, needs the login of --super-digest.',
};

/** The OpenAPI 3.1 description of the API, generated from its table of routes. */
export function openApiText(version: string): string {
  const paths: Record<string, Record<string, object>> = {};
  for (const route of lockApiRoutes) (paths[route.path] ??= {})[route.method.toLowerCase()] = operation(route);
  const schemas = Object.fromEntries([...named].map(([schema, name]) => [name, { ...(schema as JsonSchema) }]));
  const info = {
    title: 'Quorate lock service',
    version,
    description: 'Sessions, fair locks, semaphores and elections with fencing tokens. Any member answers.',
    license: { name: 'Apache-2.0', identifier: 'Apache-2.0' },
  };
  return JSON.stringify({ openapi: '3.1.0', info, paths, components: { schemas, securitySchemes } }, (_key, value: unknown) => {
    const name = named.get(value);
    return name === undefined ? value : { $ref: `#/components/schemas/${name}` };
  });
}

function operation(route: Route): object {
  const { id, access, summary, path, query = {}, queryRequired = [], body } = route;
  const inPath = [...path.matchAll(/\{(\w+)\}/gu)].map(([, name = '']) => ({
    name,
    in: 'path',
    required: true,
    schema: pathSchemas[name],
  }));
  const inQuery = Object.entries(query).map(([name, schema]) => ({
    name,
    in: 'query',
    required: queryRequired.includes(name),
    schema,
  }));
  const request =
    body === undefined ? {} : { requestBody: { required: true, content: { 'application/json': { schema: body } } } };
  const responses = Object.fromEntries(
    Object.entries(responsesOf(route)).map(([status, answer]) => [status, response(Number(status), answer)]),
  );
  // The empty requirement makes the login optional, because members may run without authentication.
  const security = access === 'open' ? [] : [{}, { basic: [] }];
  return {
    operationId: id,
    summary,
    description: accessTexts[access],
    security,
    parameters: [...inPath, ...inQuery],
    ...request,
    responses,
  };
}

function response(status: number, { description, schema, type = 'application/json' }: RouteResponse): object {
  const described = schema ?? (status >= 400 ? errorSchema : { type: 'string' as const });
  return { description, content: { [type]: { schema: described } } };
}
