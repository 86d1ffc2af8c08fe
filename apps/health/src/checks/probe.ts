import type { ClientRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { connect } from 'node:net';
import type { CheckResult, Probe } from '../machine/catalog/records.ts';
import { lookup } from './lookup.ts';

// An import of node:http would also load Node's WebSocket client, which delays every start.
const { request: httpRequest, STATUS_CODES } = process.getBuiltinModule('node:http');

type HttpProbe = Probe & { readonly kind: 'http' };
type Done = (result: CheckResult | undefined) => void;

/** These errors say that this process lacks files or memory, and nothing about the target. */
const ownErrors = new Set(['EMFILE', 'ENFILE', 'ENOBUFS', 'ENOMEM']);
const maxRedirects = 10;
const redirects = new Set([301, 302, 303, 307, 308]);

/**
 * Runs an HTTP or TCP probe, and returns the function that aborts it. The output has no text that the target chose, because whoever
 * reads it may not be able to reach the target. It also omits the credentials and the query of the URL.
 */
export function probe(target: Probe, done: Done): () => void {
  if (target.kind === 'http') return probeHttp(target, done);
  const { host, port } = target;
  const socket = connect({ host, port, lookup });
  const finish = (status: CheckResult['status'], text: string): void => {
    socket.destroy();
    done(
      ownErrors.has(text)
        ? undefined
        : { status, output: `TCP connect ${host.includes(':') ? `[${host}]` : host}:${port}: ${text}` },
    );
  };
  socket.on('connect', () => finish('passing', 'Success'));
  socket.on('error', (error) => finish('critical', codeOf(error)));
  return () => void socket.destroy();
}

function probeHttp(first: HttpProbe, done: Done): () => void {
  let current: ClientRequest | undefined;
  const abort = (): void => {
    current?.destroy();
    current = undefined;
  };
  const finish = (status: CheckResult['status'], text: string): void => {
    abort();
    const { origin, pathname } = new URL(first.url);
    done(
      ownErrors.has(text) ? undefined : { status, output: `HTTP ${first.method} ${origin}${pathname.slice(0, 200)}: ${text}` },
    );
  };
  const ask = (step: HttpProbe, redirectsLeft: number): void => {
    abort();
    let request: ClientRequest;
    try {
      current = request = send(step);
    } catch (error) {
      return finish('critical', codeOf(error));
    }
    request.on('error', (error) => void (request === current && finish('critical', codeOf(error))));
    request.on('close', () => void (request === current && finish('critical', 'closed without an answer')));
    // The status line decides, so the connection is closed with the body unread.
    request.on('response', ({ statusCode: code = 0, headers: { location } }) => {
      if (request !== current) return;
      if (!step.followRedirects || !redirects.has(code) || location === undefined)
        return finish(statusOf(code), `${code} ${STATUS_CODES[code] ?? ''}`.trim());
      const next = redirected(step, code, location);
      if (!next) finish('critical', 'redirected to something other than an http or https URL');
      else if (redirectsLeft === 0) finish('critical', `more than ${maxRedirects} redirects`);
      else ask(next, redirectsLeft - 1);
    });
  };
  ask(first, maxRedirects);
  return abort;
}

function send({ url, method, headers, body, tlsSkipVerify, tlsServerName }: HttpProbe): ClientRequest {
  const fields = new Map<string, string | string[]>([
    ['user-agent', 'Consul Health Check'],
    ['accept', 'text/plain, text/*, */*'],
  ]);
  for (const [name, value] of headers) {
    const values = headers.filter(([other]) => other === name).map(([, one]) => one);
    fields.set(name, values.length > 1 ? values : value);
  }
  if (body !== '') fields.set('content-length', String(Buffer.byteLength(body)));
  const options = { method, headers: Object.fromEntries(fields), agent: false, lookup };
  const tls = { rejectUnauthorized: !tlsSkipVerify, ...(tlsServerName !== '' && { servername: tlsServerName }) };
  return (url.startsWith('https:') ? httpsRequest(url, { ...options, ...tls }) : httpRequest(url, options)).end(body);
}

/** Returns the request that follows a redirect. Another host gets none of the check's headers, since they may hold secrets. */
function redirected(step: HttpProbe, code: number, location: string): HttpProbe | undefined {
  const url = URL.canParse(location, step.url) ? new URL(location, step.url) : undefined;
  if (url?.protocol !== 'http:' && url?.protocol !== 'https:') return undefined;
  return {
    ...step,
    url: url.href,
    ...(code < 307 && { method: step.method === 'HEAD' ? 'HEAD' : 'GET', body: '' }),
    ...(url.hostname !== new URL(step.url).hostname && { headers: [], tlsServerName: '' }),
  };
}

function statusOf(code: number): CheckResult['status'] {
  if (code >= 200 && code < 300) return 'passing';
  return code === 429 ? 'warning' : 'critical';
}

function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? 'failed';
}
