import { ConsensusError, coreTime, resolveOptions } from '@quorate/interface';
import type { GivenOptions, OptionRules, SharedStorage } from '@quorate/interface';
import type { WithDefaults } from '@quorate/runtime/internal';
import type { MemberOptions, StateDefinition } from '@quorate/member';
import {
  defaultHealAfterMs,
  memberOptionRules,
  plainMachine,
  readyMadePart,
  reportIgnoredOptions,
  resolveDefinition,
} from '@quorate/member/internal';
import type { MemberDefaults } from '@quorate/member/internal';
import { isPartitionMachineKey } from '../directory/partition-names.ts';
import { defaultNodeLimits, nodeLimitRules } from '../limits/node-limits.ts';
import type { NodeLimits } from '../limits/node-limits.ts';
import type { MachineFactory, NodeEvent } from '../node/runtime-options.ts';

/** The kinds of groups that a node can run, by name. Each is a state of plain data, or a function that creates a state machine. */
export type Machines = Readonly<Record<string, MachineFactory | AnyState>>;

type AnyState = Omit<StateDefinition<object, never, unknown>, 'apply' | 'prepare' | 'upgrade'> & {
  readonly apply: (...given: never) => unknown;
};

const sharedWithMembers = [
  'name',
  'members',
  'core',
  'codec',
  'transport',
  'host',
  'token',
  'existing',
  'join',
  'joinTimeoutMs',
  'joinTransport',
  'allowJoin',
  'selfRepair',
  'forceNewCluster',
  'snapshotCount',
  'scrubIntervalMs',
  'idRetentionMs',
  'keepSlowLeader',
  'insecure',
  'onFailure',
] as const;

/**
 * The options of {@link openNode}. Those that a member has too mean the same here, because a node is a member of the directory: `members`
 * lists the nodes that the cluster starts with.
 */
export interface NodeOptions<Kinds extends Machines, M = never> extends Pick<
  MemberOptions<M>,
  (typeof sharedWithMembers)[number]
> {
  /** The kinds of groups that this node can run. It gets no replicas of others. */
  readonly machines: Kinds;
  /** Where the node keeps the data of all its groups, such as `fileSharedStorage(…)`. */
  readonly storage: SharedStorage;
  /** The region that the node runs in. Default `default`. */
  readonly region?: string | undefined;
  /** Its zone within the region. Default `default`. */
  readonly zone?: string | undefined;
  /** Its machine within the zone, which tells the placer which nodes fail together. Default: the node's name. */
  readonly machine?: string | undefined;
  /**
   * The election timeout that `core` was given, from which the node derives how long another may be silent. Set it only if you change that of
   * `zab()`, which does not tell its own. Default: that of `core`, or else 1 000.
   */
  readonly electionTimeoutMs?: number | undefined;
  /** How many milliseconds a node must be down before its replicas are replaced. Default 300 000. */
  readonly healAfterMs?: number | undefined;
  /** Bounds on the memory and the work of the whole node. */
  readonly limits?: GivenOptions<Partial<NodeLimits>> | undefined;
  /** Receives role changes, snapshots and log lines of the node and of its replicas. Default: errors become process warnings. */
  readonly onEvent?: ((event: NodeEvent) => void) | undefined;
}

/** The options of a node, with their defaults filled in. */
export type ResolvedNodeOptions = Omit<NodeOptions<Machines>, keyof MemberDefaults | 'limits'> &
  Omit<MemberDefaults, 'compareStatesEvery'> &
  WithDefaults<Pick<NodeOptions<Machines>, 'region' | 'zone' | 'healAfterMs'>> & { readonly limits: NodeLimits };

const label = {
  words: 'a name of 1 to 255 characters',
  accepts: (value: unknown) => typeof value === 'string' && value !== '' && value.length <= 255,
};

const rules = {
  machines: {
    words: 'an object with up to 255 states or functions that create a state machine, such as { room }',
    accepts(value: unknown) {
      if (typeof value !== 'object' || Array.isArray(value)) return false;
      const entries = Object.entries(value as object);
      const isKind = ([key, kind]: [string, unknown]): boolean =>
        label.accepts(key) && ['function', 'object'].includes(typeof kind);
      return entries.length <= 255 && entries.every(isKind);
    },
  },
  storage: readyMadePart('open', 'close', 'createReplica', 'storageOf'),
  region: label,
  zone: label,
  machine: label,
  electionTimeoutMs: coreTime,
  healAfterMs: { wholeFrom: 1 },
  onEvent: { type: 'function' },
} as const;

const defaults = {
  region: 'default',
  zone: 'default',
  machine: undefined,
  electionTimeoutMs: undefined,
  healAfterMs: defaultHealAfterMs,
  limits: defaultNodeLimits,
};

type AnyRules = OptionRules<Record<string, unknown>>;

/**
 * Validates the options and fills in defaults. Throws one `E_USAGE` error that lists every problem. A package that builds on this one passes
 * its further options in `more`.
 */
export function resolveNodeOptions(given: object, more: AnyRules = { rules: {}, defaults: {} }): ResolvedNodeOptions {
  const shared = Object.entries(memberOptionRules.rules).filter(([name]) => sharedWithMembers.some((one) => one === name));
  const limits = { options: nodeLimitRules((given as Partial<NodeOptions<Machines>> | undefined)?.limits) };
  const table = {
    of: 'openNode',
    error: (text: string) => new ConsensusError('E_USAGE', text, 'not-applied'),
    rules: { ...Object.fromEntries(shared), ...rules, limits, ...more.rules },
    defaults: { ...memberOptionRules.defaults, ...defaults, ...more.defaults },
  };
  const options = resolveOptions<Record<string, unknown>>(table, given) as unknown as ResolvedNodeOptions;
  if (Object.keys({ ...options.machines, ...(options as { records?: object }).records }).length === 0)
    throw table.error(
      `openNode: the node has nothing to run. Pass machines, such as { room }${'records' in options ? ', or records' : ''}.`,
    );
  for (const [key, state] of Object.entries(options.machines)) {
    if (isPartitionMachineKey(key)) throw table.error(`openNode: the key machines.${key} is reserved for spaces. Rename it.`);
    if (typeof state === 'function') continue;
    if (state !== null && 'snapshot' in state)
      throw table.error(
        `openNode: machines.${key} is one state machine, but each group needs its own. Pass a function that creates one.`,
      );
    resolveDefinition({ state }, `openNode, machines.${key}`);
  }
  reportIgnoredOptions(options);
  return options;
}

/** Returns a factory of state machines for each kind of group. */
export function factoriesOf(machines: Machines): ReadonlyMap<string, MachineFactory> {
  return new Map(
    Object.entries(machines).map(([key, kind]) => [
      key,
      typeof kind === 'function' ? kind : () => plainMachine(kind as StateDefinition<object, unknown, unknown>),
    ]),
  );
}
