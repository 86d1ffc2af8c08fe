import { request as requestHttp } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { request as requestHttps } from 'node:https';
import { text as readText } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import type { SecureContext } from 'node:tls';
import { at } from '@quorate/interface';
import { CommandError } from '@quorate/server/service';
import aws4 from 'aws4';

export interface ClientOptions {
  readonly endpoints: readonly URL[];
  readonly secureContext: SecureContext;
  readonly credentials: { readonly accessKeyId: string; readonly secretAccessKey: string };
  readonly patienceMs: number;
}

/** A request to a node. `path` is appended to that of the endpoint. */
export interface Request {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Buffer;
  /** How long the node may be silent. */
  readonly timeoutMs?: number;
}

export const keyAdvice = ' Give a valid key with --access-keys-file, or in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.';

/** A node answers within about 5 s even without a quorum, so one that is silent for this long has stalled. */
const idleTimeoutMs = 15_000;
const temporary = new Set(['ThrottlingException', 'TransactionConflictException']);
const denied = /Signature|UnrecognizedClient|Authentication|AccessDenied/u;

/** An error of the API that a repetition would not cure. */
export class RefusedCall extends CommandError {
  readonly type: string;

  constructor(operation: string, type: string, message: string) {
    const isDenied = denied.test(type);
    const advice = isDenied ? keyAdvice : '';
    super(
      isDenied ? 'E_TABLE_DENIED' : 'E_TABLE',
      `${operation} failed with ${type}: ${message.replace(/\.?$/u, '.')}${advice}`,
      isDenied ? 78 : 74,
    );
    this.type = type;
  }
}

/** Calls the API. It repeats calls whose outcome is unknown, so they must be idempotent. */
export class TableClient {
  readonly #options: ClientOptions;
  #current = 0;
  #wasAnswered = false;

  constructor(options: ClientOptions) {
    this.#options = options;
  }

  get endpoints(): readonly URL[] {
    return this.#options.endpoints;
  }

  /** Resolves with the response. Rejects with a {@link RefusedCall}, or with `E_TABLE` once the patience has run out. */
  async call<Response>(operation: string, request: object): Promise<Response> {
    const { endpoints } = this.#options;
    const body = JSON.stringify(request);
    const problems = new Map<string, string>();
    const backOff = this.backoff();
    for (let attempts = 1; ; attempts++) {
      const index = this.#current;
      const url = at(endpoints, index);
      try {
        return (await this.#attempt(url, operation, body)) as Response;
      } catch (error) {
        if (error instanceof RefusedCall) throw error;
        problems.set(url.origin, (error as Error).message.trim() || String((error as NodeJS.ErrnoException).code));
      }
      if (this.#current === index) this.#current = (index + 1) % endpoints.length;
      // If no node has ever answered, the flags are probably wrong, and waiting would only hide that.
      if (attempts < endpoints.length || (this.#wasAnswered && (await backOff()))) continue;
      const found = [...problems].map((entry) => entry.join(': ')).join('; ');
      const advice =
        'Check that --endpoints lists client URLs, and for TLS --cacert, --cert and --key. Without a quorum, only an export with --serializable works.';
      throw new CommandError('E_TABLE', `no node could answer ${operation} (${found}). ${advice}`, 74);
    }
  }

  /** Returns a function that waits longer each time. Once the patience has run out, it resolves with false instead. */
  backoff(): () => Promise<boolean> {
    const deadlineMs = performance.now() + this.#options.patienceMs;
    let limitMs = 10;
    return async () => {
      if (performance.now() >= deadlineMs) return false;
      limitMs = Math.min(2 * limitMs, 1000);
      await pause((limitMs * (1 + Math.random())) / 2);
      return true;
    };
  }

  async #attempt(url: URL, operation: string, body: string): Promise<object> {
    const headers = { 'Content-Type': 'application/x-amz-json-1.0', 'X-Amz-Target': `DynamoDB_20120810.${operation}` };
    const response = await this.send(url, { method: 'POST', path: '', headers, body });
    const text = await readText(response);
    const status = response.statusCode ?? 0;
    if (response.headers['x-amzn-requestid'] === undefined) throw new Error(`status ${status}, but not from DynamoDB's API`);
    this.#wasAnswered = true;
    const json = JSON.parse(text) as Readonly<Record<string, unknown>>;
    if (status === 200) return json;
    const type = String(json['__type']).replace(/^.*#/u, '');
    if (status >= 500 || temporary.has(type)) throw new Error(`${type}: ${String(json['message'])}`);
    throw new RefusedCall(operation, type, String(json['message']));
  }

  /** Signs a request, and sends it once. */
  send(url: URL, request: Request): Promise<IncomingMessage> {
    const { credentials, secureContext } = this.#options;
    const {
      method,
      body = '',
      headers: unsigned = { 'Content-Type': 'application/octet-stream' },
      timeoutMs = idleTimeoutMs,
    } = request;
    const path = request.path === '' ? url.pathname : url.pathname.replace(/\/$/u, '') + request.path;
    const target = { host: url.host, path, service: 'dynamodb', region: 'local' };
    const { headers } = aws4.sign({ ...target, method, headers: unsigned, body }, credentials);
    return new Promise((resolve, reject) => {
      const options = { method, path, headers, secureContext, timeout: timeoutMs };
      const sent = (url.protocol === 'https:' ? requestHttps : requestHttp)(url, options, resolve);
      sent.on('timeout', () => sent.destroy(new Error(`no data received for ${timeoutMs} ms`))).on('error', reject);
      sent.end(body);
    });
  }
}
