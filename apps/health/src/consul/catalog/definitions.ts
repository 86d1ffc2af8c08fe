// Reads the bodies of registrations. No error quotes a check's URL, headers or body, because they may hold secrets.
import { hostAndPort, serfHealth } from '../../machine/catalog/records.ts';
import type { CheckDefinition, CheckStatus, Probe, ServiceDefinition } from '../../machine/catalog/records.ts';
import { HttpError } from '../http-error.ts';
import { isZero, type Fields } from '../request/fields.ts';

// An import of node:http would also load Node's WebSocket client, which delays every start.
const { validateHeaderName, validateHeaderValue } = process.getBuiltinModule('node:http');

/** Names, ids and tags are repeated in each check of a service, so their size is limited. */
const limits = { name: 512, tags: 32 * 1024, checks: 128, headers: 128, taggedAddresses: 64 };
const minIntervalMs = 1000;
const minDeregisterAfterMs = 60_000;

const otherKinds = 'Args ScriptArgs Script DockerContainerID GRPC H2PING UDP OSService AliasNode AliasService'.split(' ');
const thresholdFields = ['SuccessBeforePassing', 'FailuresBeforeWarning', 'FailuresBeforeCritical'];
const checkOptions = 'TCPUseTLS Namespace Partition'.split(' ');
const serviceOptions = 'Kind Connect Proxy ProxyDestination SocketPath Ports Namespace Partition'.split(' ');
const checkFields = [
  ...otherKinds,
  ...checkOptions,
  ...thresholdFields,
  ...'Method Header Body TLSServerName TLSSkipVerify DisableRedirects'.split(' '),
  ...'CheckID Name Notes Timeout TTL HTTP TCP Interval Status DeregisterCriticalServiceAfter'.split(' '),
];

/** Reads the body of `agent/service/register`. Throws a 400 if it is invalid, or asks for something that is not supported. */
export function readService(fields: Fields): { service: ServiceDefinition; checks: CheckDefinition[] } {
  refuseFields(fields, serviceOptions, 'Leave it out.');
  const name = nameIn(fields, 'Name') ?? refuse('Missing service name');
  const id = nameIn(fields, 'ID') ?? name;
  const address = nameIn(fields, 'Address') ?? '';
  if (['0.0.0.0', '::', '[::]'].includes(address)) refuse('Invalid service address: use one that clients can dial, or none.');
  const tags = fields.texts('Tags') ?? [];
  if (JSON.stringify(tags).length > limits.tags) refuse(`Tags must have at most ${limits.tags} characters in all.`);
  const service = {
    id,
    name,
    tags,
    address,
    port: fields.integer('Port', 65_535) ?? 0,
    meta: readMeta(fields),
    weights: readWeights(fields.object('Weights')),
    enableTagOverride: fields.boolean('EnableTagOverride') ?? false,
    ...readTaggedAddresses(fields),
  };
  const given = checksIn(fields);
  if (given.length > limits.checks) refuse(`A registration may have at most ${limits.checks} checks.`);
  const checks = given.map((check, i) =>
    checkOf(check, {
      id: nameIn(check, 'CheckID') ?? `service:${id}${given.length > 1 ? `:${i + 1}` : ''}`,
      name: nameIn(check, 'Name') ?? `Service '${name}' check`,
      serviceId: id,
    }),
  );
  if (new Set(checks.map((check) => check.id)).size < checks.length) refuse('Invalid check: two checks have the same CheckID.');
  return { service, checks };
}

/** Reads the body of `agent/check/register`. Throws a 400 if it is invalid, or asks for something that is not supported. */
export function readCheck(fields: Fields): CheckDefinition {
  const name = nameIn(fields, 'Name') ?? refuse('Missing check name');
  const id = nameIn(fields, 'ID') ?? nameIn(fields, 'CheckID') ?? name;
  return checkOf(fields, { id, name, serviceId: nameIn(fields, 'ServiceID') ?? '' });
}

/** Returns the checks in the body of `agent/service/register`. Clients send an empty object for "no check". */
function checksIn(fields: Fields): Fields[] {
  return [fields.object('Check') ?? [], fields.objects('Checks') ?? []]
    .flat()
    .filter((check) => checkFields.some((field) => check.isSet(field)));
}

/** Returns the status with this name, or throws a 400. */
export function statusOf(text: string): CheckStatus {
  if (text === 'passing' || text === 'warning' || text === 'critical') return text;
  return refuse('Invalid check status: use passing, warning or critical.');
}

/** Throws a 400 for `serfHealth`, which only the cluster may change. */
export function refuseSerfHealth(checkId: string): void {
  if (checkId === serfHealth) refuse(`Invalid check: ${serfHealth} belongs to the cluster. Use another id.`);
}

function checkOf(fields: Fields, identity: Pick<CheckDefinition, 'id' | 'name' | 'serviceId'>): CheckDefinition {
  refuseFields(fields, otherKinds, 'Use a TTL, HTTP or TCP check.');
  refuseFields(fields, checkOptions, 'Leave it out.');
  refuseSerfHealth(identity.id);
  const deregisterAfterMs = identity.serviceId === '' ? 0 : (fields.durationMs('DeregisterCriticalServiceAfter') ?? 0);
  return {
    ...identity,
    notes: fields.text('Notes') ?? '',
    status: statusOf(fields.text('Status') || 'critical'),
    source: readSource(fields),
    deregisterAfterMs: deregisterAfterMs > 0 ? Math.max(deregisterAfterMs, minDeregisterAfterMs) : 0,
  };
}

