import { conflictTexts } from '../agent/redis/standing.ts';
import { checkType } from '../consul/catalog/views.ts';
import type { CheckRecord, CheckStatus } from '../machine/catalog/records.ts';
import type { Catalog } from '../machine/catalog/catalog.ts';
import { addressText, isObjectivelyDown, type Address, type Group } from '../machine/redis/group.ts';
import type { HealthState } from '../machine/health-state.ts';
import type { RunningMember } from '../running-member.ts';

type ByStatus = Record<CheckStatus, number>;

/** The sizes of the state, for the status page and the metrics. */
export interface Totals {
  readonly keys: number;
  readonly sessions: number;
  readonly instances: number;
  readonly checks: ByStatus;
  readonly redis: { readonly groups: number; readonly down: number; readonly failingOver: number };
  readonly records: number;
  readonly bytes: number;
}

/** The page asks every second, so each list has at most this many rows, the troubled ones first. */
const maxRows = 50;
const maxOutputLength = 200;
const worstFirst = ['critical', 'warning', 'passing'] as const;

/** Counts what the state holds. */
export function totalsOf({ keys, sessions, catalog, redis, budget }: HealthState): Totals {
  const checks = noneYet();
  for (const { status } of catalog.checkTable.values()) checks[status] += 1;
  const groups = [...redis.values()];
  return {
    keys: keys.table.size,
    sessions: sessions.table.size,
    instances: catalog.serviceTable.size,
    checks,
    redis: {
      groups: groups.length,
      down: groups.filter(isObjectivelyDown).length,
      failingOver: groups.filter(({ plan }) => plan !== undefined).length,
    },
    records: budget.records,
    bytes: budget.bytes,
  };
}

/** Returns the service's fields of `/status.json`. Each field is copied by name, because the records also hold passwords. */
export function summaryOf(running: RunningMember): object {
  const { state } = running.member.machine;
  const services = servicesOf(state.catalog);
  const isTroubled = (group: Group): boolean => isObjectivelyDown(group) || running.agent.redis.conflicts(group.name).length > 0;
  const groups = [...state.redis.values()].toSorted(
    (a, b) => Number(isTroubled(b)) - Number(isTroubled(a)) || a.name.localeCompare(b.name),
  );
  return {
    datacenter: running.datacenter,
    totals: { ...totalsOf(state), services: services.length },
    lateProbes: { checks: running.agent.checks.probes().late, redis: running.agent.redis.lateProbes() },
    services: firstRows(services, (service) => worstFirst.find((status) => service[status] > 0)),
    checks: firstRows([...state.catalog.checkTable.values()], (check) => check.status).map((check) => checkRow(check)),
    redis: groups.slice(0, maxRows).map((group) => groupRow(running, group)),
  };
}

function noneYet(): ByStatus {
  return { passing: 0, warning: 0, critical: 0 };
}

/** Counts the instances of each service by the worst of their own checks and their node's. */
function servicesOf(catalog: Catalog): (ByStatus & { readonly name: string })[] {
  const worst = new Map<string, number>();
  const rankOf = (owner: string): number => worst.get(owner) ?? worstFirst.indexOf('passing');
  for (const { node, serviceId, status } of catalog.checkTable.values()) {
    if (status === 'passing') continue;
    worst.set(`${node}\0${serviceId}`, Math.min(rankOf(`${node}\0${serviceId}`), worstFirst.indexOf(status)));
  }
  const services = new Map<string, ByStatus & { readonly name: string }>();
  for (const { node, id, name } of catalog.serviceTable.values()) {
    const service = services.get(name.toLowerCase()) ?? { name, ...noneYet() };
    service[worstFirst[Math.min(rankOf(`${node}\0`), rankOf(`${node}\0${id}`))] ?? 'passing'] += 1;
    services.set(name.toLowerCase(), service);
  }
  return [...services.values()];
}

function firstRows<R>(rows: readonly R[], statusOf: (row: R) => CheckStatus | undefined): R[] {
  return worstFirst.flatMap((status) => rows.filter((row) => statusOf(row) === status).slice(0, maxRows)).slice(0, maxRows);
}

function checkRow(check: CheckRecord): object {
  const { node, id, serviceId, status, output } = check;
  return { node, id, serviceId, type: checkType(check), status, output: output.slice(0, maxOutputLength) };
}

function groupRow({ agent }: RunningMember, group: Group): object {
  const serverRow = (server: Address): object => {
    const { info, isDown } = agent.redis.view(group.name, server);
    const isLinkUp = info?.role === 'slave' ? info.isLinkUp : undefined;
    return { address: addressText(server), isDown, role: info?.role, offset: info?.offset, isLinkUp };
  };
  return {
    name: group.name,
    epoch: group.epoch,
    quorum: group.settings.quorum,
    verdicts: group.verdicts,
    candidate: group.plan && addressText(group.plan.candidate),
    conflicts: agent.redis
      .conflicts(group.name)
      .map(({ kind, server }) => ({ kind, server: addressText(server), text: conflictTexts[kind] })),
    primary: serverRow(group.primary),
    replicas: group.replicas.map((replica) => serverRow(replica)),
  };
}
