import type { Host } from '@quorate/interface';
import type { Replica } from '@quorate/replica';
import type { Peer } from '../access/peer-identities.ts';
import type { LockStateMachine } from '../machine/lock-state-machine.ts';

/** The server's end of a client's byte stream, such as a TCP socket or a simulated one. */
export interface ClientSocket extends Peer {
  /** The client's port. */
  readonly port: number;
  /** The number of bytes that were written but are still buffered. */
  readonly unsentBytes: number;
  /**
   * Sends the chunks, whose total size is `bytes`. They are views of larger buffers, so an implementation that keeps them for
   * long should copy them.
   */
  write(chunks: readonly Uint8Array[], bytes: number): void;
  /** Stops the delivery of received bytes until `resume` is called. */
  pause(): void;
  resume(): void;
  /** Closes the connection after the buffered bytes are sent. */
  end(): void;
  /** Closes the connection at once, and drops what is unsent. */
  abort?(): void;
}

/** The callbacks through which a {@link ClientSocket} reports its events to the server. */
export interface ClientSocketListener {
  /** Delivers received bytes. The caller must not modify them afterwards. */
  received(chunk: Uint8Array): void;
  /** Reports that the send buffer is empty again after backpressure. */
  drained(): void;
  closed(): void;
}

/**
 * One SASL exchange, called with each token from the client. It returns the server's next token, with `user` in the last step, or
 * undefined if authentication failed.
 */
export type SaslExchange = (token: Uint8Array) => { readonly token: Uint8Array; readonly user?: string } | undefined;

/** The cryptographic functions that the server needs. They are injected, because the server itself does not depend on Node. */
export interface Secrets {
  /** Generates a session password: 16 cryptographically random bytes. */
  password(): Uint8Array;
  /** Hashes a session password to at most 64 bytes. All members must use the same function. */
  fingerprint(password: Uint8Array): Uint8Array;
  /** Returns the base64-encoded SHA-1 of the credentials, for the scheme `digest`. */
  digest(credentials: Uint8Array): string;
  /** Starts a SASL exchange. Absent if this member has no SASL users. */
  sasl?(): SaslExchange;
}

/** The settings of a member's ZooKeeper port. {@link defaultZooKeeperSettings} has a default for each. */
export interface ZooKeeperSettings {
  /** The range to which a client's requested session timeout is clamped. Default 4000 to 40 000. */
  readonly minSessionMs: number;
  readonly maxSessionMs: number;
  /** The maximum size of a request; a larger one closes its connection. Default 1 048 575. */
  readonly maxRequestBytes: number;
  /** The maximum number of connections from one IP address. Default 0, which means no limit. */
  readonly maxConnectionsPerAddress: number;
  /** How long a connect, a sync or a write may wait for the cluster before its connection is closed. Default 7000. */
  readonly requestTimeoutMs: number;
  /** How long this member may be without a leader before it disconnects its clients. Default 2000. */
  readonly leaderlessMs: number;
  /** If true, a member without a leader still serves reads to clients that accept read-only mode. Default false. */
  readonly allowsReadOnly: boolean;
  readonly allowsReconfig: boolean;
  /** If true, requests are refused until the client has authenticated through SASL or as the superuser. Default false. */
  readonly requiresSasl: boolean;
  /** The `digest` identity (`user:hash`) that bypasses all ACLs. Default: empty, for no superuser. */
  readonly superDigest: string;
  /** The whitelist of four-letter words, in which `*` allows all. */
  readonly words: readonly string[];
}

/** The settings of a member that is started with default flags. */
export const defaultZooKeeperSettings: ZooKeeperSettings = {
  minSessionMs: 4000,
  maxSessionMs: 40_000,
  maxRequestBytes: 1_048_575,
  maxConnectionsPerAddress: 0,
  requestTimeoutMs: 7000,
  leaderlessMs: 2000,
  allowsReadOnly: false,
  allowsReconfig: false,
  requiresSasl: false,
  superDigest: '',
  // The other words are off by default, because they reveal sessions and paths regardless of ACLs, or reset statistics.
  words: ['ruok', 'isro', 'srvr', 'stat', 'mntr', 'envi', 'conf', 'wchs'],
};

/** The options of {@link zooKeeperServer}. */
export interface ZooKeeperServerOptions {
  readonly replica: Pick<Replica, 'submit' | 'takesMore' | 'query' | 'subscribe' | 'status' | 'changeMembers'> &
    Partial<Pick<Replica, 'queues'>>;
  /** The member's health, for the four-letter words. Default: healthy while it knows a leader and has caught up. */
  readonly health?: () => { readonly healthy: boolean };
  /** The state machine of that replica. */
  readonly machine: Pick<LockStateMachine, 'tree' | 'namedLockCount' | 'attachments' | 'serverNumbers'>;
  readonly host: Pick<Host, 'monotonicMs' | 'wallMs' | 'endOfTurn' | 'at'>;
  readonly secrets: Secrets;
  readonly settings: ZooKeeperSettings;
  /**
   * Lower connection limits, for a member with little memory. Default: 65 536 connections, 1 GiB each of buffers and watches, and
   * 64 MiB per reply.
   */
  readonly limits?: ConnectionLimits;
  /** Called before a write is submitted that may add megabytes to the tree. */
  readonly beforeLargeWrite?: () => void;
  /** Receives warnings about rejected clients and exceeded quotas. Calls are rate-limited, by default to ten per second. */
  readonly warn: (text: string) => void;
  /** Additional key-value lines for the four-letter words `conf`, `envi` and `mntr`. */
  readonly facts?: {
    readonly conf: Readonly<Record<string, string>>;
    readonly envi: Readonly<Record<string, string>>;
    readonly mntr?: () => Readonly<Record<string, number>>;
  };
}

/** Limits on the resources that all ZooKeeper connections of a member can use together. */
export interface ConnectionLimits {
  readonly connections: number;
  /** The total size of queued requests and unsent replies. */
  readonly heldBytes: number;
  /** The maximum size of the reply to one multiRead. */
  readonly replyBytes: number;
  readonly watchBytes: number;
}

/** The default limits for ZooKeeper connections. A member with little memory lowers some of them. */
export const serverLimits = {
  connections: 65_536,
  /** The size and time limits for the connect request, which an unauthenticated client can send. */
  handshakeBytes: 1024,
  handshakeMs: 10_000,
  /** Backpressure: with this many unanswered requests, or bytes of them, the server stops reading from the connection. */
  queuedRequests: 1024,
  queuedBytes: 4_194_304,
  /**
   * Above `backlogBytes` of unsent data, a connection's requests are paused. Watch events are still queued, and above
   * `unsentBytes` the connection is closed.
   */
  backlogBytes: 262_144,
  unsentBytes: 134_217_728,
  /**
   * The total size of queued requests and unsent replies on all connections. Above it, the connection that uses the most is
   * closed.
   */
  heldBytes: 1_073_741_824,
  /** The maximum size of the reply to one multiRead. */
  replyBytes: 67_108_864,
  /** The estimated memory of all watches. Above it, the connection with the most watch memory is closed. */
  watchBytes: 1_073_741_824,
  identities: 32,
  credentialBytes: 4096,
} as const;
