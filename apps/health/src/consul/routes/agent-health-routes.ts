import type { Catalog } from '../../machine/catalog/catalog.ts';
import { isMaintenance, maintenanceId, type CheckRecord, type ServiceRecord } from '../../machine/catalog/records.ts';
import type { Call } from '../call.ts';
import { restOf } from '../request/rest-of.ts';
import { serviceView } from '../catalog/views.ts';
import { HttpError } from '../http-error.ts';
import { jsonList, type ReadResult } from '../reads/read.ts';
import type { Route } from '../route.ts';
import { ownCheckView } from './agent-routes.ts';

/** The routes that tell a load balancer the health of this node's instances, as the status of the response. */
export const agentHealthRoutes: readonly Route[] = [
  { method: 'GET', path: '/v1/agent/health/service/id/', serve: (call) => serve(call, 'ID') },
  { method: 'GET', path: '/v1/agent/health/service/name/', serve: (call) => serve(call, 'name') },
];

const httpStatusOf = { maintenance: 503, critical: 503, warning: 429, passing: 200 };
const worstFirst = ['maintenance', 'critical', 'warning'] as const;

function serve(call: Call, by: 'ID' | 'name'): void {
  restOf(call, `service ${by}`);
  // A load balancer must not drop all instances because the cluster is electing a leader.
  if (!call.query.isOn('consistent')) call.query.set('stale', '');
  call.read(undefined, ({ catalog }) => ({ index: catalog.checkTable.index, ...healthOf(call, catalog, by) }));
}

function healthOf(call: Call, catalog: Catalog, by: 'ID' | 'name'): Omit<ReadResult, 'index'> {
  const { member, rest, query, response } = call;
  const node = member.self.name;
  const format = query.get('format') || 'json';
  if (format !== 'json' && format !== 'text') throw new HttpError(400, 'Invalid format: use json or text.');
  const wantsText = format === 'text' || response.req.headers.accept?.startsWith('text/plain') === true;
  const services = by === 'ID' ? [catalog.service(node, rest) ?? []].flat() : catalog.instances(rest);
  // Consul counts all checks of the node. Releases never did, and an upgrade must not take instances out of a load balancer.
  const ofNode = catalog.check(node, maintenanceId('')) ?? [];
  const rows = services
    .filter((service) => service.node === node)
    .map((service) => ({ service, checks: [ofNode, catalog.checksOf(node, service.id)].flat() }));
  const [first] = rows;
  if (!first)
    return by === 'name' && !wantsText ? { status: 404, json: [] } : { status: 404, raw: Buffer.from(`unknown service ${by}`) };
  const worst = worstOf(rows.flatMap(({ checks }) => checks));
  const status = httpStatusOf[worst];
  if (wantsText) return { status, raw: Buffer.from(worst) };
  return by === 'ID'
    ? { status, json: rowView(call, first) }
    : { status, list: jsonList(rows, (row) => JSON.stringify(rowView(call, row))) };
}

function worstOf(checks: readonly CheckRecord[]): keyof typeof httpStatusOf {
  const statuses = new Set(checks.map((check) => (isMaintenance(check) ? 'maintenance' : check.status)));
  return worstFirst.find((status) => statuses.has(status)) ?? 'passing';
}

function rowView(
  call: Call,
  { service, checks }: { readonly service: ServiceRecord; readonly checks: readonly CheckRecord[] },
): object {
  const Checks = checks.map((check) => ownCheckView(call, check, check.serviceId === '' ? undefined : service));
  return { AggregatedStatus: worstOf(checks), Service: serviceView(service), Checks };
}
