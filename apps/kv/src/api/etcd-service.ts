import type { TxnRequest } from '@quorate/codec-protobuf/etcd';
import type { ConsensusError, Consistency } from '@quorate/interface';
import type { AnswerStream, Done } from '@quorate/replica';
import { processMemory } from '@quorate/server/internal';
import { HeaderWriter } from '../grpc/grpc-frame.ts';
import type { RpcCall, RpcServer, RpcStream } from '../grpc/rpc-server.ts';
import { Code, rpcStatus, statusOf, type RpcStatus } from '../grpc/rpc-status.ts';
import { memoryLimits, type MemoryLimits } from '../space/memory-limits.ts';
import { SpaceGuard } from '../space/space-guard.ts';
import { asUser } from '../store/auth/auth-table.ts';
import { replyHeadBytes, replyRevision, replyStatus } from '../store/encoding/reply.ts';
import { StoreMachine } from '../store/kv-state-machine.ts';
import { Method, needsVersion2 } from '../store/method.ts';
import type { MvccStore } from '../store/mvcc/mvcc-store.ts';
import { isWide } from '../store/operations/wide-txn.ts';
import { Status } from '../store/status.ts';
import { defaultStepSize } from '../store/step-size.ts';
import { Credentials } from './auth/credentials.ts';
import { closedListener } from './auth/login-gate.ts';
import { BackgroundTasks } from './background-tasks.ts';
import type { MemberContext, QueryBodyCallback, UserCall } from './context.ts';
import { asUnknownOutcome, consensusFailure, etcdErrors, storeErrors, storeFailure } from './etcd-errors.ts';
import { defaultEtcdSettings } from './etcd-settings.ts';
import type { EtcdSettings } from './etcd-settings.ts';
import { FairShare } from './fair-share.ts';
import { RenewalBatcher } from './lease/renewal-batcher.ts';
import { catchUp, LocalCall } from './local-call.ts';
import { OpenStreams } from './open-streams.ts';
import { needsMachine, routes, streamRoutes, withoutCredentials, writeMethods } from './routes.ts';
import type { ApiContext } from './routes.ts';
import { StartupBarrier } from './startup-barrier.ts';
import { VersionGate } from './version-gate.ts';
import { WatchScheduler } from './watch/watch-scheduler.ts';

/**
 * Response headers use a cached term that is at most this old, because reading the replica's status costs more than answering a
 * put.
 */
const termAgeMs = 20;

/**
 * Implements etcd's gRPC services: it dispatches calls to their routes, submits commands and queries to the replica, and sends
 * the responses in batches. It owns the parts that routes need, and each of those sees it only through a narrow interface, such as those in context.ts.
 */
export class EtcdService implements ApiContext {
  readonly options: MemberContext['options'];
  readonly header: HeaderWriter;
  readonly settings: EtcdSettings;
  readonly machine: StoreMachine;
  readonly memoryLimits: MemoryLimits;
  readonly space: SpaceGuard;
  readonly credentials: Credentials;
  readonly streams: OpenStreams;
  readonly watches: WatchScheduler;
  readonly renewals: RenewalBatcher;
  readonly startupBarrier: StartupBarrier;
  readonly backgroundTasks: BackgroundTasks;
  readonly versionGate: VersionGate;
  stopping = false;
  private readonly server: RpcServer;
  private readonly wideTxnGate: VersionGate;
  private readonly fairShare = new FairShare();
  private completed: RpcCall[] = [];
  private termReadMs = -Infinity;

  constructor(options: MemberContext['options'], server: RpcServer) {
    this.options = options;
    this.header = new HeaderWriter(options.clusterId, options.self);
    this.server = server;
    const given = { ...defaultEtcdSettings, ...options.settings };
    this.memoryLimits = memoryLimits(options.memory ?? processMemory());
    this.settings = {
      ...given,
      maxStreams: Math.min(given.maxStreams, this.memoryLimits.streams),
      maxConnections: Math.min(given.maxConnections, this.memoryLimits.connections),
    };
    this.machine = options.machine instanceof StoreMachine ? options.machine : new StoreMachine(defaultStepSize);
    this.space = new SpaceGuard(this.machine, given.quotaBytes, this.memoryLimits);
    this.credentials = new Credentials(this);
    this.streams = new OpenStreams(this);
    this.watches = new WatchScheduler(this);
    this.renewals = new RenewalBatcher(this);
    this.startupBarrier = new StartupBarrier(options);
    this.backgroundTasks = new BackgroundTasks(this);
    this.versionGate = new VersionGate(options.replica, options.host);
    this.wideTxnGate = new VersionGate(options.replica, options.host, 3);
  }

  get store(): MvccStore {
    return this.machine.store;
  }

