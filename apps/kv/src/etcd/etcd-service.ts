import type { ConsensusError, Config, Consistency, Host, MemberId } from '@quorate/interface';
import type { AnswerStream } from '@quorate/replica';
import { replyHeadBytes, replyRevision, replyStatus } from '../store/reply.ts';
import { consensusFailure, etcdErrors, storeFailure } from './etcd-errors.ts';
import { HeaderWriter } from './grpc-frame.ts';
import type { KvReplica } from './kv-replica.ts';
import { changing, routes, type Route } from './routes.ts';
import type { RpcCall, RpcServer } from './rpc-server.ts';
import { Code, rpcStatus, type RpcStatus } from './rpc-status.ts';

/** The largest age of the term in response headers, in milliseconds: reading the replica's status costs more than answering a put. */
const termAgeMs = 20;

/** The options of the service that answers etcd's gRPC calls. */
export interface EtcdServiceOptions {
  readonly replica: KvReplica;
  readonly host: Pick<Host, 'monotonicMs'>;
  readonly self: MemberId;
  /** 16 hexadecimal digits. */
  readonly clusterId: string;
  readonly genesis: Config;
  /** Requests that change the store are refused above this many bytes. */
  readonly maxRequestBytes: number;
  /** The timeout of a request: in etcd it is 5 s plus two election timeouts. */
  readonly requestTimeoutMs: number;
  /** The version that `endpoint status` shows. */
  readonly version: string;
  /** Called once for every call, for metrics; `code` is its gRPC status. */
  readonly observe: (path: string, code: number) => void;
}

/** Receives calls from a server, turns them into commands and queries of the replica, and answers them in batches. */
export class EtcdService {
  readonly options: EtcdServiceOptions & { readonly host: Pick<Host, 'at'> };
  readonly header: HeaderWriter;
  /** True while the member stops: health checks report it. */
  stopping = false;
  private readonly server: RpcServer;
  private completed: RpcCall[] = [];
  private termReadMs = -Infinity;

  constructor(options: EtcdService['options'], server: RpcServer) {
    this.options = options;
    this.header = new HeaderWriter(options.clusterId, options.self);
    this.server = server;
  }

  /** Begins to answer calls. */
  start(): void {
    this.server.start({
      refuse: (path) => {
        if (this.hasTimeFor(path)) return undefined;
        this.options.observe(path, etcdErrors.tooManyRequests.code);
        return etcdErrors.tooManyRequests;
      },
      handle: (calls) => {
        for (const call of calls) this.handle(call);
      },
    });
  }

  /** Replicates a command, whose first byte is its {@link Method}. The answer is the store's reply with a header in front. */
  submit(call: RpcCall, command: Uint8Array): void {
    if (command.length - 1 > this.options.maxRequestBytes) return this.fail(call, etcdErrors.requestTooLarge);
    const urgent = !changing.has(call.path);
    return this.options.replica.submit(command, this.deadlineOf(call), (error, reply) => this.finish(call, error, reply), urgent);
  }

  /** Queries the store and answers with its reply and a header. */
  query(call: RpcCall, request: Uint8Array, consistency: Consistency): void {
    this.options.replica.query(
      request,
      consistency,
      this.deadlineOf(call),
      (error, reply) => this.finish(call, error, reply),
      (answer) => this.stream(call, answer),
    );
  }

  /** Sends a long answer in pieces. The first piece begins like any reply; the others are sent as fast as the client takes them. */
  private stream(call: RpcCall, answer: AnswerStream): void {
    let isTold = false;
    call.whenOver?.(() => {
      answer.close();
      if (!isTold) this.fail(call, etcdErrors.canceled);
    });
    answer.next((error, first) => {
      isTold = true;
      const failure = first === undefined ? undefined : storeFailure(replyStatus(first));
      if (first === undefined || failure !== undefined) {
        answer.close();
        return failure === undefined ? this.finish(call, error, undefined) : this.fail(call, failure);
      }
      this.refreshTerm();
      call.response = this.header.opening(replyRevision(first), (answer.bytes ?? 0) - replyHeadBytes, 0);
      call.responseRest = first.subarray(replyHeadBytes);
      call.responseStream = answer;
      return this.complete(call);
    });
  }

