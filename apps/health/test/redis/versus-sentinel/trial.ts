import { mkdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { callRedis, startRedis, type RedisOptions, type RedisServer, type RedisValue } from '@quorate/processes';
import { assert } from 'vitest';
import { recordOf, until } from '../watched-group.ts';
import type { Monitor, StartMonitor } from './monitors.ts';
import type { Outcome } from './verdict.ts';

/** How the servers and the monitor of a situation are configured. */
export interface Setup {
  readonly config?: readonly string[];
  readonly monitorConfig?: readonly string[];
  /** Default 2000. */
  readonly downAfterMs?: number;
  /** True if the monitor is given `b` as the primary. */
  readonly seedsReplica?: boolean;
}

/** Longer than Sentinel needs to notice a change of roles and correct it, or to leave its TILT mode. */
const giveUpMs = 45_000;
/** A state counts as the end once it has outlasted a probe of the monitor. */
const steadyMs = 1500;
const keysPerWrite = 10;

/** One run of a situation under one monitor. `a` begins as the primary, and a failover prefers `b` to `c`. */
export class Trial {
  a!: RedisServer;
  b!: RedisServer;
  c!: RedisServer;
  monitor!: Monitor;
  readonly #started: { close(): Promise<void> }[] = [];
  /** The servers that should end up as the primary or its replicas. */
  readonly #working = new Set<RedisServer>();
  readonly #strangers: RedisServer[] = [];
  readonly #acknowledged: string[] = [];

  /** Starts everything, and makes the write `first` on all servers. */
  async start(
    startMonitor: StartMonitor,
    { config = [], monitorConfig = [], downAfterMs = 2000, seedsReplica }: Setup,
  ): Promise<void> {
    this.a = await this.add({ config });
    this.b = await this.add({ replicaOf: this.a, config: ['replica-priority 10', ...config] });
    this.c = await this.add({ replicaOf: this.a, config });
    await this.write('first', this.a);
    await this.copied('first', this.b, this.c);
    this.monitor = await startMonitor([
      `sentinel monitor g 127.0.0.1 ${(seedsReplica ? this.b : this.a).port} 1`,
      `sentinel down-after-milliseconds g ${downAfterMs}`,
      'sentinel failover-timeout g 10000',
      ...monitorConfig,
    ]);
    this.#started.push(this.monitor);
    if (!seedsReplica) await this.known(this.b, this.c);
  }

  async close(): Promise<void> {
    for (const started of this.#started.toReversed()) await started.close();
  }

  async add(options: RedisOptions): Promise<RedisServer> {
    const server = await startRedis(options);
    this.#started.push(server);
    this.#working.add(server);
    return server;
  }

  /** Starts an unrelated server at the address of a dead one. */
  async reuse({ port }: RedisServer): Promise<RedisServer> {
    const server = await this.add({ port });
    this.#strangers.push(server);
    return server;
  }

  /** Stops expecting a server to rejoin the group. */
  writeOff(server: RedisServer): void {
    this.#working.delete(server);
  }

  async kill(...servers: RedisServer[]): Promise<void> {
    for (const server of servers) this.writeOff(server);
    await Promise.all(servers.map((server) => server.end('SIGKILL')));
  }

  /** Kills a server if it runs, and starts it with its files or without. */
  async restart(server: RedisServer, files: 'kept' | 'lost' = 'kept'): Promise<void> {
    await server.end('SIGKILL');
    if (files === 'lost')
      for (const name of ['dump.rdb', 'appendonlydir']) rmSync(fileOf(server, name), { recursive: true, force: true });
    await server.restart();
    this.#working.add(server);
  }

  /** Makes a server's dump fail, after which it refuses writes and `PING`. */
  async failDisk(server: RedisServer): Promise<void> {
    this.writeOff(server);
    rmSync(fileOf(server, 'dump.rdb'), { force: true });
    mkdirSync(fileOf(server, 'dump.rdb'));
    await server.call('BGSAVE');
    await until(async () => assert.include(await server.info(), { rdb_last_bgsave_status: 'err' }));
  }

  /** Runs steps between two probes, so that both monitors find the same state. */
  async unseen(steps: () => Promise<unknown>): Promise<void> {
    this.monitor.signal('SIGSTOP');
    await steps();
    this.monitor.signal('SIGCONT');
  }

  /** Makes a write with this name, as soon as the server takes it. */
  async write(name: string, server: RedisServer): Promise<void> {
    await until(() => server.call('MSET', ...Array.from({ length: keysPerWrite }, (_, i) => [`${name}:${i}`, 'x']).flat()));
    this.#acknowledged.push(name);
  }

  async copied(name: string, ...servers: RedisServer[]): Promise<void> {
    for (const server of servers) await until(async () => assert.include(await this.#writesAt(server), name));
  }

  sentinel(...words: (string | number)[]): Promise<RedisValue> {
    return callRedis({ port: this.monitor.port }, ['SENTINEL', ...words.map(String)]);
  }

  /** Waits until the monitor has seen these replicas linked. */
  known(...servers: RedisServer[]): Promise<void> {
    return until(async () => {
      const records = ((await this.sentinel('REPLICAS', 'g')) as RedisValue[]).map(recordOf);
      const linked = records.filter((record) => record['master-link-status'] === 'ok').map((record) => Number(record['port']));
      assert.includeMembers(
        linked,
        servers.map(({ port }) => port),
      );
    });
  }

  /** Waits until a failover to this server has ended. */
  named({ port }: RedisServer): Promise<void> {
    return until(async () =>
      assert.include(recordOf(await this.sentinel('MASTER', 'g')), { port: String(port), flags: 'master' }),
    );
  }

  /** Waits until the group is in order or a conflict is reported, and returns what has become of the writes. */
  async outcome(): Promise<Outcome> {
    const deadlineMs = performance.now() + giveUpMs;
    let [end, sinceMs]: [Outcome['end'], number] = ['disorder', 0];
    while (end === 'disorder' ? performance.now() < deadlineMs : performance.now() < sinceMs + steadyMs) {
      await sleep(250);
      // Changes of roles close connections, and a server that is loading or busy refuses.
      const now = await this.#state().catch(() => 'disorder' as const);
      if (now !== end) [end, sinceMs] = [now, performance.now()];
    }
    const holders = [...this.#working, ...this.#strangers];
    const kept = (await Promise.all(holders.map((server) => this.#writesAt(server).catch(() => [])))).flat();
    return { end, kept: [...new Set(kept)], lost: this.#acknowledged.filter((name) => !kept.includes(name)) };
  }

  async #state(): Promise<Outcome['end']> {
    const record = recordOf(await this.sentinel('MASTER', 'g'));
    if (record['conflicts'] !== undefined) return 'conflict';
    const primary = [...this.#working].find(({ port }) => String(port) === record['port']);
    if (!primary || record['flags'] !== 'master' || (await primary.info())['run_id'] !== record['runid']) return 'disorder';
    // Deleting a missing key needs a writable primary, and changes nothing.
    await primary.call('DEL', 'missing');
    const listed = new Set(((await this.sentinel('REPLICAS', 'g')) as RedisValue[]).map((one) => Number(recordOf(one)['port'])));
    for (const server of this.#working) {
      if (server === primary || (this.#strangers.includes(server) && !listed.has(server.port))) continue;
      const { master_port: port, master_link_status: link } = await server.info();
      const isCopy = String(await this.#writesAt(server)) === String(await this.#writesAt(primary));
      if (port !== record['port'] || link !== 'up' || !isCopy) return 'disorder';
    }
    return 'one primary';
  }

  async #writesAt(server: RedisServer): Promise<string[]> {
    const keys = (await server.call('KEYS', '*:0')) as string[];
    return this.#acknowledged.filter((name) => keys.includes(`${name}:0`));
  }
}

function fileOf(server: RedisServer, name: string): string {
  return join(dirname(server.configFile), name);
}
