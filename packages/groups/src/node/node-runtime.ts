import { invariant } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { shareResources } from '@quorate/replica';
import type { Replica, ReplicaEvent, ReplicaOptions, StopOptions } from '@quorate/replica';
import { type RepairCheck, shareMeter } from '@quorate/replica/internal';
import { defaultElectionTimeoutMs, defaultGraceMs } from '@quorate/runtime/internal';
import { Admin } from '../admin/admin.ts';
import { NodeRequests } from '../calls/node-requests.ts';
import { Router } from '../calls/router.ts';
import { Controller } from '../controller/controller.ts';
import { DirectoryMachine } from '../directory/directory-machine.ts';
import { NodeLoop } from '../loop/node-loop.ts';
import { createNodeNetwork } from '../network/multiplexer.ts';
import type { NodeNetwork } from '../network/node-network.ts';
import { quiescing } from '../quiesce/quiescing.ts';
import { GroupRecovery } from '../recovery/recovery.ts';
import { ReplicaSet } from '../replicas/replica-set.ts';
import type { HostingContext } from './hosting-context.ts';
import { joinCallbacks } from './join-callbacks.ts';
import type { NodeContext } from './node-context.ts';
import { repairCheck } from './repair-check.ts';
import type { NodeRuntimeOptions } from './runtime-options.ts';
import { NodeMemory } from '../limits/node-memory.ts';
import { programTerms } from './node-terms.ts';

/** The options of the directory's replica that the node supplies. */
export type DirectoryParts = Pick<ReplicaOptions<unknown>, 'host' | 'transport' | 'storage' | 'stateMachine' | 'onEvent'> & {
  /** Says why a damaged node must not be replaced now. It is for self-repair, and no option of the replica. */
  readonly checkRepair?: RepairCheck;
};

/**
 * One node, with callbacks instead of promises. The caller creates and starts the directory's replica from `directoryParts`, and then calls
 * `begin`.
 */
export interface NodeRuntime {
  readonly directoryParts: DirectoryParts;
  /** Starts the node's own work and its other replicas. After a failure, call `stop`. */
  begin(directoryReplica: Replica): NodeContext | Failure;
  /** Stops all replicas, the directory's last, which closes the transport and the storage. It may be called once, after `begin`. */
  stop(options: StopOptions, done: (failure?: Failure) => void): void;
}

/** Creates a node from its components. It does nothing until the directory's replica is started. */
export function createNodeRuntime(options: NodeRuntimeOptions): NodeRuntime {
  return new Runtime(options);
}

class Runtime implements NodeRuntime {
  readonly directoryParts: DirectoryParts;
  private readonly options: NodeRuntimeOptions;
  private readonly loop: NodeLoop;
  private readonly network: NodeNetwork;
  private readonly directory = new DirectoryMachine();
  private readonly electionTimeoutMs: number;
  private context: NodeContext | undefined;
  private controller: Controller | undefined;
  /** The background work that ends as soon as the node begins to stop. */
  private tasks: { stop(): void }[] = [];
  private readonly stopSteps: Parameters<NodeContext['beforeStop']>[0][] = [];

  constructor(options: NodeRuntimeOptions) {
    const { storage, transport } = options;
    const electionTimeoutMs = options.electionTimeoutMs ?? options.core.electionTimeoutMs ?? defaultElectionTimeoutMs;
    const loop = new NodeLoop(options.host, { network: () => this.network.flush(), journal: () => storage.flush() });
    const { host } = loop;
    const requestFlush = (): void => loop.request();
    storage.onFlushNeeded = requestFlush;
    this.options = options;
    this.loop = loop;
    this.electionTimeoutMs = electionTimeoutMs;
    const { peerQueueBytes } = options.limits;
    this.network = createNodeNetwork({
      transport,
      storage,
      host,
      requestFlush,
      electionTimeoutMs,
      peerQueueBytes,
      log: this.log,
    });
    this.directoryParts = {
      host,
      storage,
      transport: this.network.directoryTransport,
      stateMachine: this.directory,
      onEvent: (event) => this.onDirectoryEvent(event),
      checkRepair: repairCheck(() => this.context),
    };
  }

  private readonly log: NodeContext['log'] = (level, text, group) =>
    this.options.onEvent({ type: 'log', level, text, peer: undefined, ...(group !== undefined && { group }) });

