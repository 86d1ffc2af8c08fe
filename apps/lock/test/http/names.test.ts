import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lockClient, type LockClient } from '../../src/client/index.ts';
import { lockCommands } from '../../src/machine/index.ts';
import { lockLimits } from '../../src/machine/lock-limits.ts';
import { lockQueries } from '../../src/machine/lock-commands.ts';
import { ask } from '../fixtures/checked-fetch.ts';
import { bytesOf, LockDriver, wordOf } from '../fixtures/lock-driver.ts';
import { openTestListeners, type TestListeners } from '../fixtures/test-listener.ts';

const longest = 'x'.repeat(lockLimits.nameLength);
/**
 * Names of fields that every object has, names with special meanings in paths and texts, and names that differ only in their last
 * character.
 */
const names = [
  '__proto__',
  'constructor',
  'hasOwnProperty',
  'toString',
  ' ',
  '/',
  '../locks',
  '%2F',
  'a?b#c',
  '\0',
  '\0\0',
  '💣',
  longest,
  `${longest.slice(1)}y`,
];

describe('a name that a client chooses', () => {
  test('is that of one lock, and of one session, before and after a restore', () => {
    let driver = new LockDriver();
    const sessions = [...names, ''].map((name) => {
      const { reply } = driver.run(lockCommands.openSession(10_000, name, bytesOf(name)));
      if (reply.kind !== 'session-opened') throw new Error(`no session named ${name}: ${wordOf(reply)}`);
      return { id: reply.session, name };
    });
    for (const name of names) expect(driver.query(lockQueries.lock(name)), name).toMatchObject({ holders: [], waiters: [] });
    const held = names.map((name, position) => ({ name, token: driver.hold(sessions[position]?.id ?? 0, name) }));
    expect(new Set(held.map(({ token }) => token)).size).toBe(names.length);
    for (let life = 1; life <= 2; life += 1) {
      for (const [position, { name, token }] of held.entries()) {
        const session = sessions[position]?.id;
        expect(driver.query(lockQueries.lock(name)), name).toMatchObject({ holders: [{ session, token }] });
        expect(wordOf(driver.acquire(sessions.at(-1)?.id ?? 0, name, { wait: false }).reply), name).toBe('E_LOCK_HELD');
      }
      for (const { id, name } of sessions)
        expect(driver.query(lockQueries.session(id)), name).toMatchObject({ name, metadata: bytesOf(name) });
      const list = driver.query(lockQueries.list());
      expect(list.kind === 'list' ? list.locks.map(({ name }) => name) : []).toEqual([...names].sort());
      driver = driver.restored();
    }
    for (const [position, { name, token }] of held.entries())
      expect(driver.release(sessions[position]?.id ?? 0, name, token).reply, name).toMatchObject({ kind: 'released' });
    expect(driver.query(lockQueries.totals())).toMatchObject({ locks: 0, claims: 0 });
  });

  test('is refused where a lock has none, or one that is too long', () => {
    const driver = new LockDriver();
    const session = driver.open();
    for (const name of ['', `${longest}x`]) expect(wordOf(driver.acquire(session, name).reply)).toBe('E_NAME');
    expect(wordOf(driver.run(lockCommands.openSession(10_000, `${longest}x`, bytesOf(''))).reply)).toBe('E_NAME');
  });
});

describe('over HTTP', () => {
  let listeners: TestListeners;
  let client: LockClient;
  beforeAll(async () => {
    listeners = await openTestListeners();
    client = lockClient({ endpoints: listeners.urls });
  });
  afterAll(async () => {
    await client.close();
    await listeners.close();
  });

  test.each(names)('%j is held, shown and left, and a lock of another name is not', async (name) => {
    const [url = ''] = listeners.urls;
    const lock = await client.acquire(name);
    const shown = await ask(url, 'GET', `/v1/locks/${encodeURIComponent(name)}`);
    expect(shown.body).toMatchObject({ name, holders: [{ token: lock.token }] });
    expect((await ask(url, 'GET', '/v1/locks')).body['locks']).toMatchObject([{ name }]);
    await lock.release();
    expect((await ask(url, 'GET', '/v1/locks')).body['locks']).toEqual([]);
  });

  test.each(['', '.', '..', '\uD800'])('%j cannot be in a path, and is refused by name', async (name) => {
    await expect(client.acquire(name)).rejects.toMatchObject({ code: 'E_NAME', outcome: 'not-applied' });
  });
});
