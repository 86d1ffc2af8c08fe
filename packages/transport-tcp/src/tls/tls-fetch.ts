import type { IncomingMessage } from 'node:http';
import { Agent, request as send } from 'node:https';
import { Readable } from 'node:stream';
import { Certificates } from './certificates.ts';
import { dialTls } from './secure-socket.ts';
import type { TlsOptions } from './tls-options.ts';

// Shorter than the keep-alive timeout of the services, so that it is this end that closes an idle connection.
const idleMs = 60_000;

/**
 * Returns a `fetch` for `https` URLs that uses these TLS options, which Node's built-in `fetch` does not accept. It does not
 * follow redirects. Throws `E_USAGE` for invalid options, and `E_TLS` for files that cannot be used.
 *
 * @example
 * lockClient({ endpoints, fetch: tlsFetch({ trustedCaFile: 'ca.crt', certFile: 'app.crt', keyFile: 'app.key' }) });
 */
export function tlsFetch(tls: TlsOptions): typeof fetch {
  const certificates = new Certificates(tls);
  const agent = new Agent({ keepAlive: true, timeout: idleMs });
  agent.createConnection = ({ host, port }) => dialTls({ host: host ?? '', port: Number(port) }, certificates);
  let answers = 0;
  return async (input, init) => {
    // A `Request` would leave a listener on the caller's signal until it is garbage-collected.
    const request = new Request(input, init?.signal ? { ...init, signal: null } : init);
    // Prefer the caller's signal: `request.signal` stops following it once the request has been garbage-collected.
    const signal = init?.signal ?? request.signal;
    const body = request.body === null ? undefined : new Uint8Array(await request.arrayBuffer());
    const options = { agent, signal, method: request.method, headers: Object.fromEntries(request.headers) };
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      const answersBefore = answers;
      const fail = (cause: Error): void => {
        if (!signal.aborted) return reject(new TypeError('fetch failed', { cause }));
        // What has silenced this connection may have silenced the idle ones too, and each would cost the caller another attempt.
        if (answers === answersBefore) for (const idle of Object.values(agent.freeSockets).flat()) idle?.destroy();
        reject(signal.reason as Error);
      };
      send(request.url, options, resolve).on('error', fail).end(body);
    });
    answers += 1;
    return responseOf(answer);
  };
}

function responseOf(answer: IncomingMessage): Response {
  const { statusCode: status = 500, headersDistinct } = answer;
  const headers = Object.entries(headersDistinct).flatMap(([name, values = []]) =>
    values.map((value): [string, string] => [name, value]),
  );
  if (![204, 205, 304].includes(status)) return new Response(Readable.toWeb(answer) as ReadableStream, { status, headers });
  answer.resume();
  return new Response(null, { status, headers });
}