function readSource(fields: Fields): CheckDefinition['source'] {
  const [ttlMs, url, tcp] = [fields.durationMs('TTL'), fields.text('HTTP'), fields.text('TCP')];
  const intervalMs = fields.durationMs('Interval');
  if ([ttlMs, url, tcp].filter(Boolean).length !== 1) refuse('Invalid check: give exactly one of TTL, HTTP and TCP.');
  if (ttlMs) refuseFields(fields, thresholdFields, 'It counts the probes of an HTTP or TCP check: leave it out of a TTL check.');
  if (ttlMs) return intervalMs ? refuse('Invalid check: Interval and TTL cannot both be specified') : { kind: 'ttl', ttlMs };
  if (!intervalMs) refuse('Invalid check: Interval must be > 0 for HTTP and TCP checks');
  const timeoutMs = fields.durationMs('Timeout') || 10_000;
  const times = { intervalMs: Math.max(intervalMs, minIntervalMs), timeoutMs, ...readThresholds(fields) };
  if (url) return readHttpProbe(fields, url, times);
  const address = hostAndPort(`tcp://${tcp?.replace(/^:/u, 'localhost:')}`);
  if (!address || address.port < 1 || address.port > 65_535 || !/^[\w.:%-]{1,253}$/u.test(address.host))
    refuse('Invalid check: TCP must be a host and a port, such as "localhost:5432".');
  return { kind: 'tcp', ...address, ...times };
}

function readThresholds(fields: Fields): Pick<Probe, 'thresholds'> {
  const [passing = 0, warning = 0, critical = 0] = thresholdFields.map((name) => fields.integer(name));
  if (warning > critical) refuse('Invalid check: FailuresBeforeWarning must not be higher than FailuresBeforeCritical.');
  return passing + critical > 0 ? { thresholds: { passing, warning: warning || critical, critical } } : {};
}

function readHttpProbe(fields: Fields, url: string, times: Pick<Probe, 'intervalMs' | 'timeoutMs'>): Probe {
  if (!/^https?:\/\//iu.test(url) || !URL.canParse(url)) refuse('Invalid check: HTTP must be an http or https URL.');
  const method = (fields.text('Method') || 'GET').toUpperCase();
  if (!/^[A-Z-]{1,32}$/u.test(method)) refuse('Invalid check: Method must be an HTTP method, such as "GET".');
  const lists = fields.entries('Header') ?? [];
  const headers = lists.flatMap(([name, values]) => [values ?? []].flat().map((value) => headerOf(name, value)));
  if (headers.length > limits.headers) refuse(`Invalid check: Header may have at most ${limits.headers} values.`);
  return {
    kind: 'http',
    url: new URL(url).href,
    method,
    headers,
    body: fields.text('Body') ?? '',
    tlsSkipVerify: fields.boolean('TLSSkipVerify') ?? false,
    tlsServerName: nameIn(fields, 'TLSServerName') ?? '',
    followRedirects: fields.boolean('DisableRedirects') !== true,
    ...times,
  };
}

function headerOf(name: string, value: unknown): [string, string] {
  const problem = 'Invalid check: Header must map valid header names to lists of strings without control characters.';
  if (typeof value !== 'string') refuse(problem);
  try {
    validateHeaderName(name);
    validateHeaderValue(name, value);
  } catch {
    refuse(problem);
  }
  return [name.toLowerCase(), value];
}

function readTaggedAddresses(fields: Fields): Pick<ServiceDefinition, 'taggedAddresses'> {
  const entries = (fields.entries('TaggedAddresses') ?? []).filter(([, value]) => !isZero(value));
  if (entries.length > limits.taggedAddresses || entries.some(([name]) => name.length > limits.name))
    refuse(`TaggedAddresses may have at most ${limits.taggedAddresses} names of up to ${limits.name} characters.`);
  const taggedAddresses = entries.map(([name, value]) => {
    const one = fields.nested(value, 'each value of TaggedAddresses');
    return [name, nameIn(one, 'Address') ?? '', one.integer('Port', 65_535) ?? 0] as const;
  });
  return entries.length > 0 ? { taggedAddresses: taggedAddresses.toSorted(([a], [b]) => (a < b ? -1 : 1)) } : {};
}

function readMeta(fields: Fields): [string, string][] {
  const entries = (fields.entries('Meta') ?? []).map(([key, value]): [string, unknown] => [key, value ?? '']);
  const isValid = (entry: [string, unknown]): entry is [string, string] =>
    /^[\w-]{1,128}$/u.test(entry[0]) && typeof entry[1] === 'string' && entry[1].length <= 512;
  if (entries.some(([key]) => key.startsWith('consul-')))
    refuse('Invalid Service Meta: keys that start with "consul-" are reserved.');
  if (entries.length <= 64 && entries.every(isValid)) return entries.toSorted(([a], [b]) => (a < b ? -1 : 1));
  return refuse(
    'Invalid Service Meta: use at most 64 keys of up to 128 letters, digits, - and _, and strings of up to 512 characters.',
  );
}

function readWeights(fields: Fields | undefined): ServiceDefinition['weights'] {
  if (!fields) return { passing: 1, warning: 1 };
  const passing = fields.integer('Passing', 65_535) || refuse('Invalid Weights: Passing must be greater than 0');
  return { passing, warning: fields.integer('Warning', 65_535) ?? 0 };
}

function nameIn(fields: Fields, field: string): string | undefined {
  const text = fields.text(field) || undefined;
  return text !== undefined && text.length > limits.name ? refuse(`${field} must have at most ${limits.name} characters.`) : text;
}

/** Throws a 400 that names the first of these fields that is set. */
export function refuseFields(fields: Fields, names: readonly string[], advice: string): void {
  const name = names.find((one) => fields.isSet(one));
  if (name !== undefined) refuse(`quorate-health does not support the field "${name}". ${advice}`);
}

function refuse(text: string): never {
  throw new HttpError(400, text);
}
