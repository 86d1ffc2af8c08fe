import { ConsensusError, resolveOptions } from '@quorate/interface';
import type {
  GivenOptions,
  CoreKind,
  Failure,
  MessageCodec,
  Host,
  OptionRule,
  OptionRules,
  OptionTable,
  OptionTest,
  StateMachine,
  Storage,
  Transport,
} from '@quorate/interface';
import type { ClientGuard, ReplicaEvent, ReplicaLimits } from '@quorate/replica';
import { announcedRules, preferenceProblems } from '@quorate/replica/internal';
import { selfRepairRule } from '../repair/repair-options.ts';
import type { SelfRepairOptions } from '../repair/repair-options.ts';
import { commandTypesOf } from '../state/deploys/command-checks.ts';
import { plainProblem } from '../state/plain-data.ts';
import { unstatedVersions } from '../state/shape/unstated-versions.ts';
import type { StateDefinition } from '../state/state-definition.ts';
import { timerProblems } from '../state/timers.ts';
import { reportIgnoredOptions } from './ignored-options.ts';
import { queryProblems } from '../queries/plain-reads.ts';
import type { Queries } from '../queries/query-types.ts';

/** The options of {@link openMember}.  */
export interface MemberOptions<M> {
  /** This member's name: a key of `members`. */
  readonly name: string;
  /** The peer URL of every member by name, the same on each member: `{ n1: 'tcp://127.0.0.1:7001', … }`. */
  readonly members: Readonly<Record<string, string>>;
  readonly stateMachine: StateMachine;
  /** The consensus protocol, such as `raft()`. It must be the same on all members. After `changeProtocol`, the data decides. */
  readonly core: CoreKind<M>;
  /** The further protocols to which the cluster may change, such as `[zab()]`. Your own core comes with its codec. Default: none. */
  readonly protocols?:
    | readonly (CoreKind<unknown> | { readonly core: CoreKind<unknown>; readonly codec: MessageCodec<unknown> })[]
    | undefined;
  /** The transport between members, which listens for this member. It may define its own URL schemes. */
  readonly transport: Transport;
  /** Where the member keeps its data. */
  readonly storage: Storage;
  /** The clock, timers and random source, such as `nodeHost()` or `webHost()` of `@quorate/host`. */
  readonly host: Host;
  /** Encodes the protocol's messages. Default: the protobuf codec for the protocol of `core`. */
  readonly codec?: MessageCodec<M> | undefined;
  /** The transport at which clients (`connect`) reach this member. Default: none. */
  readonly clientTransport?: Transport | undefined;
  /**
   * The URL that `leader()` and `peers()` report for this member, on all members. It may have any scheme, so it can also name your own
   * HTTP server. Default: none; in `@quorate/server`, `clientUrl` unless that is a wildcard address.
   */
  readonly advertiseClientUrl?: string | undefined;
  /** Authenticates clients and authorises their commands and queries. Default: every client may do everything. */
  readonly clientGuard?: ClientGuard | undefined;
  /** Distinguishes clusters that have the same members. Default `quorate`. */
  readonly token?: string | undefined;
  /**
   * If set, an empty directory joins a running cluster, to which `addMember` must have added this member. If you give a
   * `transport`, pass a second one here instead of `true`; it is used to ask the running members. Default false: an empty
   * directory starts a new cluster.
   */
  readonly existing?: boolean | Transport | undefined;
  /**
   * The peer URL of a running member, or of several. A member with an empty storage asks there to be added, catches up and becomes
   * a voter; `members` needs only its own URL. A storage with data ignores this option. Opening fails with `E_PERMISSION` unless the
   * asked member has `allowJoin`, with `E_MEMBER_EXISTS` if the name or URL is taken, and with `E_CLUSTER_STATE` after
   * `joinTimeoutMs`. Default: an empty storage starts a new cluster.
   */
  readonly join?: string | readonly string[] | undefined;
  /**
   * With `join`: the member stays a learner, which receives the log but does not vote, until `promoteMember` is called.
   * Default false.
   */
  readonly joinAsLearner?: boolean | undefined;
  /** How many milliseconds to keep asking the members in `join`. It does not limit catching up. Default 30 000. */
  readonly joinTimeoutMs?: number | undefined;
  /**
   * A second transport that need not listen, with which to ask the members in `join`, or for a repair. It is required if you give a
   * `transport`, because a transport can be started only once. A member that has both `selfRepair.wiped` and `join` or `existing` asks twice,
   * and needs a function that returns a new one.
   */
  readonly joinTransport?: Transport | (() => Transport) | undefined;
  /**
   * Has a healthy quorum replace this member with a new id if its data is corrupt, and does the same for others. Give it to all members. The
   * repair happens while opening, which reads the data twice and waits for that quorum. Damage that is found later ends the member through
   * `onFailure`: close it, and open it again. Opening fails with `E_USAGE` if the storage lacks `setAside`. Default false.
   */
  readonly selfRepair?: boolean | SelfRepairOptions | undefined;
  /**
   * Lets other processes add themselves to the cluster by naming this member in `join`. They need the same `token`, and must pass
   * the authentication of peers. Default false.
   */
  readonly allowJoin?: boolean | undefined;
  /**
   * The name of the voter that should lead whenever it is healthy and has caught up. Give all members the same name. Default: no
   * preference.
   */
  readonly preferredLeader?: string | undefined;
  /**
   * Several such voters, the best first, in place of `preferredLeader`. Leadership moves to the first one that is healthy, so a voter
   * that is not listed keeps it only while none of them is. Give all members the same list. Default: no preference.
   */
  readonly preferredLeaders?: readonly string[] | undefined;
  /**
   * If true, this member keeps its leadership when its disk, event loop or links are much slower than those of the others, and only
   * reports that. Default: false, so that it hands over after about seven seconds.
   */
  readonly keepSlowLeader?: boolean | undefined;
  /**
   * Recovers from the loss of a majority by starting a new one-member cluster with this member's data. Set it for one start
   * only. Default false.
   */
  readonly forceNewCluster?: boolean | undefined;
  /** The names of learners that may replace a dead voter. Default: no self-healing. */
  readonly standbys?: readonly string[] | undefined;
  /** How many milliseconds a voter must be unreachable before a standby replaces it. Default 300 000. */
  readonly healAfterMs?: number | undefined;
  /**
   * The number of entries after which a snapshot is due. It is due earlier after 64 MiB of journal, and later if the state is
   * large. Default 10 000.
   */
  readonly snapshotCount?: number | undefined;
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
  /**
   * Members compare hashes of their states (`stateMachine.stateHash`) after every this many commands. It must be the same on all
   * members. Default 0: never.
   */
  readonly compareStatesEvery?: number | undefined;
  /** Whether the leader or a quorum confirms linearizable reads. `quorum` requires Multi-Paxos. Default `leader`. */
  readonly readFrom?: 'leader' | 'quorum' | undefined;
  readonly limits?: GivenOptions<Partial<ReplicaLimits>> | undefined;
  /** Allows listening beyond loopback without TLS or authentication, so that anyone who can connect can read and write. Default false. */
  readonly insecure?: boolean | undefined;
  /** Receives the member's events, such as role changes, snapshots and log lines. Default: warnings and errors become process warnings. */
  readonly onEvent?: ((event: ReplicaEvent) => void) | undefined;
  /**
   * Called when the member has failed; it acknowledges nothing from then on. By default the error is thrown as an uncaught
   * exception, which ends the process; `E_REMOVED` only emits a process warning.
   */
  readonly onFailure?: ((failure: Failure) => void) | undefined;
}

