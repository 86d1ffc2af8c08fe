import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';
import { http2Server, type Http2Connection, type RequestHead, type RequestListener } from '@quorate/http2-server';
import type { Host } from '@quorate/interface';
import { DelayedRejections } from '@quorate/server/internal';
import { forbiddenOrigin } from '../api/etcd-errors.ts';
import { callHead } from './call-head.ts';
import { Connection } from './connection.ts';
import { fail, wireHeaders } from './grpc-headers.ts';
import { NodeHttp2Server } from './node-http2/node-http2-server.ts';
import type { RequestRules } from './request-assembler.ts';
import type { RpcCall, RpcHandler, RpcLimits, RpcServer } from './rpc-server.ts';
import type { RpcStatus } from './rpc-status.ts';
import { StreamBudget } from './stream-budget.ts';
import { StreamingCall, type StreamOwner } from './streaming-call.ts';
import { UnaryCall, type CallOwner } from './unary-call.ts';
import { UnreadResponses } from './unread-responses.ts';
import type { WireHandler, WireServer, WireStream } from './wire.ts';

const slabBytes = 65_536;

// How long a PING acknowledgement may be delayed. This is longer than the gap between the calls of a busy client, and far shorter
// than clients' keep-alive timeouts.
const pingDelayMs = 500;

const wrongMethod = wireHeaders({ ':status': 405 });
const wrongType = wireHeaders({ ':status': 415 });
// Matches a gRPC method path, such as /etcdserverpb.KV/Put.
const grpcPath = /^\/\w+\.[\w.]+\/\w+$/u;

/** Selects the HTTP/2 implementation: `own` is `@quorate/http2-server`, and `node` is `node:http2`. */
export type Http2ServerName = 'own' | 'node';

/** The options of the gRPC server. */
export interface GrpcServerOptions {
  readonly host: Pick<Host, 'monotonicMs' | 'at'>;
  readonly limits: RpcLimits;
  /** The origins of web pages that may make calls. Default: none. */
  readonly origins?: readonly string[];
  /** Serves HTTP/2 requests that are not gRPC calls. Default: they are rejected. */
  readonly servePage?: (stream: WireStream, head: RequestHead, connection: Connection) => RequestListener;
}

/**
 * A gRPC server on top of either HTTP/2 implementation. All connections share its limits. It does not listen itself: pass sockets
 * to `adopt`.
 */
export class GrpcServer implements RpcServer, CallOwner, StreamOwner {
  readonly host: GrpcServerOptions['host'];
  readonly budget: StreamBudget;
  readonly unread: UnreadResponses<Http2Connection>;
  readonly callRules: RequestRules;
  readonly streamRules: RequestRules;
  private readonly limits: RpcLimits;
  private readonly origins: readonly string[];
  private readonly servePage: GrpcServerOptions['servePage'];
  private readonly servers: Readonly<Record<Http2ServerName, WireServer>>;
  private readonly connections = new WeakMap<Http2Connection, Connection>();
  private readonly refusals: DelayedRejections;
  private handler: RpcHandler | undefined;
  private batch: RpcCall[] = [];
  private incompleteBytes = 0;

  constructor({ host, limits, origins = [], servePage }: GrpcServerOptions) {
    const { maxMessageBytes, maxConcurrentCalls: maxConcurrentStreams } = limits;
    this.host = host;
    this.limits = limits;
    this.origins = origins;
    this.servePage = servePage;
    this.budget = new StreamBudget(host, limits.maxUnreadBytes);
    this.refusals = new DelayedRejections(host);
    this.unread = new UnreadResponses(limits.maxUnreadBytes, (connection) => connection.destroy());
    const mayInflate = (): boolean => this.incompleteBytes <= limits.maxIncompleteBytes;
    this.callRules = { maxMessageBytes, mayInflate, allocate: slabAllocator() };
    // Streams do not allocate from slabs: a watch may keep part of its request for days, which would pin the whole slab.
    this.streamRules = { maxMessageBytes, mayInflate, allocate: (bytes) => Buffer.allocUnsafe(bytes) };
    const accept: WireHandler = (stream, head) => this.accept(stream, head);
    this.servers = {
      // The HTTP/2 server's own limit on unsent bytes is disabled, because this class limits them across all connections.
      own: http2Server(accept, { maxConcurrentStreams, maxUnsentBytes: Number.MAX_SAFE_INTEGER, pingDelayMs }),
      node: new NodeHttp2Server(accept, maxConcurrentStreams),
    };
  }

  start(handler: RpcHandler): void {
    this.handler = handler;
  }

