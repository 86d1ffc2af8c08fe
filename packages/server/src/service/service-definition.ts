import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Config, CoreKind, Host, MemberId, MessageCodec, StateMachine, Storage, Transport } from '@quorate/interface';
import type { ClientGuard, Replica, ReplicaStatus } from '@quorate/replica';
import type { Machines, NodeTerms } from '@quorate/groups';
import type { NodeOptions, RecordEngine, RecordKinds, ShardNode } from '@quorate/shards';
import type { BackupDefinition } from '../backup/backup-definition.ts';
import type { FlagDefinition } from '../cli/flag-table.ts';
import type { HttpTarget } from '../http/http-request-filter.ts';
import type { Logger } from '../observability/logger.ts';
import type { MemberFlags } from '../flags/member-flags.ts';
import type { Metrics } from '@quorate/member/internal';
import type { OfflineCommand } from '../offline/run-command.ts';
import type { Problem } from '../cli/problem.ts';
import type { SettingsImporter } from '../cli/settings-importer.ts';

/** A service around a replicated state machine: its name, its state, and the listeners for its clients. */
export interface ServiceDefinition {
  /** The command's name, such as `quorate-kv`. */
  readonly name: string;
  /** The version that `--version` prints. */
  readonly version: string;
  /** One line that describes the service in `--help`. */
  readonly description: string;
  /** Further usage lines for `--help`, each without the program's name. */
  readonly otherUsages?: readonly string[];
  readonly defaults: ServiceDefaults;
  /** Flags in addition to those that every member has. Their values are in {@link MemberFlags.extra}. */
  readonly extraFlags?: readonly FlagDefinition[];
  /** Supplies settings from the files, variables and flags of the program that the service replaces. */
  readonly importer?: SettingsImporter;
  /**
   * Performs further checks on the service's flags, and adds any errors to `problems`. It is called before the member opens or
   * creates anything.
   */
  checkFlags?(flags: MemberFlags, problems: Problem[]): void;
  /** Returns the largest request that the service's own flags allow, if that can exceed `--max-request-bytes`. */
  largestRequestBytes?(flags: MemberFlags): number;
  /**
   * Creates the state machine; called once, before the replica is created. The service owns the state, and its listeners may read
   * it between turns.
   */
  createStateMachine(context: StateMachineContext): StateMachine;
  /**
   * Returns the access checks for clients of `--listen-native-urls`. It is called once, after `createStateMachine`; clients may
   * connect before `openDoors` runs. By default every native client may do everything.
   */
  createClientGuard?(context: StateMachineContext): ClientGuard | undefined;
  /**
   * Opens the service's client listeners. It is called once the member has recovered and listens for its peers, whether or not a
   * leader is known. A rejection stops the member.
   */
  openDoors(context: ServiceContext): Promise<readonly ServiceListener[]>;
  /** Customises the subcommands `backup`, `verify`, `inspect` and `restore`. They also work without it. */
  readonly backup?: BackupDefinition;
  /**
   * The member reports itself as not ready while the active version of the state machine is below this, except during a rolling
   * upgrade. Default 1.
   */
  readonly minVersionInForce?: number;
  /** Returns why the service cannot serve clients yet, for `/health` and all other probes; undefined if it can. Keep it cheap. */
  notReadyReason?(context: ServiceContext): string | undefined;
  /**
   * Passed to `createReplica` as the option of the same name. It suits a service whose clients read from their local member.
   * Default false.
   */
  readonly notifyFollowersFirst?: boolean;
  /**
   * Set to true if the service keeps its state within the members' memory by its own means. Default false: the leader refuses growth
   * with `E_QUOTA`, as `StateMachine.grows` describes.
   */
  readonly limitsOwnMemory?: boolean;
  /** Returns a function that receives the duration of each journal sync, for a metric of the service. */
  observeSyncs?(context: StateMachineContext): (durationMs: number) => void;
}

/** A service that runs on a node, and so keeps its data in many groups or in spaces. */
export interface NodeServiceDefinition<Records extends RecordKinds = RecordKinds, Kinds extends Machines = Machines> extends Pick<
  ServiceDefinition,
  'name' | 'version' | 'description' | 'otherUsages' | 'defaults' | 'extraFlags' | 'checkFlags'
> {
  /** Subcommands that the program runs instead of a node. Default: none. */
  readonly commands?: Readonly<Record<string, OfflineCommand>>;
  /** The words with which the node's errors name what the service's users can call and set. Default: the calls and options of `openNode`. */
  readonly terms?: NodeTerms;
  /** Returns the options of `openNode` for which a member has no flags. `machine` defaults to the node's name. */
  nodeOptions(flags: MemberFlags): Pick<NodeOptions<Records, Kinds>, OwnNodeOptions>;
  /**
   * Loads the option `engine` of `openNode`, or resolves with undefined to keep partitions in memory, which is the default. A rejection with
   * a `code` such as `E_ENGINE` stops the node with exit code 78.
   */
  loadEngine?(flags: MemberFlags): Promise<RecordEngine | undefined>;
  /**
   * Opens the service's client listeners, once the node has recovered its directory. A rejection stops the node. The context's `replica` is
   * the directory's: read its status, but change the cluster only through `node`.
   */
  openDoors(context: ServiceContext & { readonly node: ShardNode<Records, Kinds> }): Promise<readonly ServiceListener[]>;
}

