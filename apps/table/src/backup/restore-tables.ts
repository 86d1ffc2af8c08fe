import { createReadStream, statSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { deferSignals, endBy, onTerminationSignal, readCommandFlags, withSpaceBackup } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';
import { ApiError } from '../errors.ts';
import { callAnyNode, callRoute, RouteFailure } from '../transfer/route-calls.ts';
import { openClient, openProgress } from '../transfer/settings.ts';
import type { TableClient } from '../transfer/table-client.ts';
import { restoreFlags, uploadChunkBytes } from './commands.ts';
import { factsOf } from './examine-backup.ts';
import { placementTags } from './placement-override.ts';
import { serviceName } from './service-name.ts';

/** A chunk may wait until all partitions have been created. */
const timeoutMs = 600_000;
const exits = new Map<string, 65 | 78>([
  ['E_BACKUP_DAMAGED', 65],
  ['E_PLACEMENT', 78],
  ['E_VERSION', 78],
  ['E_SPACE_EXISTS', 78],
  ['E_NO_SPACE', 78],
]);
const flagAdvice = new Map([
  ['E_PLACEMENT', ' --placement replaces the placement of the backup.'],
  ['E_SPACE_EXISTS', ' --tables names those to restore.'],
]);

export async function restoreTables(path: string, argv: readonly string[], print: (line: string) => void): Promise<void> {
  const flags = readCommandFlags(restoreFlags, argv);
  const [tables, placement] = [flags.get('tables') as readonly string[], flags.get('placement') as readonly string[]];
  try {
    placementTags(placement);
  } catch (error) {
    throw error instanceof ApiError ? new CommandError('E_FLAG_VALUE', `--placement: ${error.message}`, 78) : error;
  }
  const client = await openClient(flags);
  await withSpaceBackup(path, serviceName, factsOf);
  const body = JSON.stringify({ ...(tables.length > 0 && { tables }), ...(placement.length > 0 && { placement }) });
  const { url, response } = await callAnyNode(client, { method: 'POST', path: '/v1/restores', body }, ['E_PERMISSION']).catch(
    (error: RouteFailure) => {
      if (error.code === 'E_PERMISSION') throw new CommandError('E_TABLE_DENIED', error.message, 78);
      const advice = 'Start the cluster with this release, and check --endpoints, and for TLS --cacert, --cert and --key.';
      throw new CommandError('E_TABLE', `no node could begin a restore (${error.message}). ${advice}`, 74);
    },
  );
  const { id } = (await json(response)) as { readonly id: string };
  const restored = await upload(client, url, `/v1/restores/${id}`, path);
  print(`Restored ${path} through ${url.origin} (tables: ${restored.length}).`);
}

/** Resolves with the names of the tables. A signal cancels the restore until the whole file is sent, and is ignored afterwards. */
async function upload(client: TableClient, url: URL, route: string, path: string): Promise<readonly string[]> {
  const progress = openProgress();
  const { size } = statSync(path);
  let [offset, isSent] = [0, false];
  const put = async (body: Buffer): Promise<unknown> =>
    json(await callRoute(client, url, { method: 'PUT', path: `${route}?offset=${offset}`, body, timeoutMs }));
  // If this fails, the restore has ended already, or the node ends it within a minute.
  const cancel = (): Promise<unknown> => callRoute(client, url, { method: 'DELETE', path: route }).then(json, () => undefined);
  let canceling: Promise<never> | undefined;
  let release: () => unknown = onTerminationSignal((signal) => {
    if (canceling !== undefined) endBy(signal);
    progress.note(`${signal}: canceling the restore. Nothing is restored.`);
    canceling = cancel().then(() => endBy(signal));
  });
  try {
    for await (const chunk of createReadStream(path, { highWaterMark: uploadChunkBytes }) as AsyncIterable<Buffer>) {
      await put(chunk);
      offset += chunk.length;
      progress.update(() => `Restored so far: ${Math.floor((100 * offset) / size)} %`);
    }
    await canceling;
    const releaseCanceling = release;
    [release, isSent] = [deferSignals('the restore'), true];
    releaseCanceling();
    return ((await put(Buffer.alloc(0))) as { readonly tables: string[] }).tables;
  } catch (error) {
    await (canceling ?? cancel());
    throw error instanceof RouteFailure ? explained(error, url, isSent) : error;
  } finally {
    release();
    progress.clear();
  }
}

function explained({ code, message, isNotApplied }: RouteFailure, url: URL, isSent: boolean): CommandError {
  const outcome = isSent && !isNotApplied ? 'Either all tables are restored or none: call ListTables.' : 'Nothing was restored.';
  if (code === '') return new CommandError('E_TABLE', `${url.origin} stopped answering (${message}). ${outcome}`, 74);
  return new CommandError(code, `${message}${flagAdvice.get(code) ?? ''} ${outcome}`, exits.get(code) ?? 74);
}