  /**
   * Takes over a connection that starts with the HTTP/2 preface, after any TLS handshake. Bytes are read from `source`, which is
   * the socket itself or a filtered view of it.
   */
  adopt(socket: Socket, server: Http2ServerName, source: Duplex = socket): void {
    const http2 = this.servers[server].adopt(source);
    if (http2 !== undefined)
      this.connections.set(http2, new Connection(http2, socket, source !== socket, this.limits.maxConcurrentCalls));
  }

  complete(calls: readonly RpcCall[]): void {
    for (const call of calls) if (call instanceof UnaryCall) call.answer();
  }

  async close(): Promise<void> {
    await Promise.all([this.servers.own.close(), this.servers.node.close()]);
  }

  destroy(): void {
    this.servers.own.destroy();
    this.servers.node.destroy();
  }

  connectionOf(stream: WireStream): Connection | undefined {
    return this.connections.get(stream.connection);
  }

  countIncomplete(bytes: number, stream: WireStream): boolean {
    const { maxIncompleteBytes, maxMessageBytes } = this.limits;
    const connection = this.connectionOf(stream);
    if (connection !== undefined) connection.incompleteBytes += bytes;
    this.incompleteBytes += bytes;
    // Connections that buffer at most one message get 25 % of headroom, so that a client that never finishes its requests cannot
    // starve them.
    const isUnderFairShare = (connection?.incompleteBytes ?? 0) <= maxMessageBytes;
    return this.incompleteBytes <= (isUnderFairShare ? 1.25 : 1) * maxIncompleteBytes;
  }

  refuse(stream: WireStream, failure: RpcStatus): void {
    if (failure.held === true) this.refusals.add(() => fail(stream, failure));
    else fail(stream, failure);
  }

  enqueue(call: UnaryCall): void {
    // Dispatch right after this socket read, so that the replica batches the calls of all connections at the end of this turn and
    // not the next.
    if (this.batch.length === 0) process.nextTick(this.dispatch);
    this.batch.push(call);
  }

  private readonly dispatch = (): void => {
    const calls = this.batch;
    this.batch = [];
    this.handler?.handle(calls);
  };

  private accept(stream: WireStream, request: RequestHead): RequestListener | undefined {
    const head = callHead(request);
    if (!head.isGrpc) return this.acceptOther(stream, request);
    const refusal = this.isForbiddenOrigin(stream, head.origin)
      ? forbiddenOrigin
      : this.handler?.refuse(head.path, this.connectionOf(stream)?.socket);
    if (refusal !== undefined) return afterBody(request, () => this.refuse(stream, refusal));
    if (this.handler?.isStream(head.path) !== true)
      return new UnaryCall(this, stream, head, head.timeoutMs === Infinity ? Infinity : this.host.monotonicMs() + head.timeoutMs);
    const call = new StreamingCall(this, stream, head, this.connectionOf(stream));
    const listener = call.open();
    this.handler.open(call);
    return listener;
  }

  private acceptOther(stream: WireStream, request: RequestHead): RequestListener | undefined {
    const connection = this.connectionOf(stream);
    if (this.servePage !== undefined && connection !== undefined && !grpcPath.test(request.path))
      return this.servePage(stream, request, connection);
    return afterBody(request, () => {
      stream.respond(request.method === 'POST' ? wrongType : wrongMethod);
      stream.end();
    });
  }

  /**
   * True if the call comes from a web page that `--cors` does not list. Browsers speak HTTP/2 over TLS, so without this check any
   * page could bypass the gateway's origin rule by sending gRPC. Cleartext HTTP/2 never comes from a browser.
   */
  private isForbiddenOrigin(stream: WireStream, origin: string | undefined): boolean {
    if (origin === undefined || this.origins.includes(origin)) return false;
    // A value that does not look like a browser origin is an application's own gRPC metadata.
    return (origin === 'null' || origin.includes('://')) && this.connectionOf(stream)?.socket instanceof TLSSocket;
  }
}

/**
 * Refuses a request once the body that it has announced is complete. An earlier response resets the stream, and curl then reports a failure
 * instead of the response. gRPC clients announce no length, and may wait for a response before they end their stream.
 */
function afterBody({ contentLength = 0 }: RequestHead, refuse: () => void): RequestListener | undefined {
  if (contentLength > 0) return { end: refuse };
  refuse();
  return undefined;
}

/**
 * Returns an allocator that carves short-lived buffers out of larger slabs. Slabs are never reused, and a retained buffer pins
 * its whole slab.
 */
function slabAllocator(): (bytes: number) => Buffer {
  let slab = Buffer.alloc(0);
  let at = 0;
  return (bytes) => {
    if (bytes > slabBytes / 4) return Buffer.allocUnsafeSlow(bytes);
    if (at + bytes > slab.length) {
      slab = Buffer.allocUnsafeSlow(slabBytes);
      at = 0;
    }
    at += bytes;
    return slab.subarray(at - bytes, at);
  };
}
