import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { decode, encode } from 'dns-packet';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { openDns } from '../../src/dns/open-dns.ts';
import type { Command } from '../../src/machine/commands.ts';
import { encodeJson } from '../../src/machine/json.ts';
import { sortInSlices } from '../../src/machine/slices.ts';
import type { RunningMember } from '../../src/running-member.ts';
import { check, instance } from '../catalog/definitions.ts';
import { startCluster } from '../support/cluster.ts';
import { Driver } from './driver.ts';
import { snapshotOf } from './stored-log.ts';

const names = Array.from({ length: 1500 }, (_, i) => `a/${(i * 7919) % 1500}`);

function withKeys(): Driver {
  const driver = new Driver();
  driver.open('s', { lockDelayMs: 100 });
  driver.run({ op: 'transact', operations: names.map((key) => ({ verb: 'lock', key, session: 's' })) });
  return driver;
}

function withDelays(): Driver {
  const driver = withKeys();
  driver.run({ op: 'destroySession', id: 's' });
  driver.stamp.clusterMs = 100;
  return driver;
}

function withSessions(): Driver {
  const driver = new Driver();
  for (const id of names) driver.open(id, { nodeChecks: ['serfHealth'] });
  return driver;
}

function withServices(): Driver {
  const driver = new Driver();
  for (const name of names.map((one) => one.slice(2)))
    driver.run({ op: 'registerService', node: 'n1', service: instance(name), checks: [], replaceChecks: false });
  return driver;
}

function withChecks(): Driver {
  const driver = new Driver();
  for (const id of names) driver.run({ op: 'registerCheck', node: 'n1', check: check(id) });
  return driver;
}

/** Applies the first slice of a command, and returns the function that applies the next one. */
function begin({ machine, stamp }: Driver, command: Command): () => boolean {
  const rest: (() => boolean)[] = [];
  stamp.ordinal++;
  machine.apply(encodeJson(command), { ...stamp }, { awaited: false, reply() {}, emit() {}, goOn: (step) => rest.push(step) });
  return rest[0] ?? expect.unreachable();
}

const n1 = { name: 'n1', memberId: 1 };
const deleteTree = { verb: 'delete-tree', key: 'a/' } as const;
const linesOf = ({ machine }: Driver): string[] => snapshotOf(machine).toString().split('\n').toSorted();

