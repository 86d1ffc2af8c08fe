import type { Sliced } from '../slices.ts';
import type { Step } from '../step.ts';
import { putCheck, putResult, putService, registered, removeCheck, removeService, revised } from './changes.ts';
import type { CheckDefinition, CheckRecord, CheckResult, Indexes, ServiceDefinition, ServiceRecord } from './records.ts';

/** The reply to a registration. */
export type RegistrationReply = 'ok' | 'unknown-node' | 'unknown-service' | 'full';

interface OnNode {
  readonly node: string;
  readonly id: string;
}

interface ServiceRegistration {
  readonly node: string;
  readonly service: ServiceDefinition;
  readonly checks: readonly CheckDefinition[];
  /** If true, the instance loses the checks that are not in `checks`. */
  readonly replaceChecks: boolean;
}

/** Creates or replaces an instance and its checks, all or none. */
export function* registerService(
  step: Step,
  { node, service, checks, replaceChecks }: ServiceRegistration,
): Sliced<RegistrationReply> {
  const { catalog, budget } = step.state;
  if (!catalog.node(node)) return 'unknown-node';
  const before = catalog.service(node, service.id);
  // A record keeps the fields that a registration lacks, so earlier tagged addresses must be cleared.
  const cleared = before?.taggedAddresses && { taggedAddresses: [] };
  const record = revised<Omit<ServiceRecord, keyof Indexes>>(step, before, { ...cleared, ...service, node });
  const added = checks.map((check) => registered(step, node, check));
  const ids = new Set(checks.map((check) => check.id));
  const dropped = replaceChecks ? catalog.checksOf(node, service.id).filter((check) => !ids.has(check.id)) : [];
  const removed = [before, ...dropped, ...checks.map((check) => catalog.check(node, check.id))].filter(
    (one) => one !== undefined,
  );
  // A new name also gets a record for its index.
  const hasNewName = !catalog.hasInstances(service.name) && !before;
  const records = 1 + added.length + Number(hasNewName) - removed.length;
  if (!budget.allows(records, bytesOf([record, ...added]) - bytesOf(removed))) return 'full';
  putService(step, record);
  for (const check of dropped) yield* removeCheck(step, check);
  for (const check of added) yield* putCheck(step, check);
  return 'ok';
}

/** Removes an instance with its checks. */
export function* deregisterService(step: Step, { node, id }: OnNode): Sliced {
  const service = step.state.catalog.service(node, id);
  if (service) yield* removeService(step, service);
}

/** Removes the instance of a check that has been critical for too long, unless the check has changed since `modifyIndex`. */
export function* reapService(step: Step, { node, id, modifyIndex }: OnNode & { readonly modifyIndex: number }): Sliced {
  const check = step.state.catalog.check(node, id);
  if (check?.modifyIndex === modifyIndex) yield* deregisterService(step, { node, id: check.serviceId });
}

/** Creates or replaces a check of a node or of one of its instances. */
export function* registerCheck(
  step: Step,
  { node, check }: { readonly node: string; readonly check: CheckDefinition },
): Sliced<RegistrationReply> {
  const { catalog } = step.state;
  if (!catalog.node(node)) return 'unknown-node';
  if (check.serviceId !== '' && !catalog.service(node, check.serviceId)) return 'unknown-service';
  const record = registered(step, node, check);
  if (!catalog.checkTable.fits(record)) return 'full';
  yield* putCheck(step, record);
  return 'ok';
}

/** Removes a check other than `serfHealth`. */
export function* deregisterCheck(step: Step, { node, id }: OnNode): Sliced {
  const check = step.state.catalog.check(node, id);
  if (check && check.source.kind !== 'serf') yield* removeCheck(step, check);
}

/** Records a change of a check's status, unless the check was registered again since `registration`. */
export function* setCheckStatus(step: Step, command: OnNode & CheckResult & { readonly registration: number }): Sliced {
  const check = step.state.catalog.check(command.node, command.id);
  if (check?.registration === command.registration) yield* putResult(step, check, command);
}

function bytesOf(records: readonly (ServiceRecord | CheckRecord)[]): number {
  return records.reduce((bytes, record) => bytes + JSON.stringify(record).length, 0);
}
