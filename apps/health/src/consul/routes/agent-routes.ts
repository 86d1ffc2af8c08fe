import type { CheckDefinition, CheckRecord, CheckStatus, ServiceRecord } from '../../machine/catalog/records.ts';
import type { RegistrationReply } from '../../machine/catalog/service-commands.ts';
import type { Call } from '../call.ts';
import { readCheck, readService, refuseSerfHealth, statusOf } from '../catalog/definitions.ts';
import { restOf } from '../request/rest-of.ts';
import { checkView, jsonObject, serviceView } from '../catalog/views.ts';
import { HttpError, stateIsFull } from '../http-error.ts';
import type { Route } from '../route.ts';
import { familyOf, isDomainName } from '../../dns/addresses.ts';

const maxOutputLength = 4096;
/** A response repeats an instance's tags in each of its checks, and builds all of them as one string. */
const maxChecksOfInstance = 1024;
const statusByVerb = { pass: 'passing', warn: 'warning', fail: 'critical' } as const;

/** The routes for the services and checks of this member's node. */
export const agentRoutes: readonly Route[] = [
  { method: 'PUT', path: '/v1/agent/service/register', serve: registerService },
  { method: 'PUT', path: '/v1/agent/service/deregister/', serve: (call) => deregister(call, 'deregisterService') },
  { method: 'PUT', path: '/v1/agent/check/register', serve: registerCheck },
  { method: 'PUT', path: '/v1/agent/check/deregister/', serve: (call) => deregister(call, 'deregisterCheck') },
  ...Object.entries(statusByVerb).map(([verb, status]): Route => {
    const serve = (call: Call): void => report(call, status, call.query.get('note') ?? '');
    return { method: 'PUT', path: `/v1/agent/check/${verb}/`, serve };
  }),
  { method: 'PUT', path: '/v1/agent/check/update/', serve: update },
  { method: 'GET', path: '/v1/agent/services', serve: listServices },
  { method: 'GET', path: '/v1/agent/service/', serve: getService },
  { method: 'GET', path: '/v1/agent/checks', serve: listChecks },
];

function registerService(call: Call): void {
  const { service, checks } = call.readFields(readService);
  requireAccess(call, checks);
  if (service.name.includes('.')) call.warnOnce('DNS ignores a service whose "Name" has a dot. Use a hyphen instead.');
  if (service.address !== '' && !familyOf(service.address) && !isDomainName(service.address))
    call.warnOnce('DNS ignores an instance whose "Address" is neither an IP address nor a host name.');
  const replaceChecks = call.query.isOn('replace-existing-checks');
  const node = call.member.self.name;
  if (!replaceChecks) refuseSurplusChecks(call, service.id, checks);
  const register = (): void =>
    call.submit({ op: 'registerService', node, service, checks, replaceChecks }, (reply) =>
      answerRegistration(call, reply, service.id),
    );
  if (service.taggedAddresses) call.withVersion(3, 'The field "TaggedAddresses"', register);
  else register();
}

function registerCheck(call: Call): void {
  const check = call.readFields(readCheck);
  requireAccess(call, [check]);
  if (check.serviceId !== '') refuseSurplusChecks(call, check.serviceId, [check]);
  call.submit({ op: 'registerCheck', node: call.member.self.name, check }, (reply) =>
    answerRegistration(call, reply, check.serviceId),
  );
}

function refuseSurplusChecks({ member }: Call, serviceId: string, checks: readonly CheckDefinition[]): void {
  const known = new Set(member.machine.state.catalog.checksOf(member.self.name, serviceId).map(({ id }) => id));
  const added = checks.filter(({ id }) => !known.has(id)).length;
  if (added > 0 && known.size + added > maxChecksOfInstance)
    throw new HttpError(400, `An instance may have at most ${maxChecksOfInstance} checks. Deregister some first.`);
}

/** A probe makes the member dial an address of the client's choice. */
function requireAccess(call: Call, checks: readonly CheckDefinition[]): void {
  if (checks.some(({ source }) => source.kind !== 'ttl')) call.require('privileged');
}

/** Answers with the outcome of a registration. */
export function answerRegistration(call: Call, reply: RegistrationReply, serviceId: string): void {
  if (reply === 'full') throw stateIsFull();
  if (reply === 'unknown-node') throw new HttpError(500, 'This member has not announced its node yet. Try again.');
  if (reply === 'unknown-service') throw new HttpError(500, `ServiceID "${serviceId}" does not exist on this node`);
  call.send();
}

function deregister(call: Call, op: 'deregisterService' | 'deregisterCheck'): void {
  const id = restOf(call, 'ID');
  if (op === 'deregisterCheck') refuseSerfHealth(id);
  call.submit({ op, node: call.member.self.name, id }, () => call.send(), true);
}

function update(call: Call): void {
  const [status = '', output = ''] = call.readFields((fields) => [fields.text('Status'), fields.text('Output')]);
  report(call, statusOf(status), output);
}

function report(call: Call, status: CheckStatus, text: string): void {
  const id = restOf(call, 'check ID');
  // A slice would keep the whole text in memory.
  const output = Buffer.from(text.slice(0, maxOutputLength)).toString();
  const isTaken = (): boolean =>
    call.running.agent.checks.report(id, { status, output }, (error) => call.proceed(error, () => call.send()));
  if (isTaken()) return;
  // A member that has just started may not have applied the registration yet.
  call.whenFresh(() => {
    if (!isTaken()) throw new HttpError(404, `Unknown check ID "${id}": this node has no TTL check with that ID.`);
  });
}

function listServices(call: Call): void {
  call.read(undefined, ({ catalog }) => {
    const services = catalog.servicesOn(call.member.self.name).map((service) => [service.id, service] as const);
    return { index: catalog.serviceTable.index, list: jsonObject(services, serviceView) };
  });
}

function getService(call: Call): void {
  const id = restOf(call, 'service ID');
  call.read(undefined, ({ catalog }) => {
    const service = catalog.service(call.member.self.name, id);
    const { index } = catalog.serviceTable;
    return service
      ? { index, json: serviceView(service) }
      : { index, status: 404, raw: Buffer.from(`unknown service ID: ${id}`) };
  });
}

/** A check of this node. Its newest output is known only here, since a result that keeps the status is not written. */
export function ownCheckView(call: Call, check: CheckRecord, service: ServiceRecord | undefined): object {
  const latest = call.running.agent.checks.latest(check.id);
  return checkView(check, service, latest?.status === check.status ? latest : check);
}

function listChecks(call: Call): void {
  call.read(undefined, ({ catalog }) => {
    const checks = catalog.checksOn(call.member.self.name).filter(({ source }) => source.kind !== 'serf');
    const entries = checks.map(
      (check) => [check.id, ownCheckView(call, check, catalog.service(check.node, check.serviceId))] as const,
    );
    return { index: catalog.checkTable.index, list: jsonObject(entries, (view) => view) };
  });
}