describe('a command on many records', () => {
  it.each<[string, () => Driver, Command]>([
    ['deletes a tree', withKeys, { op: 'writeKey', ...deleteTree }],
    ['undoes that', withKeys, { op: 'transact', operations: [deleteTree, { verb: 'get', key: 'absent' }] }],
    ['ends a session', withKeys, { op: 'destroySession', id: 's' }],
    ['forgets lock delays', withDelays, { op: 'renewSession', id: 's' }],
    ['follows a restore', () => withSessions().restoredAt(2000), { op: 'renewSession', id: 's' }],
    ['ends the sessions of a node', withSessions, { op: 'failNode', ...n1 }],
    ['fails the services of a node', withServices, { op: 'failNode', ...n1 }],
    ['removes the services of a node', withServices, { op: 'removeNode', ...n1 }],
    ['removes the checks of a node', withChecks, { op: 'removeNode', ...n1 }],
  ])('%s in short slices, between which a snapshot has the earlier state', (_name, prepare, command) => {
    const [sliced, atOnce] = [prepare(), prepare()];
    const before = linesOf(sliced);
    const work = [...sliced.machine.state.tables.values()].flatMap((table) => [
      vi.spyOn(table, 'set'),
      vi.spyOn(table, 'delete'),
    ]);
    const changes = (): number => work.reduce((sum, { mock }) => sum + mock.calls.length, 0);
    const step = begin(sliced, command);
    for (let counted = 0, isDone = false; !isDone; isDone = step()) {
      expect([sliced.machine.isMidCommand, changes() - counted < 1100]).toEqual([true, true]);
      expect(linesOf(sliced)).toEqual(before);
      counted = changes();
    }
    atOnce.run(command);
    expect([sliced.machine.isMidCommand, snapshotOf(sliced.machine).toString()]).toEqual([
      false,
      snapshotOf(atOnce.machine).toString(),
    ]);
  });

  it('delivers every event', () => {
    const driver = withKeys();
    const keys: string[] = [];
    driver.machine.subscribe((events) => keys.push(...events.flatMap((event) => ('key' in event ? [event.key] : []))));
    driver.run({ op: 'destroySession', id: 's' });
    expect(keys).toEqual(names.toSorted());
  });

  it('is ended by a snapshot that replaces the state', () => {
    const driver = withKeys();
    const snapshot = snapshotOf(driver.machine);
    begin(driver, { op: 'writeKey', ...deleteTree });
    const sink = driver.machine.restore(2);
    sink.write(snapshot);
    sink.finish();
    expect([driver.machine.isMidCommand, snapshotOf(driver.machine).equals(snapshot)]).toEqual([false, true]);
  });

  it.each([
    ['succeeds', [], 0],
    ['fails', [{ KV: { Verb: 'get', Key: 'absent' } }], 10_000],
  ])('delays the reads of keys until it %s', async (_name, further, left) => {
    const cluster = await startCluster({ size: 1 });
    const member = cluster.leader();
    const operations = Array.from({ length: 10_000 }, (_, i) => ({ verb: 'set', key: `a/${i}` }) as const);
    member.execute({ op: 'transact', operations });
    const reads: ReturnType<typeof member.begin>[] = [];
    const { table } = member.machine.state.keys;
    const remove = table.delete.bind(table);
    table.delete = (id) => {
      if (reads.length === 0) reads.push(member.begin('GET /v1/kv/?keys&stale'));
      remove(id);
    };
    member.http('PUT /v1/txn', [{ KV: { Verb: 'delete-tree', Key: 'a/' } }, ...further]);
    cluster.until(() => reads[0]?.isDone === true);
    expect(reads[0]?.json).toHaveLength(left);
  });

  it('delays the list of members', async () => {
    const cluster = await startCluster({ size: 1 });
    const member = cluster.leader();
    member.execute({ op: 'transact', operations: names.map((key) => ({ verb: 'set', key })) });
    const { table } = member.machine.state.keys;
    const remove = table.delete.bind(table);
    let read: ReturnType<typeof member.begin> | undefined;
    table.delete = (id) => {
      if (member.machine.isMidCommand) expect((read ??= member.begin('GET /v1/agent/members')).isDone).toBe(false);
      remove(id);
    };
    member.http('DELETE /v1/kv/a/?recurse');
    cluster.until(() => read?.isDone === true);
    expect(read?.json).toHaveLength(1);
  });

  it('delays a long list whose turn to be sent comes between its slices', async () => {
    const cluster = await startCluster({ size: 1 });
    const member = cluster.leader();
    member.execute({ op: 'transact', operations: names.map((key) => ({ verb: 'set', key })) });
    const stuck = Array.from({ length: 16 }, () => member.begin('GET /v1/kv/?recurse&stale', '', { isStuck: true }));
    const queued = member.begin('GET /v1/kv/?recurse&stale');
    cluster.advance(100);
    const { table } = member.machine.state.keys;
    const remove = table.delete.bind(table);
    table.delete = (id) => {
      if (member.machine.isMidCommand) stuck.pop()?.destroy();
      remove(id);
    };
    member.http('DELETE /v1/kv/a/?recurse');
    cluster.until(() => queued.isDone);
    expect([stuck.length, queued.status]).toEqual([0, 404]);
  });

  it('delays an answer of DNS until its end', async () => {
    const driver = withServices();
    const member = { machine: driver.machine, self: { name: 'n2' }, host: { monotonicMs: () => 0, endOfTurn: setImmediate } };
    const context = { flags: { listenClientUrls: ['dns://127.0.0.1:0'] } };
    const listener = await openDns({ member, context, datacenter: 'dc1' } as unknown as RunningMember);
    const socket = createSocket('udp4');
    onTestFinished(async () => (socket.close(), await listener.close(0)));
    const step = begin(driver, { op: 'removeNode', ...n1 });
    const waits = vi.spyOn(driver.machine, 'subscribe');
    const answer = once(socket, 'message');
    const query = encode({ type: 'query', id: 1, questions: [{ type: 'A', name: 'n1.node.consul' }] });
    socket.send(query, Number(new URL(listener.clientUrls?.[0] ?? '').port), '127.0.0.1');
    await vi.waitUntil(() => waits.mock.calls.length > 0);
    while (!step());
    expect(decode((await answer)[0] as Buffer)).toMatchObject({ rcode: 'NXDOMAIN' });
  });
});

it('sorts many items in slices', () => {
  const items = Array.from({ length: 20_000 }, (_, i) => (i * 7919) % 20_000);
  let [comparisons, most] = [0, 0];
  const sorting = sortInSlices(items, (a, b) => (comparisons++, a - b));
  for (let next = sorting.next(); ; next = sorting.next()) {
    [most, comparisons] = [Math.max(most, comparisons), 0];
    if (next.done !== true) continue;
    expect([next.value.every((item, i) => item === i), next.value.length, most < 60_000]).toEqual([true, 20_000, true]);
    break;
  }
});
