import type { TxnRequest } from '@quorate/codec-protobuf/etcd';
import type { Config, ConsensusError, Consistency, Host, MemberId } from '@quorate/interface';
import type { Done, Replica } from '@quorate/replica';
import type { ProcessMemory } from '@quorate/server/service';
import type { RpcCall, RpcStream } from '../grpc/rpc-server.ts';
import type { RpcStatus } from '../grpc/rpc-status.ts';
import type { Principal } from '../store/auth/auth-table.ts';
import type { KvStateMachine, StoreMachine } from '../store/kv-state-machine.ts';
import type { MvccStore } from '../store/mvcc/mvcc-store.ts';
import type { EtcdSettings } from './etcd-settings.ts';

/**
 * The part of a replica that the etcd server uses. Without `changeMembers`, membership changes fail as unimplemented; without
 * `moveLeader` or `transfer`, MoveLeader to another member times out.
 */
export type KvReplica = Pick<Replica, 'submit' | 'takesMore' | 'query' | 'clusterTime' | 'status'> &
  Partial<Pick<Replica, 'transfer' | 'moveLeader' | 'changeMembers' | 'hooks'>>;

/** The options that say which member the etcd API serves, and with which limits. */
export interface EtcdServiceOptions {
  /** The replica that executes commands and queries. */
  readonly replica: KvReplica;
  readonly host: Pick<Host, 'monotonicMs'> & Partial<Pick<Host, 'crc32'>>;
  /**
   * The replica's state machine. Without it the server has no watches, locks, elections, hashes, backups, quota or
   * authentication.
   */
  readonly machine?: KvStateMachine | undefined;
  /** Overrides of the default limits and timing. */
  readonly settings?: Partial<EtcdSettings>;
  /**
   * The memory available to this member, which limits the store, watchers, streams and buffers. Default: the memory of the
   * process.
   */
  readonly memory?: ProcessMemory;
  /** The id of this member. */
  readonly self: MemberId;
  /** The cluster id for response headers, as 16 hexadecimal digits. */
  readonly clusterId: string;
  /** The cluster's initial configuration, which is used if the replica's status has none. */
  readonly genesis: Config;
  /** Peer URLs that MemberList shows with `https`, unless the cluster has recorded another scheme for them. Default: none. */
  readonly httpsPeerUrls?: readonly string[] | undefined;
  /** The listen URLs that refuse all calls but probes while authentication is disabled. Default: none. */
  readonly gatedUrls?: readonly string[] | undefined;
  /** The maximum size of a request that changes the store. Larger ones fail with etcd's "request is too large". */
  readonly maxRequestBytes: number;
  /** The server-side timeout of a request. etcd uses 5 s plus two election timeouts. */
  readonly requestTimeoutMs: number;
  /** The etcd version that the server reports, for example to `etcdctl endpoint status`. */
  readonly version: string;
  /** Reports this member's health from its local state. Default: always healthy. */
  readonly health?: () => { readonly healthy: boolean; readonly reason: string };
  /** Called once when each call ends, with its method path and gRPC status code. Use it for metrics. */
  readonly observe: (path: string, code: number) => void;
}

/** A unary call. `principal` is set once its credentials have been verified, and `hasTakenEffect` if it can still fail after its write. */
export type UserCall = RpcCall & { principal?: Principal | undefined; hasTakenEffect?: boolean };

/** Receives the body of a state machine reply and its revision. */
export type QueryBodyCallback = (body: Uint8Array, revision: number) => void;

/** The configuration and state of the member, which most routes and parts read. */
export interface MemberContext {
  readonly options: EtcdServiceOptions & { readonly host: Pick<Host, 'at' | 'endOfTurn'> };
  readonly settings: EtcdSettings;
  /** The replica's state machine, or an empty placeholder if the options give none. */
  readonly machine: StoreMachine;
  /** The state that this member has applied. Do not cache it: installing a snapshot replaces the object. */
  readonly store: MvccStore;
  /** True once shutdown has begun. Health checks then report that the member is not serving. */
  readonly stopping: boolean;
}

/** Sends the results of calls to their clients. */
export interface Responder {
  /** Answers a call with a response header followed by `body`. */
  succeed(call: RpcCall, revision: number, body: Uint8Array, bodyOffset?: number): void;
  /** Answers a call with an error. */
  fail(call: RpcCall, failure: RpcStatus): void;
  /** Answers a call with the replica's result for a command or query. */
  finish(call: RpcCall, error: ConsensusError | undefined, reply: Uint8Array | undefined): void;
  /** Queues a call whose result is set. All calls that complete in one turn of the replica are sent together. */
  complete(call: RpcCall): void;
  /** Sends one message on a stream: a response header followed by the given chunks. */
  send(stream: RpcStream, revision: number, chunks: readonly Uint8Array[]): void;
}

/** Runs commands and queries on the replica on behalf of a call. */
export interface Executor {
  /**
   * Replicates a command, whose first byte is its `Method`. Without `done`, the call is answered with the state machine's reply.
   * Pass `txn` if the command is a txn that is already decoded.
   */
  submit(call: UserCall, command: Uint8Array, done?: Done, txn?: TxnRequest): void;
  /** Runs a query, and answers the call with the state machine's reply. */
  query(call: UserCall, request: Uint8Array, consistency: Consistency): void;
  /**
   * Runs a query without a user and passes the reply to `use`, which builds the response. If the query fails, so does the call.
   */
  queryBody(
    call: RpcCall,
    query: { readonly request: Uint8Array; readonly consistency: Consistency },
    use: QueryBodyCallback,
  ): void;
  /** Returns the client's deadline or the end of the server's request timeout, whichever is earlier. */
  deadlineOf(call: RpcCall): number;
}

/** The entry point for unary calls. Routes that are built on other methods, such as locks, call it too. */
export interface CallHandler {
  /** Authenticates a unary call, from the network or from inside this member, and runs its route. */
  handle(call: UserCall): void;
}

/** What every route may use. A route that needs more declares its own context, which extends this one. */
export interface RouteContext extends MemberContext, Responder, Executor {}
