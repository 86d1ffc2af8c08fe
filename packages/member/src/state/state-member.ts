import type { ReadReport, Stamp } from '@quorate/interface';
import { checkCallback, checkCallOptions } from '@quorate/runtime/internal';
import type { ExecuteOptions, GapListener, MemberCalls, ReadOptions } from '@quorate/replica';
import type {
  EventOptions,
  Followed,
  LoggedEvent,
  StopSignalOptions,
  SubscribeOptions,
  Subscription,
} from '../changes/change-stream.ts';
import type { Observers } from '../changes/observe-replica.ts';
import { SharedQueries } from '../changes/shared-queries.ts';
import { watchSelection, watchState } from '../changes/watch.ts';
import { closable } from '../disposal.ts';
import type { Closable } from '../disposal.ts';
import { withExecute } from '../leader-task/while-leader.ts';
import type { LeaderTask } from '../leader-task/while-leader.ts';
import type { Member } from '../member.ts';
import type { OperatorCalls } from '../operator-calls.ts';
import { timedOf } from './deploys/plain-deploys.ts';
import type { Execute } from './execute.ts';
import { copyOfAnswer, decodeReply, encodeCommand } from './plain-machine.ts';
import type { PlainMachine } from './plain-machine.ts';
import { readOnly } from './read-only.ts';
import type { ResultCopy, Selector } from './read-types.ts';
import type { StateDefinition } from './state-definition.ts';
import { decodeResult, encodeQuery } from '../queries/query-messages.ts';
import type { QueriesOf, QueryCalls } from '../queries/query-types.ts';

/** A running member with a plain-data state. Commands, replies and results of reads must be representable as JSON. */
export interface StateMember<State, Command, Reply, Event extends object = object>
  extends Pick<Member, 'status' | 'transfer' | 'transferLeadership' | 'close'>, MemberCalls, OperatorCalls, Closable {
  /**
   * Replicates a command and resolves with what `apply` returned. Rejects with a `ConsensusError`: `outcome` says whether the command may
   * have taken effect. An exception gives `E_STATE_MACHINE` with a `cause`. With the option `id`, the command is safe to repeat.
   */
  execute: Execute<Command, Reply, ExecuteOptions>;
  /** Runs `task` once in each tenure of this member as the leader, as {@link Member.whileLeader} describes. */
  whileLeader(
    task: (leadership: LeaderTask<Execute<Command, Reply, ExecuteOptions>>) => unknown,
    options?: StopSignalOptions,
  ): Promise<void>;
  /**
   * Calls `look` with a read-only view of the state, and resolves with a copy of its result. The state reflects every command
   * that was acknowledged before the call; with `consistency: 'local'`, only those that this member has applied.
   */
  read<Result>(look: Selector<State, Result>, options?: ReadOptions): Promise<ResultCopy<Result>>;
  /** This signature takes generic results, and keeps a client, or a test double, assignable to a member's `read`. */
  read<Result>(look: (state: State) => Result, options?: ReadOptions): Promise<Result>;
  /**
   * Iterates over what `selector` returns for the state: first for the current state, as a linearizable read sees it, and then each
   * time the result differs. A slow consumer gets only the latest value. The iteration ends with `break`, the signal or `close`, and
   * throws what the selector throws.
   */
  watch<Value>(selector: Selector<State, Value>, options?: SubscribeOptions): Subscription<ResultCopy<Value>>;
  watch<Value>(selector: (state: State) => Value, options?: SubscribeOptions): Subscription<Value>;
  /** Iterates over the events that `apply` emits from now on, as {@link Member.events} describes. */
  events(options?: EventOptions): Subscription<LoggedEvent<Event>>;
  /**
   * Iterates first over what `selector` returns for the state, as a linearizable read sees it, and then over exactly the events after that
   * state. Each item has a `position`, after which `events` resumes. It ends and throws as `events` does.
   */
  follow<Value>(selector: (state: State) => Value, options?: SubscribeOptions): Subscription<Followed<Value, Event>>;
  /**
   * Calls `listener` after each command that this member applies, and before the next, with its events, which may be none. Replayed history is
   * left out. Returns a function that unsubscribes. `onGap` is called with `E_COMPACTED` in place of the commands that a snapshot skips, and
   * after `imposeState`; the subscription continues. Without `onGap`, that error is thrown as an uncaught exception.
   */
  subscribe(listener: (events: readonly Event[], stamp: Stamp) => void, onGap?: GapListener): () => void;
}