type OwnNodeOptions = 'records' | 'machines' | 'region' | 'zone' | 'machine' | 'limits' | 'partitionBytes' | 'quotaBytes';

/** Creates a member's replaceable parts in code; `--parts` does so from a module. A function that throws or rejects stops the member with `E_INTERNAL`. */
export interface ServiceParts {
  /** Replaces `--protocol` and its timing flags, which are logged as ignored. */
  protocol?(): Promise<{ readonly core: CoreKind<unknown>; readonly codec: MessageCodec<unknown> }>;
  /**
   * Replaces `--transport`. A member that joins a cluster calls it a second time, with no URLs to listen on. The flags for peer TLS and CURVE are
   * refused. Unless the transport declares `exposure.isAuthenticated`, a peer URL beyond loopback needs `--insecure`.
   */
  transport?(listen: readonly string[], host: Host): Promise<Transport>;
  /** Replaces `--storage`. `directory` is `--data-dir`. The subcommands for backups need `Storage.readMember`. */
  storage?(directory: string, host: Host): Promise<Storage>;
}

/** The defaults of flags that differ from service to service. */
export interface ServiceDefaults {
  /** The default of `--listen-client-urls`: comma-separated URLs, such as `http://127.0.0.1:2379`. */
  readonly listenClientUrls: string;
  /** The default of `--listen-peer-urls`: comma-separated URLs, such as `tcp://127.0.0.1:2380`. */
  readonly listenPeerUrls: string;
  /** The schemes that `--listen-client-urls` accepts, such as `http`. */
  readonly clientSchemes: readonly string[];
  /**
   * Those of `clientSchemes` that have no TLS form and through which clients can only read, such as `dns`. Listening with one of
   * them beyond loopback logs a warning instead of requiring `--insecure`. Default: none.
   */
  readonly readOnlySchemes?: readonly string[];
  /**
   * Set to false to remove the flag `--listen-native-urls`. Native clients submit commands directly, so they bypass whatever the
   * service's own listeners check.
   */
  readonly nativeClients?: false;
  /** Set to false if the service accepts `--listen-client-urls` but does not listen there. */
  readonly clientDoor?: false;
  /** The default of `--listen-api-urls`, for a service with a separate HTTP API. If absent, the service has no such flag. */
  readonly listenApiUrls?: string;
  /** The default of `--cors`; none if absent. */
  readonly cors?: string;
  /** The default of `--max-request-bytes`; 1.5 MiB if absent. */
  readonly maxRequestBytes?: number;
  /**
   * The name of the service's own flag with which clients must sign their requests. If that flag is set, client URLs beyond loopback need no
   * TLS; otherwise they need client certificates or `--insecure`. Default: there is no such flag.
   */
  readonly signingKeysFlag?: string;
  /** The service's own login. Default: none, so a listener beyond loopback needs client certificates or `--insecure`. */
  readonly login?: {
    /** True if, with these flags, listeners of this scheme refuse callers who have not logged in. Native clients have `tcp`. */
    isRequired(scheme: string, flags: MemberFlags): boolean;
    /** How to turn the login on, for the refusal, such as `Set --token-file`. */
    readonly advice?: string;
  };
}

/** The id and name of this member. */
export interface MemberName {
  readonly id: MemberId;
  readonly name: string;
}

/** The facts about the member that its state machine may use. */
export interface StateMachineContext {
  readonly self: MemberName;
  /** The cluster's id: 16 lower-case hexadecimal digits. */
  readonly clusterId: string;
  /** The configuration with which the cluster was created. */
  readonly genesis: Config;
  /** The validated flags, with their defaults filled in. */
  readonly flags: MemberFlags;
  /** Writes to the member's log. */
  readonly logger: Logger;
  /** The registry of the member's metrics, to which the service may add its own. */
  readonly metrics: Metrics;
}

/** The parts of the member that a service's listeners may use. */
export interface ServiceContext extends StateMachineContext {
  /** Executes commands and serves reads through the cluster. */
  readonly replica: Replica;
  /** The member's clocks and timers. */
  readonly host: Host;
  /** Returns this member's health, as `/health` reports it. It is cheap, because it only reads the replica's status. */
  readonly health: () => Health;
}

/** Whether this member can serve linearizable requests now. */
export interface Health {
  readonly healthy: boolean;
  /** Why the member is unhealthy, in etcd's style, such as `RAFT NO LEADER`. It is empty if the member is healthy. */
  readonly reason: string;
}

/** An open listener for clients. */
export interface ServiceListener {
  /**
   * The URLs on which the listener serves `--listen-client-urls`, if they can differ from the flag. The "is ready" line prints
   * them.
   */
  readonly clientUrls?: readonly string[];
  /**
   * Handles a GET or HEAD request at `--listen-metrics-urls` for `/health`, `/livez`, `/readyz`, `/version` or `/metrics`; other
   * requests never reach it. If none of a service's listeners has this method, the member answers from its own health and
   * metrics.
   */
  serveMonitoring?(request: IncomingMessage, response: ServerResponse, target: HttpTarget): void;
  /** Returns `status().memory` for a service with `limitsOwnMemory`. The first listener that has this function is asked. */
  readonly memoryStatus?: () => ReplicaStatus['memory'];
  /** Refuses new requests, lets running ones finish until the monotonic deadline, then closes the remaining connections. Never rejects. */
  close(deadlineMs: number): Promise<void>;
}
