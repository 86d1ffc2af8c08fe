import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lacks } from '../../../../tests/support/posix.ts';
import { ask } from '../fixtures/checked-fetch.ts';
import { eventually, metric, startLockCluster, type LockCluster } from '../fixtures/lock-cluster.ts';

describe('one member', () => {
  let cluster: LockCluster;
  let url = '';
  beforeAll(async () => {
    cluster = await startLockCluster(1);
    [url = ''] = cluster.urls;
  });
  afterAll(() => cluster.close());

  test('says where it serves', async () => {
    await eventually(async () => (/is ready/u.test(cluster.members[0]?.words() ?? '') ? true : undefined));
    const words = cluster.members[0]?.words() ?? '';
    const clients = `zk://127.0.0.1:${cluster.zooKeeperPorts[0]}`;
    expect(words).toContain(`quorate-lock n1 is ready: raft, clients ${clients}, API ${url}, peers tcp://127.0.0.1:`);
    expect(await ask(url, 'GET', '/readyz')).toMatchObject({ status: 200, body: { ready: true } });
    expect((await (await fetch(`${url}/metrics`)).text()).split('\n')).toContain('quorate_lock_sessions 0');
  });

  // 100 requests wait, and each release must wake only the next one. More than one answer per release would be a thundering herd.
  test('serves 100 waiters in the order in which they came, with one wake-up for each release', { tags: 'large' }, async () => {
    const sessions = await Promise.all(
      Array.from({ length: 101 }, async () =>
        Number((await ask(url, 'POST', '/v1/sessions', { ttlMs: 60_000 })).body['session']),
      ),
    );
    const acquire = (
      session: number | undefined,
      waitMs: number,
    ): Promise<{ status: number; body: Readonly<Record<string, unknown>> }> =>
      ask(url, 'POST', '/v1/locks/queue/acquire', { session, request: 1, waitMs });
    let { token } = (await acquire(sessions[0], 0)).body;
    const woken: number[] = [];
    // First all requests are queued in this order, then all of them wait at the same time.
    for (const [position, session] of sessions.slice(1).entries()) {
      expect((await acquire(session, 0)).body).toMatchObject({ status: 'waiting', ahead: position });
    }
    const tokens = new Map<number, number>();
    const open = sessions.slice(1).map(async (session) => {
      const { status, body } = await acquire(session, 60_000);
      expect(status).toBe(200);
      woken.push(session);
      tokens.set(session, Number(body['token']));
    });
    await eventually(async () => ((await metric(url, 'quorate_lock_waiting_requests')) === 100 ? true : undefined));
    for (const [position, session] of sessions.slice(0, -1).entries()) {
      const answered = woken.length;
      await ask(url, 'POST', '/v1/locks/queue/release', { session, token });
      const next = sessions[position + 1] ?? 0;
      await open[position];
      const fresh = tokens.get(next);
      expect(woken.slice(answered)).toEqual([next]);
      expect(fresh).toBeGreaterThan(Number(token));
      token = fresh;
    }
    await Promise.all(open);
    expect(woken).toEqual(sessions.slice(1));
  });

  test.skipIf(lacks.signals)('answers open long polls and exits with 0 on SIGTERM', async () => {
    const closing = await startLockCluster(1);
    const [its = ''] = closing.urls;
    const session = Number((await ask(its, 'POST', '/v1/sessions', { ttlMs: 60_000 })).body['session']);
    const second = Number((await ask(its, 'POST', '/v1/sessions', { ttlMs: 60_000 })).body['session']);
    await ask(its, 'POST', '/v1/locks/a/acquire', { session, request: 1 });
    const polled = ask(its, 'POST', '/v1/locks/a/acquire', { session: second, request: 1, waitMs: 60_000 });
    await eventually(async () => ((await metric(its, 'quorate_lock_waiting_requests')) === 1 ? true : undefined));
    closing.members[0]?.kill('SIGTERM');
    expect(await polled).toMatchObject({ status: 202, body: { status: 'waiting' } });
    expect(await closing.members[0]?.ended).toBe('exit code 0');
    await closing.close();
  });
});