  /** Queries the store for a part of an answer. */
  ask(call: RpcCall, question: { readonly request: Uint8Array; readonly consistency: Consistency }, use: AskDone): void {
    const { request, consistency } = question;
    this.options.replica.query(request, consistency, this.deadlineOf(call), (error, reply) => {
      if (error !== undefined || reply === undefined) this.finish(call, error, reply);
      else use(reply.subarray(replyHeadBytes), replyRevision(reply));
    });
  }

  /** Answers with a message and the header in front of it. */
  succeed(call: RpcCall, revision: number, body: Uint8Array, bodyOffset = 0): void {
    this.refreshTerm();
    const [head, rest] = this.header.frame(revision, body, bodyOffset);
    call.response = head;
    call.responseRest = rest;
    this.complete(call);
  }

  fail(call: RpcCall, failure: RpcStatus): void {
    call.failure = failure;
    this.complete(call);
  }

  /** Queues a call with its result. All calls that complete in one turn of the replica are answered together. */
  complete(call: RpcCall): void {
    this.options.observe(call.path, call.failure?.code ?? Code.ok);
    if (this.completed.length === 0) queueMicrotask(this.flush);
    this.completed.push(call);
  }

  private readonly flush = (): void => {
    const calls = this.completed;
    this.completed = [];
    this.server.complete(calls);
  };

  private hasTimeFor(path: string): boolean {
    return !changing.has(path) || this.options.replica.takesMore();
  }

  private handle(call: RpcCall): void {
    if (call.failure !== undefined) return this.complete(call);
    // Checked before the request is decoded: the client has gone, or too many calls arrived at once.
    if (call.canceled) return this.fail(call, etcdErrors.canceled);
    if (!this.hasTimeFor(call.path)) return this.fail(call, etcdErrors.tooManyRequests);
    const route: Route | undefined = routes.get(call.path);
    if (route === undefined) return this.fail(call, unknownMethod(call.path));
    if (call.requiresLeader && this.options.replica.status().leader === undefined) return this.fail(call, etcdErrors.noLeader);
    return route(this, call);
  }

  private finish(call: RpcCall, error: ConsensusError | undefined, reply: Uint8Array | undefined): void {
    if (error !== undefined || reply === undefined) {
      const late = this.options.host.monotonicMs() >= call.deadlineMs;
      return this.fail(call, error === undefined ? etcdErrors.timedOut : consensusFailure(error, late));
    }
    const failure = storeFailure(replyStatus(reply));
    if (failure !== undefined) return this.fail(call, failure);
    return this.succeed(call, replyRevision(reply), reply, replyHeadBytes);
  }

  /** The client's deadline or the member's own, whichever is first. */
  deadlineOf(call: RpcCall): number {
    return Math.min(call.deadlineMs, this.options.host.monotonicMs() + this.options.requestTimeoutMs);
  }

  private refreshTerm(): void {
    const now = this.options.host.monotonicMs();
    if (now - this.termReadMs < termAgeMs) return;
    this.termReadMs = now;
    this.header.setTerm(this.options.replica.status().role?.epoch.round ?? 0);
  }
}

/** Receives the body and the revision of a reply. */
export type AskDone = (body: Uint8Array, revision: number) => void;

function unknownMethod(path: string): RpcStatus {
  const slash = path.lastIndexOf('/');
  if (slash < 1) return rpcStatus(Code.unimplemented, `malformed method name: "${path}"`);
  const service = path.slice(1, slash);
  const known = [...routes.keys()].some((route) => route.startsWith(`/${service}/`));
  const text = known ? `unknown method ${path.slice(slash + 1)} for service ${service}` : `unknown service ${service}`;
  return rpcStatus(Code.unimplemented, text);
}
