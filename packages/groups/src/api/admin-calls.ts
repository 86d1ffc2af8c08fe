import { argumentError, checkOptionNames, ConsensusError, describeValue, resolveOptions } from '@quorate/interface';
import type { OptionTest } from '@quorate/interface';
import { callOptionNames, checkCallOptions, nodesKeepProtocol, scaledWaitMs } from '@quorate/runtime/internal';
import { toPromise } from '@quorate/replica/internal';
import type { CallOptions } from '@quorate/replica';
import type { ReplicaMove } from '../admin/group-admin.ts';
import type { GroupInfo, Listing, NodeInfo } from '../admin/listings.ts';
import type { Finished, Until } from '../admin/waits.ts';
import { isName, maxNameLength } from '../directory/commands.ts';
import type { NodeContext } from '../node/node-context.ts';
import { resolvePlacement } from '../placement/placement-rules.ts';
import type { Placement } from '../placement/placement.ts';
import type { GroupOf } from './group.ts';
import type { Machines } from './node-options.ts';

/** The options of `createGroup`. */
export interface CreateGroupOptions<Key extends string = string> extends CallOptions {
  /** The key of the group's state machine in the option `machines`. */
  readonly machine: Key;
  /** Where the group's replicas should be. Default: `{}`. */
  readonly placement?: Placement | undefined;
}

/**
 * The calls that manage groups and nodes, which work at any node. `timeoutMs` defaults to 30 000, except for `move` and `drain`, which have
 * no limit. A change that has been recorded continues after a timeout or an abort. All but the lists need a quorum of the directory, and
 * reject with `E_NO_LEADER`, `E_NO_QUORUM` or `E_TIMEOUT` without one. An unknown group is `E_NO_GROUP`, and an unknown node `E_NOT_MEMBER`.
 */
export interface AdminCalls<Kinds extends Machines = Machines> {
  /**
   * Creates a group, and resolves with its handle once it has been placed. It waits for nodes that have not started yet, so it may be called
   * right after `openNode`. If the group exists with the same machine, nothing changes, not even its placement. Rejects with `E_GROUP_EXISTS`
   * if it has another machine, and with `E_PLACEMENT` if the nodes cannot meet the placement.
   */
  createGroup<Key extends keyof Kinds & string>(name: string, options: CreateGroupOptions<Key>): Promise<GroupOf<Kinds[Key]>>;
  /** Deletes a group with all its data. Resolves once every reachable node knows; the others delete their replicas when they return. */
  dropGroup(name: string, options?: CallOptions): Promise<void>;
  /** Replaces a group's placement, and resolves without waiting for the moves. Rejects with `E_PLACEMENT` if the nodes cannot meet it. */
  setPlacement(name: string, placement: Placement, options?: CallOptions): Promise<void>;
  /**
   * Moves one replica to another node, and resolves when it has arrived. The group is not rebalanced afterwards, until `setPlacement` is
   * called. Rejects with `E_PLACEMENT` if the move would break the placement, and with `E_UNAVAILABLE` if the target is down or fails.
   */
  move(name: string, nodes: ReplicaMove, options?: CallOptions): Promise<void>;
  /**
   * Moves all replicas off a node, and resolves when it is empty. It gets no new ones until `undrain`. Rejects with `E_PLACEMENT` if the
   * other nodes cannot hold its groups, and with `E_ABORTED` if `undrain` ends the drain.
   */
  drain(node: string, options?: CallOptions): Promise<void>;
  /** Ends a drain, complete or not, so that the node gets its share of replicas again. */
  undrain(node: string, options?: CallOptions): Promise<void>;
  /** Rejects with `E_USAGE`: unlike members, nodes keep the protocol with which they were first started. */
  changeProtocol(protocol: string): Promise<never>;
  /** Adds a node, which must then be opened with the option `existing`. A node that uses the option `join` needs no such call. */
  addNode(node: { readonly name: string; readonly peerUrls: readonly string[] }, options?: CallOptions): Promise<void>;
  /**
   * Removes a node that has been drained or is down, for good. Any replicas on it are lost, and are replaced at once in the groups that
   * have a quorum without them. Rejects with `E_USAGE` if the node is running and has not been drained, and with `E_NO_QUORUM` if a
   * group has no running quorum without it, unless `force` is true.
   */
  removeNode(node: string, options?: CallOptions & { readonly force?: boolean }): Promise<void>;
  /** Lists the nodes by name. Without a directory quorum, it answers from this node's copy of the directory. */
  listNodes(options?: CallOptions): Promise<NodeInfo[]>;
  /** Lists the groups by name, with their replicas, leaders and health. Like `listNodes`, it needs no quorum. */
  listGroups(options?: CallOptions): Promise<GroupInfo[]>;
}

const defaultTimeoutMs = 30_000;
/** The rule for an option that is checked elsewhere. */
export const anyValue: OptionTest = { words: 'any value', accepts: (): boolean => true };
const text = { type: 'string' } as const;
const urls = {
  words: 'a list of URLs',
  accepts: (value: unknown) => Array.isArray(value) && value.every((url) => typeof url === 'string'),
};

