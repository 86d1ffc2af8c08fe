import { constants, createServer, type Http2Server, type ServerHttp2Session, type ServerHttp2Stream } from 'node:http2';
import type { IncomingHttpHeaders } from 'node:http2';
import type { Duplex } from 'node:stream';
import type { Host } from '@quorate/interface';
import type { AnswerStream } from '@quorate/replica';
import { HeldRefusals } from '@quorate/server';
import { consensusFailure } from '../etcd/etcd-errors.ts';
import { Connection } from './connection.ts';
import { fail, grpcHeaders, okTrailers, oneOf, tokenOf, withoutBody, withTrailers } from './grpc-headers.ts';
import { NodeRpcStream } from './node-rpc-stream.ts';
import { pourAnswer } from './pour-answer.ts';
import { RequestAssembler } from './request-assembler.ts';
import { grpcTimeoutMs } from './grpc-timeout.ts';
import type { RpcCall, RpcHandler, RpcLimits, RpcServer } from './rpc-server.ts';
import { Code, rpcStatus, type RpcStatus } from './rpc-status.ts';
import { StreamBudget } from './stream-budget.ts';
import { UnreadAnswers } from './unread-answers.ts';

const tooMany = rpcStatus(Code.resourceExhausted, 'etcdserver: too many requests');

const windowBytes = 1 << 20;
const connectionWindowBytes = 8 << 20;
// The number of calls that a client may cancel at once, and per second. By default Node ends a connection after 1,000 and 33, and the
// limits can be changed from 22.11 on. A client whose deadlines pass because a member is slow cancels more calls, and would lose all its
// other calls on the same connection.
const resets = { streamResetBurst: 20_000, streamResetRate: 2000 };

/** The options of this gRPC server. */
export interface NodeRpcServerOptions {
  readonly host: Pick<Host, 'monotonicMs' | 'endOfTurn' | 'at'>;
  readonly limits: RpcLimits;
}

/** A gRPC server over the stream API of `node:http2`. The listener passes its sockets to it, after their TLS handshake if there is one. */
export interface NodeRpcServer extends RpcServer {
  /** Takes over a connection whose first bytes are HTTP/2's preface. */
  adopt(socket: Duplex, commonName?: string): void;
}

/** Creates the server, which opens no port itself. */
export function nodeRpcServer(options: NodeRpcServerOptions): NodeRpcServer {
  return new Http2RpcServer(options);
}

/** One call with its stream. */
class StreamCall implements RpcCall {
  readonly owner: Http2RpcServer;
  readonly stream: ServerHttp2Stream;
  readonly path: string;
  readonly deadlineMs: number;
  readonly requiresLeader: boolean;
  readonly token: string | undefined;
  readonly assembler: RequestAssembler;
  handed = false;
  /** The bytes of an incomplete request, which the server counts too. */
  held = 0;
  failure: RpcStatus | undefined = undefined;
  response: Uint8Array | undefined = undefined;
  responseRest: Uint8Array | undefined = undefined;
  responseStream: AnswerStream | undefined = undefined;

  constructor(owner: Http2RpcServer, stream: ServerHttp2Stream, headers: IncomingHttpHeaders) {
    const timeoutMs = grpcTimeoutMs(oneOf(headers['grpc-timeout']));
    this.owner = owner;
    this.stream = stream;
    this.path = headers[':path'] ?? '';
    this.deadlineMs = timeoutMs === Infinity ? Infinity : owner.host.monotonicMs() + timeoutMs;
    this.requiresLeader = headers['hasleader'] === 'true';
    this.token = tokenOf(headers);
    this.assembler = new RequestAssembler(owner.limits.maxMessageBytes, oneOf(headers['grpc-encoding']));
  }

  get commonName(): string | undefined {
    return this.owner.connectionOf(this.stream)?.commonName;
  }

  get canceled(): boolean {
    return this.stream.destroyed || this.stream.closed;
  }

  get request(): Uint8Array {
    return this.assembler.request ?? Buffer.alloc(1);
  }

  whenOver(run: () => void): void {
    if (this.canceled) run();
    else this.stream.once('close', run);
  }
}

// The call of a stream is stored in a property of the stream: a map would cost a lookup per event, and separate listeners a closure for
// each.
const callOf = Symbol('the call of a stream');

interface CallStream extends ServerHttp2Stream {
  [callOf]: StreamCall;
}

class Http2RpcServer implements NodeRpcServer {
  readonly host: NodeRpcServerOptions['host'];
  readonly limits: RpcLimits;
  private readonly server: Http2Server;
  readonly budget: StreamBudget;
  private readonly sessions = new Map<ServerHttp2Session, Connection>();
  /** The common name of the connection that is being adopted. */
  private adopted: string | undefined;
  private readonly refusals: HeldRefusals;
  private handler: RpcHandler | undefined;
  private turn: RpcCall[] = [];
  private held = 0;
  private closing = false;
  private whenEmpty: (() => void) | undefined;
  private readonly unread: UnreadAnswers<ServerHttp2Session>;

  constructor({ host, limits }: NodeRpcServerOptions) {
    this.host = host;
    this.limits = limits;
    this.budget = new StreamBudget(host, limits.maxUnreadBytes);
    this.refusals = new HeldRefusals(host);
    this.unread = new UnreadAnswers(limits.maxUnreadBytes, (session) => session.destroy());
    this.server = createServer({
      ...resets,
      maxSessionMemory: 512,
      settings: { initialWindowSize: windowBytes, maxConcurrentStreams: limits.maxConcurrentCalls, enablePush: false },
    });
    this.server.on('session', (session) => this.welcome(session));
    this.server.on('stream', (stream, headers) => this.accept(stream, headers));
    // Node closes a broken session, and its calls are reported as canceled, so nothing else needs to be done.
    this.server.on('sessionError', ignore);
  }