/** The options of {@link openMember} for a member whose state is plain data (`state`) instead of a state machine. */
export interface StateMemberOptions<
  State extends object,
  Command,
  Reply,
  M = never,
  Event extends object = object,
  Q = Queries<State>,
> extends Omit<MemberOptions<M>, 'stateMachine'> {
  readonly state: StateDefinition<State, Command, Reply, Event, Q>;
  readonly stateMachine?: undefined;
}

/** The options that have a default. */
export interface MemberDefaults {
  readonly token: string;
  readonly snapshotCount: number;
  readonly compareStatesEvery: number;
  readonly insecure: boolean;
}

/** The member options with their defaults filled in. */
export type ResolvedMemberOptions<M> = Omit<MemberOptions<M>, keyof MemberDefaults> & MemberDefaults;

/** The defaults that the flags of a service share with the options. */
export const memberDefaults: MemberDefaults = { token: 'quorate', snapshotCount: 10_000, compareStatesEvery: 0, insecure: false };

function usageError(text: string): ConsensusError {
  return new ConsensusError('E_USAGE', text, 'not-applied');
}

/** The rule for an option that must be left out: only one of `state` and `stateMachine` may be given. */
const isAbsent = { words: 'no value, because the option "state" is set', accepts: () => false };

const isObject = (value: unknown): boolean => typeof value === 'object' && !Array.isArray(value);

