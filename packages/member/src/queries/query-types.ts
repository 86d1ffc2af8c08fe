import type { ReadLevel } from '@quorate/interface';
import type { ReadOptions } from '@quorate/replica';
import type { Followed, SubscribeOptions, Subscription } from '../changes/change-stream.ts';

/** The third argument of a query. */
export type QueryStamp = {
  /** The version that the state has. */
  readonly version: number;
  /**
   * The cluster time now, as the answering member counts it. It is at least the `clusterMs` of each applied command, and goes on while the
   * cluster is idle. A later call may get an earlier time, because members differ by their delays, and by up to 10 s after a restart.
   */
  readonly clusterMs: number;
  /** The wall-clock time of the answering member. Use it for display only. */
  readonly wallMs: number;
};

/** The signature is declared as a method, so that a definition is assignable to one of a wider state. */
interface Signature<State> {
  query(state: State, query: never, stamp: QueryStamp): unknown;
}

/** The functions that answer queries, by the queries' `type`. */
export type Queries<State> = Readonly<Record<string, Signature<State>['query']>>;

type Fields<F> = F extends (state: never, query: infer Query, active: never) => unknown
  ? [Query] extends [undefined]
    ? unknown
    : NonNullable<Query>
  : never;

type ResultOf<F> = F extends (...given: never) => infer Result ? Result : never;

/** The options of the `watch` of a query. */
export interface WatchOptions<Level = ReadLevel> extends SubscribeOptions {
  /** How values are read. With `local`, a value may be older than the one before it after a failover. Default: `linearizable`. */
  readonly consistency?: Level | undefined;
}

/** The forms of `read` and `watch` that take a query. */
export interface QueryMethods<Q, Options, Level> {
  /**
   * Runs a query at a member, and resolves with a copy of its result. Rejects with `E_STATE_MACHINE` if the query throws, modifies the
   * state or returns no JSON value, and with `E_VERSION` if that member lacks it.
   */
  read<Type extends keyof Q & string>(
    query: { readonly type: Type } & Fields<Q[Type]>,
    options?: Options,
  ): Promise<ResultOf<Q[Type]>>;
  /**
   * Iterates over the current result of a query, and then over each one that differs. It may skip results, and throws as `read` does.
   * The passing of time alone need not run the query again.
   */
  watch<Type extends keyof Q & string>(
    query: { readonly type: Type } & Fields<Q[Type]>,
    options?: WatchOptions<Level>,
  ): Subscription<ResultOf<Q[Type]>>;
}

/** The form of `follow` that takes a query. */
interface FollowsQuery<Q, Event> {
  /** Iterates over the current result of a query, and then over exactly the events after the state on which it ran. */
  follow<Type extends keyof Q & string>(
    query: { readonly type: Type } & Fields<Q[Type]>,
    options?: SubscribeOptions,
  ): Subscription<Followed<ResultOf<Q[Type]>, Event>>;
}

/**
 * What the queries `Q` add to a member, group or client. A state without queries adds nothing, so its test doubles need nothing. A group
 * has no events, and gives null for their type.
 */
export type QueryCalls<Q, Event = object, Options = ReadOptions, Level = ReadLevel> = string extends keyof Q
  ? unknown
  : [keyof Q] extends [never]
    ? unknown
    : QueryMethods<Q, Options, Level> & ([null] extends [Event] ? unknown : FollowsQuery<Q, Event>);

/** The queries of a state's definition. */
export type QueriesOf<Definition> = Definition extends { readonly queries?: infer Q } ? NonNullable<Q> : unknown;
