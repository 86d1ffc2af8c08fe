import { resolveOptions } from '@quorate/interface';
import type {
  GivenOptions,
  Config,
  CoreKind,
  DetectorStrategy,
  Failure,
  Host,
  IncarnationProgress,
  MemberId,
  MessageCodec,
  OptionRules,
  OptionTable,
  StateMachine,
  Storage,
  Transport,
} from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';
import { defaultGraceMs } from '@quorate/runtime/internal';
import type { ClientGuard } from './clients/client-guard.ts';
import { machineProblems } from './apply/machine-problems.ts';
import { announcedRules, preferenceProblems } from './membership/announced-options.ts';
import type { NewMember } from './membership/member-calls.ts';
import type { RepairHandler } from './membership/repair-handler.ts';
import { isHistoryId } from './peers/history-id.ts';
import type { ReplicaEvent } from './replica-event.ts';
import { defaultReplicaLimits, derivedLimits, timedLimits } from './replica-limits.ts';
import type { GivenLimits, ReplicaLimits } from './replica-limits.ts';
import { ResourcePool } from './sharing/shared-resources.ts';
import type { SharedResources } from './sharing/shared-resources.ts';

/** The components and settings of one member, for {@link createReplica}. */
export interface ReplicaOptions<M> {
  /** The source of time, randomness and scheduling. */
  readonly host: Host;
  /** The consensus protocol, such as `raft()`. */
  readonly core: CoreKind<M>;
  /** The codec for the core's messages. Its `protocol` must match the core's. */
  readonly codec: MessageCodec<M>;
  /**
   * The further protocols to which the cluster may change, or has changed. `load` is called with one of `names` when that protocol is first
   * needed. Default: none.
   */
  readonly protocols?:
    | {
        readonly names: readonly string[];
        load(name: string, done: (result: Pick<ReplicaOptions<never>, 'core' | 'codec'> | Failure) => void): void;
      }
    | undefined;
  /** The codec for the replica's own messages. */
  readonly runtimeCodec: MessageCodec<RuntimeMessage>;
  /** The transport between members. */
  readonly transport: Transport;
  /** The transport for native clients. Default: the member accepts no native clients. */
  readonly clientTransport?: Transport;
  /** Authenticates native clients and authorizes their requests. Default: every client may do everything. */
  readonly clientGuard?: ClientGuard | undefined;
  readonly storage: Storage;
  readonly stateMachine: StateMachine;
  /**
   * The name of the service that runs the state machine. Data directories and peers of another service are refused with
   * `E_SERVICE`. Default: none.
   */
  readonly service?: string;
  /** This member's id. */
  readonly self: MemberId;
  readonly name: string;
  /** The cluster's id. Peers and data directories with another one are refused with `E_CLUSTER_ID`. */
  readonly clusterId: string;
  /**
   * The cluster's initial configuration, which must include `self`. A member that was added later passes the configuration that
   * added it.
   */
  readonly genesis: Config;
  /**
   * The URLs at which peers can reach this member now. If they or `name` differ from the configuration, the leader updates the
   * configuration. Default: the configured URLs.
   */
  readonly peerUrls?: readonly string[];
  /**
   * Additional URLs at which to dial members, by member name. Use it to restart after several members have moved. Default: none.
   */
  readonly addresses?: ReadonlyMap<string, readonly string[]>;
  /** Lets the leader replace dead voters automatically. Default: off. */
  readonly healing?: HealingOptions;
  /**
   * The name of the voter that should lead. While this member leads, it transfers leadership to that voter once the voter has been
   * healthy for a while, unless the voter itself prefers another member. Default: no preference.
   */
  readonly preferredLeader?: string | undefined;
  /**
   * Several such voters, the best first, in place of `preferredLeader`. Leadership moves to the first one that is healthy, and a leader
   * that stops hands over to the first one that is connected. Default: no preference.
   */
  readonly preferredLeaders?: readonly string[] | undefined;
  /**
   * If true, this member keeps its leadership when its disk, event loop or links are much slower than those of the others, and only
   * reports that. Default: false, so that it hands over after about seven seconds.
   */
  readonly keepSlowLeader?: boolean | undefined;
  /** The URL at which clients reach this member. The replica only tells it to its peers. Default: none. */
  readonly advertiseClientUrl?: string | undefined;
  /** Lets a process add itself to the cluster by asking this member. Default: such requests are refused. */
  readonly allowJoin?: JoinRules | undefined;
  /** Serves damaged members that ask to be replaced. Default: such requests are refused. */
  readonly repairs?: RepairHandler | undefined;
  /** Returns the id for an added member, which no member may ever have had. Default: 48 random bits. */
  readonly newMemberId?: (member: NewMember) => MemberId;
  /**
   * A random, unique id that is used if the data directory is new. If the state machine's version is above 1, it is appended to
   * the id.
   */
  readonly newDiskId: string;
  /**
   * Lets the members agree on a random id for their history, and refuse peers with another. `candidate` is a random hexadecimal text that
   * this member proposes if it leads a cluster without an id. `known` is the id of the cluster that a new member has joined. `onStored`
   * is called once the id is durable. Default: this member has no such id.
   */
  readonly history?: { readonly candidate: string; readonly known?: string | undefined; onStored?(id: string): void } | undefined;
  /** A random safe integer that identifies this start (see `Incarnation.id`). Default: drawn from `host.random`. */
  readonly newLifeId?: number;
  /**
   * Supplies `JournalBatch.met` for each batch that writes or commits entries, if another replica tracks the incarnations for a shared
   * journal. Default: this replica tracks them itself, if its storage can.
   */
  readonly peerProgress?: (() => readonly IncarnationProgress[]) | undefined;
  /**
   * Returns the highest state machine version that this leader may activate, for a caller that knows about members which are not
   * connected or not added yet. While it returns undefined, a new cluster holds back its commands and asks again. Default: no limit.
   */
  readonly versionLimit?: ((isLinked: (member: MemberId) => boolean) => number | undefined) | undefined;
  /**
   * Says why a feature that changes what entries mean must not be used yet, for a caller that knows about members which are not added
   * yet. It takes `ReplicaHooks.featureObstacle` of another replica. Default: the leader checks the releases of the current members.
   */
  readonly featureObstacle?: ((feature: string) => string | undefined) | undefined;
  /**
   * How long a starting member waits for peers that may know that its data directory is stale. It stops waiting once all peers
   * have connected. Default: the core's election timeout, but at least 1 000 ms.
   */
  readonly graceMs?: number;
  /**
   * The number of entries after which a snapshot is due. Each member adds up to a quarter at random. A snapshot is also due after
   * 64 MiB of journal, but in either case not before the journal has grown by twice the size of the state.
   */
  readonly snapshotCount: number;
  /**
   * The pause before each pass of the scrub, which reads the stored data at up to 4 MiB/s and repairs damage from memory. 0 turns it
   * off. Default: 3 600 000 ms.
   */
  readonly scrubIntervalMs?: number | undefined;
  /**
   * How long the id of a command is kept at least, in milliseconds of cluster time. The setting is replicated: a leader that has it writes it
   * into the log with the next id, and it then holds for all ids. Default: the replicated value, which is 600 000 at first.
   */
  readonly idRetentionMs?: number | undefined;
  /** Overrides of the resource limits. Default: {@link defaultReplicaLimits}. */
  readonly limits?: GivenOptions<Partial<ReplicaLimits>> | undefined;
  /**
   * Makes this one of many replicas on a node of `@quorate/groups`, whose limits hold besides its own. It then frees its buffers
   * when it is idle, and keeps its turns short. Default: the member has the process to itself.
   */
  readonly shared?: SharedResources;
  /**
   * Makes the members compare `stateMachine.stateHash` after every so many commands, and report a differing member in log, status
   * and metrics. It must be the same on all members. Default: 0, which turns comparison off.
   */
  readonly compareStatesEvery?: number;
  /**
   * Who confirms linearizable reads. `quorum` works without a leader, but needs a core with `abilities.quorumReads`. Default:
   * `leader`.
   */
  readonly readFrom?: 'leader' | 'quorum';
  /**
   * If true, the leader notifies the followers of a commit before it replies to its own callers, so that local reads on followers
   * rarely miss an acknowledged write. Default: false, which replies slightly sooner.
   */
  readonly notifyFollowersFirst?: boolean;
  /**
   * Whose terms the advice in errors and log lines uses: the flags of a service (`operator`), or the options and calls of `openMember`
   * (`member`) or `openNode` (`node`). Default: `operator`.
   */
  readonly audience?: 'operator' | 'member' | 'node' | undefined;
  /** If true, the core's trace is reported in `trace` events. Default: false. */
  readonly tracing?: boolean;
  /**
   * Receives log lines, role changes, fatal failures and other events. It is called inside a turn, so it must be fast and should
   * not throw.
   */
  readonly onEvent: (event: ReplicaEvent) => void;
}

