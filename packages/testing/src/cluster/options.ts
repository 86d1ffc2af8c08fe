import { ConsensusError, resolveOptions } from '@quorate/interface';
import type { CoreKind, Failure, OptionTable, OptionTest } from '@quorate/interface';
import { openMember } from '@quorate/member';
import type { Member, MemberOptions, StateDefinition } from '@quorate/member';
import type { ReplicaEvent } from '@quorate/replica';
import type { StateMachineFactory } from '../engines/machine-factory.ts';

/** The options of `openMember` that a test cluster sets itself. */
const supplied = ['name', 'members', 'transport', 'clientTransport', 'storage', 'host', 'existing', 'forceNewCluster'] as const;

/** The options that `testCluster` passes to `openMember` for each member. */
export interface TestMemberOptions<M = never> extends Omit<
  MemberOptions<M>,
  (typeof supplied)[number] | 'stateMachine' | 'core' | 'onEvent' | 'onFailure'
> {
  /** The consensus protocol. Default `raft()`. */
  readonly core?: CoreKind<M> | undefined;
  /** Receives the events of all members, such as role changes and log lines. */
  readonly onEvent?: ((event: ReplicaEvent, name: string) => void) | undefined;
  /** Called when a member has failed, for example because its state machine threw. Default: `close` rejects with the first failure. */
  readonly onFailure?: ((failure: Failure, name: string) => void) | undefined;
}

/** The options of `testCluster`, besides `state` or `stateMachine`. */
export interface TestClusterOptions<Started, Size extends number = 3, M = never, Opened = unknown> extends TestMemberOptions<M> {
  /** The number of members, from 1 to 9. They are called `n1`, `n2` and so on. Default 3. */
  readonly size?: Size | undefined;
  /** Determines the timing of elections, messages and disks, and what a crash loses. Default 1. */
  readonly seed?: number | undefined;
  /**
   * The virtual time for which each call of a plain state's functions blocks its member: one time for all calls, or times by `type`, as in
   * `{ book: 40 }`. Functions without a type go by `command`, `selector` and `listener`. Default: calls take no time.
   */
  readonly callMs?: number | Readonly<Record<string, number>> | undefined;
  /** Called after each start of a member, also after a restart: the place for `whileLeader` and watchers. It is not awaited. */
  readonly onStart?: ((member: Started) => void) | undefined;
  /**
   * Opens each member. With `openMember` of `@quorate/server`, members have `backup`, whose real I/O makes runs vary. Default: `openMember`
   * of `@quorate/member`.
   */
  readonly open?: ((options: never) => Promise<Opened>) | undefined;
}

/** The options of one member as they are checked here. `openMember` checks the others. */
export interface GivenMemberOptions extends TestMemberOptions {
  readonly state?: StateDefinition<object, unknown, unknown>;
  readonly stateMachine?: StateMachineFactory;
}

interface OwnOptions {
  readonly size: number;
  readonly seed: number;
  readonly callMs: TestClusterOptions<object>['callMs'];
  readonly onStart: (member: object) => void;
  readonly open: (options: MemberOptions<never>) => Promise<Member>;
}

export function usage(text: string): ConsensusError {
  return new ConsensusError('E_USAGE', text, 'not-applied');
}

const isTime = (value: unknown): boolean => typeof value === 'number' && value >= 0 && value < Number.POSITIVE_INFINITY;

export const callMsRule: OptionTest = {
  words: 'a number of milliseconds from 0, or an object of such numbers by type',
  accepts: (value) =>
    isTime(value) || (Object.getPrototypeOf(value) === Object.prototype && Object.values(value as object).every(isTime)),
};

const table: OptionTable<OwnOptions> = {
  of: 'testCluster',
  error: usage,
  defaults: { size: 3, seed: 1, callMs: undefined, onStart: () => undefined, open: openMember },
  rules: {
    size: { wholeFrom: 1, upTo: 9 },
    seed: { wholeFrom: 0 },
    callMs: callMsRule,
    onStart: { type: 'function' },
    open: { type: 'function' },
  },
};

/** Separates the options of the cluster from those of its members. Throws `E_USAGE`. */
export function splitOptions(given: object | undefined): OwnOptions & { readonly shared: GivenMemberOptions } {
  const { size, seed, callMs, onStart, open, ...shared } = (given ?? {}) as OwnOptions;
  return { ...resolveOptions(table, { size, seed, callMs, onStart, open }), shared: checkMemberOptions(shared) };
}

export function checkMemberOptions(options: GivenMemberOptions): GivenMemberOptions {
  const taken = supplied.filter((name) => name in options);
  if (taken.length > 0) throw usage(`a test cluster sets these options itself: ${taken.join(', ')}. Remove them.`);
  if (options.stateMachine !== undefined && typeof options.stateMachine !== 'function')
    throw usage('each start of a member needs a new state machine. Pass a function, as in stateMachine: () => new MyMachine().');
  return options;
}