  /** Closes open streams and stops periodic maintenance. Unary calls in flight run to completion. */
  stop(): void {
    this.stopping = true;
    this.backgroundTasks.stop();
    this.streams.stop();
  }

  /** Starts periodic maintenance and begins to accept calls. */
  start(): void {
    this.backgroundTasks.start();
    this.server.start({
      isStream: (path) => streamRoutes.has(path) && this.serves(path),
      open: (stream) => this.streams.open(stream),
      refuse: (path, socket) => {
        if (this.passesLoadShedding(path, socket)) return undefined;
        this.options.observe(path, etcdErrors.tooManyRequests.code);
        return etcdErrors.tooManyRequests;
      },
      handle: (calls) => {
        for (const call of calls) this.handle(call);
      },
    });
  }

  submit(call: UserCall, command: Uint8Array, done?: Done, txn?: TxnRequest): void {
    if (Math.min(command.length, call.request.length) - 1 > this.options.maxRequestBytes)
      return this.fail(call, etcdErrors.requestTooLarge);
    const signed = asUser(call.principal, command);
    const isWideTxn = command[0] === Method.txn && isWide(command, 1);
    const gate = isWideTxn ? this.wideTxnGate : needsVersion2(signed) ? this.versionGate : undefined;
    if (gate?.isOpen === false)
      return gate.pass(this.deadlineOf(call), (failure) => {
        if (failure === undefined && !call.canceled) this.submit(call, command, done, txn);
        else this.fail(call, failure ?? etcdErrors.canceled);
      });
    const reserved = this.space.reserve(command, txn);
    if (reserved === 'full') return this.backgroundTasks.raiseNoSpace(() => this.fail(call, storeErrors[Status.noSpace]));
    if (reserved === 'busy') return this.fail(call, etcdErrors.tooManyRequests);
    const { socket } = call;
    const bytes = command.length;
    const urgent = !writeMethods.has(call.path) || this.fairShare.isUnderFairShare(socket, bytes);
    this.fairShare.count(socket, bytes);
    const answered: Done = (error, reply) => {
      this.space.release(reserved);
      this.fairShare.count(socket, -bytes);
      if (reply?.[0] === Status.answerTooLarge) call.hasTakenEffect = true;
      if (done === undefined) this.finish(call, error, reply);
      else done(error, reply);
    };
    return this.options.replica.submit(signed, this.deadlineOf(call), answered, urgent);
  }

  query(call: UserCall, request: Uint8Array, consistency: Consistency): void {
    this.options.replica.query(
      asUser(call.principal, request),
      consistency,
      this.deadlineOf(call),
      (error, reply) => this.finish(call, error, reply),
      (answer) => this.stream(call, answer),
    );
  }

  /**
   * Streams a large response. Its first chunk starts with the usual reply header; the others are sent as fast as the client reads
   * them.
   */
  private stream(call: RpcCall, answer: AnswerStream): void {
    if (call.canceled) {
      answer.close();
      return this.fail(call, etcdErrors.canceled);
    }
    let hasReplied = false;
    call.onClose?.(() => {
      answer.close();
      if (!hasReplied) this.fail(call, etcdErrors.canceled);
    });
    answer.next((error, first) => {
      hasReplied = true;
      const failure = first === undefined ? undefined : storeFailure(replyStatus(first));
      if (first === undefined || failure !== undefined) {
        answer.close();
        return failure === undefined ? this.finish(call, error, undefined) : this.fail(call, failure);
      }
      this.refreshTerm();
      call.response = this.header.framePrefix(replyRevision(first), (answer.bytes ?? 0) - replyHeadBytes, 0);
      call.responseRest = first.subarray(replyHeadBytes);
      call.responseStream = answer;
      return this.complete(call);
    });
  }

  queryBody(
    call: RpcCall,
    query: { readonly request: Uint8Array; readonly consistency: Consistency },
    use: QueryBodyCallback,
  ): void {
    const { request, consistency } = query;
    this.options.replica.query(request, consistency, this.deadlineOf(call), (error, reply) => {
      if (error !== undefined || reply === undefined) this.finish(call, error, reply);
      else use(reply.subarray(replyHeadBytes), replyRevision(reply));
    });
  }

  succeed(call: RpcCall, revision: number, body: Uint8Array, bodyOffset = 0): void {
    this.refreshTerm();
    const [head, rest] = this.header.frame(revision, body, bodyOffset);
    call.response = head;
    call.responseRest = rest;
    this.complete(call);
  }

  send(stream: RpcStream, revision: number, chunks: readonly Uint8Array[]): void {
    if (this.credentials.gate.refuses(stream)) return stream.end(closedListener);
    this.refreshTerm();
    let bytes = 0;
    for (const chunk of chunks) bytes += chunk.length;
    stream.send([this.header.sharedFramePrefix(revision, bytes), ...chunks]);
  }

