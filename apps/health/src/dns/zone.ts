import type { Answer } from 'dns-packet';
import { listedInstances } from '../machine/catalog/built-in-service.ts';
import { keyOf, type Catalog } from '../machine/catalog/catalog.ts';
import { addressOf, type ServiceRecord } from '../machine/catalog/records.ts';
import { addressFor, addressRecords, familyOf, fromHex, fromReverseName, hexOf, isDomainName } from './addresses.ts';

/** What the names below `consul` are answered from. */
export interface Zone {
  readonly catalog: Catalog;
  /** In lower case. */
  readonly datacenter: string;
}

/** An answer, followed by the additional records that belong to it. */
export type RecordGroup = readonly [Answer, ...Answer[]];

/** The records of a name, or the reason why there are none. An empty list means that the name has no records of this type. */
export type Lookup = readonly RecordGroup[] | 'unknown-name' | 'other-datacenter' | 'other-zone';

/** Something that a name stands for. */
interface Target {
  /** An IP address or a host name. */
  readonly address: string;
  readonly srv?: { readonly port: number; readonly weight: number; readonly node: string | undefined };
}

interface Search extends Zone {
  readonly name: string;
  readonly type: string;
  readonly limit: number;
  /** The names that the query has looked up so far, in lower case. */
  readonly visited: Set<string>;
}

/** Each host name in the zone costs a further lookup, so one query follows only this many. */
const maxAliases = 16;
const maxAddressesOfTarget = 3;

/** Returns the records of a name, in random order. It reads the instances of a service only until it has `limit` records. */
export function lookUp(zone: Zone, name: string, type: string, limit: number = Infinity): Lookup {
  if (/^consul$/iu.test(name)) {
    if (type === 'SOA') return [[startOfAuthority], ...serverRecords(zone, name)];
    return type === 'NS' ? serverRecords(zone, name) : [];
  }
  if (isBelowZone(name)) return resolve({ ...zone, name, type, limit, visited: new Set() });
  return ((type === 'PTR' || type === 'ANY') && pointerRecords(zone, name)) || 'other-zone';
}

/** The authority of answers without records. Its minimum of 0 keeps resolvers from caching them. */
export const startOfAuthority: Answer = {
  type: 'SOA',
  name: 'consul',
  ttl: 0,
  data: { mname: 'ns.consul', rname: 'hostmaster.consul', serial: 1, refresh: 3600, retry: 600, expire: 86_400, minimum: 0 },
};

function isBelowZone(name: string): boolean {
  return /\.consul$/iu.test(name);
}

function resolve(search: Search): Lookup {
  search.visited.add(search.name.toLowerCase());
  const labels = search.name.toLowerCase().split('.').slice(0, -1);
  const inDatacenter = labels.length > 2 ? targetsOf(search, labels.slice(0, -1)) : undefined;
  const targets = (labels.at(-1) === search.datacenter ? inDatacenter : undefined) ?? targetsOf(search, labels);
  if (targets) return recordsOf(search, targets);
  if (!inDatacenter) return 'unknown-name';
  // A name that spells out an address means the same in every datacenter.
  return labels.at(-2) === 'addr' ? recordsOf(search, inDatacenter) : 'other-datacenter';
}

function recordsOf(search: Search, targets: Iterable<Target>): Lookup {
  const { name, type, limit } = search;
  const groups: RecordGroup[] = [];
  const seen = new Set<string>();
  let alias: string | undefined;
  for (const target of targets) {
    const { address, srv } = target;
    const key = type === 'SRV' ? `${address} ${srv?.port} ${srv?.node}` : address;
    if (seen.has(key)) continue;
    seen.add(key);
    const [record] = addressRecords(name, address);
    if (!record && !isDomainName(address)) continue;
    if (type === 'SRV') groups.push(...srvRecords(search, target));
    else if (!record) alias ??= address;
    else if (type === 'ANY' || type === record.type) groups.push([record]);
    if (groups.length >= limit) break;
  }
  if (seen.size === 0) return 'unknown-name';
  // A CNAME record must be the only one of its name, so a host name is the answer only if no IP address is.
  if (groups.length > 0 || alias === undefined) return groups;
  return [[{ type: 'CNAME', name, ttl: 0, data: alias }], ...(type === 'CNAME' ? [] : follow({ ...search, name: alias }))];
}

/** Returns the records of a host name, if it is in the zone and the answer does not have them yet. */
function follow(search: Search): readonly RecordGroup[] {
  const { name, visited } = search;
  if (!isBelowZone(name) || visited.has(name.toLowerCase()) || visited.size > maxAliases) return [];
  const found = resolve(search);
  return typeof found === 'string' ? [] : found;
}