  begin(directoryReplica: Replica): NodeContext | Failure {
    const { options, network } = this;
    const { identity, state } = directoryReplica.status();
    invariant(identity !== undefined, "the directory's replica must have started");
    const { host } = this.loop;
    const shared = shareResources(options.limits);
    const base: HostingContext = {
      options,
      terms: options.terms ?? programTerms,
      host,
      self: identity.member,
      incarnation: identity.incarnation,
      diskId: identity.diskId,
      clusterId: identity.clusterId,
      electionTimeoutMs: this.electionTimeoutMs,
      protocol: (options.wrapCore ?? quiescing)(options.core, options.codec),
      shared,
      meter: shareMeter(directoryReplica, shared),
      storage: options.storage,
      network,
      requests: new NodeRequests(host, network, identity.member),
      readAhead: { freeBytes: options.limits.peerQueueBytes / 8 },
      directory: this.directory,
      directoryReplica,
      log: this.log,
    };
    const memory = options.memory && new NodeMemory(base, options.memory);
    if (memory !== undefined) this.tasks.push(memory);
    const parts = { ...base, memory };
    const replicas = new ReplicaSet(parts);
    const control = { ...parts, replicas, placementCounters: { moves: 0, canceledMoves: 0, transfers: 0 } };
    const managed = { ...control, router: new Router(control), admin: new Admin(control) };
    const beforeStop: NodeContext['beforeStop'] = (step) => void this.stopSteps.push(step);
    const context = { ...managed, recovery: new GroupRecovery(managed), beforeStop };
    this.context = context;
    const problem = replicas.load();
    if (problem !== undefined) return problem;
    network.begin(directoryReplica);
    this.controller = new Controller(context);
    this.tasks.push(this.controller, context.admin);
    this.openReplicasWhenCurrent(context);
    // A peer can report a stale data directory between the replica's start and this call.
    if (state === 'failed') this.stopGroups({ handOver: false, deadlineMs: 0 }, () => undefined);
    return context;
  }

  /**
   * Lets the groups start once this node's copy of the directory is current, so that replicas which were dropped while it was down serve
   * nobody. Without a directory quorum they start after two election timeouts. The check for a stale data directory is over by then.
   */
  private openReplicasWhenCurrent({ host, directoryReplica, replicas }: NodeContext): void {
    const timer = host.at(host.monotonicMs() + 2 * defaultGraceMs(this.electionTimeoutMs), () => replicas.open());
    this.tasks.push({ stop: () => timer.cancel() });
    const open = (error?: unknown): void => {
      if (error !== undefined) return;
      timer.cancel();
      replicas.open();
    };
    directoryReplica.hooks.confirm(() => {
      const { voters, learners } = directoryReplica.status().config;
      // The only voter confirms itself before any peer could report a stale data directory. A local read waits for that check.
      if (voters.length === 1 && learners.length > 0) directoryReplica.query(new Uint8Array(0), 'local', Infinity, open);
      else open();
    });
  }

  private onDirectoryEvent(event: ReplicaEvent): void {
    this.network.onDirectoryEvent(event);
    this.controller?.onDirectoryEvent(event);
    // The node has failed, or was removed. Its other replicas must acknowledge nothing more either.
    if (event.type === 'fatal') this.stopGroups({ handOver: false, deadlineMs: 0 }, () => undefined);
    this.options.onEvent(event);
  }

  stop(options: StopOptions, done: (failure?: Failure) => void): void {
    const { context } = this;
    invariant(context !== undefined, 'the node must have begun');
    this.stopGroups(options, () => {
      context.requests.close();
      context.directoryReplica.stop(options, done);
    });
  }

  private stopGroups(options: StopOptions, done: () => void): void {
    const { context } = this;
    if (context === undefined) return done();
    for (const task of this.tasks.splice(0)) task.stop();
    const parts: ((next: () => void) => void)[] = [
      (next) => context.router.stop(options.deadlineMs, next),
      (next) => context.replicas.stop(options, next),
      (next) => context.recovery.stop(next),
    ];
    joinCallbacks(
      this.stopSteps.splice(0).map((step) => (next) => step(options.deadlineMs, next)),
      () => joinCallbacks(parts, done),
    );
  }
}