/**
 * Wraps a node's `Admin` in promises. `handleOf` checks the option `machine`, and returns the handle of a group. `urlOf` normalises a peer
 * URL, and throws if it is not allowed.
 */
export function adminCalls(
  context: NodeContext,
  handleOf: (name: string, options: { readonly machine: string }) => never,
  urlOf: (url: string) => string,
): AdminCalls {
  const { admin } = context;
  const call = (
    options: CallOptions | undefined,
    begin: (until: Until, done: Finished) => void,
    timeoutMs?: number,
  ): Promise<void> =>
    toPromise<void>((done) => begin(untilOf(context, options, timeoutMs), (error) => done(error, undefined)), true, options);
  const list = (options: CallOptions | undefined): Promise<Listing> =>
    toPromise<Listing>(
      (done) => {
        if (admin.isStopped)
          throw new ConsensusError('E_STOPPED', 'this node is closed or has failed. Ask another node.', 'not-applied');
        admin.list(untilOf(context, options).deadlineMs, (listing) => done(undefined, listing));
      },
      false,
      options,
    );
  const { groups, nodes } = admin;
  return {
    async createGroup(name, options) {
      const handle = handleOf(groupName(name), options);
      const rules = { machine: text, placement: anyValue, timeoutMs: anyValue, signal: anyValue };
      const defaults = { placement: undefined, timeoutMs: undefined, signal: undefined };
      const { machine, placement } = resolveOptions<CreateGroupOptions>({ of: 'createGroup', rules, defaults }, options);
      await call(options, (until, done) => groups.create({ name, machine, placement: resolvePlacement(placement) }, until, done));
      return handle;
    },
    dropGroup: async (name, options) =>
      call(checkOptionNames('dropGroup', options, callOptionNames), (until, done) => groups.drop(groupName(name), until, done)),
    setPlacement: async (name, placement, options) =>
      call(checkOptionNames('setPlacement', options, callOptionNames), (until, done) => {
        if (placement === undefined) throw argumentError('setPlacement needs a placement. Pass {} for the defaults.');
        groups.setPlacement(groupName(name), resolvePlacement(placement), until, done);
      }),
    async move(name, between, options) {
      const table = { of: 'move', rules: { from: text, to: text }, defaults: {} };
      const begin = (until: Until, done: Finished): void =>
        groups.move(groupName(name), resolveOptions<ReplicaMove>(table, between), until, done);
      return call(checkOptionNames('move', options, callOptionNames), begin, Number.POSITIVE_INFINITY);
    },
    drain: async (node, options) =>
      call(
        checkOptionNames('drain', options, callOptionNames),
        (until, done) => nodes.drain(nodeName(node), until, done),
        Number.POSITIVE_INFINITY,
      ),
    undrain: async (node, options) =>
      call(checkOptionNames('undrain', options, callOptionNames), (until, done) => nodes.undrain(nodeName(node), until, done)),
    changeProtocol: () => Promise.reject(new ConsensusError('E_USAGE', nodesKeepProtocol, 'not-applied')),
    addNode: async (node, options) =>
      call(checkOptionNames('addNode', options, callOptionNames), (until, done) => {
        const table = { of: 'addNode', rules: { name: text, peerUrls: urls }, defaults: {} };
        const { name, peerUrls } = resolveOptions<typeof node>(table, node);
        nodes.add({ name, peerUrls: peerUrls.map(urlOf) }, until, done);
      }),
    removeNode: async (node, options) =>
      call(checkOptionNames('removeNode', options, [...callOptionNames, 'force']), (until, done) =>
        nodes.remove(nodeName(node), { ...until, force: options?.force === true }, done),
      ),
    listNodes: async (options) => (await list(checkOptionNames('listNodes', options, callOptionNames))).nodes(),
    listGroups: async (options) => (await list(checkOptionNames('listGroups', options, callOptionNames))).groups(),
  };
}

/** Returns how long a call with these options may take. */
export function untilOf(
  { host, electionTimeoutMs }: Pick<NodeContext, 'host'> & { readonly electionTimeoutMs?: number },
  options: CallOptions | undefined,
  timeoutMs: number = defaultTimeoutMs,
): Until {
  checkCallOptions(options, 0);
  return {
    deadlineMs: host.monotonicMs() + (options?.timeoutMs ?? scaledWaitMs(timeoutMs, electionTimeoutMs)),
    isCanceled: () => options?.signal?.aborted === true,
  };
}

export function groupName(name: unknown): string {
  if (isName(name)) return name;
  const got = typeof name === 'string' ? `${name.length} characters` : describeValue(name);
  throw argumentError(`the name of a group must be a string of 1 to ${maxNameLength} characters, got ${got}.`);
}

function nodeName(name: unknown): string {
  if (typeof name === 'string') return name;
  throw argumentError(`a node must be given by its name, got ${describeValue(name)}.`);
}
