import type { Route } from '../route.ts';
import { record } from '../schemas.ts';

const reason = { type: 'string', description: 'why the check failed, or empty if it passed' } as const;
const readySchema = record({ ready: { type: 'boolean' }, reason });
const healthSchema = record({ health: { type: 'string', enum: ['true', 'false'] }, reason });
const liveSchema = record({ live: { type: 'boolean' } });

/** The routes for health checks, metrics, the version and the OpenAPI description. */
export const healthRoutes: readonly Route[] = [
  probe('/livez', 'getLiveness', {
    summary: 'Liveness probe: succeeds as long as the process responds.',
    responses: { 200: { description: 'the member is running', schema: liveSchema } },
  }),
  probe('/livez/serializable_read', 'getLivenessRead', {
    summary: 'Checks that this member can read its local state. The path is the same as in etcd.',
    responses: {
      200: { description: 'the member can read', schema: liveSchema },
      503: { description: 'the member cannot read', schema: liveSchema },
    },
  }),
  probe('/readyz', 'getReadiness', {
    summary: 'Readiness probe: checks with a linearizable read that this member can serve requests.',
    query: {
      exclude: {
        type: 'string',
        description: 'linearizable_read skips the quorum check, so that a member without a leader counts as ready',
      },
    },
    responses: {
      200: { description: 'ready', schema: readySchema },
      503: { description: 'not ready, and why', schema: readySchema },
    },
  }),
  readinessCheck('serializable_read', 'getSerializableReadiness'),
  readinessCheck('linearizable_read', 'getLinearizableReadiness'),
  probe('/commands/ruok', 'areYouOk', {
    summary: 'The liveness probe of ZooKeeper’s AdminServer: succeeds as long as the process responds.',
    responses: {
      200: {
        description: 'the member is running',
        schema: record({ command: { type: 'string', const: 'ruok' }, error: { type: 'null' } }),
      },
    },
    serve: (_api, call) => call.json(200, { command: 'ruok', error: null }),
  }),
  probe('/health', 'getHealth', {
    summary: 'Checks that this member knows a leader, has caught up and serves clients. It does not contact other members.',
    responses: {
      200: { description: 'healthy', schema: healthSchema },
      503: { description: 'not healthy, and why', schema: healthSchema },
    },
    query: { serializable: { type: 'string', description: 'if true, only a local read is checked, which needs no leader' } },
  }),
  probe('/version', 'getVersion', {
    summary: 'Returns the name and version of the service.',
    responses: {
      200: { description: 'name and version', schema: record({ service: { type: 'string' }, version: { type: 'string' } }) },
    },
  }),
  probe('/metrics', 'getMetrics', {
    summary: 'Metrics in the text format of Prometheus.',
    responses: { 200: { description: 'one line per series', type: 'text/plain; version=0.0.4; charset=utf-8' } },
  }),
  probe('/openapi.json', 'getOpenApi', {
    summary: 'Returns this OpenAPI description.',
    responses: { 200: { description: 'OpenAPI 3.1', schema: { type: 'object' } } },
    serve: (api, call) => call.send(200, 'application/json', api.options.openApi),
  }),
];

/** Describes a route that is open to all. Unless it has a `serve` of its own, the probe that all services share answers it. */
function probe(path: string, id: string, rest: Pick<Route, 'summary' | 'responses'> & Partial<Route>): Route {
  const serve: Route['serve'] = (api, { response, values }) =>
    api.probes.get(path)?.(response, new URLSearchParams(values as Record<string, string>));
  return { method: 'GET', path, forProbes: true, id, access: 'open', serve, ...rest };
}

type Check = 'serializable_read' | 'linearizable_read';

/** Creates the route for a single readiness check, like etcd's `/readyz/CHECK`. */
function readinessCheck(check: Check, id: string): Route {
  return probe(`/readyz/${check}`, id, {
    summary: `Runs only the readiness check ${check}.`,
    responses: {
      200: { description: 'passed', schema: readySchema },
      503: { description: 'failed, and why', schema: readySchema },
    },
  });
}
