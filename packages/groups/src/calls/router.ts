import { ConsensusError } from '@quorate/interface';
import type { ConsensusErrorCode, Consistency, StateMachine } from '@quorate/interface';
import { scaledWaitMs, textOf } from '@quorate/runtime/internal';
import type { Done, ExecuteOptions } from '@quorate/replica';
import type { GroupRecord } from '../directory/records.ts';
import type { GroupId, NodeId } from '../identifiers.ts';
import { CallQuotas } from '../limits/call-quotas.ts';
import { channels, describeSaturation } from '../network/node-network.ts';
import type { ControlContext } from '../node/control-context.ts';
import type { HostedReplica } from '../replicas/hosted-replica.ts';
import { decodeResult, encodeCall } from './call-format.ts';
import type { Operation } from './call-format.ts';
import { Exchange } from './exchange.ts';
import { LocalCalls, reachesNoLeader } from './local-calls.ts';
import { Retries } from './retries.ts';

interface Call {
  readonly name: string;
  /** Undefined if any state machine will do. */
  readonly machine: string | undefined;
  readonly operation: Operation;
  readonly bytes: Uint8Array;
  readonly deadlineMs: number;
  readonly done: Done;
  readonly onLocal: ((machine: StateMachine) => void) | undefined;
  /** Set for the command of a caller that has given options. */
  options: ExecuteOptions | undefined;
  /** Withdraws the command from this node's replica. */
  withdraw: (() => void) | undefined;
  attempts: number;
  /** True once this node's directory reflects every change that completed before the call. */
  isConfirmed: boolean;
  /** True while the call counts against the node's limits here, and not in a replica. */
  isCounted: boolean;
  /** False for a long poll, which a shutdown does not wait for. */
  delaysStop: boolean;
}

/** With the outcome `not-applied`, these errors concern one replica, and another may serve the call. */
const elsewhere: ReadonlySet<ConsensusErrorCode> = new Set(['E_NOT_READY', 'E_STOPPED', 'E_UNAVAILABLE', 'E_LINK_LOST']);
/** A node stops serving a forwarded call at its deadline. Waiting a little longer for its error tells the caller the outcome. */
const responseMs = 250;
const nothing = new Uint8Array(0);

/**
 * Takes a call for any group to this node's replica, or else to a node that has one, as it does if its own is cut off from the leader. A
 * command is sent again only after `not-applied`, so it takes effect at most once. A stale directory costs attempts, but gives no wrong result, because calls name a group's id.
 */
export class Router {
  private readonly context: ControlContext;
  private readonly local: LocalCalls;
  private readonly exchange: Exchange;
  private readonly quotas: CallQuotas;
  private readonly retries: Retries;
  /** For each group whose calls are forwarded, the node that last led it, or that took a call if the leader is out of reach. */
  private readonly leaders = new Map<GroupId, NodeId>();
  private pending = 0;
  private stopping: { readonly callbacks: (() => void)[]; readonly timers: { cancel(): void }[]; isOver: boolean } | undefined;

  constructor(context: ControlContext) {
    const { host, network, directory } = context;
    this.context = context;
    this.local = new LocalCalls(context);
    this.retries = new Retries(host);
    context.replicas.watch(({ description, leaderNode }, { type }) => {
      const hasNewLeader = type === 'role' && leaderNode !== undefined;
      if (type === 'started' || type === 'config' || hasNewLeader) this.retries.wake(description.name);
    });
    this.quotas = new CallQuotas(context.shared, context.options.limits.peerQueueBytes);
    this.exchange = new Exchange(host, network, { channel: channels.calls, lane: 'log' }, this.local.serve);
    directory.watch((group) => (group === undefined ? this.leaders.clear() : void this.leaders.delete(group)));
  }

  /**
   * Replicates a command in the group of this name, which must have this state machine. Do not modify `command` until `done` is called.
   * With `options`, it returns a function to call when their signal is aborted.
   */
  submit(
    name: string,
    machine: Call['machine'],
    command: Uint8Array,
    deadlineMs: number,
    done: Done,
    options?: ExecuteOptions,
  ): (() => void) | undefined {
    const call = newCall(name, machine, 'command', command, deadlineMs, done, undefined);
    // The caller may reuse its object while the command waits for a replica.
    call.options = options ? { ...options } : undefined;
    this.begin(call);
    return call.options && (() => call.withdraw?.());
  }

  /**
   * Reads a group's state machine. If `onLocal` is given and a replica on this node serves the read, `onLocal` gets its state machine once
   * that is current enough, and the result is empty.
   */
  query(
    name: string,
    machine: Call['machine'],
    request: Uint8Array,
    consistency: Consistency,
    deadlineMs: number,
    done: Done,
    onLocal?: Call['onLocal'],
  ): void {
    this.begin(newCall(name, machine, consistency, request, deadlineMs, done, onLocal));
  }

