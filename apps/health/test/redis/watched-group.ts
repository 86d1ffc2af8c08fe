import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { callRedis, startRedisGroup, startRedisWriter } from '@quorate/processes';
import type { HealthCluster, RedisGroup, RedisGroupOptions, RedisServer, RedisValue, RedisWriter } from '@quorate/processes';
import { expect, vi, type TestContext } from 'vitest';

/** Real servers that a cluster of real members monitors. */
export interface WatchedGroup extends RedisGroup {
  readonly name: string;
  /** Sends `SENTINEL subcommand NAME …` to a running member. */
  sentinel(subcommand: string, ...words: string[]): Promise<RedisValue>;
  /** Waits until all running members name this port as the primary of this epoch, with no failover in progress. */
  untilPrimary(port: number, epoch: number): Promise<void>;
  /** Waits until the server replicates from this port. */
  untilFollows(server: RedisServer, port: number): Promise<void>;
  /** Waits until all running members know two replicas, and see their links up. */
  untilSettled(): Promise<void>;
  /** The lines about this group in the logs of all members. */
  logLines(): string[];
  /** Starts a client, and waits for its first writes. */
  startWriter(): Promise<RedisWriter>;
}

export interface WatchOptions extends RedisGroupOptions {
  /** The host by which the members are told of the primary. */
  readonly monitorAs?: string;
  /** Further options for `SENTINEL SET`. */
  readonly settings?: readonly string[];
}

let groups = 0;

export const until = <T>(check: () => T | Promise<T>): Promise<T> => vi.waitFor(check, { timeout: 30_000, interval: 50 });

export function recordOf(reply: RedisValue): Record<string, string> {
  const words = reply as string[];
  return Object.fromEntries(words.flatMap((word, i) => (i % 2 === 0 ? [[word, words[i + 1] ?? '']] : [])));
}

/** Starts three servers and monitors them with a quorum of 2, until the test ends. */
export async function watchGroup(cluster: HealthCluster, test: TestContext, options: WatchOptions = {}): Promise<WatchedGroup> {
  const name = `group-${++groups}-`;
  const servers = await startRedisGroup(options);
  const ports = (): number[] => cluster.members.filter(({ process }) => !process.hasEnded()).map((member) => member.sentinelPort);
  const askAll = (subcommand: string) => Promise.all(ports().map((port) => callRedis({ port }, ['SENTINEL', subcommand, name])));
  const group: WatchedGroup = {
    ...servers,
    name,
    sentinel: (subcommand, ...words) => callRedis({ port: ports()[0] ?? 0 }, ['SENTINEL', subcommand, name, ...words]),
    untilPrimary: (port, epoch) =>
      until(async () => {
        const expected = { port: String(port), 'config-epoch': String(epoch), flags: 'master' };
        for (const reply of await askAll('MASTER')) expect(recordOf(reply)).toMatchObject(expected);
      }),
    untilFollows: (server, port) =>
      until(async () => expect(await server.info()).toMatchObject({ master_port: String(port), master_link_status: 'up' })),
    untilSettled: () =>
      until(async () => {
        const linked = { flags: 'slave', 'master-link-status': 'ok' };
        for (const reply of await askAll('REPLICAS'))
          expect((reply as RedisValue[]).map(recordOf)).toMatchObject([linked, linked]);
      }),
    logLines: () =>
      cluster.members
        .flatMap((member) => readFileSync(join(cluster.directory, `${member.name}.log`), 'utf8').split('\n'))
        .filter((line) => line.includes(name)),
    async startWriter() {
      const writer = startRedisWriter(ports()[0] ?? 0, name);
      test.onTestFinished(() => writer.stop());
      await until(() => expect(writer.acknowledgedAt(servers.primary.port)).toBeGreaterThan(10));
      return writer;
    },
  };
  test.onTestFailed(() => console.error(group.logLines().join('\n')));
  // The group is removed first, so that no member dials a port that another test may be given.
  test.onTestFinished(() =>
    group
      .sentinel('REMOVE')
      .then(() => undefined)
      .finally(() => servers.close()),
  );
  await group.sentinel('MONITOR', options.monitorAs ?? servers.primary.host, String(servers.primary.port), '2');
  await group.sentinel('SET', 'down-after-milliseconds', '2000', ...(options.settings ?? []));
  await group.untilSettled();
  return group;
}
