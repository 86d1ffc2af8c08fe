import { rmSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { createHome, type DatabaseServer, planServer, ttlSeconds } from './database-server.ts';
import { kill, noteVersion, protocols, useMembers } from './matrix.ts';

const patience = { timeout: 90_000, interval: 1000 };

// The protocols run side by side, because Patroni mostly waits. The steps of one protocol build on each other.
describe.concurrent.each(protocols)('%s', (protocol) => {
  describe('three PostgreSQL servers', { concurrent: false, timeout: 200_000 }, () => {
    const members = useMembers(protocol);
    let home: string;
    let servers: DatabaseServer[] = [];
    let crashed: DatabaseServer;
    let rows = 0;

    beforeAll(async () => {
      home = createHome();
      servers = await Promise.all(['a', 'b', 'c'].map((name) => planServer(home, name, members().endpoints)));
    });
    afterEach(({ task }) => {
      if (task.result?.state !== 'fail') return;
      for (const server of servers) process.stderr.write(`${protocol}, ${server.name}:\n${server.log().slice(-3000)}\n`);
    });
    afterAll(async () => {
      await Promise.all(servers.map((server) => server.crash()));
      rmSync(home, { recursive: true, force: true });
    });

    /** Waits until exactly one server takes writes, and the others stream from it. */
    const primaryOf = (alive: readonly DatabaseServer[]): Promise<DatabaseServer> =>
      vi.waitFor(async () => {
        const recovering = await Promise.all(alive.map((server) => server.sql('select pg_is_in_recovery()')));
        const [primary, second] = alive.filter((_, place) => recovering[place] === 'f');
        if (primary === undefined || second !== undefined) throw new Error(`in recovery: ${recovering.join(', ')}`);
        expect(await primary.sql("select count(*) from pg_stat_replication where state = 'streaming'")).toBe(
          `${alive.length - 1}`,
        );
        return primary;
      }, patience);

    const expectReplication = async (alive: readonly DatabaseServer[]): Promise<void> => {
      await (await primaryOf(alive)).sql(`insert into orders values (${++rows})`);
      for (const server of alive)
        await vi.waitFor(async () => expect(await server.sql('select count(*) from orders')).toBe(`${rows}`), patience);
    };

    test('choose one primary', async ({ task }) => {
      for (const server of servers) server.launch();
      const primary = await primaryOf(servers);
      noteVersion({ task }, await primary.patronictl('version'));
      await primary.sql('create table orders (id int)');
      await expectReplication(servers);
    });

    test('replace a primary that is killed', async () => {
      crashed = await primaryOf(servers);
      await crashed.crash();
      await expectReplication(servers.filter((server) => server !== crashed));
    });

    test('take the old primary back as a replica', async () => {
      crashed.launch();
      await expectReplication(servers);
      expect(await primaryOf(servers)).not.toBe(crashed);
    });

    test('switch over on request', async () => {
      await vi.waitFor(async () => expect((await crashed.patronictl('list')).match(/streaming/g)).toHaveLength(2), patience);
      expect(await crashed.patronictl(`switchover --force --candidate ${crashed.name}`)).toContain('Successfully switched over');
      await expectReplication(servers);
      expect(await primaryOf(servers)).toBe(crashed);
    });

    test("keep their primary when the store's leader is killed", async () => {
      const primary = await primaryOf(servers);
      // A demotion restarts the server, and a promotion begins a new timeline.
      const reign = 'select pg_postmaster_start_time(), left(pg_walfile_name(pg_current_wal_lsn()), 8)';
      const before = await primary.sql(reign);
      const victim = await members().leaderPlace();
      // A primary that loses its key often takes it again before the others do. Only the key's revision shows that.
      const leaderKey = async (): Promise<unknown> => {
        const body = JSON.stringify({ key: btoa('/service/shop/leader') });
        const response = await fetch(`${members().endpoints[(victim + 1) % 3]}/v3/kv/range`, { method: 'POST', body });
        return ((await response.json()) as { kvs?: unknown }).kvs;
      };
      const held = await leaderKey();
      expect(held).toMatchObject([{ value: btoa(primary.name) }]);
      await kill(members(), victim);
      // Longer than the lease, which the new leader has started anew.
      for (const endMs = performance.now() + (ttlSeconds + 5) * 1000; performance.now() < endMs; await pause(patience.interval))
        expect(await primary.sql(reign)).toBe(before);
      expect(await leaderKey()).toEqual(held);
      await expectReplication(servers);
      expect(await primaryOf(servers)).toBe(primary);
    });
  });
});
