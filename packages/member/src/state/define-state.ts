import { argumentError, checkOptionNames } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import { typeOf, unknownType, withCommandTypes } from './deploys/command-checks.ts';
import { unstatedVersions } from './shape/unstated-versions.ts';
import type { NotJson, Refusing } from './json-types.ts';
import type { DueTime, Output, StateDefinition } from './state-definition.ts';
import { timerProblems } from './timers.ts';
import { hasInput } from './with-input.ts';
import { queryProblems } from '../queries/plain-reads.ts';
import type { Queries } from '../queries/query-types.ts';

/** The functions that apply commands, by the commands' `type`. The rules for `StateDefinition.apply` hold for each. */
export type Handlers<State> = Readonly<Record<string, (state: State, command: never, stamp: Stamp, out: Output) => unknown>>;

/** Like `Handlers`, but each function may rely on the `version` in its stamp, which a replica always sets. */
type VersionedHandlers<State> = Readonly<
  Record<string, (state: State, command: never, stamp: Stamp & { readonly version: number }, out: Output) => unknown>
>;

type Handler = (...given: never) => unknown;

/** Unlike `ReturnType`, this also works for a handler whose unused command has the type `never`. */
type ResultOf<F> = F extends (...given: never) => infer Result ? Result : never;

/** The fields of a command, from its handler's second parameter. A handler without that parameter takes none. */
type Fields<Parameter> = [Parameter] extends [undefined] ? unknown : Parameter;

/**
 * The commands of a set of handlers. The field `~reply` exists only in the type, where it tells `execute` what the command
 * returns.
 */
export type CommandOf<H extends Readonly<Record<string, Handler>>> = {
  [Type in keyof H & string]: { readonly type: Type; readonly '~reply'?: readonly [ResultOf<H[Type]>] } & Fields<
    Parameters<H[Type]>[1]
  >;
}[keyof H & string];

/** The events of a set of handlers, from their `Output` parameters. */
export type EventOf<H extends Readonly<Record<string, Handler>>> = {
  [Type in keyof H]: Parameters<H[Type]>[3] extends Output<infer Event> ? Event : never;
}[keyof H];

/** The argument of {@link defineState}: a `StateDefinition` with one function for each type of command instead of `apply`. */
export interface CommandsDefinition<State extends object, H extends VersionedHandlers<State>, Q = Queries<State>> extends Omit<
  StateDefinition<State, NoInfer<CommandOf<H>>, unknown>,
  'apply' | 'queries' | 'timers'
> {
  /** Every member runs these functions, so they must be deterministic. */
  readonly commands: H;
  /** See `StateDefinition.queries`. */
  readonly queries?: Q;
}

/** The argument of {@link defineState} for a state whose functions run only on the leader. */
export interface MutationsDefinition<State extends object, H extends VersionedHandlers<State>, Q = Queries<State>> extends Omit<
  CommandsDefinition<State, H, Q>,
  'commands'
> {
  /**
   * Synchronous functions that change the state. They may use clocks and random numbers, and may differ between members. If a function
   * throws, nothing changes, and the caller's error has the outcome `not-applied` and a copy of the exception as its `cause`. A function
   * may run more than once for a call, so it must not act on anything but the state.
   */
  readonly mutations: H;
  /** See `StateDefinition.timers`. */
  readonly timers?: NoInfer<{ readonly [Type in keyof H]?: DueTime<State> }>;
}

/** The messages about the inputs and results of a set of functions. */
type CallProblems<H> = {
  [Type in keyof H & string]: H[Type] extends (state: never, input: infer Input, ...others: never) => infer Result
    ? NotJson<Input, `the input of ${Type}`> | NotJson<Result, `the result of ${Type}`>
    : never;
}[keyof H & string];

/** Fails to compile if a definition has a value that is not JSON. */
type OnlyJson<State, H extends Readonly<Record<string, Handler>>, Q> = NoInfer<
  Refusing<NotJson<State, 'initial'> | NotJson<EventOf<H>, 'an event'> | CallProblems<H> | CallProblems<Q>>
>;

const optionNames = (
  'name initial mutations commands queries timers prepare version minVersion initialVersion upgrade ' +
  'trial runsOnLeader compareStates usesTime undefinedInOldEntries'
).split(' ');