  /** Takes the long poll of a `watch` to a replica that could serve a read of this consistency. */
  poll(name: string, machine: string, request: Uint8Array, consistency: Consistency, deadlineMs: number, done: Done): void {
    const call = newCall(name, machine, consistency, request, deadlineMs, done, undefined);
    call.delaysStop = false;
    this.begin(call);
  }

  /** Returns a reachable node with a replica of a group, if possible the leader's. */
  nodeFor(group: GroupRecord): NodeId | undefined {
    const { network, self } = this.context;
    const hosted = this.local.serving(group.id, 'linearizable');
    if (hosted === undefined || this.isCutOff(hosted)) return this.targetsOf(group, false)[0];
    return hosted.leaderNode !== undefined && network.isUp(hosted.leaderNode) ? hosted.leaderNode : self;
  }

  /** True if this node's replica reaches no leader, so that its calls go through other replicas. */
  isCutOff(hosted: HostedReplica): boolean {
    return this.local.cutOff.stateOf(hosted) === 'cut-off';
  }

  /** Refuses new calls, and calls `done` once those in flight have ended or the deadline has passed. */
  stop(deadlineMs: number, done: () => void): void {
    const stopping = (this.stopping ??= { callbacks: [], timers: [], isOver: false });
    stopping.callbacks.push(done);
    if (this.pending === 0) this.finishStop();
    else stopping.timers.push(this.context.host.at(deadlineMs, () => this.finishStop()));
  }

  private finishStop(): void {
    const { stopping } = this;
    if (stopping === undefined) return;
    stopping.isOver = true;
    for (const timer of stopping.timers.splice(0)) timer.cancel();
    const callbacks = stopping.callbacks.splice(0);
    this.exchange.close();
    for (const done of callbacks) done();
  }

  private begin(call: Call): void {
    const refusal = this.refusal(call.bytes.length);
    if (refusal !== undefined) return call.done(refusal, undefined);
    if (call.delaysStop) this.pending += 1;
    return this.attempt(call);
  }

  /** Returns the error for a call of this size, if this node does not take it. */
  refusal(bytes: number): ConsensusError | undefined {
    const { commandBytes } = this.context.options.limits;
    if (this.stopping !== undefined) return stopped();
    if (bytes > commandBytes)
      return refused('E_TOO_LARGE', `the call has ${bytes} bytes, but limits.commandBytes is ${commandBytes}. Split it.`);
    return undefined;
  }

  private end(call: Call, error: ConsensusError | undefined, result?: Uint8Array): void {
    if (call.delaysStop) this.pending -= 1;
    this.quotas.remove(call);
    if (this.pending === 0 && this.stopping !== undefined) this.context.host.endOfTurn(() => this.finishStop());
    call.done(error, result);
  }

  private attempt(call: Call): void {
    const { directory, directoryReplica, replicas } = this.context;
    if (this.stopping?.isOver === true) return this.end(call, stopped());
    if (call.options?.signal?.aborted === true) return this.end(call, refused('E_ABORTED', 'the caller stopped waiting.'));
    const diskStall = directoryReplica.hooks.diskStall;
    if (call.operation !== 'local' && diskStall.isStalled) return this.end(call, stalled(diskStall.lacksJournal));
    if (!replicas.isOpen) return this.retry(call, 'this node is starting');
    const group = directory.named(call.name);
    if (group === undefined || group.machine !== (call.machine ?? group.machine)) return this.lookUp(call, group);
    const hosted = this.local.serving(group.id, call.operation);
    if (hosted === undefined) return this.forward(call, group);
    const state = call.operation === 'local' ? 'linked' : this.local.cutOff.stateOf(hosted);
    // The call waits here, because a replica would not give it back before its deadline.
    if (state === 'suspected') return this.retry(call, reachesNoLeader);
    if (state === 'cut-off') return this.forward(call, group);
    const { onLocal } = call;
    this.quotas.remove(call);
    call.withdraw = this.local.run(
      hosted,
      call.operation,
      onLocal === undefined ? call.bytes : nothing,
      call.deadlineMs,
      (error, result) => {
        if (error !== undefined) return this.failed(call, error);
        if (hosted.machine !== undefined) onLocal?.(hosted.machine);
        return this.end(call, undefined, result);
      },
      call.options,
    );
    return undefined;
  }

  /** The group may have been created at another node a moment ago, so only a current directory can say that it does not exist. */
  private lookUp(call: Call, group: GroupRecord | undefined): void {
    const { name, machine } = call;
    if (call.isConfirmed && group === undefined)
      return this.end(call, refused('E_NO_GROUP', `there is no group ${JSON.stringify(name)}. Create it with createGroup.`));
    if (call.isConfirmed)
      return this.end(
        call,
        refused(
          'E_USAGE',
          `the group ${JSON.stringify(name)} has the machine ${group?.machine}, not ${machine}. Correct the option "machine".`,
        ),
      );
    if (!this.quotas.add(call)) return this.end(call, overloaded());
    return this.context.directoryReplica.query(nothing, 'linearizable', call.deadlineMs, (error) => {
      call.isConfirmed = true;
      if (error === undefined) return this.attempt(call);
      const text = `this node knows no group ${JSON.stringify(name)}${machine === undefined ? '' : ` of ${machine}`}, and cannot ask the directory: ${error.message}`;
      return this.end(call, refused(error.code, text));
    });
  }

