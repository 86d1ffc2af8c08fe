import type { Stamp, StateMachine } from '@quorate/interface';

/**
 * Runs one statement, with values for its `?` or `:name` parameters. It throws if the statement fails or breaks a rule. An integer that a
 * number cannot hold is a BigInt, in rows and in parameters.
 */
export interface Sql {
  /** Returns the number of changed rows. */
  run(text: string, ...values: unknown[]): number;
  /** Returns the first of all rows. */
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- Only the caller knows the columns.
  get<Row = Record<string, unknown>>(text: string, ...values: unknown[]): Row | undefined;
  all<Row = Record<string, unknown>>(text: string, ...values: unknown[]): Row[];
}

/** A state in SQLite. Its functions are synchronous and deterministic, and their inputs and results are JSON values. */
export interface Definition {
  readonly name: string;
  /**
   * One for each version of the state machine. The first creates the tables, also in an imported database. One that rebuilds a table is
   * undone and run again with foreign keys off.
   */
  readonly migrations: readonly ((sql: Sql) => unknown)[];
  /** If a command throws, its changes are undone, and its caller gets the error's `message` and `code`. */
  readonly commands: Readonly<Record<string, (sql: Sql, input: never, stamp: Stamp) => unknown>>;
  readonly queries: Readonly<Record<string, (sql: Sql, input: never) => unknown>>;
}

/** Creates a state machine that keeps its database below `directory`. The groups of a node may share that directory. */
export function sqliteState(definition: Definition, options: { readonly directory: string }): StateMachine;

type Call<Handlers extends Definition['commands'], Options> = <Type extends keyof Handlers & string>(
  type: Type,
  input?: Parameters<Handlers[Type]>[1],
  options?: Options,
) => Promise<ReturnType<Handlers[Type]>>;

/** Adds the types of a definition to a member, a group, or a client with `bytes: true`. */
export function sqliteClient<D extends Definition, CallOptions, ReadOptions>(
  definition: D,
  target: {
    execute(command: Uint8Array, options?: CallOptions): Promise<Uint8Array>;
    read(request: Uint8Array, options?: ReadOptions): Promise<Uint8Array>;
  },
): { readonly execute: Call<D['commands'], CallOptions>; readonly read: Call<D['queries'], ReadOptions> };