/** The rule for a part that must be given as an object with these methods. */
export function readyMadePart(...methods: readonly string[]): OptionRule {
  return {
    words: `an object with ${methods.join(', ')}; only @quorate/server creates parts from names and functions`,
    accepts: (value) => methods.every((name) => typeof (value as Record<string, unknown>)[name] === 'function'),
  };
}

const optional = {
  ...memberDefaults,
  existing: undefined,
  join: undefined,
  joinTimeoutMs: undefined,
  joinTransport: undefined,
  selfRepair: undefined,
  allowJoin: undefined,
  joinAsLearner: undefined,
  preferredLeader: undefined,
  preferredLeaders: undefined,
  keepSlowLeader: undefined,
  advertiseClientUrl: undefined,
  forceNewCluster: undefined,
  standbys: undefined,
  healAfterMs: undefined,
  scrubIntervalMs: undefined,
  idRetentionMs: undefined,
  codec: undefined,
  protocols: undefined,
  clientTransport: undefined,
  clientGuard: undefined,
  readFrom: undefined,
  limits: undefined,
  onEvent: undefined,
  onFailure: undefined,
};

/** The rule for the option `protocols`. */
export const protocolsRule: OptionTest = {
  words: 'a list of cores, such as [zab()], or of objects with core and codec',
  accepts: (value) =>
    Array.isArray(value) &&
    value.every((one?: { core?: { create?: unknown }; create?: unknown }) => typeof (one?.core ?? one)?.create === 'function'),
};

const rules = {
  name: { type: 'string' },
  members: { words: "an object of names and URLs, such as { n1: 'tcp://127.0.0.1:7001' }", accepts: isObject },
  core: readyMadePart('create'),
  protocols: protocolsRule,
  codec: readyMadePart('encode', 'decode'),
  transport: readyMadePart('start', 'close'),
  storage: readyMadePart('open', 'close'),
  host: { having: ['monotonicMs', 'wallMs', 'random', 'endOfTurn', 'at', 'crc32'] },
  clientGuard: { type: 'function' },
  clientTransport: { having: ['start', 'close'] },
  token: { type: 'string' },
  existing: {
    words: 'true, false, or a transport',
    accepts: (value) => typeof value === 'boolean' || typeof (value as Transport).start === 'function',
  },
  join: {
    words: 'the peer URL of a running member, or a list of them',
    accepts: (value) => [value].flat().every((url) => typeof url === 'string'),
  },
  joinTimeoutMs: { wholeFrom: 1 },
  joinTransport: {
    words: 'a transport, or a function that returns a new one',
    accepts: (value) => typeof value === 'function' || typeof (value as Transport).start === 'function',
  },
  selfRepair: selfRepairRule,
  allowJoin: { oneOf: [true, false] },
  joinAsLearner: { oneOf: [true, false] },
  ...announcedRules,
  forceNewCluster: { oneOf: [true, false] },
  standbys: {
    words: 'a list of names',
    accepts: (value) => Array.isArray(value) && value.every((name) => typeof name === 'string'),
  },
  healAfterMs: { wholeFrom: 1 },
  snapshotCount: { wholeFrom: 1 },
  scrubIntervalMs: { wholeFrom: 0 },
  idRetentionMs: { wholeFrom: 1 },
  keepSlowLeader: { oneOf: [true, false] },
  compareStatesEvery: { wholeFrom: 0 },
  readFrom: { oneOf: ['leader', 'quorum'] },
  // The fields of `limits` are checked where they are used.
  limits: { words: 'an object', accepts: isObject },
  insecure: { oneOf: [true, false] },
  onEvent: { type: 'function' },
  onFailure: { type: 'function' },
} satisfies OptionRules<Omit<ResolvedMemberOptions<never>, 'stateMachine'>>['rules'];

