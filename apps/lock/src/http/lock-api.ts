import type { ConsensusError, Consistency, Host } from '@quorate/interface';
import type { LockReply } from '@quorate/codec-protobuf/lock';
import type { Done, Replica } from '@quorate/replica';
import { DelayedRejections, probeRoutes } from '@quorate/server/internal';
import { MemberRoutes, httpErrorOf, type HttpError } from '@quorate/server/service';
import type { Health, Logger } from '@quorate/server/service';
import type { Authenticator } from '../access/authenticator.ts';
import { decodeLockReply, lockQueries } from '../machine/lock-commands.ts';
import type { LockEvent } from '../machine/lock-event.ts';
import type { LockStateMachine } from '../machine/lock-state-machine.ts';
import type { TreeEvent } from '../machine/znodes/tree-event.ts';
import type { Call } from './call.ts';
import { apiError, refusalError } from './api-error.ts';
import { ElectionObservers } from './waiting/election-observers.ts';
import { KeepAliveBatcher } from './waiting/keep-alive-batcher.ts';
import { NodeLockPolls } from './waiting/node-lock-polls.ts';
import { withSessionKey } from './session-keys.ts';
import { LongPolls } from './waiting/long-polls.ts';

/** The part of a replica that the API uses, so that tests can replace it. */
export type LockReplica = Pick<Replica, 'submit' | 'takesMore' | 'query' | 'subscribe' | 'status'> &
  Partial<Pick<Replica, 'changeMembers' | 'capture' | 'hooks'>>;

/** The parts and limits that the API's routes use. */
export interface LockApiOptions {
  readonly replica: LockReplica;
  /** The replica's state machine, from which znodes and session lists are read directly. */
  readonly machine: Pick<LockStateMachine, 'tree' | 'attachments' | 'sessions' | 'suspicion' | 'query' | 'repeated'>;
  /** Absent if authentication is off. */
  readonly authenticator?: Authenticator | undefined;
  /**
   * If true, callers without a client certificate may not access znodes. It is set when the ZooKeeper port requires certificates,
   * so that the HTTP API is no way around that.
   */
  readonly hidesTree?: boolean;
  readonly host: Pick<Host, 'monotonicMs' | 'endOfTurn' | 'at'>;
  readonly logger: Pick<Logger, 'warn'>;
  /** The timeout of a command or read, not counting the time for which a long poll waits for its lock. */
  readonly requestTimeoutMs: number;
  readonly electionTimeoutMs: number;
  /** The maximum number of concurrent long polls at this member. Further ones are rejected with 429. */
  readonly maxWaits: number;
  /** The maximum number of concurrent election observers at this member. Further ones are rejected with 429. */
  readonly maxObservers: number;
  readonly version: string;
  /** Returns the health of this member, from local information only. */
  readonly health: () => Health;
  /** Renders the body of `/metrics`. */
  readonly metrics: () => string;
  /** The body of `/openapi.json`. */
  readonly openApi: string;
}

/** Handles a successful reply of the state machine. */
export type UseReply = (call: Call, reply: LockReply) => void;

const overloaded = apiError(429, 'E_OVERLOADED', 'this member is overloaded. Use another member, or try again later.');

/** What all routes share: access to the replica, and the long polls and streams that wait for its events. */
export class LockApi {
  readonly options: LockApiOptions;
  readonly member: MemberRoutes;
  readonly probes: ReturnType<typeof probeRoutes>;
  readonly waits: LongPolls;
  readonly nodeLocks: NodeLockPolls;
  readonly observers: ElectionObservers;
  readonly keepAlives: KeepAliveBatcher;
  /** True once graceful shutdown has begun. */
  stopping = false;
  private readonly refusals: DelayedRejections;
  private readonly unsubscribe: () => void;

  constructor(options: LockApiOptions) {
    this.options = options;
    this.member = new MemberRoutes({ ...options, probeQuery: lockQueries.totals() });
    this.probes = probeRoutes(this.member, () => ({ service: 'quorate-lock', version: options.version }), options.metrics);
    this.waits = new LongPolls(this);
    this.nodeLocks = new NodeLockPolls(this);
    this.observers = new ElectionObservers(this);
    this.keepAlives = new KeepAliveBatcher(this);
    this.refusals = new DelayedRejections(options.host);
    // A gap needs no handling here, because `restored` is called for it.
    this.unsubscribe = options.replica.subscribe(
      (events) => this.onEvents(events as readonly (LockEvent | TreeEvent)[]),
      () => undefined,
    );
  }

  get deadlineMs(): number {
    return this.options.host.monotonicMs() + this.options.requestTimeoutMs;
  }

  /** Proposes a command and passes its reply to `use`. Refusals and errors are sent to the client instead. */
  submit(call: Call, command: Uint8Array, use: UseReply): void {
    const done: Done = (error, bytes) => this.settle(call, { error, bytes, use });
    this.options.replica.submit(withSessionKey(call, command), this.deadlineMs, done, call.route.startsWork !== true);
  }

  /** Queries the state machine and passes its reply to `use`. Refusals and errors are sent to the client instead. */
  query(call: Call, request: Uint8Array, use: UseReply): void {
    const consistency: Consistency = call.text('consistency') === 'serializable' ? 'local' : 'linearizable';
    this.options.replica.query(request, consistency, this.deadlineMs, (error, bytes) => this.settle(call, { error, bytes, use }));
  }

  /** Rejects a request because of overload. The response is delayed, which slows down clients that retry without backoff. */
  refuse(call: Call, error: HttpError = overloaded): void {
    this.refusals.add(() => call.fail(error));
  }

  /**
   * Must be called after a snapshot was installed. A snapshot emits no events, so long polls and observers have to read the state
   * again.
   */
  restored(): void {
    // Deferred, because this method is called from inside the replica, which must not be re-entered.
    this.options.host.endOfTurn(() => {
      this.waits.resync();
      this.observers.resync();
    });
  }

  /** Begins graceful shutdown: ends all long polls and streams, so that their clients move to another member. */
  stop(): void {
    this.stopping = true;
    this.waits.close();
    this.observers.close();
  }

  /** Stops listening to the replica's events. */
  close(): void {
    this.unsubscribe();
  }

  private settle(call: Call, { error, bytes, use }: CallResult): void {
    if (error?.code === 'E_OVERLOADED') return this.refuse(call, httpErrorOf(error));
    if (error !== undefined) return call.fail(httpErrorOf(error));
    if (bytes === undefined)
      return call.fail(apiError(500, 'E_INTERNAL', 'the state machine returned no reply to the command. Report this as a bug.'));
    const reply = decodeLockReply(bytes);
    return reply.kind === 'refused' ? call.fail(refusalError(reply.code)) : use(call, reply);
  }

  // Events arrive in log order, each before the reply of its own command. So a long poll whose reply was "queued" is always
  // registered before its grant arrives.
  private onEvents(events: readonly (LockEvent | TreeEvent)[]): void {
    for (const event of events) {
      if (event.type === 'granted') {
        if (event.waited) this.waits.granted(event);
      } else if (event.type === 'wait-ended') this.waits.ended(event);
      else if (event.type === 'node-deleted') this.nodeLocks.deleted(event.node);
      else if (event.type === 'election') this.observers.changed(event);
      else if (event.type === 'force-released') {
        const { lock, by, reason, holders } = event;
        const tokens = holders.map(({ token }) => token).join(',');
        this.options.logger.warn('a lock was forcibly released', { lock, by, reason, tokens });
      }
    }
  }
}

interface CallResult {
  readonly error: ConsensusError | undefined;
  readonly bytes: Uint8Array | undefined;
  readonly use: UseReply;
}
