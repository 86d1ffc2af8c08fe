import { connect } from 'node:http2';
import type { ClientHttp2Session, ClientHttp2Stream, IncomingHttpHeaders } from 'node:http2';
import { unescape } from 'node:querystring';
import {
  AuthenticateRequest,
  AuthenticateResponse,
  defaultDecodeLimits,
  emptyBytes,
  HealthCheckResponse,
  ServingStatus,
} from '@quorate/codec-protobuf/etcd';
import type { MessageType } from '@quorate/codec-protobuf/etcd';
import { hedged } from '@quorate/server/internal';
import { frameHeadBytes, plainFrame } from '../../grpc/grpc-frame.ts';
import { Code, RpcError, rpcStatus, statusOf } from '../../grpc/rpc-status.ts';
import type { SourceOptions } from './source-options.ts';

/** The connection to etcd counts as lost after this long without a response. */
export const responseTimeoutMs = 30_000;

// Lift the decoder's limit on list items: one response lists all leases, and one revision may delete all keys.
const limits = { ...defaultDecodeLimits, items: Number.MAX_SAFE_INTEGER };
const probeMs = 5000;
const windowBytes = 4 * 1024 * 1024;
const authenticate = 'Auth/Authenticate';

/** Creates the error for a failure after which another attempt may succeed. */
export function retryableError(text: string): RpcError {
  return new RpcError(rpcStatus(Code.unavailable, text));
}

/** True if the server has refused the login or its permissions. etcd gives two of these refusals the code of any invalid argument. */
export function isDenied(error: unknown): boolean {
  const { code, text } = statusOf(error);
  return code === Code.permissionDenied || /authentication failed|user name is empty/u.test(text);
}

/** Connects to an endpoint. A lone one may be a load balancer, so connections are opened until one leads to a member that serves. */
export async function connectTo(url: string, source: SourceOptions): Promise<SourceConnection> {
  if (source.endpoints.length > 1) return new SourceConnection(url, source);
  const probe = async (signal: AbortSignal): Promise<{ readonly connection: SourceConnection; readonly serves: boolean }> => {
    const connection = new SourceConnection(url, source);
    signal.addEventListener('abort', () => connection.close());
    return { connection, serves: await connection.serves() };
  };
  // Without any answer, a new connection lets the caller's own request report why.
  return (await hedged(probe, ({ serves }) => serves).catch(() => undefined))?.connection ?? new SourceConnection(url, source);
}

/** A gRPC connection to one etcd member. Every failure is reported as an `RpcError`. */
export class SourceConnection {
  hasAnswered = false;
  private readonly session: ClientHttp2Session;
  private readonly login: SourceOptions['login'];
  private token: string | undefined;
  private broken: Error | undefined;

  constructor(url: string, { secureContext, login }: SourceOptions) {
    this.login = login;
    this.session = connect(url, { secureContext, settings: { initialWindowSize: windowBytes } }, (session) => {
      if (!session.destroyed) session.setLocalWindowSize(windowBytes);
    });
    this.session.on('error', (error: Error) => (this.broken = error));
  }

  /** The user name and password, if etcd has accepted them. */
  get acceptedLogin(): SourceOptions['login'] {
    return this.token === undefined ? undefined : this.login;
  }

  /** Asks gRPC's health service. A server that refuses the question counts as serving. Rejects after 5 s without an answer. */
  async serves(): Promise<boolean> {
    const timer = setTimeout(() => this.close(), probeMs);
    try {
      return (await this.once('/grpc.health.v1.Health/Check', HealthCheckResponse, emptyBytes)).status === ServingStatus.SERVING;
    } catch (error) {
      if (statusOf(error).code === Code.unavailable) throw error;
      return true;
    } finally {
      clearTimeout(timer);
    }
  }

  async logIn(): Promise<void> {
    if (this.login === undefined) return;
    try {
      this.token = (await this.once(authenticate, AuthenticateResponse, AuthenticateRequest.encode(this.login))).token;
    } catch (error) {
      if (!statusOf(error).text.includes('authentication is not enabled')) throw error;
      this.token = undefined;
    }
  }

  /** Logs in for a backup. A member without a quorum issues no token, so it gets the password with the call itself. */
  async logInForBackup(): Promise<void> {
    try {
      await this.logIn();
    } catch (error) {
      if (this.login === undefined || statusOf(error).code !== Code.unavailable) throw error;
      this.token = `Basic ${Buffer.from(`${this.login.name}:${this.login.password}`).toString('base64')}`;
    }
  }

  async call<Response>(method: string, type: MessageType<Response>, request: Uint8Array = emptyBytes): Promise<Response> {
    try {
      return await this.once(method, type, request);
    } catch (error) {
      if (!/invalid auth token|revision (?:of auth store|in header) is old|user name is empty/u.test(statusOf(error).text))
        throw error;
      await this.logIn();
      return this.once(method, type, request);
    }
  }

  async *responses<Response>(method: string, type: MessageType<Response>, request: Uint8Array): AsyncGenerator<Response, void> {
    const fields: IncomingHttpHeaders = {};
    try {
      const stream = this.send(method, request);
      for (const event of ['response', 'trailers']) stream.on(event, (more: object) => Object.assign(fields, more));
      for await (const message of messagesOf(stream)) {
        const response = type.decode(message, limits);
        if (response === undefined) throw new Error(`the response to ${method} is malformed`);
        this.hasAnswered = true;
        yield response;
      }
    } catch (error) {
      throw retryableError((this.broken ?? (error as Error)).message.trim());
    }
    const { 'grpc-status': code = Code.unavailable, 'grpc-message': text = 'the call ended without a status' } = fields;
    if (code !== '0') throw new RpcError(rpcStatus(Number(code), unescape(String(text))));
  }

  close(): void {
    this.session.destroy();
  }

  private async once<Response>(method: string, type: MessageType<Response>, request: Uint8Array): Promise<Response> {
    let answer: Response | undefined;
    for await (const response of this.responses(method, type, request)) answer = response;
    if (answer === undefined) throw retryableError(`${method} returned no response`);
    return answer;
  }

  private send(method: string, request: Uint8Array): ClientHttp2Stream {
    const { token, session } = this;
    const stream = session.request({
      ':method': 'POST',
      ':path': method.startsWith('/') ? method : `/etcdserverpb.${method}`,
      'content-type': 'application/grpc',
      te: 'trailers',
      ...(token !== undefined && method !== authenticate && { token }),
    });
    if (method !== 'Watch/Watch')
      stream.setTimeout(responseTimeoutMs, () => session.destroy(new Error(`no response within ${responseTimeoutMs} ms`)));
    return stream.end(plainFrame(request));
  }
}

async function* messagesOf(stream: AsyncIterable<Buffer>): AsyncGenerator<Uint8Array, void> {
  let held: Buffer[] = [];
  let heldBytes = 0;
  let neededBytes = frameHeadBytes;
  for await (const chunk of stream) {
    held.push(chunk);
    heldBytes += chunk.length;
    if (heldBytes < neededBytes) continue;
    let rest = Buffer.concat(held);
    for (;;) {
      neededBytes = frameHeadBytes + (rest.length < frameHeadBytes ? 0 : rest.readUInt32BE(1));
      if (rest.length < neededBytes) break;
      yield rest.subarray(frameHeadBytes, neededBytes);
      rest = rest.subarray(neededBytes);
    }
    held = [rest];
    heldBytes = rest.length;
  }
}
