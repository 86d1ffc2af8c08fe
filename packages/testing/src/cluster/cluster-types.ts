import type { Client, ReadOptions } from '@quorate/client';
import type { Closable, ConnectOptions, Member, QueryCalls, StateClient, StateDefinition, StateMember } from '@quorate/member';
import type { DeployLoad } from '../deploy/deploy-options.ts';
import type { StateMachineFactory } from '../engines/machine-factory.ts';
import type { TestMemberOptions } from './options.ts';

type Names = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8', 'n9'];

/** The names of the members of a test cluster: `'n1' | 'n2' | 'n3'` for a size of 3. */
export type MemberName<Size extends number, Taken extends string[] = []> = number extends Size
  ? Names[number]
  : Taken['length'] extends Size | 9
    ? Taken[number]
    : MemberName<Size, [...Taken, Names[Taken['length']]]>;

/** A member of a test cluster. */
export type Named<T, Name extends string = string> = T & { readonly name: Name };

/**
 * Members in virtual time. Time moves only while a call of the cluster, a member or a client is pending, so timeouts cost no real time.
 * Methods that take a member also take its name, and throw `E_USAGE` for an unknown one.
 */
export interface TestCluster<Of, Connection, Name extends string = string, Changes = object> extends Closable {
  /** The members by name. These objects stay valid across restarts. While a member is down, its calls reject with `E_STOPPED`. */
  readonly members: { readonly [Key in Name]: Named<Of, Name> };
  /** Waits for a leader that has caught up and that a majority follows. Rejects with `E_TIMEOUT`, by default after 60 seconds. */
  leader(options?: { readonly timeoutMs?: number }): Promise<Named<Of, Name>>;
  /**
   * Cuts a member's power. It loses its memory and a random part of its unsynced writes. Its pending calls reject with `E_STOPPED`, its
   * iterators end, and its leader tasks are aborted. The engine of a state on disk is closed without a last checkpoint.
   */
  crash(member: Name | { readonly name: Name }): void;
  /**
   * Freezes a member for the next `ms`, as a long garbage collection would, and returns at once. It handles no message, timer or call until
   * then, and so does not notice that it has been replaced. The test's own code, such as a leader task, is not paused.
   */
  pause(member: Name | { readonly name: Name }, ms: number): void;
  /**
   * Starts a member from its disk, after crashing it if it is up. `changes` replaces options from now on, such as `state` for an
   * upgrade. Rejects as `openMember` does.
   */
  restart(member: Name | { readonly name: Name }, changes?: Changes): Promise<void>;
  /**
   * Splits the network, in place of an earlier partition. Each argument is a member or a list of members that reach only each other, and
   * the remaining members form one more group. Clients still reach every member.
   */
  partition(...groups: (Name | { readonly name: Name } | readonly (Name | { readonly name: Name })[])[]): void;
  /** Ends the partition. */
  heal(): void;
  /**
   * Limits each direction of each link, also those of clients, or only what goes `from` one member, `to` one, or both. With `shared`, all
   * links of a sender share the bandwidth, as behind one uplink. A later call for the same `links` replaces the limit, and Infinity lifts it.
   */
  throttle(
    bytesPerSecond: number,
    links?: {
      readonly from?: Name | { readonly name: Name };
      readonly to?: Name | { readonly name: Name };
      readonly shared?: boolean;
    },
  ): void;
  /** Resolves when `ms` of virtual time have passed. Concurrent calls overlap, so a leader task can use it to sleep. */
  advance(ms: number): Promise<void>;
  /** Lets time pass until `condition` is true, checking it every 10 ms. Rejects with `E_TIMEOUT`, by default after 60 seconds. */
  until(condition: () => boolean | Promise<boolean>, options?: { readonly timeoutMs?: number }): Promise<void>;
  /** The virtual time since the start, in milliseconds. */
  now(): number;
  /** Creates a client of all members, on a machine of its own. It is closed with the cluster. */
  connect(options?: Omit<ConnectOptions, 'transport' | 'host' | 'bytes'>): Connection;
  /** Stops all members and clients at once, and waits until their engines are closed. Rejects if a member has failed, unless the option `onFailure` was given. */
  close(): Promise<void>;
}

/** The method `backup`, if the members that the option `open` returns have it. */
type BackupOf<Opened> = Opened extends { backup: infer Backup } ? { readonly backup: Backup } : unknown;

/** A test cluster whose state is plain data. An upgraded state may have other types. */
export type StateTestCluster<
  State,
  Command,
  Reply,
  Event extends object = object,
  Size extends number = 3,
  Opened = unknown,
  Q = unknown,
> = TestCluster<
  StateMember<State, Command, Reply, Event> & QueryCalls<Q, Event> & BackupOf<Opened>,
  StateClient<State, Command, Reply, Event> & QueryCalls<Q, Event, ReadOptions>,
  MemberName<Size>,
  Omit<TestMemberOptions, 'core' | 'codec'> & { readonly state?: StateDefinition<object, unknown, unknown> }
> & {
  /**
   * Restarts the members in turn with `state`, under load, and resolves once its version is active and serves. The first member crashes, so
   * that the new code replays its log. All members must be up. Rejects with `E_STATE_MACHINE` if the new code gives an old command another
   * state, reply or events, if members differ, or if `upgrade` fails; and with the error of a member that stops or cannot start.
   *
   * @example
   * ```ts
   * await cluster.deploy({ state: next, command: (random) => ({ type: 'add', amount: random.integer(1, 9) }) });
   * ```
   */
  deploy<NewState extends object, NewCommand = never, NewReply = unknown, NewEvent extends object = object>(
    options: { readonly state: StateDefinition<NewState, NewCommand, NewReply, NewEvent> } & NoInfer<
      DeployLoad<Command | NewCommand, Reply | NewReply>
    >,
  ): Promise<void>;
};

/** A test cluster with a state machine. */
export type MachineTestCluster<Size extends number = 3, Opened = unknown> = TestCluster<
  Member & BackupOf<Opened>,
  Client & Closable,
  MemberName<Size>,
  Omit<TestMemberOptions, 'core' | 'codec'> & { readonly stateMachine?: StateMachineFactory }
> & {
  /** Rolls a new state machine through the cluster, as a {@link StateTestCluster} does. It compares the members' answers to `query`. */
  deploy(
    options: { readonly stateMachine: StateMachineFactory; readonly query: Uint8Array } & DeployLoad<Uint8Array, Uint8Array>,
  ): Promise<void>;
};