/** The type of the member of a state, as in `MemberOf<typeof counter>`. */
export type MemberOf<Definition> =
  Definition extends StateDefinition<infer State, infer Command, infer Reply, infer Event>
    ? StateMember<State, Command, Reply, Event> & QueryCalls<QueriesOf<Definition>, Event>
    : never;

const nothing = new Uint8Array(0);

/** Wraps the member that runs `machine`, so that its calls take and return plain data. */
export function stateMemberOf(
  member: Member,
  machine: PlainMachine<object>,
  { changes, reads, timeoutMs }: Observers & { readonly timeoutMs: number },
): StateMember<object, unknown, unknown> {
  const { listMembers, reconfigure, addMember, removeMember, promoteMember, updateMember } = member;
  const execute = async (command: unknown, options?: ExecuteOptions): Promise<unknown> =>
    decodeReply(await member.execute(encodeCommand(command), options));
  const timed = timedOf(machine);
  const source = changes.sourceOf(() => member.read(nothing, { consistency: 'local' }));
  const queries = new SharedQueries(changes, machine);
  const select = (look: (state: object) => unknown): never =>
    timed('selector', '', () => copyOfAnswer(look(readOnly(machine.state(), machine)))) as never;
  return closable({
    listMembers,
    reconfigure,
    addMember,
    removeMember,
    promoteMember,
    updateMember,
    execute,
    read: async (look, options) => {
      if (typeof look !== 'function') return decodeResult(await member.read(encodeQuery(look, 'look'), options)) as never;
      checkCallOptions(options, 0);
      // An empty read acts as a barrier: once it completes, the local state is new enough. Commands that are applied before
      // `look` runs only make it newer.
      const reports: ReadReport[] = [];
      const deadlineMs = changes.clock.monotonicMs() + (options?.timeoutMs ?? timeoutMs);
      await member.read(nothing, options?.onServed ? { ...options, onServed: (report) => reports.push(report) } : options);
      const run = (): never => {
        for (const { method } of reports) options?.onServed?.({ method, index: member.status().applied });
        return select(look);
      };
      return reads.read(run, deadlineMs, options?.signal);
    },
    watch: (selector, options) => {
      if (typeof selector === 'function')
        return watchState((state) => timed('selector', '', () => selector(state)), options, source, machine) as never;
      const request = encodeQuery(selector, 'selector');
      return watchSelection<never>((stop) => queries.join(request, stop), options, source);
    },
    follow: (selector, options) => {
      if (typeof selector === 'function') return changes.follow(() => select(selector), options);
      const request = encodeQuery(selector, 'selector');
      return changes.follow(() => decodeResult(machine.query(request)) as never, options);
    },
    events: (options) => member.events(options),
    subscribe(listener, onGap) {
      checkCallback(listener, 'listener');
      return changes.subscribe((events, stamp) => timed('listener', '', () => listener(events, stamp)), onGap);
    },
    whileLeader: (task, options) => member.whileLeader(withExecute(task, execute), options),
    ready: (options) => member.ready(options),
    status: () => member.status(),
    metrics: () => member.metrics(),
    leader: () => member.leader(),
    peers: (options) => member.peers(options),
    snapshot: (options) => member.snapshot(options),
    changeProtocol: (protocol, options) => member.changeProtocol(protocol, options),
    imposeState: (options) => member.imposeState(options),
    transfer: (to) => member.transfer(to),
    transferLeadership: (name, options) => member.transferLeadership(name, options),
    close: member.close.bind(member),
  } satisfies Omit<StateMember<object, unknown, unknown>, keyof Closable>);
}
