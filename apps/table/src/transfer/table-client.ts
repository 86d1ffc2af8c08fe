import type { Agent, IncomingMessage, RequestOptions } from 'node:http';
import { request as requestHttps } from 'node:https';
import { text as readText } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import type { SecureContext } from 'node:tls';
import { at } from '@quorate/interface';
import { hedged, isFinalResponse, readyAgent } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';
import aws4 from 'aws4';

// An import of node:http would also load Node's WebSocket client, which delays every start.
const { request: requestHttp } = process.getBuiltinModule('node:http');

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
const reads = /^(?:Describe|List|Scan)/u;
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

/** A node has not answered in time. It may be frozen, and execute the request when it continues. */
class Silence extends Error {}

/** Calls the API. It repeats calls whose outcome is unknown, so they must be idempotent. */
export class TableClient {
  readonly #options: ClientOptions;
  /** Idle connections through a lone endpoint to nodes that were ready. */
  readonly #agents: Agent[] = [];
  #current = 0;
  #wasAnswered = false;

  constructor(options: ClientOptions) {
    this.#options = options;
  }

  get endpoints(): readonly URL[] {
    return this.#options.endpoints;
  }

  /**
   * Resolves with the response. Rejects with a {@link RefusedCall}, or with `E_TABLE` once the patience has run out. `onSilence` is called
   * if an attempt may still take effect after the call has ended.
   */
  async call<Response>(operation: string, request: object, onSilence?: () => void): Promise<Response> {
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
        if (error instanceof Silence) onSilence?.();
        for (const agent of this.#agents.splice(0)) agent.destroy();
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
    const request = { method: 'POST', path: '', headers, body };
    // A write is not hedged, because a frozen node would apply its copy after later writes.
    const needsAgent = this.endpoints.length === 1 && !reads.test(operation);
    const agent = needsAgent ? (this.#agents.pop() ?? (await readyAgent(url, this.#options.secureContext))) : undefined;
    const response = await (needsAgent
      ? this.#sendOnce(url, request, { agent })
      : this.send(url, request, reads.test(operation)));
    const text = await readText(response);
    const status = response.statusCode ?? 0;
    if (response.headers['x-amzn-requestid'] === undefined) throw new Error(`status ${status}, but not from DynamoDB's API`);
    this.#wasAnswered = true;
    const json = JSON.parse(text) as Readonly<Record<string, unknown>>;
    if (status === 200 && agent !== undefined) this.#agents.push(agent);
    else agent?.destroy();
    if (status === 200) return json;
    const type = String(json['__type']).replace(/^.*#/u, '');
    if (status >= 500 || temporary.has(type)) throw new Error(`${type}: ${String(json['message'])}`);
    throw new RefusedCall(operation, type, String(json['message']));
  }

  /** Signs a request and sends it. Only a read at a lone endpoint, which may be a load balancer, is sent more than once. */
  send(url: URL, request: Request, isRead: boolean = request.method === 'GET'): Promise<IncomingMessage> {
    if (!isRead || this.endpoints.length > 1) return this.#sendOnce(url, request, {});
    return hedged((signal) => this.#sendOnce(url, request, { signal }), isFinalResponse);
  }

  #sendOnce(url: URL, request: Request, more: Pick<RequestOptions, 'agent' | 'signal'>): Promise<IncomingMessage> {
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
      const options = { method, path, headers, secureContext, timeout: timeoutMs, ...more };
      const sent = (url.protocol === 'https:' ? requestHttps : requestHttp)(url, options, resolve);
      sent.on('timeout', () => sent.destroy(new Silence(`no data received for ${timeoutMs} ms`))).on('error', reject);
      sent.end(body);
    });
  }
}
