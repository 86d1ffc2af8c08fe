import type { CoreKind, MessageCodec, Stamp, StateMachine, Storage } from '@quorate/interface';
import type { ReplyTo, StateDefinition } from '@quorate/member';
import type { AssemblyContext, FaultKind } from '@quorate/simulator';
import type { StateMachineFactory } from '../engines/machine-factory.ts';
import type { Random } from './random.ts';

/**
 * One call of a simulated client. Times are in virtual milliseconds. With the outcome `unknown`, the command may have been applied
 * or still may be, but the client got no reply. For a state from `defineState`, testing `type` narrows `command` and `reply`.
 */
export type FuzzCall<Command, Reply> = string extends keyof Command
  ? Call<unknown, Command, Reply>
  : '~reply' extends keyof Command
    ? TypedCall<Command>
    : Call<unknown, Command, Reply>;

type TypedCall<Command> = Command extends { readonly type: infer Type } ? Call<Type, Command, ReplyTo<Command, Type>> : never;

type Call<Type, Command, Reply> = {
  /** The command's `type`, if it has one. */
  readonly type: Type;
  readonly client: number;
  readonly command: Command;
  readonly startMs: number;
  readonly endMs: number;
} & (
  | { readonly outcome: 'applied'; readonly reply: Reply; readonly code?: undefined; readonly cause?: undefined }
  | {
      readonly outcome: 'unknown' | 'not-applied';
      readonly reply?: undefined;
      readonly code: string;
      /** A copy of what the mutation threw, if it did. */
      readonly cause?: unknown;
    }
);

/** The client that is about to send a command. It sends one command at a time. */
export interface FuzzClient<Command, Reply> {
  /** The number of the client, from 0. */
  readonly client: number;
  /** A number that no other call of this run has, for commands that must be unique. */
  readonly id: number;
  /** The earlier calls of this client, the oldest first. */
  readonly calls: readonly FuzzCall<Command, Reply>[];
}

/** A protocol of your own, or a built-in one with options of your choice. Its runs also check that reads are linearizable. */
export interface FuzzProtocol {
  /** The name in reports. Default: the core's `protocol`. */
  readonly name?: string;
  /** Creates the core. Each seed chooses the timeouts, which are short so that a run has many elections. */
  core(timing: { readonly electionTimeoutMs: number; readonly heartbeatMs: number }): CoreKind<unknown>;
  /** Encodes the core's messages. Default: the built-in codec of the core's protocol. */
  readonly codec?: MessageCodec<unknown>;
}

/**
 * No value has this type. It makes TypeScript keep the literal in `() => ({ type: 'pop' })`, which it checks before it has inferred
 * the commands, and would otherwise widen to `string`.
 */
export interface KeepLiterals {
  readonly [field: string]: '' | 0;
  readonly '~never': never;
}

/** The options of `fuzz` beside `state` or `stateMachine`. A check fails if it throws or returns false. */
export interface FuzzOptions<State, Command, Reply> {
  /**
   * Returns a client's next command, or undefined to send none. It must depend only on its arguments, or a failure cannot be
   * replayed.
   */
  readonly command: (random: Random, client: FuzzClient<Command, Reply>) => Command | undefined | KeepLiterals;
  /**
   * Returns a client's next query, such as `{ type: 'size' }`, or bytes for a state machine. The query runs on the committed state, and must
   * return a result or refuse with an `Error` of its own. Queries are not among the calls that `history` gets. Default: none.
   */
  readonly read?: ((random: Random, client: FuzzClient<Command, Reply>) => object) | undefined;
  /** The share of calls that are queries, from 0 to 1. Default: 0.5 if there is a `read`. */
  readonly readShare?: number | undefined;
  /** Checks the state after each command. */
  readonly invariant?:
    | ((state: State, last: { readonly command: Command; readonly reply: Reply; readonly stamp: Stamp }) => boolean | void)
    | undefined;
  /** Checks the calls of all clients, in the order of their starts, and the final state, at the end of each run. */
  readonly history?: ((calls: readonly FuzzCall<Command, Reply>[], state: State) => boolean | void) | undefined;
  /** The number of runs. Default 6. */
  readonly seeds?: number | undefined;
  /** The seed of the first run. Default 1. */
  readonly firstSeed?: number | undefined;
  /** The virtual seconds in which each run sends commands and injects faults. Default 4. */
  readonly seconds?: number | undefined;
  /** The protocols, which take turns from seed to seed. Default: Raft, Multi-Paxos and ZAB. */
  readonly protocols?: readonly ('raft' | 'multi-paxos' | 'zab' | FuzzProtocol)[] | undefined;
  /** Creates a member's storage at each of its starts. It must keep its data on the given `disk`. Default: the file storage. */
  readonly storage?: ((context: AssemblyContext) => Storage) | undefined;
  /** Whether the disks follow the rules of Windows. Default: in some seeds with the file storage, and never with your own `storage`. */
  readonly windowsRules?: boolean | undefined;
  /** The kinds of faults to leave out. Default: none. */
  readonly skipFaults?: readonly FaultKind[] | undefined;
  /** The maximum number of runs to spend on shrinking a failure. Default 400. */
  readonly shrinkRuns?: number | undefined;
  /** Runs only the shrunk failure whose message contains this text. Default: all seeds run. */
  readonly replay?: string | undefined;
}

/** The argument of `fuzz` for a plain state. */
export interface StateFuzzOptions<State extends object, Command, Reply> extends FuzzOptions<State, Command, Reply> {
  readonly state: StateDefinition<State, Command, Reply>;
}

/** The argument of `fuzz` for a state machine, whose commands and replies are bytes. The checks get the machine as the state. */
export interface MachineFuzzOptions<Machine extends StateMachine> extends FuzzOptions<Machine, Uint8Array, Uint8Array> {
  /** Returns a new state machine at each call. With `durable`, each name needs empty storage of its own, and the engine must call back at once. */
  readonly stateMachine: StateMachineFactory<Machine>;
}

/** The result of a `fuzz` that found no failure. */
export interface FuzzResult {
  readonly seeds: number;
  /** The number of commands that were applied, in all runs. */
  readonly commands: number;
  /** The number of calls whose outcome was unknown. */
  readonly unknown: number;
  /** The number of faults that took effect. */
  readonly faults: number;
  /** What the seeds did not test because a core declares that it cannot do it, each with the reason. Absent if there is nothing. */
  readonly leftOut?: readonly string[];
}
