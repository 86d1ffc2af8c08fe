import type { StateMachine } from '@quorate/interface';
import type { Random } from '@quorate/runtime/internal';
import type { StateDefinition } from '@quorate/member';
import type { Parts } from '@quorate/server/service';
import type { Scenario } from '@quorate/playground';

export type { ProtocolContext, StorageContext, TransportContext } from '@quorate/server/service';

/** The default export of a file for `quorate-bench compare --config`. */
export interface BenchConfig<Commands = Record<string, unknown>> {
  /** The systems by name. The first is the baseline for ratios. Default: those of `--protocols`, `--transports` and `--storages`. */
  readonly systems?: Readonly<Record<string, System>>;
  /** The workloads by name. Default: those of `--workloads`. */
  readonly workloads?: { readonly [Name in keyof Commands]: Workload<Commands[Name]> };
  /** Further faults for `quorate-bench faults`, by name. */
  readonly faults?: Readonly<Record<string, readonly FaultStep[]>>;
}

/** One step of a fault, such as `[500, 'cut', 'leader', 'follower1']`: its time within the fault, an action of the playground, and members. */
export type FaultStep = readonly [atMs: number, action: Scenario['faults'][number]['name'], ...members: string[]];

/**
 * The parts that a cluster is made of, as a service takes them with `--parts`. Two systems have a part in common if they have the same name,
 * object or function for it.
 */
export interface System extends Parts {}

/** What clients send: the name of a built-in workload, or a state and its commands. */
export type Workload<Command = unknown> =
  | BuiltInWorkload
  | StateWorkload<Command, DrawArguments>
  | StateMachineWorkload<DrawArguments>;

/**
 * The arguments of a workload's `command` and `read`. They suit a function of `({ random, sequence })`, and also a function of
 * `(random, { id })`, which `fuzz` takes too. `id` equals `sequence`.
 */
export type DrawArguments = [random: Random & OperationContext, call: { readonly id: number }];

/** A workload that a config defines. */
export type GivenWorkload = Exclude<Workload, string>;

/** The workloads of the key-value store and of the lock service. */
export type BuiltInWorkload = 'put' | 'mixed' | 'read' | `ycsb-${'a' | 'b' | 'c' | 'f'}` | 'lock' | 'lock-handover';

/**
 * A workload on a plain-data state. If `command` or the state's `apply` throws, the workload is reported as faulty. A mutation or query that
 * throws counts as an operation and as a refusal, unless the first 100 all do.
 */
export interface StateWorkload<Command = unknown, Arguments extends unknown[] = [context: OperationContext]> {
  readonly state: StateDefinition<object, Command, unknown>;
  /** Returns the next command. */
  readonly command: (...given: Arguments) => NoInfer<Command>;
  /** Returns the next query, such as `{ type: 'size' }`. */
  readonly read?: (...given: Arguments) => { readonly type: string };
  /**
   * The share of operations that are linearizable reads, from 0 to 1. Without a `read` they are read barriers, as before a
   * `member.read` with a function. Default: 0, or 0.5 if there is a `read`.
   */
  readonly readShare?: number;
}

/** A workload on a state machine, whose commands and reads are bytes. */
export interface StateMachineWorkload<Arguments extends unknown[] = [context: OperationContext]> {
  /** Creates the state machine of one member. */
  readonly stateMachine: () => StateMachine;
  /** Returns the next command, in a new buffer. */
  readonly command: (...given: Arguments) => Uint8Array;
  /** Returns the next request for `query`. It is required if `readShare` is above 0. */
  readonly read?: (...given: Arguments) => Uint8Array;
  /** The share of operations that are linearizable reads, from 0 to 1. Default: 0, or 0.5 if there is a `read`. */
  readonly readShare?: number;
}

/** The argument of a function that creates an operation. */
export interface OperationContext {
  /** Returns a number from 0 up to 1. In one round, all systems get the same numbers. */
  readonly random: () => number;
  /** Counts the operations on one cluster, from 0. */
  readonly sequence: number;
}

/**
 * Returns its argument. It gives the config its types, and checks each workload's commands against its state.
 *
 * @example
 * ```ts
 * export default defineConfig({
 *   systems: { raft: {}, 'no pre-vote': { core: raft({ preVote: false }) } },
 *   workloads: { counter: { state: counter, command: () => ({ add: 1 }) } },
 * });
 * ```
 */
export function defineConfig<const Commands>(config: BenchConfig<Commands>): BenchConfig<Commands> {
  return config;
}