/** Enables self-healing, in which the leader replaces a dead voter with a standby learner. */
export interface HealingOptions {
  /** The names of the learners that may replace a voter, in order of preference. */
  readonly standbys: readonly string[];
  /** How long the detector must suspect a voter, without interruption, before it is replaced. */
  readonly afterMs: number;
  /**
   * The failure detector for the voters. It gets ten heartbeats from each member per `graceMs`, but at most twenty per second.
   */
  readonly detector: DetectorStrategy;
}

/** What a process must satisfy to add itself to the cluster, besides the transport's authentication of peers. */
interface JoinRules {
  /** The cluster token that it must present. */
  readonly token: string;
  /** Returns why a member may not have this peer URL, or undefined if it may. Default: every URL is allowed. */
  readonly urlProblem?: (url: string) => string | undefined;
}

/** Options with every limit filled in. */
export interface ResolvedOptions<M> extends ReplicaOptions<M> {
  readonly limits: ReplicaLimits;
  readonly service: string;
  readonly compareStatesEvery: number;
  readonly graceMs: number;
  readonly scrubIntervalMs: number;
  readonly tracing: boolean;
}

/** Fills in the defaults and validates the options. Throws a `RangeError` (`E_USAGE`) that lists every problem. */
export function resolveReplicaOptions<M>(options: ReplicaOptions<M>): ResolvedOptions<M> {
  const timeoutMs = (options.core as CoreKind<M> | undefined)?.electionTimeoutMs;
  const limits = { options: limitRules(timedLimits(derivedLimits(options.limits), timeoutMs)) };
  const defaults = { ...table.defaults, graceMs: defaultGraceMs(timeoutMs), limits: limits.options.defaults };
  const fitting = { ...table, defaults, rules: { ...table.rules, limits } };
  const resolved = resolveOptions(fitting as unknown as OptionTable<ResolvedOptions<M>>, options as Partial<ResolvedOptions<M>>);
  // The limits are read in every turn, and only a copy has fast properties in V8.
  return Object.assign(resolved, { limits: { ...resolved.limits } });
}

