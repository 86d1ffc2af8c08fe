import type { IncomingMessage, RequestOptions } from 'node:http';
import { request as requestHttps } from 'node:https';
import type { HttpBackupOptions } from '../backup/http-download.ts';
import { CommandError } from '../offline/command-error.ts';
import { readSourceAccess, type SourceAccess } from '../offline/migration-parts.ts';
import { answeringFirst } from './answering-first.ts';
import { readEndpoint } from './connection-flags.ts';
import type { FlagValues } from './flag-values.ts';
import { hedged, isFinalResponse, readyAgent } from './lone-address.ts';

// An import of node:http would also load Node's WebSocket client, which delays every start.
const { request: requestHttp } = process.getBuiltinModule('node:http');

/** The idle timeout of a request. It is longer than the time for which a member waits for a quorum before it answers. */
const idleTimeoutMs = 60_000;
const maxErrorBytes = 4096;
const defaultDeniedAdvice = "Give --cert and --key of a client certificate, or run this command on the member's machine.";

/** Calls one privileged route of a service for a subcommand. */
export interface ApiClient {
  /** The route at each of `--endpoints`, with one that answers first. */
  readonly urls: readonly URL[];
  /**
   * Sends a GET, or a POST with a JSON body. Resolves with a successful response, or else with the reason. Throws if the login was rejected,
   * because all other members would reject it too.
   */
  readonly send: (url: URL, body?: object) => Promise<IncomingMessage | string>;
}

/** Reads the flags for endpoints and credentials. `onlyFor` completes the sentence "MEMBER … the administrator". */
export async function apiClient(
  flags: FlagValues['values'],
  options: HttpBackupOptions,
  path: string,
  onlyFor: string,
): Promise<ApiClient> {
  const { defaultEndpoint, deniedAdvice = defaultDeniedAdvice } = options;
  const access = await readSourceAccess(flags);
  const headers = options.headers?.(flags) ?? {};
  const malformed = `--endpoints must list HTTP API URLs, such as ${defaultEndpoint}.`;
  const urls = (flags.get('endpoints') as readonly string[]).map(
    (text) => new URL(readEndpoint(text, access.hasCertificates, { malformed })),
  );
  for (const url of urls) url.pathname = `${url.pathname.replace(/\/$/u, '')}${path}`;
  const ask = async (url: URL, body: object | undefined): Promise<IncomingMessage> => {
    if (urls.length > 1) return request(url, access, { headers }, body);
    if (body === undefined) return hedged((signal) => request(url, access, { headers, signal }, body), isFinalResponse);
    // A POST is not hedged, because a frozen member would execute its copy later, perhaps after another change.
    return request(url, access, { headers, agent: (await readyAgent(url, access.secureContext)) ?? false }, body);
  };
  const send: ApiClient['send'] = async (url, body) => {
    const response = await ask(url, body).catch((error: NodeJS.ErrnoException) => error.message.trim() || String(error.code));
    if (typeof response === 'string' || response.statusCode === 200) return response;
    if (response.statusCode !== 401 && response.statusCode !== 403) return messageOf(response);
    response.destroy();
    throw new CommandError('E_SOURCE_DENIED', `${url.origin} ${onlyFor} the administrator. ${deniedAdvice}`, 78);
  };
  return { urls: await answeringFirst(urls, access.secureContext), send };
}

function request(
  url: URL,
  { login, secureContext }: SourceAccess,
  { headers, ...more }: Pick<RequestOptions, 'agent' | 'signal'> & { readonly headers: Readonly<Record<string, string>> },
  body: object | undefined,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const options = {
      agent: false,
      ...more,
      timeout: idleTimeoutMs,
      secureContext,
      headers,
      ...(body && { method: 'POST', headers: { ...headers, 'content-type': 'application/json' } }),
      ...(login && { auth: `${login.name}:${login.password}` }),
    };
    const sent = (url.protocol === 'https:' ? requestHttps : requestHttp)(url, options, resolve);
    sent.on('timeout', () => sent.destroy(new Error(`no data received for ${idleTimeoutMs} ms`))).on('error', reject);
    sent.end(body && JSON.stringify(body));
  });
}

async function messageOf(response: IncomingMessage): Promise<string> {
  let body = '';
  try {
    for await (const chunk of response) if ((body += String(chunk)).length > maxErrorBytes) break;
    return (JSON.parse(body) as { readonly message?: string }).message ?? `status ${response.statusCode}`;
  } catch {
    return `status ${response.statusCode}`;
  }
}