const stateRules: OptionRules<StateDefinition<object, unknown, unknown>> = {
  defaults: {
    version: 1,
    initialVersion: undefined,
    minVersion: undefined,
    upgrade: undefined,
    prepare: undefined,
    queries: undefined,
    timers: undefined,
    trial: undefined,
    runsOnLeader: undefined,
    undefinedInOldEntries: undefined,
    compareStates: undefined,
    usesTime: undefined,
  },
  rules: {
    name: { words: 'a name', accepts: (value) => typeof value === 'string' && value !== '' },
    initial: { words: 'an object or a list, such as { total: 0 }', accepts: (value) => typeof value === 'object' },
    apply: { type: 'function' },
    queries: { words: 'an object of functions', accepts: isObject },
    timers: { words: 'an object of functions', accepts: isObject },
    version: { wholeFrom: 1 },
    initialVersion: { wholeFrom: 1 },
    minVersion: { wholeFrom: 1 },
    upgrade: { type: 'function' },
    prepare: { type: 'function' },
    trial: { oneOf: [true, false] },
    runsOnLeader: { oneOf: [true, false] },
    undefinedInOldEntries: { oneOf: ['keep', 'delete'] },
    compareStates: { oneOf: [true, false] },
    usesTime: { oneOf: [true, false] },
  },
  contradictions(state) {
    const problem = plainProblem(state.initial, 'state', 'state.initial');
    const problems = problem === undefined ? [] : [`${problem} (only JSON values are allowed)`];
    const unstated = unstatedVersions(state);
    if (unstated !== undefined) problems.push(unstated);
    if ((state.initialVersion ?? 1) > (state.version ?? 1)) problems.push('state.initialVersion must not exceed state.version');
    if ((state.minVersion ?? 1) > (state.version ?? 1)) problems.push('state.minVersion must not exceed state.version');
    if ((state.minVersion ?? 1) > 1 && state.runsOnLeader !== true)
      problems.push('state.minVersion needs mutations, because commands must be able to replay the entries of older versions');
    for (const name of ['apply', 'upgrade', 'prepare'] as const)
      if (/Async|Generator/u.test(Object.prototype.toString.call(state[name])))
        problems.push(`state.${name} must be a synchronous function, but is async`);
    const ofFunctions = [...queryProblems(state.queries), ...timerProblems(state, commandTypesOf(state))];
    return [...problems, ...ofFunctions.map((text) => `state.${text}`)];
  },
};

const stateMachineRule = {
  words:
    'an object with the methods apply, query, snapshot and restore; or use the option "state" instead, an object with name, initial and apply',
  accepts: (value: unknown) =>
    ['apply', 'query', 'snapshot', 'restore'].every((name) => typeof (value as Record<string, unknown>)[name] === 'function'),
};

/** A program's replicated state, defined either as plain data or as a state machine. */
export type Definition =
  | { readonly state: StateDefinition<object, unknown, unknown>; readonly stateMachine?: undefined }
  | { readonly state?: undefined; readonly stateMachine: StateMachine };

/** The options of a member of either kind, with their defaults filled in. */
export type ResolvedOptions<M> = Omit<ResolvedMemberOptions<M>, 'stateMachine'> & Definition;

/** The rules and defaults of a set of options. */
type AnyRules = OptionRules<Record<string, unknown>>;

/** The rules and defaults of a member's options, except `state` and `stateMachine`. */
export const memberOptionRules: AnyRules = { rules, defaults: optional };

/**
 * Validates the options and fills in defaults. Throws one `E_USAGE` error that lists every problem. A package that builds on this
 * one passes its further options in `more`.
 */
export function resolveMemberOptions(given: object, more: AnyRules = { rules: {}, defaults: {} }): ResolvedOptions<never> {
  const options = resolveWith(given, 'openMember', {
    rules: { ...rules, ...more.rules },
    defaults: { ...optional, ...more.defaults },
  }) as ResolvedOptions<never>;
  // The replica checks this too, but only after a new member has joined.
  const [problem] = preferenceProblems(options, isObject(options.core) ? options.core : undefined);
  if (problem !== undefined) throw usageError(`${problem}.`);
  reportIgnoredOptions(options);
  return options;
}

/** Validates `state` or `stateMachine`. Other fields are ignored, so that callers can pass a member's complete options. */
export function resolveDefinition(given: object | undefined, of: string): Definition {
  const { state, stateMachine } = (given ?? {}) as Partial<Definition>;
  return resolveWith({ state, stateMachine }, of, { rules: {}, defaults: {} });
}

function resolveWith(given: Partial<Record<keyof Definition, unknown>> | undefined, of: string, others: AnyRules): Definition {
  const hasState = (given?.state ?? undefined) !== undefined;
  const own = hasState
    ? { state: { options: stateRules }, stateMachine: isAbsent }
    : { state: isAbsent, stateMachine: stateMachineRule };
  const table: OptionTable<Record<string, unknown>> = {
    of,
    error: usageError,
    defaults: { ...others.defaults, [hasState ? 'stateMachine' : 'state']: undefined },
    rules: { ...others.rules, ...own },
  };
  return resolveOptions<Record<string, unknown>>(table, given) as Definition;
}