/** Returns the limits that a replica with these overrides would have. Throws `E_USAGE`, which lists every problem under `name`. */
export function resolveLimits(limits: GivenLimits, electionTimeoutMs?: number, name = 'limits'): ReplicaLimits {
  const rules = limitRules(timedLimits(derivedLimits(limits), electionTimeoutMs));
  const one = { of: 'member', rules: { [name]: { options: rules } }, defaults: { [name]: rules.defaults } };
  return resolveOptions<Record<string, unknown>>(one, { [name]: limits })[name] as ReplicaLimits;
}

/** The default of {@link ReplicaOptions.scrubIntervalMs}. */
export const defaultScrubIntervalMs = 3_600_000;

const count = { wholeFrom: 1 };
const countOrNone = { wholeFrom: 0 };

const limitRules = (defaults: ReplicaLimits): OptionRules<ReplicaLimits> => ({
  defaults,
  rules: {
    inFlightBytes: count,
    inFlightCommands: {
      words: 'a power of two',
      accepts: (value) => typeof value === 'number' && Number.isSafeInteger(value) && value >= 1 && (value & (value - 1)) === 0,
    },
    waitMs: count,
    commandBytes: count,
    forwardBytes: count,
    unappliedEntries: count,
    pendingReads: count,
    longReads: count,
    gatedBytes: count,
    heldBytes: count,
    clientLinks: count,
    clientBytes: count,
    clientQueueBytes: count,
    sliceMs: count,
    snapshotChunkBytes: count,
    snapshotReads: count,
    snapshotGrowthBytes: countOrNone,
    snapshotPatienceMs: count,
    learnerBytesPerSecond: count,
    retryMs: count,
    requestTimeoutMs: count,
    core: {
      options: {
        defaults: defaults.core,
        rules: {
          uncommittedBytes: countOrNone,
          windowBytes: countOrNone,
          windowMessages: countOrNone,
          memoryBytes: countOrNone,
          appliedBytes: countOrNone,
          messageBytes: countOrNone,
          tailBytes: countOrNone,
        },
      },
    },
  },
});

const text = { type: 'string' } as const;