/**
 * Defines a state whose commands are objects with a `type`, each with its own fields and reply. `execute` then checks the fields
 * and returns the reply's type. An unknown type is refused before it is replicated, with `E_STATE_MACHINE` and the
 * outcome `not-applied`. Throws `E_USAGE` unless `mutations` or `commands` is an object of functions, for an unknown option, and
 * if a state with mutations has a `version` above 1 without `minVersion` and `initialVersion`.
 *
 * @example
 * ```ts
 * const stack = defineState({
 *   name: 'stack',
 *   initial: { items: [] as string[] },
 *   mutations: {
 *     push: (state, { item }: { item: string }) => state.items.push(item),
 *     pop: (state) => state.items.pop(),
 *   },
 *   queries: { at: (state, { i }: { i: number }) => state.items[i] },
 * });
 * const size = await member.execute({ type: 'push', item: 'a' }); // a number
 * const first = await member.read({ type: 'at', i: 0 });
 * ```
 */
export function defineState<State extends object, H extends VersionedHandlers<State>, Q extends Queries<State> = Queries<State>>(
  definition: (CommandsDefinition<State, H, Q> | MutationsDefinition<State, H, Q>) & OnlyJson<State, H, Q>,
): StateDefinition<State, CommandOf<H>, ResultOf<H[keyof H]>, EventOf<H>, Q> {
  const handlers = handlersOf<State>(definition);
  checkOptionNames('defineState', definition, optionNames);
  const handlerOf = (command: unknown): Handlers<State>[string] => {
    const type = typeOf(command);
    const handler = handlers.get(type);
    if (handler !== undefined) return handler;
    throw unknownType(type, handlers.keys());
  };
  const {
    commands: _commands,
    mutations,
    ...others
  } = definition as CommandsDefinition<State, H, Q> &
    Pick<StateDefinition<State, never, unknown>, 'timers'> & { readonly mutations?: H };
  const kind = mutations === undefined ? {} : { runsOnLeader: true };
  const given = { ...others, ...kind };
  const problem =
    queryProblems(definition.queries)[0] ?? timerProblems(given, [...handlers.keys()])[0] ?? unstatedVersions(given);
  if (problem !== undefined) throw argumentError(`defineState: ${problem}.`);
  return {
    ...given,
    prepare(command) {
      handlerOf(command);
      return definition.prepare === undefined ? command : definition.prepare(command);
    },
    apply: withCommandTypes(
      [...handlers.keys()],
      (state: State, command: unknown, stamp: Stamp, out: unknown) =>
        handlerOf(command)(state, command as never, stamp, out as Output) as ResultOf<H[keyof H]>,
    ),
  };
}

/** Checks the handlers. They are kept in a map, so that a command's type cannot name an inherited property such as `constructor`. */
function handlersOf<State>(
  given: { readonly commands?: unknown; readonly mutations?: unknown } | undefined,
): ReadonlyMap<unknown, Handlers<State>[string]> {
  const kind = given?.mutations === undefined ? 'commands' : 'mutations';
  if (kind === 'mutations' && given?.commands !== undefined)
    throw argumentError('defineState takes "mutations" or "commands", but not both. Move all functions to one of them.');
  const commands = given?.[kind];
  const entries: [string, unknown][] = typeof commands === 'object' && commands !== null ? Object.entries(commands) : [];
  if (entries.length === 0)
    throw argumentError('defineState needs "commands" or "mutations", an object with one function for each type of command.');
  if (given !== undefined && 'apply' in given)
    throw argumentError(`defineState takes "${kind}" instead of "apply". Remove one, and use a state with "apply" directly.`);
  for (const [type, handler] of entries) {
    if (Object.prototype.toString.call(handler) !== '[object Function]')
      throw argumentError(`defineState: ${kind}.${type} must be a synchronous function.`);
    // Every member would run the schema, after the command is in the log.
    if (kind === 'commands' && hasInput(handler as object))
      throw argumentError(`defineState: commands.${type} cannot use withInput. Use "mutations", or validate it in "prepare".`);
  }
  return new Map(entries as [string, Handlers<State>[string]][]);
}
