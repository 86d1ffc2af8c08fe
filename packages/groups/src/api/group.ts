import { argumentError, checkOptionNames, describeValue } from '@quorate/interface';
import type { Consistency, StateMachine } from '@quorate/interface';
import { checkBytes, checkCallOptions, checkCommandId, executeOptionNames, scaledWaitMs } from '@quorate/runtime/internal';
import type {
  Execute,
  LeaderTask,
  QueriesOf,
  QueryCalls,
  StateDefinition,
  StopSignalOptions,
  WatchOptions,
} from '@quorate/member';
import {
  copyOfAnswer,
  decodeReply,
  decodeResult,
  encodeCommand,
  encodeQuery,
  readOnly,
  rethrowWithAdvice,
  timedOf,
  wholeState,
  withExecute,
} from '@quorate/member/internal';
import type { PlainMachine, ResultCopy, Selector } from '@quorate/member/internal';
import { defaultReplicaLimits } from '@quorate/replica';
import { toPromise } from '@quorate/replica/internal';
import type { CallOptions, Done, ExecuteOptions } from '@quorate/replica';
import type { MachineFactory } from '../node/runtime-options.ts';
import type { NodeContext } from '../node/node-context.ts';
import type { GroupTasks } from './group-tasks.ts';
import { watchGroup } from './group-watch.ts';

/** The options of a read of a group. */
export interface GroupReadOptions extends CallOptions {
  /**
   * A `linearizable` read sees every command that was acknowledged before it. A `local` one sees what one replica has applied, and needs no
   * quorum. Default: `linearizable`.
   */
  readonly consistency?: Consistency | undefined;
}

interface GroupBase<TaskExecute> {
  readonly name: string;
  /**
   * Runs `task` once in each tenure of this node as the group's leader, as `Member.whileLeader` does. Call it on every node, because
   * replicas and leaders move. After a restore or a revival, tokens jump to the leader's clock in microseconds, so none repeats
   * unless that clock is behind the one of an earlier recovery. A group that is dropped and created again starts its tokens over.
   */
  whileLeader(task: (leadership: LeaderTask<TaskExecute>) => unknown, options?: StopSignalOptions): Promise<void>;
}

/**
 * A group whose commands and replies are bytes. It may be called at any node. Calls reject with a `ConsensusError`, whose `outcome` says
 * whether a command may have taken effect: those of a member, `E_NO_GROUP`, `E_UNAVAILABLE` if no replica took the call in time, and
 * `E_LINK_LOST`. The default timeout is 5 000 ms.
 */
export interface Group extends GroupBase<(command: Uint8Array, options?: ExecuteOptions) => Promise<Uint8Array>> {
  /** Replicates a command and resolves with the state machine's reply. Do not modify `command` until then. */
  execute(command: Uint8Array, options?: ExecuteOptions): Promise<Uint8Array>;
  /** Resolves with the state machine's response to a query. */
  read(request: Uint8Array, options?: GroupReadOptions): Promise<Uint8Array>;
}

/** A group with a plain-data state. It may be called at any node, and its calls fail as those of a {@link Group} do. */
export interface StateGroup<State, Command, Reply> extends GroupBase<Execute<Command, Reply, ExecuteOptions>> {
  /** Replicates a command and resolves with what `apply` returned. An error in `apply` gives `E_STATE_MACHINE`. */
  execute: Execute<Command, Reply, ExecuteOptions>;
  /**
   * Calls `look` with a read-only view of the state, and resolves with a copy of its result. A node without a replica fetches the whole
   * state for this, which may have up to 16 MiB; for a query it fetches only the result.
   */
  read<Result>(look: Selector<State, Result>, options?: GroupReadOptions): Promise<ResultCopy<Result>>;
  /** This signature takes generic results, and keeps a test double assignable to a group's `read`. */
  read<Result>(look: (state: State) => Result, options?: GroupReadOptions): Promise<Result>;
}

/** The type of a group of one of the kinds in the option `machines`. */
export type GroupOf<Kind> = Kind extends MachineFactory
  ? Group
  : Kind extends StateDefinition<infer State, infer Command, infer Reply, infer _Event>
    ? StateGroup<State, Command, Reply> & QueryCalls<QueriesOf<Kind>, null, GroupReadOptions, Consistency>
    : never;

/** Which group a handle calls. */
export interface GroupTarget {
  readonly name: string;
  readonly machine: string;
  readonly isPlain: boolean;
}

const readOptions = ['timeoutMs', 'signal', 'consistency'];

