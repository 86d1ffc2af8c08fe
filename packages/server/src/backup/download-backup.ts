import { get as getHttp } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { get as getHttps } from 'node:https';
import { readEndpoint } from '../cli/connection-flags.ts';
import type { FlagValues } from '../cli/flag-values.ts';
import { CommandError } from '../offline/command-error.ts';
import { readSourceAccess, type SourceAccess } from '../offline/migration-parts.ts';
import type { HttpBackupOptions } from './http-download.ts';

/** The idle timeout of a download. It is longer than the time for which a member waits for a quorum before it starts to send. */
const idleTimeoutMs = 60_000;
const maxErrorBytes = 4096;
const defaultDeniedAdvice = "Give --cert and --key of a client certificate, or run this command on the member's machine.";

/** Tries the endpoints in order, and streams the backup from the first member that starts to send one. */
export async function downloadBackup(
  flags: FlagValues['values'],
  options: HttpBackupOptions,
): Promise<AsyncIterable<Uint8Array>> {
  const { defaultEndpoint, deniedAdvice = defaultDeniedAdvice, otherPort = 'the port for peers' } = options;
  const access = await readSourceAccess(flags);
  const headers = options.headers?.(flags) ?? {};
  const urls = (flags.get('endpoints') as readonly string[]).map((text) => backupUrl(text, access, defaultEndpoint));
  const problems: string[] = [];
  for (const url of urls) {
    if (flags.get('serializable') === true) url.search = 'consistency=serializable';
    const response = await request(url, access, headers).catch(
      (error: NodeJS.ErrnoException) => error.message.trim() || String(error.code),
    );
    if (typeof response !== 'string' && response.statusCode === 200) return bodyOf(response, url);
    problems.push(`${url.origin}: ${typeof response === 'string' ? response : await refusalOf(response, url, deniedAdvice)}`);
  }
  const advice =
    `Nothing was saved. Check that --endpoints points to the HTTP API, not ${otherPort}. For TLS, check --cacert, --cert and ` +
    '--key. If the cluster has lost quorum, add --serializable. If the member runs an older version, stop it and give --data-dir.';
  throw new CommandError('E_SOURCE', `no member could send a backup (${problems.join('; ')}). ${advice}`, 74);
}

/** Builds the backup URL from an `--endpoints` entry. */
function backupUrl(text: string, { hasCertificates }: SourceAccess, example: string): URL {
  const malformed = `--endpoints must list HTTP API URLs, such as ${example}.`;
  const url = new URL(readEndpoint(text, hasCertificates, { malformed }));
  url.pathname = `${url.pathname.replace(/\/$/u, '')}/v1/backup`;
  return url;
}

function request(
  url: URL,
  { login, secureContext }: SourceAccess,
  headers: Readonly<Record<string, string>>,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const options = {
      agent: false,
      timeout: idleTimeoutMs,
      secureContext,
      headers,
      ...(login && { auth: `${login.name}:${login.password}` }),
    };
    const sent = (url.protocol === 'https:' ? getHttps : getHttp)(url, options, resolve);
    sent.on('timeout', () => sent.destroy(new Error(`no data received for ${idleTimeoutMs} ms`))).on('error', reject);
  });
}

/** Returns the message of an error response. Throws if the login was rejected, because all other members would reject it too. */
async function refusalOf(response: IncomingMessage, url: URL, deniedAdvice: string): Promise<string> {
  const { statusCode } = response;
  if (statusCode === 401 || statusCode === 403) {
    response.destroy();
    const text = `${url.origin} sends backups only to the administrator. ${deniedAdvice}`;
    throw new CommandError('E_SOURCE_DENIED', text, 78);
  }
  let body = '';
  try {
    for await (const chunk of response) if ((body += String(chunk)).length > maxErrorBytes) break;
    return (JSON.parse(body) as { readonly message?: string }).message ?? `status ${statusCode}`;
  } catch {
    return `status ${statusCode}`;
  }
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
