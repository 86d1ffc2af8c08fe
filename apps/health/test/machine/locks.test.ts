import { describe, expect, it } from 'vitest';
import type { Command } from '../../src/machine/commands.ts';
import { check, instance } from '../catalog/definitions.ts';
import { Driver } from './driver.ts';

/** The session `s` holds the key `held` since index 5, and `free` was created at index 6 and changed at 7. */
function withKeys(): Driver {
  const driver = new Driver();
  driver.open('s');
  driver.open('other');
  driver.write('lock', 'held', { session: 's' });
  driver.write('set', 'free');
  driver.write('set', 'free', { flags: '1' });
  return driver;
}

describe('an operation on a key', () => {
  it.each([
    ['cas', ['stale', 'stale', 'ok', 'stale'], ['ok', 'stale']],
    ['delete-cas', ['stale', 'stale', 'ok', 'stale'], ['ok', 'ok']],
    ['check-index', ['stale', 'stale', 'ok', 'stale'], ['missing', 'missing']],
    ['check-not-exists', ['exists', 'exists', 'exists', 'exists'], ['ok', 'ok']],
  ] as const)('%s compares the ModifyIndex', (verb, existing, absent) => {
    expect([0, 6, 7, 8].map((index) => withKeys().write(verb, 'free', { index }))).toEqual(existing);
    expect([0, 7].map((index) => withKeys().write(verb, 'absent', { index }))).toEqual(absent);
  });

  it.each([
    ['lock', 'held', ['ok', 'held', 'invalid-session']],
    ['lock', 'free', ['ok', 'ok', 'invalid-session']],
    ['unlock', 'held', ['ok', 'not-held', 'not-held']],
    ['unlock', 'free', ['not-held', 'not-held', 'not-held']],
    ['unlock', 'absent', ['not-held', 'not-held', 'not-held']],
    ['check-session', 'held', ['ok', 'not-held', 'not-held']],
    ['check-session', 'free', ['not-held', 'not-held', 'ok']],
    ['check-session', 'absent', ['missing', 'missing', 'missing']],
  ] as const)('%s of the key %s compares the session', (verb, key, results) => {
    expect(['s', 'other', ''].map((session) => withKeys().write(verb, key, { session }))).toEqual(results);
  });

  it.each(['set', 'cas', 'lock'] as const)('%s keeps the holder, the LockIndex and the CreateIndex', (verb) => {
    const driver = withKeys();
    driver.write(verb, 'held', { value: 'YQ==', index: 5, session: verb === 'lock' ? 's' : 'other' });
    expect(driver.entry('held')).toMatchObject({ value: 'YQ==', session: 's', lockIndex: 1, createIndex: 5, modifyIndex: 8 });
    driver.run({ op: 'destroySession', id: 's' });
    expect(driver.entry('held')?.session).toBeUndefined();
  });

  it.each(['set', 'delete', 'delete-tree', 'unlock'] as const)('%s is undone with earlier changes of the same key', (verb) => {
    const driver = withKeys();
    const { keys, budget } = driver.machine.state;
    const look = () => [keys.list('').entries, new Set(keys.heldBy('s')), keys.table.index, budget.records, budget.bytes];
    const before = look();
    const changes = ['held', 'free', 'new'].flatMap((key) => [
      { verb: 'lock', key, session: 's', value: 'YQ==' } as const,
      { verb, key, session: 's' },
    ]);
    const reply = driver.run({ op: 'transact', operations: [...changes, { verb: 'get', key: 'absent' }] });
    expect([reply, driver.events, look()]).toEqual([{ results: [], failures: [{ at: 6, failure: 'missing' }] }, [], before]);
    driver.run({ op: 'transact', operations: changes });
    expect(driver.events).toMatchObject([{ key: 'held' }, { key: 'free' }, { key: 'new' }]);
  });
});