/** Returns the monotonic time at which a call with these options times out. */
export function deadlineOf(
  { host, electionTimeoutMs }: Pick<NodeContext, 'host' | 'electionTimeoutMs'>,
  options: CallOptions | undefined,
  defaultMs: number = defaultReplicaLimits.requestTimeoutMs,
): number {
  return host.monotonicMs() + (options?.timeoutMs ?? scaledWaitMs(defaultMs, electionTimeoutMs));
}

/** Creates the handle of a group. It holds no state, and follows the name if the group is restored or revived. */
export function groupHandle(
  context: NodeContext,
  tasks: GroupTasks,
  { name, machine, isPlain }: GroupTarget,
): Group | StateGroup<object, unknown, unknown> {
  const { router } = context;
  const execute: Group['execute'] = (command, options) => {
    let withdraw: (() => void) | undefined;
    const begin = (done: Done): void => {
      checkBytes(command, 'command');
      checkOptionNames('execute', options, executeOptionNames);
      checkCommandId(options?.id);
      const deadlineMs = deadlineOf(context, options);
      // The command of a leader task goes only to the replica whose tenure fences it.
      const leader = tasks.replicaOf(options?.signal);
      const refusal = leader && router.refusal(command.length);
      if (refusal !== undefined) return done(refusal, undefined);
      withdraw =
        leader?.description.name === name && leader.description.machine === machine
          ? leader.replica?.hooks.execute(command, deadlineMs, options, done)
          : router.submit(name, machine, command, deadlineMs, done, options);
    };
    return toPromise(begin, true, options, () => withdraw?.());
  };
  const read: Read = async (request, options, onLocal) => {
    checkBytes(request, 'request');
    checkOptionNames('read', options, readOptions);
    const consistency = consistencyOf(options);
    return toPromise(
      (done) => router.query(name, machine, request, consistency, deadlineOf(context, options), done, onLocal),
      false,
      options,
    );
  };
  if (!isPlain)
    return {
      name,
      whileLeader: (task, options) => tasks.run(name, withExecute(task, execute), options),
      execute,
      read: (request, options) => read(request, options),
    } satisfies Group;
  const executePlain = async (command: unknown, options?: ExecuteOptions): Promise<unknown> =>
    decodeReply(await execute(encodeCommand(command), options));
  return {
    name,
    whileLeader: (task, options) => tasks.run(name, withExecute(task, executePlain), options),
    execute: executePlain,
    ...plainReads({ context, tasks, name, machine }, (request, options, onLocal) =>
      read(request, options, onLocal).catch((error: unknown) => rethrowWithAdvice(error, request)),
    ),
  } satisfies StateGroup<object, unknown, unknown>;
}

type Read = (request: Uint8Array, options?: GroupReadOptions, onLocal?: (local: StateMachine) => void) => Promise<Uint8Array>;

function plainReads(
  { tasks, ...target }: Omit<GroupTarget, 'isPlain'> & { readonly context: NodeContext; readonly tasks: GroupTasks },
  read: Read,
): Pick<StateGroup<object, unknown, unknown>, 'read'> & { watch(query: unknown, options?: WatchOptions<Consistency>): unknown } {
  const create = target.context.options.machines.get(target.machine) as (group: { name: string }) => PlainMachine<object>;
  const stateIn = (answer: Uint8Array): object => create(target).stateIn(answer);
  return {
    async read(look, options) {
      if (typeof look !== 'function') return decodeResult(await read(encodeQuery(look, 'look'), options)) as never;
      const found: { local?: PlainMachine<object> } = {};
      // The general check would advise the session level, which groups lack.
      consistencyOf(options);
      checkCallOptions(options, 0);
      const deadlineMs = deadlineOf(target.context, options);
      const text = await read(wholeState, options, (local) => void (found.local = local as PlainMachine<object>));
      // Commands that are applied before `look` runs only make the local state newer.
      const { local } = found;
      const run = (): never => copyOfAnswer(look(readOnly(local?.state() ?? stateIn(text), local))) as never;
      return tasks.reads.read(local === undefined ? run : () => timedOf(local)('selector', '', run), deadlineMs, options?.signal);
    },
    watch: (query, options) =>
      watchGroup({ ...target, read, slices: tasks.watchers, isClosed: () => tasks.isClosed }, query, options),
  };
}

/** Returns the consistency that the options of a read ask for, and throws `E_USAGE` if it is none. */
export function consistencyOf(options: GroupReadOptions | undefined): Consistency {
  const consistency: unknown = options?.consistency ?? 'linearizable';
  if (consistency === 'linearizable' || consistency === 'local') return consistency;
  throw argumentError(
    `the consistency of a read must be linearizable or local, got ${typeof consistency === 'string' ? consistency : describeValue(consistency)}.`,
  );
}