const table: OptionTable<ResolvedOptions<never>> = {
  of: 'createReplica',
  defaults: {
    protocols: undefined,
    clientTransport: undefined,
    clientGuard: undefined,
    service: '',
    history: undefined,
    newLifeId: undefined,
    peerProgress: undefined,
    versionLimit: undefined,
    featureObstacle: undefined,
    idRetentionMs: undefined,
    peerUrls: undefined,
    addresses: undefined,
    healing: undefined,
    preferredLeader: undefined,
    preferredLeaders: undefined,
    keepSlowLeader: false,
    advertiseClientUrl: undefined,
    allowJoin: undefined,
    repairs: undefined,
    newMemberId: undefined,
    shared: undefined,
    scrubIntervalMs: defaultScrubIntervalMs,
    compareStatesEvery: 0,
    limits: defaultReplicaLimits,
    readFrom: 'leader',
    notifyFollowersFirst: false,
    audience: 'operator',
    tracing: false,
  },
  rules: {
    host: { having: ['monotonicMs', 'wallMs', 'random', 'endOfTurn', 'at'] },
    core: { having: ['create'] },
    codec: { having: ['encode', 'decode'] },
    protocols: { having: ['load'] },
    runtimeCodec: { having: ['encode', 'decode'] },
    transport: { having: ['start', 'close'] },
    clientTransport: { having: ['start', 'close'] },
    clientGuard: { type: 'function' },
    storage: { having: ['open', 'close'] },
    stateMachine: { having: ['apply', 'query', 'snapshot', 'restore'] },
    service: text,
    self: count,
    name: text,
    clusterId: text,
    genesis: { words: 'a configuration', accepts: (value) => Array.isArray((value as Partial<Config>).members) },
    peerUrls: { words: 'a list of URLs', accepts: Array.isArray },
    addresses: { having: ['get'] },
    healing: {
      words: 'an object with standbys, afterMs above 0, and detector',
      accepts: (value) => {
        const { standbys, afterMs = 0, detector } = value as Partial<HealingOptions>;
        return Array.isArray(standbys) && afterMs > 0 && typeof detector?.create === 'function';
      },
    },
    ...announcedRules,
    allowJoin: { words: 'an object with a token', accepts: (value) => typeof (value as Partial<JoinRules>).token === 'string' },
    repairs: { having: ['decide'] },
    newMemberId: { type: 'function' },
    newDiskId: text,
    history: {
      words: 'an object with a hexadecimal candidate',
      accepts: (value) => isHistoryId((value as { candidate?: string }).candidate),
    },
    newLifeId: countOrNone,
    peerProgress: { type: 'function' },
    versionLimit: { type: 'function' },
    featureObstacle: { type: 'function' },
    graceMs: { from: 0, upTo: 3_600_000 },
    snapshotCount: count,
    idRetentionMs: count,
    scrubIntervalMs: countOrNone,
    compareStatesEvery: countOrNone,
    limits: { options: limitRules(defaultReplicaLimits) },
    shared: { words: 'the result of shareResources', accepts: (value) => value instanceof ResourcePool },
    readFrom: { oneOf: ['leader', 'quorum'] },
    keepSlowLeader: { oneOf: [true, false] },
    notifyFollowersFirst: { oneOf: [true, false] },
    audience: { oneOf: ['operator', 'member', 'node'] },
    tracing: { oneOf: [true, false] },
    onEvent: { type: 'function' },
  },
  contradictions({ self, genesis, core, codec, transport, stateMachine, compareStatesEvery, ...others }) {
    const problems: string[] = [...machineProblems(stateMachine), ...preferenceProblems(others, core)];
    if (compareStatesEvery > 0 && stateMachine.stateHash === undefined)
      problems.push('compareStatesEvery needs stateMachine.stateHash, which is missing');
    if (!genesis.members.some(({ id }) => id === self))
      problems.push(`the option "self" is ${self}, which is not a member of the "genesis" configuration`);
    return [...problems, ...coreProblems({ ...others, core, codec, transport })];
  },
};

/** Returns why a core does not fit a member's other options. */
export function coreProblems<M>({
  core,
  codec,
  transport,
  readFrom,
}: Pick<ReplicaOptions<M>, 'core' | 'codec' | 'transport' | 'readFrom'>): string[] {
  const problems: string[] = [];
  if (core.protocol !== codec.protocol) problems.push(`codec is for ${codec.protocol}, but the core is ${core.protocol}`);
  if (readFrom === 'quorum' && !core.abilities.quorumReads)
    problems.push(`readFrom is "quorum", but ${core.protocol} reads only through its leader`);
  if (core.needs.fifoLinks && transport.delivery !== 'fifo')
    problems.push(`the transport delivers datagrams, but ${core.protocol} needs ordered (FIFO) links`);
  return problems;
}
