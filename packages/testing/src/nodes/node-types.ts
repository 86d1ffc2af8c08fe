import type { CoreKind, Failure, Host, SharedStorage, StateMachine, Transport } from '@quorate/interface';
import type { Closable } from '@quorate/member';
import type { TestCluster } from '../cluster/cluster-types.ts';
import type { DeployLoad } from '../deploy/deploy-options.ts';

/** TypeScript checks a `command` without parameters before it has inferred the group, whose commands are `never` until then. */
type UntilInferred<Command> = Command | ([Command] extends [never] ? object : never);

/** The options of `openNode` that `testNodes` supplies, for one start of one node. */
export interface TestNodeParts {
  readonly name: string;
  readonly members: Readonly<Record<string, string>>;
  readonly region: string;
  readonly core: CoreKind<never>;
  readonly host: Host;
  readonly transport: Transport;
  /** The file storage, on a simulated disk that keeps its synced data across restarts. */
  readonly storage: SharedStorage;
  /** Makes the cluster's `close` reject with the node's failure. Replace it in a test that expects one. */
  readonly onFailure: (failure: Failure) => void;
  /**
   * Wraps a state machine with `durable`, as in `machines: { orders: () => parts.track(createOrders(path)) }`. The cluster then waits for
   * its engine, and closes it at a crash. This is no option of `openNode`, so `...parts` leaves it out.
   */
  readonly track: <Machine extends StateMachine>(machine: Machine) => Machine;
}

/** The options of `testNodes`. */
export interface TestNodesOptions<Node, Size extends number = 3, M = never> {
  /**
   * Opens a node, as in `(parts) => openNode({ ...parts, machines })`. It is called for each start, so it may pass newer code after a
   * restart, and begin leader tasks.
   */
  readonly open: (parts: TestNodeParts) => Promise<Node>;
  /** The number of nodes, from 1 to 9. They are called `n1`, `n2` and so on. Default 3. */
  readonly size?: Size | undefined;
  /** The regions, which the nodes get in turn: with three, `n1` and `n4` are in the first. Default: all nodes are in `default`. */
  readonly regions?: readonly string[] | undefined;
  /** The milliseconds that a round trip takes longer between two regions than within one. Default 0. */
  readonly roundTripMs?: number | undefined;
  /** The consensus protocol. Default `raft()`. */
  readonly core?: CoreKind<M> | undefined;
  /** Determines the timing of elections, messages and disks, and what a crash loses. Default 1. */
  readonly seed?: number | undefined;
  /**
   * The virtual time for which each call of a plain state's functions blocks its node: one time for all calls, or times by `type`, as in
   * `{ book: 40 }`. Functions without a type go by `command`, `selector` and `listener`. Default: calls take no time.
   */
  readonly callMs?: number | Readonly<Record<string, number>> | undefined;
}

/**
 * Nodes in virtual time. Time moves only while a call of the cluster, a node, a group or a space is pending, so timeouts cost no real time.
 * Methods that take a node also take its name, and throw `E_USAGE` for an unknown one.
 */
export interface TestNodes<Node, Name extends string = string>
  extends Pick<TestCluster<Node, never>, 'heal' | 'throttle' | 'advance' | 'until' | 'now'>, Closable {
  /** The nodes by name. These objects stay valid across restarts. While a node is down, its calls reject with `E_STOPPED`. */
  readonly nodes: { readonly [Key in Name]: Node };
  /**
   * Cuts a node's power. It loses its memory and a random part of its unsynced writes, and its leader tasks are aborted. Its pending calls
   * reject with `E_STOPPED`, as do all later calls of the groups and spaces that it has returned.
   */
  crash(node: string | { readonly name: string }): void;
  /** Freezes a node for the next `ms`, as {@link TestCluster.pause} does a member. */
  pause(node: string | { readonly name: string }, ms: number): void;
  /** Starts a node from its disk, after crashing it if it is up. Rejects as the option `open` does. */
  restart(node: string | { readonly name: string }): Promise<void>;
  /**
   * Restarts the nodes in turn with `open`, while clients send commands to one group, and resolves once the new versions of all groups are
   * active. The first node crashes, so that the new code replays its log. All nodes must be up, and later restarts use `open` too. Rejects
   * with `E_STATE_MACHINE` if nodes differ on that group's state, or if a replica or an `upgrade` fails; and with the error of a node that
   * stops or cannot start.
   *
   * @example
   * ```ts
   * await cluster.deploy({
   *   open: (parts) => openNode({ ...parts, machines: { counter: next } }),
   *   group: (node) => node.group('visits', { machine: 'counter' }),
   *   command: (random) => ({ type: 'add', amount: random.integer(1, 9) }),
   * });
   * ```
   */
  deploy<NewNode, Group extends { execute(command: never): Promise<unknown> }>(
    options: {
      readonly open: (parts: TestNodeParts) => Promise<NewNode>;
      /** Returns the handle of the group that gets the commands. It is called with nodes of the old code too. */
      readonly group: (node: NewNode) => Group;
      /** For a group with a state machine: a read request whose answer covers the state. Default: the whole plain state is compared. */
      readonly query?: Uint8Array;
    } & NoInfer<DeployLoad<UntilInferred<Parameters<Group['execute']>[0]>, Awaited<ReturnType<Group['execute']>>>>,
  ): Promise<void>;
  /**
   * Splits the network, in place of an earlier partition. Each argument is a node or a list of nodes that reach only each other, and the
   * remaining nodes form one more side.
   */
  partition(...sides: (string | { readonly name: string } | readonly (string | { readonly name: string })[])[]): void;
  /** Stops all nodes at once. Rejects if a node has failed. */
  close(): Promise<void>;
}
