// The writes to the catalog's tables. Each keeps the indexes of blocking queries, emits its events, and ends dependent sessions.
import type { Sliced } from '../slices.ts';
import type { Step } from '../step.ts';
import { endSessionsOf } from '../sessions/end-sessions.ts';
import { keyOf } from './catalog.ts';
import type { CheckDefinition, CheckRecord, CheckResult, Indexes, ServiceRecord } from './records.ts';

/** Returns the record that stores `fields`. It is `before` itself if that has the same fields. */
export function revised<F extends object>(step: Step, before: (F & Indexes) | undefined, fields: F): F & Indexes {
  const { ordinal } = step.stamp;
  if (before && JSON.stringify({ ...before, ...fields }) === JSON.stringify(before)) return before;
  return { ...before, ...fields, createIndex: before?.createIndex ?? ordinal, modifyIndex: ordinal };
}

/** Records that the answers for this service have changed. */
function touchService({ state: { catalog }, stamp, emit }: Step, serviceName: string): void {
  const name = serviceName.toLowerCase();
  if (!catalog.hasInstances(name)) {
    catalog.indexTable.delete(name);
    catalog.indexTable.index = stamp.ordinal;
  } else if (catalog.indexTable.get(name)?.index === stamp.ordinal) return;
  else catalog.indexTable.set({ name, index: stamp.ordinal });
  emit({ kind: 'service-changed', service: name });
}

/** Records that the answers for all services of this node have changed. */
export function* touchServicesOn(step: Step, node: string): Sliced {
  for (const service of yield* step.state.catalog.servicesByNode.inSlices(node)) {
    touchService(step, service.name);
    yield 1;
  }
}

/** Stores an instance, unless it is unchanged. */
export function putService(step: Step, service: ServiceRecord): void {
  const { catalog } = step.state;
  const before = catalog.service(service.node, service.id);
  if (service === before) return;
  catalog.serviceTable.set(service);
  catalog.serviceTable.index = step.stamp.ordinal;
  touchService(step, service.name);
  if (before) touchService(step, before.name);
  // The lists of checks show the name and the tags of their service.
  for (const { node, id } of catalog.checksOf(service.node, service.id)) {
    catalog.checkTable.index = step.stamp.ordinal;
    step.emit({ kind: 'check-changed', node, id });
  }
}

/** Removes an instance with its checks. */
export function* removeService(step: Step, service: ServiceRecord): Sliced {
  const { catalog } = step.state;
  for (const check of catalog.checksOf(service.node, service.id)) yield* removeCheck(step, check);
  catalog.serviceTable.delete(keyOf(service.node, service.id));
  catalog.serviceTable.index = step.stamp.ordinal;
  touchService(step, service.name);
  yield 1;
}

/** Returns the record that registers a check. A check that exists keeps its status. */
export function registered(step: Step, node: string, definition: CheckDefinition): CheckRecord {
  const before = step.state.catalog.check(node, definition.id);
  const fields = { ...definition, node, status: before?.status ?? definition.status, output: before?.output ?? '' };
  const record = revised(step, before, fields);
  // An unchanged probe keeps its schedule, but each registration starts a TTL again.
  return before === record && definition.source.kind !== 'ttl' ? before : { ...record, registration: step.stamp.ordinal };
}

/** Stores a check, unless it is unchanged. */
export function* putCheck(step: Step, check: CheckRecord): Sliced {
  const { catalog } = step.state;
  const before = catalog.check(check.node, check.id);
  if (check === before) return;
  catalog.checkTable.set(check);
  step.emit({ kind: 'check-changed', node: check.node, id: check.id });
  if (check.modifyIndex !== step.stamp.ordinal) return;
  yield* touchOwner(step, check);
  if (before && before.serviceId !== check.serviceId) yield* touchOwner(step, before);
  if (before && check.status === 'critical') yield* endSessionsOf(step, check.node, check.id);
}

/** Changes the status of a check. That is never refused: if the state is full, only the output is dropped. */
export function* putResult(step: Step, before: CheckRecord, { status, output }: CheckResult): Sliced {
  if (before.status === status) return;
  const check = { ...before, status, output, modifyIndex: step.stamp.ordinal };
  yield* putCheck(
    step,
    before.source.kind === 'serf' || step.state.catalog.checkTable.fits(check) ? check : { ...check, output: '' },
  );
}

/** Removes a check, and ends the sessions that depend on it. */
export function* removeCheck(step: Step, check: CheckRecord): Sliced {
  step.state.catalog.checkTable.delete(keyOf(check.node, check.id));
  step.emit({ kind: 'check-changed', node: check.node, id: check.id });
  yield* touchOwner(step, check);
  yield* endSessionsOf(step, check.node, check.id);
  yield 1;
}

function* touchOwner(step: Step, { node, serviceId }: CheckRecord): Sliced {
  const { catalog } = step.state;
  catalog.checkTable.index = step.stamp.ordinal;
  const service = catalog.service(node, serviceId);
  if (service) touchService(step, service.name);
  else yield* touchServicesOn(step, node);
}
