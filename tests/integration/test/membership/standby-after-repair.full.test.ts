import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { operatedCluster, waitOptions } from '../fixtures/operated-cluster.ts';

const flags = ['--self-repair', '--standbys=n4', '--heal-after=3000'];

test(
  'a standby takes over from a member of the lock service that is killed for good in its repair',
  { timeout: 90_000 },
  async () => {
    const { serve, start, stop, url, plan } = await operatedCluster('multi-paxos', 'lock');
    const post = (path: string, body: object) =>
      fetch(`${url(1)}/v1/${path}`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(body),
      });
    const metrics = async () => (await fetch(`${url(1)}/metrics`)).text();
    const status = async () =>
      (await (await fetch(`${url(1)}/status.json`)).json()) as {
        members: { name: string; role: string }[];
        pendingChanges?: object[];
      };
    await Promise.all([1, 2, 3].map((n) => serve(n, flags)));
    expect((await post('members', { name: 'n4', learner: true, peerUrls: [`tcp://127.0.0.1:${plan(4).peerPort}`] })).status).toBe(
      200,
    );
    await serve(4, [...flags, '--initial-cluster-state=existing']);
    const { session } = (await (await post('sessions', { ttlMs: 60_000 })).json()) as { session: number };

    await stop(3);
    const identity = join(plan(3).directory, 'identity');
    writeFileSync(
      identity,
      readFileSync(identity).map((byte, offset) => (offset === 20 ? byte ^ 4 : byte)),
    );
    // Without its port the member cannot finish the repair, however late the signal comes.
    const occupant = createServer((socket) => socket.destroy()).listen(plan(3).peerPort, '127.0.0.1');
    onTestFinished(() => void occupant.close());
    await once(occupant, 'listening');
    start(3, flags);
    await expect.poll(metrics, waitOptions).toMatch(/^quorate_pending_change_timestamp_seconds\{.*kind="repair",member="n3"\}/mu);
    expect((await status()).pendingChanges).toMatchObject([{ kind: 'repair', name: 'n3' }]);
    await stop(3);

    const roles = async () => (await status()).members.map(({ name, role }) => (role === 'learner' ? role : name)).toSorted();
    await expect.poll(roles, waitOptions).toEqual(['n1', 'n2', 'n4']);
    await stop(2);
    await expect.poll(async () => (await fetch(`${url(4)}/v1/sessions/${session}`)).status, waitOptions).toBe(200);
  },
);
