import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { at } from '@quorate/interface';
import { CommandError } from '@quorate/server/service';
import type { CutOver } from '@quorate/server/internal';
import { Passwords } from '../../api/auth/passwords.ts';
import { RpcError } from '../../grpc/rpc-status.ts';
import type { Content } from '../content.ts';
import { KeyMirror } from './key-mirror.ts';
import { connectTo, isDenied, type SourceConnection } from './source-connection.ts';
import { endpointsToTry, type SourceOptions } from './source-options.ts';
import { readLeases, readTables } from './source-tables.ts';

export interface Copy extends Content {
  readonly clusterId: string;
  readonly keyCount: number;
}

interface Migration {
  readonly source: SourceOptions;
  /** Tells when to stop following etcd. If undefined, the first copy is final, even if etcd changes afterwards. */
  readonly cutOver: CutOver | undefined;
  /** Saves a copy, replacing any that was saved before. */
  readonly save: (copy: Copy) => Promise<void>;
  readonly print: (line: string) => void;
}

interface Outcome {
  readonly copy: Copy;
  /** True if etcd was still unchanged after the copy was saved. */
  readonly isFinal: boolean;
}

// With a backoff that grows by `retryMs` per round, this many attempts outlast an etcd restart of one minute.
const attemptsPerEndpoint = 25;
const retryMs = 200;
const pollMs = 100;

/** Copies etcd. If the connection is lost or a compaction overtakes the watch, the copy restarts at the next endpoint. */
export async function copySource(migration: Migration): Promise<Outcome> {
  const endpoints = await endpointsToTry(migration.source);
  let wasReached = false;
  for (let attempt = 1; ; attempt++) {
    const url = at(endpoints, (attempt - 1) % endpoints.length);
    const connection = await connectTo(url, migration.source);
    try {
      return await copyFrom(connection, migration);
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      const what = `${url} cannot be copied (${error.message})`;
      if (isDenied(error))
        throw new CommandError('E_SOURCE_DENIED', `${what}. Give --user and --password-file of a user with the role root.`, 78);
      wasReached ||= connection.hasAnswered;
      if (attempt === (wasReached ? attemptsPerEndpoint : 1) * endpoints.length)
        throw new CommandError(
          'E_SOURCE',
          `${what}. Nothing was saved. Check --endpoints, and for TLS --cacert, --cert and --key.`,
          74,
        );
      migration.print(`${what}. Restarting the copy.`);
    } finally {
      connection.close();
    }
    await pause(retryMs * Math.floor(attempt / endpoints.length));
  }
}

async function copyFrom(connection: SourceConnection, migration: Migration): Promise<Outcome> {
  const { cutOver, print } = migration;
  await connection.logIn();
  // Read the tables once now, so that missing permissions show before the operator stops etcd's clients.
  await readTables(connection);
  const mirror = new KeyMirror(connection);
  await mirror.fill();
  if (cutOver === undefined) return saveCopy(connection, mirror, migration);
  print(`Following etcd from revision ${await mirror.catchUp()}. To cut over, stop its clients, then press Enter.`);
  while (!cutOver.isAsked()) await Promise.all([mirror.catchUp(), pause(pollMs)]);
  for (;;) {
    const before = await mirror.catchUp();
    await pause(cutOver.quietMs);
    const revision = await mirror.catchUp();
    const outcome = revision === before ? await saveCopy(connection, mirror, migration) : undefined;
    if (outcome?.isFinal === true && outcome.copy.revision === revision) return outcome;
    print(`etcd is still changing (revision ${revision}). The cut-over waits until its clients have stopped.`);
  }
}

async function saveCopy(connection: SourceConnection, mirror: KeyMirror, { save }: Migration): Promise<Outcome> {
  const frozen = await mirror.freeze();
  const tables = await readTables(connection);
  const leaseIds = new Set(tables.leaseIds);
  for (const { lease } of frozen.keys) if (lease !== 0n) leaseIds.add(lease);
  // etcd does not reveal password hashes. The copy keeps the one password that we know, so that this user can set the others.
  await connection.logIn();
  const login = connection.acceptedLogin;
  const passwordHash = login === undefined ? '' : await new Passwords().hash(login.password);
  const copy = {
    ...frozen,
    ...tables.access,
    users: tables.access.users.map((user) => (user.name === login?.name ? { ...user, passwordHash } : user)),
    leases: await readLeases(connection, leaseIds),
    clusterId: (await mirror.header()).clusterId.toString(16).padStart(16, '0'),
  };
  await save(copy);
  const hasSameTables = isDeepStrictEqual(tables, await readTables(connection));
  return { copy, isFinal: hasSameTables && (await mirror.header()).revision === frozen.revision };
}