  start(handler: RpcHandler): void {
    this.handler = handler;
  }

  connectionOf({ session }: ServerHttp2Stream): Connection | undefined {
    return this.sessions.get(session as ServerHttp2Session);
  }

  countIncomplete(bytes: number): boolean {
    this.held += bytes;
    return this.held <= this.limits.maxIncompleteBytes;
  }

  adopt(socket: Duplex, commonName?: string): void {
    this.adopted = commonName;
    this.server.emit('connection', socket);
  }

  /** Answers with a failure, at once or after a delay. */
  refuse(stream: ServerHttp2Stream, failure: RpcStatus): void {
    if (failure.held === true) this.refusals.add(() => fail(stream, failure));
    else fail(stream, failure);
  }

  complete(calls: readonly RpcCall[]): void {
    for (const call of calls) if (call instanceof StreamCall) answer(call);
  }

  close(): Promise<void> {
    this.closing = true;
    for (const session of this.sessions.keys()) session.close();
    return new Promise((resolve) => {
      this.whenEmpty = resolve;
      if (this.sessions.size === 0) resolve();
    });
  }

  destroy(): void {
    for (const session of this.sessions.keys()) session.destroy();
  }

  /** Counts the bytes of an incomplete request. Returns false where there are too many. */
  hold(call: StreamCall, bytes: number): boolean {
    if (call.held === 0) call.stream.on('close', onClose);
    call.held += bytes;
    return this.countIncomplete(bytes);
  }

  /** Counts an answer until its client has read it. */
  watch({ stream }: StreamCall, bytes: number): void {
    const { session } = stream;
    if (session === undefined || !this.unread.sent(session as ServerHttp2Session, bytes)) return;
    stream.on('close', () => this.unread.read(session as ServerHttp2Session, bytes));
  }

  release(call: StreamCall): void {
    this.held -= call.held;
    call.held = 0;
  }

  /** Queues a call, to be handled at the end of the turn. */
  hand(call: StreamCall): void {
    call.handed = true;
    if (this.turn.length === 0) this.host.endOfTurn(this.handOver);
    this.turn.push(call);
  }

  private readonly handOver = (): void => {
    const calls = this.turn;
    this.turn = [];
    this.handler?.handle(calls);
  };

  private welcome(session: ServerHttp2Session): void {
    if (this.closing) {
      session.destroy();
      return;
    }
    this.sessions.set(session, new Connection(session, this.adopted, this.limits.maxConcurrentCalls));
    session.setLocalWindowSize(connectionWindowBytes);
    session.on('close', () => {
      this.sessions.delete(session);
      if (this.sessions.size === 0) this.whenEmpty?.();
    });
  }

  private accept(stream: ServerHttp2Stream, headers: IncomingHttpHeaders): void {
    stream.on('error', ignore);
    const type = headers['content-type'];
    if (headers[':method'] !== 'POST' || type === undefined || !type.startsWith('application/grpc')) {
      stream.respond({ ':status': headers[':method'] === 'POST' ? 415 : 405 }, withoutBody);
      if (!stream.readableEnded) stream.close(constants.NGHTTP2_NO_ERROR);
      return;
    }
    const refusal = this.handler?.refuse(headers[':path'] ?? '');
    if (refusal !== undefined) {
      stream.resume();
      this.refuse(stream, refusal);
      return;
    }
    if (this.handler?.isStream(headers[':path'] ?? '') === true) {
      const connection = this.connectionOf(stream);
      connection?.count(1);
      stream.on('close', () => connection?.count(-1));
      this.handler.open(new NodeRpcStream(this, stream, headers, connection?.commonName));
      return;
    }
    (stream as CallStream)[callOf] = new StreamCall(this, stream, headers);
    stream.on('data', onData);
    stream.on('end', onEnd);
  }
}

function onData(this: ServerHttp2Stream, piece: Buffer): void {
  const call = (this as CallStream)[callOf];
  if (call.handed) return;
  if (!call.assembler.push(piece)) {
    if (call.owner.hold(call, piece.length)) return;
    call.assembler.failure = tooMany;
  }
  settle(call);
}

function onEnd(this: ServerHttp2Stream): void {
  const call = (this as CallStream)[callOf];
  if (call.handed) return;
  call.assembler.end();
  settle(call);
}

function onClose(this: ServerHttp2Stream): void {
  const call = (this as CallStream)[callOf];
  call.owner.release(call);
}

// Called when a request is complete, or will never be.
function settle(call: StreamCall): void {
  if (call.held > 0) call.owner.release(call);
  call.failure = call.assembler.failure;
  call.owner.hand(call);
}

function answer(call: StreamCall): void {
  const { stream } = call;
  if (call.canceled) return;
  if (call.failure !== undefined) {
    call.owner.refuse(stream, call.failure);
    return;
  }
  stream.respond(grpcHeaders, withTrailers);
  const { response, responseRest: rest, responseStream } = call;
  if (responseStream !== undefined) {
    stream.write(response);
    if (rest !== undefined && rest.length > 0) stream.write(rest);
    let trailers: Readonly<Record<string, string>> = okTrailers;
    stream.on('wantTrailers', () => stream.sendTrailers(trailers));
    pourAnswer(stream, responseStream, (error) => ({ trailers } = consensusFailure(error, false)));
    return;
  }
  stream.on('wantTrailers', sendOk);
  call.owner.watch(call, (response?.length ?? 0) + (rest?.length ?? 0));
  if (rest === undefined) stream.end(response);
  else {
    stream.write(response);
    stream.end(rest);
  }
}

function sendOk(this: ServerHttp2Stream): void {
  this.sendTrailers(okTrailers);
}

function ignore(): void {
  // Without a listener this event would throw.
}
