import http from 'node:http';
import https from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';

/** A member's HTTP response. */
export interface HttpAnswer {
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
}

/** A client for a member's HTTP API, with one keep-alive connection and one request at a time. */
export class HttpCaller {
  readonly #agent = new http.Agent({ keepAlive: true, maxSockets: 1 });
  readonly endpoint: string;
  readonly #roundTripMs: number;

  /** Requests and responses are each delayed by half of `roundTripMs`. */
  constructor(endpoint: string, roundTripMs = 0) {
    this.endpoint = endpoint;
    this.#roundTripMs = roundTripMs;
  }

  /** Sends a request. Rejects if the response is incomplete or is not JSON. */
  async call(method: 'GET' | 'POST', path: string, body?: object): Promise<HttpAnswer> {
    // Timers count whole milliseconds, so the way back makes up for the rounding of the way there.
    const thereMs = Math.round(this.#roundTripMs / 2);
    const backMs = Math.round(this.#roundTripMs - thereMs);
    if (thereMs > 0) await sleep(thereMs);
    const { status, fields } = await exchangeJson(new URL(path, this.endpoint), { method, agent: this.#agent }, body);
    if (fields === undefined) throw new Error(`the member responded with status ${status} and a body that is not JSON`);
    if (backMs > 0) await sleep(backMs);
    return { status, body: fields };
  }
}

/** Sends JSON, and rejects if there is no complete response. `fields` is undefined if the response is not JSON. */
export function exchangeJson(
  url: URL,
  options: http.RequestOptions,
  body?: object,
): Promise<{ readonly status: number; readonly fields: HttpAnswer['body'] | undefined }> {
  const headers = body && { 'content-type': 'application/json' };
  return new Promise((resolve, reject) => {
    const request = (url.protocol === 'https:' ? https : http).request(url, { ...options, headers }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
      response.on('error', reject).on('end', () => resolve({ status: response.statusCode ?? 0, fields: objectIn(text) }));
    });
    if (options.timeout !== undefined) request.on('timeout', () => request.destroy(new Error('no response within the timeout')));
    request.on('error', reject).end(body && JSON.stringify(body));
  });
}

function objectIn(text: string): HttpAnswer['body'] | undefined {
  try {
    return (JSON.parse(text || '{}') as HttpAnswer['body'] | null) ?? undefined;
  } catch {
    return undefined; // The body may be a proxy's error page or truncated; the caller reports that.
  }
}
