import type { HttpRequest, HttpResponse } from '@quorate/server/service';
import { certificateUser } from '@quorate/server/internal';
import type { CallHandler, MemberContext } from '../../api/context.ts';
import { etcdErrors, forbiddenOrigin, storeErrors } from '../../api/etcd-errors.ts';
import type { OpenStreams } from '../../api/open-streams.ts';
import { streamRoutes } from '../../api/routes.ts';
import { grpcTimeoutMs, tokenOf } from '../../grpc/call-head.ts';
import type { RpcCaller, RpcLimits } from '../../grpc/rpc-server.ts';
import { Code, RpcError, rpcStatus, statusOf } from '../../grpc/rpc-status.ts';
import { StreamBudget } from '../../grpc/stream-budget.ts';
import type { CallMeter } from '../../metrics/call-meter.ts';
import { Status } from '../../store/status.ts';
import { fromJson } from './from-json.ts';
import { answerUnary } from './gateway-call.ts';
import type { GatewayCall } from './gateway-call.ts';
import { gatewayMethods } from './gateway-methods.ts';
import type { GatewayMethod } from './gateway-methods.ts';
import { GatewayStream } from './gateway-stream.ts';
import { JsonResponse } from './json-response.ts';
import { jsonValues } from './json-values.ts';
import { RequestBodies } from './request-bodies.ts';

/** The parts of the etcd service to which the gateway passes its calls. */
interface GatewayContext extends CallHandler, Pick<MemberContext, 'options' | 'stopping'> {
  readonly streams: Pick<OpenStreams, 'open'>;
  serves(path: string): boolean;
}

const notFound = rpcStatus(Code.notFound, 'Not Found');
const notPost = rpcStatus(Code.unimplemented, 'Method Not Allowed');
const allowedHeaders = 'accept, content-type, authorization, grpc-timeout, grpc-metadata-token, grpc-metadata-hasleader';

interface GatewayOptions {
  readonly meter: CallMeter;
  readonly limits: RpcLimits;
  readonly origins: readonly string[];
}

/** Serves etcd's API as JSON over HTTP, like etcd's gRPC gateway. */
export class Gateway {
  private readonly service: GatewayContext;
  private readonly options: GatewayOptions;
  private readonly bodies: RequestBodies;
  private readonly budget: StreamBudget;
  private readonly running = new Set<HttpResponse>();

  constructor(service: GatewayContext, options: GatewayOptions) {
    this.service = service;
    this.options = options;
    this.bodies = new RequestBodies(options.limits);
    this.budget = new StreamBudget(service.options.host, options.limits.maxUnreadBytes);
  }

  /** Answers a request; `name` is its path after `/v3/`. */
  serve(name: string, request: HttpRequest, response: HttpResponse): void {
    const { origin } = request.headers;
    // Reject origins that --cors does not list. Browsers send Origin with every POST, including those without a preflight. The
    // member's own origin is not exempt, because a site can point its DNS name at the member (DNS rebinding).
    if (origin !== undefined && !this.options.origins.includes(origin)) {
      response.removeHeader('Access-Control-Allow-Origin');
      return new JsonResponse(response, this.budget).fail(forbiddenOrigin);
    }
    if (request.method === 'OPTIONS')
      return void response.writeHead(204, { Allow: 'POST, OPTIONS', 'Access-Control-Allow-Headers': allowedHeaders }).end();
    const method = gatewayMethods.get(name);
    if (method !== undefined && request.method === 'POST') return this.begin(method, request, response);
    return new JsonResponse(response, this.budget).fail(method === undefined ? notFound : notPost);
  }

  /** Resolves once every call now in flight has been answered or its client has disconnected. */
  async settled(): Promise<void> {
    await Promise.all([...this.running].map((response) => new Promise<void>((resolve) => response.on('close', resolve))));
  }

  private begin(method: GatewayMethod, request: HttpRequest, response: HttpResponse): void {
    const { host, observe } = this.service.options;
    const answer = new JsonResponse(response, this.budget);
    const deadlineMs = host.monotonicMs() + grpcTimeoutMs(firstValue(request.headers['grpc-timeout']));
    const gone = new AbortController();
    const expire = (): void => {
      answer.fail(etcdErrors.deadline);
      gone.abort();
    };
    const timer = deadlineMs === Infinity ? undefined : host.at(deadlineMs, expire);
    const caller = { ...callerOf(request), waits: { deadlineMs, signal: gone.signal } };
    this.options.meter.started(method.path);
    this.running.add(response);
    response.on('close', () => {
      timer?.cancel();
      if (!response.writableEnded) gone.abort();
      this.running.delete(response);
    });
    this.run({ method, caller, answer }, this.bodies.read(request, response)).catch((error: unknown) => {
      const failure = statusOf(error);
      observe(method.path, failure.code);
      answer.fail(failure);
    });
  }

  private async run(call: GatewayCall, body: Promise<string>): Promise<void> {
    const { service } = this;
    const { method, answer } = call;
    const values = jsonValues(await body, method.request === 'TxnRequest' ? storeErrors[Status.tooManyOperations] : undefined);
    if (answer.isOver) throw new RpcError(answer.failure ?? etcdErrors.canceled);
    if (service.stopping) throw new RpcError(etcdErrors.stopped);
    const isStream = streamRoutes.has(method.path) && service.serves(method.path);
    if (isStream && method.hasManyRequests) return service.streams.open(new GatewayStream(call, requestsOf(method, values)));
    // As in etcd, an empty body is an empty request, and anything after the first JSON value is ignored.
    const [value = {}] = values;
    const request = fromJson(method.request, value);
    if (isStream) return service.streams.open(new GatewayStream(call, [request].values()));
    // Short responses are written without waiting for the budget, so reject the call here if the budget is exhausted.
    if (answer.isFull) throw new RpcError(etcdErrors.tooManyRequests);
    const { host, observe } = service.options;
    const beganMs = host.monotonicMs();
    observe(method.path, await answerUnary(service, call, request));
    return this.options.meter.took(method.path, host.monotonicMs() - beganMs);
  }
}

function* requestsOf({ request }: GatewayMethod, values: Iterable<unknown>): Generator<Uint8Array, void> {
  for (const value of values) yield fromJson(request, value);
}

function callerOf({ headers, socket }: HttpRequest): RpcCaller {
  return {
    token: tokenOf(firstValue(headers['grpc-metadata-token'] ?? headers.authorization ?? headers['grpc-metadata-authorization'])),
    commonName: certificateUser(socket),
    socket,
    requiresLeader: headers['grpc-metadata-hasleader'] === 'true',
  };
}

function firstValue(header: string | string[] | undefined): string | undefined {
  return typeof header === 'string' ? header : header?.[0];
}
