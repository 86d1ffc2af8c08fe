import type { CoreKind, CoreLimits, Disk, Host, MessageCodec, Storage, Transport } from '@quorate/interface';
import type { ReplicaLimits } from '@quorate/replica';
import type { ProtocolName, StorageName, TransportName } from '../bootstrap/load-parts.ts';

/**
 * The parts that a member is made of: options of `openMember` and `openNode`, the default export of a module for `--parts`, and a system in
 * the bench's config. Each is the name of a built-in part or a function, which is called in every member's process. In a service, a part
 * that is left out is chosen by the flags.
 *
 * @example
 * ```ts
 * export default { core: raft({ preVote: false }), storage: 'memory' } satisfies Parts;
 * ```
 */
export interface Parts {
  /** The protocol. A core that is given as a value keeps its own timers, whatever the flags say. Default: `raft`. */
  readonly core?: ProtocolName | AnyCore | Factory<ProtocolContext, AnyCore>;
  /** Encodes the protocol's messages. Default: the protobuf codec for the protocol of `core`. */
  readonly codec?: AnyCodec | Factory<ProtocolContext, AnyCodec>;
  /** Further protocols to which the cluster may change. They take the place of built-in ones of the same name. Not for nodes. Default: none. */
  readonly protocols?: readonly (AnyCore | { readonly core: AnyCore; readonly codec: AnyCodec })[];
  /** The transport between members; clients always use TCP. `memory` reaches only members in the same thread. Default: `tcp`. */
  readonly transport?: TransportName | Factory<TransportContext, Transport>;
  /** The scheme of the URLs that a transport of your own listens on and dials, such as `ws`. Default: `tcp`. */
  readonly scheme?: string;
  /** A service on nodes needs a `SharedStorage`. Default: `file`. */
  readonly storage?: StorageName | Factory<StorageContext, Storage>;
  /**
   * False if acknowledged writes need not survive the death of all members. A service then logs a warning. The bench does not check that
   * they do, and compares the system only with others that are not durable. Default: true, except for the storage `memory`.
   */
  readonly durable?: boolean;
  /**
   * True if a storage of your own does all its I/O and timing through the `disk` and `host` that it is given, and its function is not
   * async. The bench then also runs it in virtual time. Default: false.
   */
  readonly pure?: boolean;
  /**
   * Overrides of a member's limits, such as `{ core: { windowMessages: 1 } }` for one batch in flight. In a service they replace those
   * that it derives from its flags and its memory. Nodes have limits of their own. Default: none.
   */
  readonly limits?: Partial<Omit<ReplicaLimits, 'core'>> & { readonly core?: Partial<CoreLimits> };
}

type Factory<Context, Part> = (context: Context) => Part | Promise<Part>;
// The message type is known only to a core and its codec.
type AnyCore = CoreKind<unknown>;
type AnyCodec = MessageCodec<unknown>;

/** The argument of a function that creates a core or a codec. */
export interface ProtocolContext {
  /** The member's name, such as `n1`. */
  readonly name: string;
  /** The names of all members. */
  readonly members: readonly string[];
  /** `--election-timeout` and `--heartbeat-interval`, named like the options of the built-in protocols. */
  readonly timers: { readonly electionTimeoutMs: number; readonly heartbeatMs: number };
}

/** The argument of a function that creates a transport. */
export interface TransportContext extends ProtocolContext {
  /** The URL to listen on, such as `tcp://127.0.0.1:10001`. */
  readonly url: string;
  /** The member's own directory. It exists, and is empty unless the member restarts. */
  readonly directory: string;
  readonly host: Host;
}

/** The argument of a function that creates a storage. */
export interface StorageContext extends TransportContext {
  /** The file system as `fileStorage` takes it: the real one, or the simulator's. */
  readonly disk: Disk;
}