/** Resolves the labels before the datacenter. Returns undefined if they have none of the known forms. */
function targetsOf(search: Search, labels: readonly string[]): Iterable<Target> | undefined {
  const { catalog } = search;
  const kind = labels.at(-1);
  const rest = labels.slice(0, -1);
  // RFC 2782: `_NAME._TAG`, where the tag `tcp` stands for all instances. The label `service` is optional.
  const [, service, tag] = /^_([^.]+)\._([^.]+)(?:\.service)?$/u.exec(labels.join('.')) ?? [];
  if (service !== undefined) return instances(search, service, tag === 'tcp' ? '' : (tag ?? ''));
  if (kind === 'service') return instances(search, rest.at(-1) ?? '', rest.slice(0, -1).join('.'));
  if (kind === 'node')
    return catalog.nodes().flatMap((node) => (node.name.toLowerCase() === rest.join('.') ? [{ address: addressOf(node) }] : []));
  if (kind !== 'addr') return undefined;
  const address = fromHex(rest.join('.'));
  return address === undefined ? [] : [{ address }];
}

function* instances({ catalog, name, type }: Search, serviceName: string, tag: string): Generator<Target> {
  const hasTag = (service: ServiceRecord): boolean => tag === '' || service.tags.some((one) => one.toLowerCase() === tag);
  const statusesOf = (node: string, id: string): string[] => catalog.checksOf(node, id).map(({ status }) => status);
  const nodes = new Map(
    catalog.nodes().map((node) => [node.name, { address: addressOf(node), statuses: new Set(statusesOf(node.name, '')) }]),
  );
  for (const service of shuffled(listedInstances(catalog, serviceName).filter(hasTag))) {
    const node = nodes.get(service.node);
    const statuses = statusesOf(service.node, service.id);
    if (!node || node.statuses.has('critical') || statuses.includes('critical')) continue;
    const weight = service.weights[node.statuses.has('warning') || statuses.includes('warning') ? 'warning' : 'passing'];
    const address = addressFor(service, type);
    // An instance that advertises the name of its own service would be an alias of itself.
    const isAtNode = address === '' || address.toLowerCase() === name.toLowerCase();
    const srv = { port: service.port, weight, node: isAtNode ? service.node : undefined };
    yield { address: isAtNode ? node.address : address, srv };
  }
}

function srvRecords(search: Search, { address, srv }: Target): RecordGroup[] {
  if (!srv) return [];
  const { name, datacenter } = search;
  const { weight, port, node = '' } = srv;
  const recordFor = (target: string): Answer => ({ type: 'SRV', name, ttl: 0, data: { priority: 1, weight, port, target } });
  if (!familyOf(address))
    return [[recordFor(address), ...follow({ ...search, name: address, type: 'ANY', limit: maxAddressesOfTarget }).flat()]];
  const nodeName = `${node}.node.${datacenter}.consul`;
  const target = isDomainName(nodeName) ? nodeName : `${hexOf(address)}.addr.${datacenter}.consul`;
  return [[recordFor(target), ...addressRecords(target, address)]];
}

function serverRecords({ catalog, datacenter }: Zone, name: string): RecordGroup[] {
  return catalog.nodes().flatMap((node): RecordGroup[] => {
    const data = `${node.name}.node.${datacenter}.consul`;
    const isServer = catalog.isAlive(node.name) && node.clientUrls.some((url) => url.startsWith('dns:')) && isDomainName(data);
    return isServer ? [[{ type: 'NS', name, ttl: 0, data }, ...addressRecords(data, addressOf(node))]] : [];
  });
}

/** Answers the reverse lookup of an address with the first node that has it, or else with the first instance's service. */
function pointerRecords({ catalog, datacenter }: Zone, name: string): RecordGroup[] | undefined {
  const address = fromReverseName(name);
  const node = catalog.nodes().find((one) => addressOf(one) === address);
  const [service] = [...catalog.serviceTable.values()]
    .filter((one) => one.address === address)
    .toSorted((a, b) => (keyOf(a.node, a.id).toLowerCase() < keyOf(b.node, b.id).toLowerCase() ? -1 : 1));
  const data = node ? `${node.name}.node.${datacenter}.consul` : `${service?.name ?? ''}.service.${datacenter}.consul`;
  return isDomainName(data) ? [[{ type: 'PTR', name, ttl: 0, data }]] : undefined;
}

/** A Fisher-Yates shuffle that does only the steps that its caller consumes. It overwrites `items`. */
function* shuffled<T>(items: T[]): Generator<T> {
  for (let left = items.length; left > 0; left--) {
    const i = Math.floor(Math.random() * left);
    yield items[i] as T;
    items[i] = items[left - 1] as T;
  }
}
