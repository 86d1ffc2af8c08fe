import { randomUUID } from 'node:crypto';
import type { Session, Sessions, SessionSettings } from '../../machine/sessions/sessions.ts';
import type { Call } from '../call.ts';
import { refuseFields } from '../catalog/definitions.ts';
import { restOf } from '../request/rest-of.ts';
import { HttpError, stateIsFull } from '../http-error.ts';
import { jsonList } from '../reads/read.ts';
import { parseDuration } from '../request/duration.ts';
import type { Fields } from '../request/fields.ts';
import type { Route } from '../route.ts';

/** The routes of sessions. */
export const sessionRoutes: readonly Route[] = [
  { method: 'PUT', path: '/v1/session/create', serve: create },
  { method: 'PUT', path: '/v1/session/renew/', serve: renew },
  {
    method: 'PUT',
    path: '/v1/session/destroy/',
    serve: (call) => call.submit({ op: 'destroySession', id: restOf(call, 'session') }, () => call.json(true), true),
  },
  {
    method: 'GET',
    path: '/v1/session/info/',
    serve: (call) => list(call, ({ table }) => [table.get(restOf(call, 'session')) ?? []].flat()),
  },
  {
    method: 'GET',
    path: '/v1/session/node/',
    serve: (call) =>
      list(call, (all) =>
        [...all.idsOf(nodeName(call, restOf(call, 'node name')))].sort().map((id) => all.table.get(id) as Session),
      ),
  },
  {
    method: 'GET',
    path: '/v1/session/list',
    serve: (call) => list(call, ({ table }) => [...table.values()].sort((a, b) => (a.id < b.id ? -1 : 1))),
  },
];

function create(call: Call): void {
  const session = call.readFields((fields) => settingsOf(fields, nodeName(call, fields.text('Node') || call.member.self.name)));
  call.submit({ op: 'createSession', session }, (refusal) => {
    switch (refusal?.refused) {
      case undefined:
        return call.json({ ID: session.id });
      case 'full':
        throw stateIsFull();
      case 'unknown-node':
        throw new HttpError(500, `Missing node registration: no member named '${session.node}' has announced itself.`);
      case 'unknown-check':
        throw new HttpError(500, `Missing check '${refusal.checkId}' registration`);
      case 'critical-check':
        throw new HttpError(500, `Check '${refusal.checkId}' is in critical state`);
    }
  });
}

function settingsOf(fields: Fields, node: string): SessionSettings {
  const serviceChecks = fields.objects('ServiceChecks') ?? [];
  for (const one of [fields, ...serviceChecks]) refuseFields(one, ['Namespace', 'Partition'], 'Leave it out.');
  const behavior = fields.text('Behavior') || 'release';
  if (behavior !== 'release' && behavior !== 'delete')
    throw new HttpError(500, `Invalid Behavior setting '${behavior}'. Use release or delete.`);
  const ttl = fields.text('TTL') ?? '';
  const ttlMs = parseDuration(ttl || '0');
  if (ttlMs === undefined || (ttlMs !== 0 && (ttlMs < 10_000 || ttlMs > 86_400_000)))
    throw new HttpError(500, `Invalid Session TTL '${ttl}', must be between [10s=24h0m0s]`);
  const delayMs = fields.durationMs('LockDelay') ?? 15_000;
  // A number below 1000 means seconds, not nanoseconds.
  const lockDelayMs = typeof fields.get('LockDelay') === 'object' && delayMs < 0.001 ? Math.round(delayMs * 1e9) : delayMs;
  const checks = fields.texts('Checks');
  // `NodeChecks` replaces the default, but the older `Checks` adds to it unless it is empty.
  const nodeChecks = fields.texts('NodeChecks') ?? (checks?.length === 0 ? [] : ['serfHealth']);
  return {
    id: randomUUID(),
    name: fields.text('Name') ?? '',
    node,
    lockDelayMs,
    behavior,
    ttl,
    ttlMs,
    nodeChecks: [...new Set([...nodeChecks, ...(checks ?? [])])],
    serviceChecks: serviceChecks.map((check) => check.text('ID') ?? ''),
  };
}

function renew(call: Call): void {
  const id = restOf(call, 'session');
  call.submit(
    { op: 'renewSession', id },
    (session) => (session ? call.json([sessionView(session)]) : call.send(404, `Session id '${id}' not found`)),
    true,
  );
}

function list(call: Call, select: (sessions: Sessions) => readonly Session[]): void {
  call.read({ topic: 'sessions' }, ({ sessions }) => ({
    index: sessions.table.index,
    list: jsonList(select(sessions), (session) => JSON.stringify(sessionView(session))),
  }));
}

function nodeName({ member }: Call, given: string): string {
  return member.machine.state.catalog.nodeName(given);
}

function sessionView(session: Session): object {
  return {
    ID: session.id,
    Name: session.name,
    Node: session.node,
    LockDelay: Math.round(session.lockDelayMs * 1e6),
    Behavior: session.behavior,
    TTL: session.ttl,
    NodeChecks: session.nodeChecks,
    ServiceChecks: session.serviceChecks.length === 0 ? null : session.serviceChecks.map((ID) => ({ ID })),
    CreateIndex: session.createIndex,
    ModifyIndex: session.createIndex,
  };
}