  fail(call: UserCall, failure: RpcStatus): void {
    call.failure = call.hasTakenEffect === true ? asUnknownOutcome(failure) : failure;
    this.complete(call);
  }

  complete(call: RpcCall): void {
    if (call instanceof LocalCall) return call.answered();
    this.options.observe(call.path, call.failure?.code ?? Code.ok);
    if (this.completed.length === 0) queueMicrotask(this.flush);
    this.completed.push(call);
  }

  private readonly flush = (): void => {
    const calls = this.completed;
    this.completed = [];
    this.server.complete(calls);
  };

  private passesLoadShedding(path: string, socket: RpcCall['socket']): boolean {
    // The size of the command is not known yet. `submit` checks the fair share again with the real size.
    return !writeMethods.has(path) || this.options.replica.takesMore() || this.fairShare.isUnderFairShare(socket, 0);
  }

  /** False for a method that needs the state machine, if the options give none. */
  serves(path: string): boolean {
    return this.options.machine === this.machine || !needsMachine(path);
  }

  handle(call: UserCall): void {
    if (call.failure !== undefined) return this.complete(call);
    // Drop cancelled calls and shed load before spending time on decoding the request.
    if (call.canceled) return this.fail(call, etcdErrors.canceled);
    if (!this.passesLoadShedding(call.path, call.socket)) return this.fail(call, etcdErrors.tooManyRequests);
    const route = routes.get(call.path);
    if (route === undefined || !this.serves(call.path)) return this.fail(call, unknownMethod(call.path));
    if (call.requiresLeader && !this.hasLeader()) return this.fail(call, etcdErrors.noLeader);
    if (this.startupBarrier.holds(call.path))
      return this.startupBarrier.wait(
        (failure) => (failure === undefined ? this.handle(call) : this.fail(call, failure)),
        call.deadlineMs,
      );
    const { gate } = this.credentials;
    // A member that lags may not have applied `auth enable` yet.
    if (gate.refuses(call))
      return void catchUp(this).then(
        () => (gate.refuses(call) ? this.fail(call, closedListener) : this.handle(call)),
        (error: unknown) => this.fail(call, statusOf(error)),
      );
    if (!this.store.auth.enabled || call.principal !== undefined || withoutCredentials.has(call.path)) return route(this, call);
    return this.credentials.identify(call, (failure, principal) => {
      if (failure !== undefined) return this.fail(call, failure);
      // The state machine would admit an anonymous request that follows `auth disable` in the log.
      if (principal === undefined && gate.guards(call) && !call.path.endsWith('/AuthStatus'))
        return this.fail(call, storeErrors[Status.userEmpty]);
      call.principal = principal;
      return route(this, call);
    });
  }

  finish(call: RpcCall, error: ConsensusError | undefined, reply: Uint8Array | undefined): void {
    if (error !== undefined || reply === undefined) {
      const late = this.options.host.monotonicMs() >= call.deadlineMs;
      // etcd reports a timeout, after which the client must assume that the write may still take effect.
      if (error?.code === 'E_NO_LEADER' && error.outcome === 'not-applied' && !late && writeMethods.has(call.path))
        return this.fail(call, etcdErrors.noLeader);
      return this.fail(call, error === undefined ? etcdErrors.timedOut : consensusFailure(error, late));
    }
    const failure = storeFailure(replyStatus(reply));
    if (failure !== undefined) return this.fail(call, failure);
    return this.succeed(call, replyRevision(reply), reply, replyHeadBytes);
  }

  deadlineOf(call: RpcCall): number {
    return Math.min(call.deadlineMs, this.options.host.monotonicMs() + this.options.requestTimeoutMs);
  }

  private hasLeader(): boolean {
    const { replica } = this.options;
    return replica.hooks?.progress().hasLeader ?? replica.status().leader !== undefined;
  }

  private refreshTerm(): void {
    const now = this.options.host.monotonicMs();
    if (now - this.termReadMs < termAgeMs) return;
    this.termReadMs = now;
    const { replica } = this.options;
    this.header.setTerm((replica.hooks?.outline() ?? replica.status()).role?.epoch.round ?? 0);
  }
}

function unknownMethod(path: string): RpcStatus {
  const slash = path.lastIndexOf('/');
  if (slash < 1) return rpcStatus(Code.unimplemented, `malformed method name: "${path}"`);
  const service = path.slice(1, slash);
  const known = [...routes.keys(), ...streamRoutes.keys()].some((route) => route.startsWith(`/${service}/`));
  const text = known ? `unknown method ${path.slice(slash + 1)} for service ${service}` : `unknown service ${service}`;
  return rpcStatus(Code.unimplemented, text);
}
