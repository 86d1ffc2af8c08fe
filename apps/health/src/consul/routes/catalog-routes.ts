import { builtInService, listedInstances, listedOn } from '../../machine/catalog/built-in-service.ts';
import type { Catalog } from '../../machine/catalog/catalog.ts';
import type { CheckRecord, NodeRecord, ServiceRecord } from '../../machine/catalog/records.ts';
import type { Call } from '../call.ts';
import { inListOrder } from '../catalog/in-list-order.ts';
import { restOf } from '../request/rest-of.ts';
import { catalogServiceView, checkView, jsonObject, nodeView, serviceView } from '../catalog/views.ts';
import { jsonList, type JsonList } from '../reads/read.ts';
import type { Route } from '../route.ts';

/** The routes that read the services, checks and nodes of the whole cluster. */
export const catalogRoutes: readonly Route[] = [
  { method: 'GET', path: '/v1/health/service/', serve: listHealth },
  {
    method: 'GET',
    path: '/v1/health/checks/',
    serve: (call) =>
      readService(call, [], (catalog, instances) =>
        checkList(
          catalog,
          instances.flatMap(({ service }) => catalog.checksOf(service.node, service.id)),
        ),
      ),
  },
  {
    method: 'GET',
    path: '/v1/health/node/',
    serve: (call) => readChecks(call, 'node name', (catalog) => catalog.checksOn(catalog.nodeName(call.rest))),
  },
  { method: 'GET', path: '/v1/health/state/', serve: listByStatus },
  {
    method: 'GET',
    path: '/v1/catalog/service/',
    serve: (call) =>
      readService(call, call.query.getAll('tag'), (_, instances) =>
        jsonList(instances, ({ node, service }) => JSON.stringify(catalogServiceView(node, service, call.running.datacenter))),
      ),
  },
  { method: 'GET', path: '/v1/catalog/services', serve: listNames },
  { method: 'GET', path: '/v1/catalog/nodes', serve: listNodes },
  { method: 'GET', path: '/v1/catalog/node/', serve: getNode },
  { method: 'GET', path: '/v1/catalog/node-services/', serve: getNodeServices },
];

interface Instance {
  readonly node: NodeRecord;
  readonly service: ServiceRecord;
}

/** Answers with a list that is made from the instances of the service in the path that have all these tags. */
function readService(
  call: Call,
  wanted: readonly string[],
  listOf: (catalog: Catalog, instances: readonly Instance[]) => JsonList,
): void {
  const name = restOf(call, 'service name');
  const tags = [...new Set(wanted.map((tag) => tag.toLowerCase()))];
  // The built-in instances have no index or events of their own. They change with the nodes and the nodes' checks.
  const isBuiltIn = name.toLowerCase() === builtInService;
  call.read(isBuiltIn ? { prefix: 'catalog/' } : { topic: `catalog/service/${name.toLowerCase()}` }, ({ catalog }) => {
    const instances = inListOrder(listedInstances(catalog, name)).flatMap((service) => {
      const node = catalog.node(service.node);
      return node && tags.every((tag) => service.tags.some((one) => one.toLowerCase() === tag)) ? [{ node, service }] : [];
    });
    const tables = isBuiltIn ? [catalog.nodeTable, catalog.checkTable, catalog.serviceTable] : [];
    return { index: Math.max(catalog.serviceIndex(name), ...tables.map(({ index }) => index)), list: listOf(catalog, instances) };
  });
}

function listHealth(call: Call): void {
  const needsPassing = call.query.isOn('passing');
  readService(call, call.query.getAll('tag'), (catalog, instances) => {
    const byNode = new Map(catalog.nodes().map(({ name }) => [name, catalog.checksOf(name, '')]));
    const rows = instances
      .map(({ node, service }) => ({
        node,
        service,
        checks: [byNode.get(node.name) ?? [], catalog.checksOf(node.name, service.id)],
      }))
      .filter(({ checks }) => !needsPassing || checks.every((some) => some.every(({ status }) => status === 'passing')));
    return jsonList(rows, ({ node, service, checks }) =>
      JSON.stringify({
        Node: nodeView(node, call.running.datacenter),
        Service: serviceView(service),
        Checks: checks.flatMap(inListOrder).map((check) => checkView(check, check.serviceId === '' ? undefined : service)),
      }),
    );
  });
}

function listByStatus(call: Call): void {
  const matches = ({ status }: CheckRecord): boolean => call.rest === 'any' || call.rest === status;
  readChecks(call, 'check state', (catalog) => catalog.nodes().flatMap(({ name }) => catalog.checksOn(name).filter(matches)));
}

function readChecks(call: Call, what: string, select: (catalog: Catalog) => readonly CheckRecord[]): void {
  restOf(call, what);
  call.read({ topic: 'catalog/checks' }, ({ catalog }) => ({
    index: catalog.checkTable.index,
    list: checkList(catalog, select(catalog)),
  }));
}

function checkList(catalog: Catalog, checks: readonly CheckRecord[]): JsonList {
  const rows = inListOrder(checks).map((check) => ({ check, service: catalog.service(check.node, check.serviceId) }));
  return jsonList(rows, ({ check, service }) => JSON.stringify(checkView(check, service)));
}

function listNames(call: Call): void {
  call.read({ prefix: 'catalog/service/' }, ({ catalog }) => {
    const byName = new Map<string, ServiceRecord[]>([[builtInService, []]]);
    for (const service of catalog.serviceTable.values())
      (byName.get(service.name) ?? byName.set(service.name, []).get(service.name))?.push(service);
    const entries = [...byName].toSorted(([a], [b]) => (a < b ? -1 : 1));
    const tagsOf = (services: ServiceRecord[]): string[] => [...new Set(services.flatMap(({ tags }) => tags))].toSorted();
    return { index: catalog.serviceTable.index, list: jsonObject(entries, tagsOf) };
  });
}

function listNodes(call: Call): void {
  call.read({ topic: 'catalog/nodes' }, ({ catalog }) => ({
    index: catalog.nodeTable.index,
    json: catalog.nodes().map((node) => nodeView(node, call.running.datacenter)),
  }));
}

function getNode(call: Call): void {
  readNode(call, null, (services) => Object.fromEntries(services.map((service) => [service.id, serviceView(service)])));
}

function getNodeServices(call: Call): void {
  readNode(call, { Node: null, Services: null }, (services) => services.map((service) => serviceView(service)));
}

/** Answers with the node in the path and a view of its instances, or with `unknown` if there is no such node. */
function readNode(call: Call, unknown: object | null, view: (services: readonly ServiceRecord[]) => object): void {
  const name = restOf(call, 'node name');
  call.read({ prefix: 'catalog/' }, ({ catalog }) => {
    const node = catalog.node(catalog.nodeName(name));
    return {
      index: Math.max(catalog.nodeTable.index, catalog.serviceTable.index),
      json: node
        ? { Node: nodeView(node, call.running.datacenter), Services: view(inListOrder(listedOn(catalog, node))) }
        : unknown,
    };
  });
}