  private forward(call: Call, group: GroupRecord): void {
    const { host, self, replicas, directory, network } = this.context;
    const own = group.replicas.some(({ node }) => node === self) ? replicas.wanted(group.id) : undefined;
    const targets = this.targetsOf(group, call.operation === 'local');
    // Each other node has been asked, and so starts its replica next. Asking again would only slow them down.
    if (own?.isComing === true && call.attempts >= targets.length)
      return this.retry(call, "this node's replica has not started yet");
    const node = targets[call.attempts % targets.length];
    if (node === undefined) {
      const obstacle = group.replicas.length === 0 ? 'it has not been placed yet' : 'all its nodes are down';
      return this.retry(call, own === undefined ? obstacle : textOf(this.local.refusal(group.id)));
    }
    const id = call.options?.id;
    const free = this.quotas.add(call) ? this.quotas.reserve(call, node) : undefined;
    if (free === undefined) return this.end(call, overloaded(describeSaturation(network)));
    const { operation, bytes, deadlineMs } = call;
    const request = encodeCall({ operation, group: group.id, timeoutMs: deadlineMs - host.monotonicMs(), bytes, id });
    const lateMs = deadlineMs + scaledWaitMs(responseMs, this.context.electionTimeoutMs);
    return this.exchange.ask(node, [request], lateMs, (error, response) => {
      free();
      if (error !== undefined) return this.failed(call, error);
      const { leader, result } = decodeResult(response as Uint8Array);
      if (leader !== 0 && directory.groups.has(group.id)) this.leaders.set(group.id, network.isUp(leader) ? leader : node);
      return this.end(call, undefined, result);
    });
  }

  /**
   * Lists the reachable nodes with a replica: first the last known leader, then those in the leader's region, then those in this one. For a
   * local read, those in this region come first.
   */
  private targetsOf({ id, replicas, placement }: GroupRecord, isLocal: boolean): readonly NodeId[] {
    const { network, directory, options } = this.context;
    const rank = (node: NodeId): number => {
      const region = directory.nodes.get(node)?.region;
      if (isLocal && region === options.locality.region) return -1;
      return [node === this.leaders.get(id), region === placement.leaderRegion, region === options.locality.region, true].indexOf(
        true,
      );
    };
    return replicas
      .map(({ node }) => node)
      .filter((node) => network.isUp(node))
      .toSorted((a, b) => rank(a) - rank(b));
  }

  private failed(call: Call, error: ConsensusError): void {
    const isRead = call.operation !== 'command';
    if (elsewhere.has(error.code) && (isRead || error.outcome === 'not-applied')) this.retry(call, textOf(error));
    else if (isRead && error.outcome === 'unknown') this.end(call, refused(error.code, textOf(error)));
    else this.end(call, error);
  }

  private retry(call: Call, obstacle: string): void {
    const { host, directoryReplica } = this.context;
    const now = host.monotonicMs();
    if (!this.quotas.add(call)) return this.end(call, overloaded());
    if (now < call.deadlineMs) {
      this.retries.add(call, () => this.attempt(call));
      call.attempts += 1;
      return;
    }
    const text = `no replica of the group ${JSON.stringify(call.name)} took the call in time: ${obstacle.replace(/\.$/u, '')}. See its health in ${this.context.terms.groupList}.${directoryReplica.hooks.linkCauses.describe()}`;
    this.end(call, refused(obstacle === reachesNoLeader ? 'E_NO_LEADER' : 'E_UNAVAILABLE', text));
  }
}

function newCall(
  name: string,
  machine: Call['machine'],
  operation: Operation,
  bytes: Uint8Array,
  deadlineMs: number,
  done: Done,
  onLocal: Call['onLocal'],
): Call {
  return {
    name,
    machine,
    operation,
    bytes,
    deadlineMs,
    done,
    onLocal,
    options: undefined,
    withdraw: undefined,
    attempts: 0,
    isConfirmed: false,
    isCounted: false,
    delaysStop: true,
  };
}

function refused(code: ConsensusErrorCode, text: string): ConsensusError {
  return new ConsensusError(code, text, 'not-applied');
}

function overloaded(cause = ''): ConsensusError {
  return refused(
    'E_OVERLOADED',
    `this group's calls in flight have used up its share of this node's limits. Try again later.${cause}`,
  );
}

function stalled(lacksJournal = false): ConsensusError {
  const cause = lacksJournal ? 'the journal of this node was deleted or moved' : 'the disk of this node does not complete writes';
  return refused('E_UNAVAILABLE', `${cause}. Call another node.`);
}

function stopped(): ConsensusError {
  return refused('E_STOPPED', 'this node is closed or has failed. Call another node.');
}
