import { chownSync, cpSync, existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { freePorts } from '@quorate/processes';
import { databaseUser, paths } from './matrix.ts';
import { outputOf, type Running, start } from './running.ts';

/** The TTL of the primary's lease. It is the minimum that Patroni allows. */
export const ttlSeconds = 20;

/** One Patroni with its PostgreSQL. */
export interface DatabaseServer {
  readonly name: string;
  /** The port of PostgreSQL. */
  readonly port: number;
  launch(): void;
  /** Kills Patroni and PostgreSQL without notifying the store, as the loss of their machine would. */
  crash(): Promise<void>;
  sql(statement: string): Promise<string>;
  patronictl(line: string): Promise<string>;
  log(): string;
}

/** Creates a temporary folder with a copy of Patroni, because the database user may have no access to the checkout. */
export function createHome(): string {
  const home = mkdtempSync(join(tmpdir(), 'quorate-patroni-'));
  // If the timestamps changed, Python would recompile the files at each start.
  cpSync(paths.patroni, join(home, 'packages'), { recursive: true, preserveTimestamps: true });
  chownSync(home, databaseUser.uid ?? -1, databaseUser.gid ?? -1);
  return home;
}

/** Writes the settings of a server, without starting it. */
export async function planServer(home: string, name: string, service: object): Promise<DatabaseServer> {
  const [api = '', database = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const data = join(home, name);
  const file = `${data}.yml`;
  writeFileSync(file, JSON.stringify({ scope: 'shop', name, ...service, ...settings(api, database, data) }));
  const env = {
    PATH: process.env['PATH'],
    HOME: home,
    PYTHONPATH: join(home, 'packages'),
  };
  const python = (script: string, args: readonly string[]) =>
    start(paths.patroniPython, [join(home, 'packages', 'bin', script), ...args], { ...databaseUser, cwd: home, env });
  const psql = [`postgresql://postgres:secret@${database}/postgres?connect_timeout=10`, '-XAtc'];
  let patroni: Running | undefined;
  return {
    name,
    port: Number(database.split(':')[1]),
    launch: () => void (patroni = python('patroni', [file])),
    async crash() {
      if (patroni === undefined || patroni.child.killed) return;
      patroni.child.kill('SIGKILL');
      const pidFile = join(data, 'postmaster.pid');
      // SIGQUIT ends all its processes without a checkpoint. SIGKILL would leave shared memory behind.
      if (existsSync(pidFile)) process.kill(Math.abs(Number.parseInt(readFileSync(pidFile, 'utf8'), 10)), 'SIGQUIT');
      await patroni.ended;
    },
    sql: (statement) => outputOf(start(join(dirname(paths.postgres), 'psql'), [...psql, statement])),
    patronictl: (line) => outputOf(python('patronictl', ['-c', file, ...line.split(' ')])),
    log: () => patroni?.stderr() ?? '',
  };
}

function settings(api: string, database: string, data: string): object {
  return {
    restapi: { listen: api, connect_address: api },
    // By default Patroni takes the machine's watchdog, which restarts the machine when Patroni is killed.
    watchdog: { mode: 'off' },
    bootstrap: {
      dcs: { ttl: ttlSeconds, loop_wait: 2, retry_timeout: 9, postgresql: { use_pg_rewind: true } },
      initdb: ['no-sync', 'data-checksums'],
    },
    postgresql: {
      listen: database,
      connect_address: database,
      data_dir: data,
      bin_dir: dirname(paths.postgres),
      pgpass: `${data}.pgpass`,
      authentication: {
        superuser: { username: 'postgres', password: 'secret' },
        replication: { username: 'replicator', password: 'secret' },
      },
      pg_hba: ['host all all 127.0.0.1/32 scram-sha-256', 'host replication all 127.0.0.1/32 scram-sha-256'],
      basebackup: ['no-sync', { checkpoint: 'fast' }],
      parameters: { unix_socket_directories: dirname(data), shared_buffers: '16MB', fsync: 'off' },
    },
  };
}
