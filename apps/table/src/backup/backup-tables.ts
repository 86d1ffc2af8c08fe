import { createReadStream, statSync } from 'node:fs';
import { readCommandFlags, readSpaceBackup, withNewFile } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';
import { callAnyNode, RouteFailure } from '../transfer/route-calls.ts';
import { openClient } from '../transfer/settings.ts';
import type { TableClient } from '../transfer/table-client.ts';
import { backupFlags } from './commands.ts';
import { factsOf } from './examine-backup.ts';
import { serviceName } from './service-name.ts';

export async function backupTables(path: string, argv: readonly string[], print: (line: string) => void): Promise<void> {
  const flags = readCommandFlags(backupFlags, argv);
  const client = await openClient(flags);
  const { clusterId, tables } = await withNewFile(path, async (save, partial) => {
    await save(download(client, flags.get('tables') as readonly string[]));
    const file = createReadStream(partial);
    return readSpaceBackup(file, 'the received backup', serviceName)
      .then(factsOf)
      .finally(() => file.destroy());
  });
  print(`Saved a backup of cluster ${clusterId} in ${path} (${statSync(path).size} bytes, tables: ${tables.length}).`);
}

async function* download(client: TableClient, tables: readonly string[]): AsyncIterable<Uint8Array> {
  const query = tables.map((name) => `table=${encodeURIComponent(name)}`).join('&');
  const request = { method: 'GET', path: `/v1/backup${query && '?'}${query}`, timeoutMs: 60_000 };
  const { url, response } = await callAnyNode(client, request, ['E_PERMISSION', 'E_NO_SPACE', 'E_VERSION']).catch(explain);
  try {
    yield* response as AsyncIterable<Uint8Array>;
  } catch (error) {
    const text = `the download from ${url.origin} was interrupted (${(error as Error).message}). Nothing was saved. Try again.`;
    throw new CommandError('E_SOURCE', text, 74);
  }
}

const adviceByCode: Readonly<Record<string, string>> = {
  '': 'Check that --endpoints lists client URLs, and for TLS --cacert, --cert and --key.',
  E_VERSION: 'A backup needs this release on every node.',
  E_CONFLICT: 'Try again with fewer writes.',
  E_OVERLOADED: 'Try again later.',
};

function explain(error: unknown): never {
  if (!(error instanceof RouteFailure)) throw error;
  if (error.code === 'E_PERMISSION') throw new CommandError('E_SOURCE_DENIED', error.message, 78);
  const advice =
    adviceByCode[error.code] ??
    'A backup needs a quorum of every partition. If a majority of the nodes is lost for good, use "quorate-table salvage".';
  const text = error.code === 'E_NO_SPACE' ? error.message : `no node could send a backup (${error.message}). ${advice}`;
  throw new CommandError('E_SOURCE', `${text} Nothing was saved.`, 74);
}
