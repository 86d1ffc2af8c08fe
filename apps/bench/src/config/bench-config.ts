import type { CoreKind, Disk, Host, MessageCodec, StateMachine, Storage, Transport } from '@quorate/interface';
import type { StateDefinition } from '@quorate/member';

/** The default export of a file for `quorate-bench compare --config`. */
export interface BenchConfig<Commands = Record<string, unknown>> {
  /** The systems by name. The first is the baseline for ratios. Default: those of `--protocols`, `--transports` and `--storages`. */
  readonly systems?: Readonly<Record<string, System>>;
  /** The workloads by name. Default: those of `--workloads`. */
  readonly workloads?: { readonly [Name in keyof Commands]: Workload<Commands[Name]> };
}

/**
 * The parts that a cluster is made of. Each is the name of a built-in part or a function, which is called in every member's process.
 * Two systems have a part in common if they have the same name, object or function for it.
 */
export interface System {
  /** The protocol. A core that is given as a value keeps its own timers, whatever the flags say. Default: `raft`. */
  readonly core?: 'raft' | 'multi-paxos' | 'zab' | AnyCore | Factory<ProtocolContext, AnyCore>;
  /** Encodes the protocol's messages. Default: the protobuf codec for the protocol of `core`. */
  readonly codec?: AnyCodec | Factory<ProtocolContext, AnyCodec>;
  /** The transport between members; clients always use TCP. Default: `tcp`. */
  readonly transport?: 'tcp' | 'zeromq' | Factory<TransportContext, Transport>;
  /** The scheme of the URLs that a transport of your own listens on and dials, such as `ws`. Default: `tcp`. */
  readonly scheme?: string;
  /** Default: `file`. */
  readonly storage?: 'file' | 'memory' | Factory<StorageContext, Storage>;
  /**
   * False if acknowledged writes need not survive the death of all members. The bench then does not check that they do, and compares
   * the system only with others that are not durable. Default: true, except for the storage `memory`.
   */
  readonly durable?: boolean;
  /**
   * True if a storage of your own does all its I/O and timing through the `disk` and `host` that it is given, and its function is not
   * async. It then also runs in virtual time. Default: false.
   */
  readonly pure?: boolean;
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

/** What clients send: the name of a built-in workload, or a state and its commands. */
export type Workload<Command = unknown> = BuiltInWorkload | StateWorkload<Command> | StateMachineWorkload;

/** The workloads of the key-value store and of the lock service. */
export type BuiltInWorkload = 'put' | 'mixed' | 'read' | 'lock' | 'lock-handover';

/** A workload on a plain-data state. If `command` or the state's `apply` throws, the workload is reported as faulty. */
export interface StateWorkload<Command = unknown> {
  readonly state: StateDefinition<object, Command, unknown>;
  /** Returns the next command. */
  readonly command: (context: OperationContext) => NoInfer<Command>;
  /** The share of operations that are linearizable reads, from 0 to 1. Like `member.read`, they transfer no state. Default: 0. */
  readonly readShare?: number;
}

/** A workload on a state machine, whose commands and reads are bytes. */
export interface StateMachineWorkload {
  /** Creates the state machine of one member. */
  readonly stateMachine: () => StateMachine;
  /** Returns the next command, in a new buffer. */
  readonly command: (context: OperationContext) => Uint8Array;
  /** Returns the next request for `query`. It is required if `readShare` is above 0. */
  readonly read?: (context: OperationContext) => Uint8Array;
  /** The share of operations that are linearizable reads, from 0 to 1. Default: 0, or 0.5 if there is a `read`. */
  readonly readShare?: number;
}

/** The argument of a function that creates an operation. */
export interface OperationContext {
  /** Returns a number from 0 up to 1. In one round, all systems get the same numbers. */
  readonly random: () => number;
  /** Counts the operations on one cluster, from 0. */
  readonly sequence: number;
}

/**
 * Returns its argument. It gives the config its types, and checks each workload's commands against its state.
 *
 * @example
 * ```ts
 * export default defineConfig({
 *   systems: { raft: {}, 'no pre-vote': { core: raft({ preVote: false }) } },
 *   workloads: { counter: { state: counter, command: () => ({ add: 1 }) } },
 * });
 * ```
 */
export function defineConfig<const Commands>(config: BenchConfig<Commands>): BenchConfig<Commands> {
  return config;
}
