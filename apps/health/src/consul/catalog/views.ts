// The records of the catalog in the shapes of Consul's API.
import { isIP } from 'node:net';
import { addressOf, isMaintenance } from '../../machine/catalog/records.ts';
import type {
  CheckRecord,
  CheckResult,
  Indexes,
  NodeDefinition,
  NodeRecord,
  ServiceRecord,
} from '../../machine/catalog/records.ts';
import { jsonList, type JsonList } from '../reads/read.ts';

/** Returns a node's id in the form of a UUID. It is made of the ids of the cluster and the member, so it survives a restart. */
export function nodeIdOf({ clusterId, memberId }: Pick<NodeDefinition, 'clusterId' | 'memberId'>): string {
  // Consul's command line shows only the first digits, so the member's id comes first.
  const hex = (memberId.toString(16).padStart(12, '0') + clusterId).padEnd(32, '0');
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/u, '$1-$2-$3-$4-');
}

/** A node, as `catalog/nodes` lists it. */
export function nodeView(node: NodeRecord, datacenter: string): object {
  return { ...nodeFields(node, datacenter), Meta: {}, ...indexesOf(node) };
}

/** An instance, as `agent/services` and `health/service` list it. */
export function serviceView(service: ServiceRecord): object {
  return { Service: service.name, ...serviceFields(service), ...indexesOf(service) };
}

/** An instance together with its node, as `catalog/service` lists it. */
export function catalogServiceView(node: NodeRecord, service: ServiceRecord, datacenter: string): object {
  const fields = Object.entries({ Kind: '', Name: service.name, ...serviceFields(service) });
  const prefixed = Object.fromEntries(fields.map(([name, value]) => [`Service${name}`, value]));
  return { ...nodeFields(node, datacenter), NodeMeta: {}, ...prefixed, ...indexesOf(service) };
}

/** A check. Its `Definition` stays empty, because it may hold secrets. */
export function checkView(check: CheckRecord, service: ServiceRecord | undefined, result: CheckResult = check): object {
  return {
    Node: check.node,
    CheckID: check.id,
    Name: check.name,
    Status: result.status,
    Notes: check.notes,
    Output: isMaintenance(check) ? '' : result.output,
    ServiceID: check.serviceId,
    ServiceName: service?.name ?? '',
    ServiceTags: service?.tags ?? [],
    Type: check.source.kind === 'serf' ? '' : checkType(check),
    Definition: {},
    ...indexesOf(check),
  };
}

/** Returns the kind of a check as users know it. */
export function checkType(check: CheckRecord): string {
  return isMaintenance(check) ? 'maintenance' : check.source.kind;
}

/** Returns a JSON object whose values are converted only while they are sent. */
export function jsonObject<T>(entries: readonly (readonly [string, T])[], view: (value: T) => unknown): JsonList {
  return { ...jsonList(entries, ([name, value]) => `${JSON.stringify(name)}:${JSON.stringify(view(value))}`), isObject: true };
}

function nodeFields(node: NodeRecord, datacenter: string): object {
  const address = addressOf(node);
  const tagged = Object.fromEntries(['lan', 'wan', ...familyTags(address)].map((name) => [name, address]));
  return { ID: nodeIdOf(node), Node: node.name, Address: address, Datacenter: datacenter, TaggedAddresses: tagged };
}

function serviceFields(service: ServiceRecord): object {
  const implied = familyTags(service.address).map((name) => [name, service.address, service.port] as const);
  const tagged = [...implied, ...(service.taggedAddresses ?? [])].map(
    ([name, Address, Port]) => [name, { Address, Port }] as const,
  );
  return {
    ID: service.id,
    Tags: service.tags,
    Address: service.address,
    ...(tagged.length > 0 && { TaggedAddresses: Object.fromEntries(tagged) }),
    Port: service.port,
    Meta: Object.fromEntries(service.meta),
    Weights: { Passing: service.weights.passing, Warning: service.weights.warning },
    EnableTagOverride: service.enableTagOverride,
  };
}

/** The tags under which Consul repeats an IP address, unless the registration gives them other addresses. */
function familyTags(address: string): string[] {
  const family = isIP(address.replace(/^::ffff:(?=\d+\.)/iu, ''));
  return family === 0 ? [] : [`lan_ipv${family}`, `wan_ipv${family}`];
}

function indexesOf({ createIndex, modifyIndex }: Indexes): object {
  return { CreateIndex: createIndex, ModifyIndex: modifyIndex };
}