describe('the end of a session', () => {
  it.each(['release', 'delete'] as const)('with %s changes each key that it holds, at a new index, and delays it', (behavior) => {
    const before = withKeys();
    before.open('ends', { behavior, lockDelayMs: 100 });
    for (const key of ['b', 'a', 'released', 'deleted']) before.write('lock', key, { session: 'ends' });
    before.write('unlock', 'released', { session: 'ends' });
    before.write('delete', 'deleted');
    for (const key of ['released', 'deleted']) before.write('lock', key, { session: 's' });
    for (const driver of [before.copy(), before]) {
      driver.stamp.clusterMs = 50;
      driver.run({ op: 'destroySession', id: 'ends' });
      const { keys, sessions } = driver.machine.state;
      const { ordinal } = driver.stamp;
      expect(driver.events).toMatchObject([{ key: 'a' }, { key: 'b' }, { kind: 'session-changed' }]);
      expect([driver.entry('a')?.modifyIndex ?? keys.table.index, sessions.table.index]).toEqual([ordinal, ordinal]);
      expect([driver.entry('a')?.lockIndex, [...keys.heldBy('s')].length]).toEqual([behavior === 'delete' ? undefined : 1, 3]);
      driver.stamp.clusterMs = 149;
      expect(['a', 'b', 'c'].map((key) => driver.write('lock', key, { session: 's' }))).toEqual(['held', 'held', 'ok']);
      driver.stamp.clusterMs = 150;
      expect(driver.write('lock', 'a', { session: 's' })).toBe('ok');
    }
  });

  it('delays each key for its own time', () => {
    const driver = withKeys();
    for (const [id, lockDelayMs] of Object.entries({ a: 10, b: 20, c: 10 })) {
      driver.open(id, { lockDelayMs });
      driver.write('lock', id, { session: id });
      driver.run({ op: 'destroySession', id });
    }
    driver.stamp.clusterMs = 10;
    expect(['a', 'b', 'c'].map((key) => driver.write('lock', key, { session: 's' }))).toEqual(['ok', 'held', 'ok']);
  });

  const web = { op: 'registerService', node: 'n1', service: instance('web'), replaceChecks: true } as const;
  const result = { op: 'setCheckStatus', node: 'n1', id: 'c', registration: 3, output: '' } as const;
  it.each<[Command, string[]]>([
    [{ ...result, status: 'critical' }, ['service']],
    [{ ...result, status: 'warning' }, []],
    [{ ...result, status: 'critical', registration: 2 }, []],
    [{ ...web, checks: [] }, ['service']],
    [{ op: 'deregisterCheck', node: 'n1', id: 'c' }, ['service']],
    [{ op: 'deregisterCheck', node: 'n1', id: 'serfHealth' }, []],
    [{ op: 'deregisterService', node: 'n1', id: 'web' }, ['service']],
    [{ op: 'failNode', name: 'n1', memberId: 1 }, ['node']],
    [{ op: 'failNode', name: 'n1', memberId: 9 }, []],
    [{ op: 'removeNode', name: 'n1', memberId: 1 }, ['service', 'node', 'bare']],
    [{ op: 'removeNode', name: 'n1', memberId: 9 }, []],
  ])('follows %j for %j', (command, ended) => {
    const before = new Driver();
    before.run({ ...web, checks: [check('c', { serviceId: 'web' })] });
    before.open('service', { serviceChecks: ['c'] });
    before.open('node', { nodeChecks: ['serfHealth'] });
    before.open('bare');
    before.open('elsewhere', { node: 'n2', nodeChecks: ['serfHealth'] });
    const all = before.sessions();
    for (const id of all) before.run({ op: 'renewSession', id });
    for (const driver of [before.copy(), before]) {
      driver.run(command);
      expect(all.filter((id) => !driver.sessions().includes(id))).toEqual(ended);
    }
  });
});

it('creates a session once, and only on a known node whose checks are not critical', () => {
  const driver = new Driver();
  for (const status of ['warning', 'critical'] as const)
    driver.run({ op: 'registerCheck', node: 'n1', check: check(status, { status }) });
  expect(
    [
      driver.open('s', { node: 'n3' }),
      driver.open('s', { node: 'n2', nodeChecks: ['warning'] }),
      driver.open('s', { nodeChecks: ['warning'], serviceChecks: ['critical'] }),
      driver.open('s', { nodeChecks: ['warning'] }),
      driver.open('s', { node: 'n2' }),
    ].map((reply) => reply?.refused),
  ).toEqual(['unknown-node', 'unknown-check', 'critical-check', undefined, undefined]);
  expect(driver.machine.state.sessions.table.get('s')?.node).toBe('n1');
});
