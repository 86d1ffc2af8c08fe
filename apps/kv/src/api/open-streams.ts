import { invariant } from '@quorate/interface';
import type { RpcStream } from '../grpc/rpc-server.ts';
import { Code, rpcStatus, statusOf, type RpcStatus } from '../grpc/rpc-status.ts';
import { closedListener } from './auth/login-gate.ts';
import { etcdErrors } from './etcd-errors.ts';
import { catchUp } from './local-call.ts';
import type { StreamRoute } from './route.ts';
import { streamRoutes } from './routes.ts';
import type { ApiContext } from './routes.ts';
import type { StartupBarrier } from './startup-barrier.ts';

/** What the stream routes need, plus the barrier that delays some of them. */
interface StreamsContext extends ApiContext {
  readonly startupBarrier: StartupBarrier;
}

// The same limit as in etcd.
const electionsWithoutLeader = 3;
const hasCaughtUp = rpcStatus(Code.unavailable, 'this member has only now applied "auth enable". Try again');

/**
 * Tracks the open streams of a member. It enforces the stream limit, and closes streams on shutdown or after the leader is lost.
 */
export class OpenStreams {
  private readonly service: StreamsContext;
  private readonly streams = new Map<RpcStream, ReturnType<StreamRoute>>();
  private leaderlessSinceMs = Infinity;
  private wasAuthEnabled = true;

  constructor(service: StreamsContext) {
    this.service = service;
  }

  get size(): number {
    return this.streams.size;
  }

  open(stream: RpcStream): void {
    const { service, streams } = this;
    const route = streamRoutes.get(stream.path);
    invariant(route !== undefined, 'a stream is opened only for a method that has a route');
    const refuse = (refusal: RpcStatus): void => {
      service.options.observe(stream.path, refusal.code);
      stream.end(refusal);
    };
    const refusal = this.refusalOf(stream);
    if (refusal !== undefined) return refuse(refusal);
    const { gate } = service.credentials;
    if (gate.refuses(stream)) {
      stream.pause();
      // Clients give up after `closedListener`, so a member that merely lags must not send it.
      return void catchUp(service)
        .then(() => (gate.refuses(stream) ? closedListener : hasCaughtUp), statusOf)
        .then(refuse);
    }
    const listener = route(service, stream);
    streams.set(stream, listener);
    const isHeld = service.startupBarrier.holds(stream.path);
    if (isHeld) stream.pause();
    stream.listen({
      ...listener,
      closed(code) {
        streams.delete(stream);
        service.options.observe(stream.path, code);
        listener.closed?.(code);
      },
    });
    if (isHeld) service.startupBarrier.wait((failure) => (failure === undefined ? stream.resume() : stream.end(failure)));
  }

  /**
   * Closes the streams that require a leader after three election timeouts without one. Otherwise watchers at a partitioned
   * member would wait while other members have new events. After `auth disable`, closes those of the listeners beyond loopback.
   */
  tick(now: number, hasLeader: boolean): void {
    const { credentials, store } = this.service;
    if (this.wasAuthEnabled && !store.auth.enabled)
      for (const stream of this.streams.keys()) if (credentials.gate.refuses(stream)) stream.end(closedListener);
    this.wasAuthEnabled = store.auth.enabled;
    this.leaderlessSinceMs = hasLeader ? Infinity : Math.min(this.leaderlessSinceMs, now);
    if (now - this.leaderlessSinceMs < electionsWithoutLeader * this.service.settings.electionTimeoutMs) return;
    for (const stream of this.streams.keys()) if (stream.requiresLeader) stream.end(etcdErrors.noLeader);
  }

  stop(): void {
    for (const [stream, listener] of this.streams) {
      listener.stopping?.();
      stream.end(etcdErrors.stopped);
    }
  }

  private refusalOf({ requiresLeader }: RpcStream): RpcStatus | undefined {
    const { stopping, settings, options } = this.service;
    if (stopping) return etcdErrors.stopped;
    if (this.size >= settings.maxStreams) return etcdErrors.tooManyRequests;
    // Reject only after a full election timeout without a leader. Members notice a crashed leader immediately, just as its
    // watchers reconnect to them. etcd accepts those watchers, because it notices the crash an election timeout later.
    const isLongLeaderless = options.host.monotonicMs() - this.leaderlessSinceMs >= settings.electionTimeoutMs;
    return requiresLeader && isLongLeaderless && options.replica.status().leader === undefined ? etcdErrors.noLeader : undefined;
  }
}
