import { fileURLToPath } from 'node:url';
import { type MemberCluster, startCluster } from '@quorate/processes';
import { afterAll, afterEach, beforeAll, expect, type TestContext, vi } from 'vitest';

type Software =
  | 'etcdctl'
  | 'go'
  | 'h2spec'
  | 'python'
  | 'java'
  | 'patroni'
  | 'patroniPython'
  | 'postgres'
  | 'kubeApiserver'
  | 'zookeeper'
  | 'zookeeperChecks'
  | 'curatorChecks'
  | 'kafkaChecks';

type LockSoftware = 'kazoo' | 'kazooSuite' | 'nodeZooKeeperClient' | 'npmZooKeeper' | 'clickhouse';

type HealthSoftware =
  | 'consul'
  | 'consulGo'
  | 'npmConsul'
  | 'pyConsul'
  | 'prometheus'
  | 'haproxy'
  | 'redis'
  | 'valkey'
  | 'ioredis'
  | 'nodeRedis'
  | 'redisPy'
  | 'goRedis';

type TableSoftware = 'awsSdk' | 'electroDb' | 'dynamoose' | 'dynalite' | 'boto3' | 'awsCli';

interface Plan {
  readonly protocols: readonly string[];
  readonly quick: boolean;
  readonly paths: Readonly<Record<Software | LockSoftware | HealthSoftware | TableSoftware, string>>;
  /** The engine of the table service, unless it is the default. */
  readonly engine?: string;
  /** The user to run PostgreSQL as. Empty if it can run as the user of this process. */
  readonly databaseUser: { readonly uid?: number; readonly gid?: number };
}

const given = process.env['INTEROP_PLAN'];
if (given === undefined) throw new Error('these tests are started by "npm run test:interop"');

/** What `npm run test:interop` has chosen and installed. */
export const { protocols, quick, paths, databaseUser, engine } = JSON.parse(given) as Plan;

export const program = fileURLToPath(new URL('../../../../apps/kv/bin/quorate-kv.mjs', import.meta.url));

/** Starts three members for the tests of the current suite. Members that a test kills are restarted before the next test. */
export function useMembers(protocol: string, extraFlags: readonly string[] = []): () => MemberCluster {
  let cluster: MemberCluster;
  beforeAll(async () => {
    cluster = await startCluster({ program, size: 3, protocol, extraFlags });
    await cluster.untilHealthy();
  });
  afterEach(async () => {
    for (const [position, member] of cluster.processes.entries()) {
      if (!member.hasEnded()) continue;
      expect(await member.ended, member.lastWords()).toBe('SIGKILL');
      await cluster.restart(position);
    }
  });
  afterAll(() => cluster.close());
  return () => cluster;
}

/** Kills a member, and waits until the others serve. */
export async function kill(cluster: MemberCluster, victim: number): Promise<void> {
  await cluster.end(victim, 'SIGKILL');
  for (const [position, connection] of cluster.connections.entries())
    if (position !== victim) await vi.waitFor(() => connection.delete('absent', 2000), { timeout: 30_000 });
}

/** Records which client version ran, for the table in the manual. It is the first version number in `text`. */
export function noteVersion({ task }: Pick<TestContext, 'task'>, text: string): void {
  const version = /\d+\.\d+\.\d+/.exec(text)?.[0];
  expect(version, text).toBeDefined();
  Object.assign(task.meta, { version });
}

/** Records how long something took. `npm run test:interop` prints it below the client's line. */
export function noteDuration({ task }: Pick<TestContext, 'task'>, what: string, ms: number): void {
  noteFigure({ task }, `${what} took ${(ms / 1000).toFixed(1)} s`);
}

/** Records a line that `npm run test:interop` prints below the client's line. */
export function noteFigure({ task }: Pick<TestContext, 'task'>, figure: string): void {
  Object.assign(task.meta, { figure });
}
