import type { IncomingMessage } from 'node:http';
import { apiClient } from '../cli/api-client.ts';
import type { FlagValues } from '../cli/flag-values.ts';
import { CommandError } from '../offline/command-error.ts';
import type { HttpBackupOptions } from './http-download.ts';

/** Tries the endpoints in order, and streams the backup from the first member that starts to send one. */
export async function downloadBackup(
  flags: FlagValues['values'],
  options: HttpBackupOptions,
): Promise<AsyncIterable<Uint8Array>> {
  const { otherPort = 'the port for peers' } = options;
  const { urls, send } = await apiClient(flags, options, '/v1/backup', 'sends backups only to');
  const problems: string[] = [];
  for (const url of urls) {
    if (flags.get('serializable') === true) url.search = 'consistency=serializable';
    const response = await send(url);
    if (typeof response !== 'string') return bodyOf(response, url);
    problems.push(`${url.origin}: ${response}`);
  }
  const advice =
    `Nothing was saved. Check that --endpoints points to the HTTP API, not ${otherPort}. For TLS, check --cacert, --cert and ` +
    '--key. If the cluster has lost quorum, add --serializable. If the member runs an older version, stop it and give --data-dir.';
  throw new CommandError('E_SOURCE', `no member could send a backup (${problems.join('; ')}). ${advice}`, 74);
}

async function* bodyOf(response: IncomingMessage, url: URL): AsyncGenerator<Uint8Array, void> {
  try {
    yield* response as AsyncIterable<Uint8Array>;
  } catch (error) {
    throw new CommandError(
      'E_SOURCE',
      `the download from ${url.origin} was interrupted (${(error as Error).message}). Nothing was saved. Try again.`,
      74,
    );
  }
}
