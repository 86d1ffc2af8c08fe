import { constants } from 'node:os';
import { failure, invariant, isFailure } from '@quorate/interface';
import type { Failure, MemberId, Storage, Transport } from '@quorate/interface';
import { advised, factOf } from '@quorate/runtime/internal';
import type { NodeEvent } from '@quorate/groups';
import { clientLinkBounds, linkBounds } from '@quorate/replica';
import { limitMemory, memberName, memoryGateOf } from '@quorate/replica/internal';
import type { Replica, ReplicaLimits, ReplicaOptions } from '@quorate/replica';
import type { RepairCheck } from '@quorate/replica/internal';
import { createMetrics, memberSamples, MemberStart, withRepairAdvice } from '@quorate/member/internal';
import type { MemberIdentity, SelfRepair } from '@quorate/member/internal';
import { nodeChecks } from '../bootstrap/node-checks.ts';
import { builtInTargets, loadStorage, loadTransport } from '../bootstrap/load-parts.ts';
import type { ProtocolParts, TransportOptions } from '../bootstrap/load-parts.ts';
import { forgottenParts, markOwnStorage, protocolOf } from '../parts/own-parts.ts';
import type { OwnParts } from '../parts/own-parts.ts';
import { preferenceRefusal, votersRefusal } from './checked-parts.ts';
import { countSentBytes, noteGarbage } from './garbage-collection.ts';
import { tuneHeapHeadroom } from './heap-headroom.ts';
import { healthOf } from '../observability/health.ts';
import { logEvent } from '../observability/log-event.ts';
import type { Logger } from '../observability/logger.ts';
import { memberLimits } from './member-limits.ts';
import { processMemory } from './process-memory.ts';
import { processSamples } from '../observability/process-metrics.ts';
import type { MemberFlags } from '../flags/member-flags.ts';
import { openMetricsListener } from '../observability/metrics-listener.ts';
import { watchServiceCertificates } from '../observability/service-certificates.ts';
import { nodeHost } from '@quorate/host/node';
import type { NodeHost } from '@quorate/host/node';
import { watchProcess } from './process-events.ts';
import { notifySystemd } from './notify-systemd.ts';
import { readyLine } from './ready-line.ts';
import type { Running, StartedReplica } from './running.ts';
import type {
  ServiceListener,
  Health,
  NodeServiceDefinition,
  ServiceContext,
  ServiceDefinition,
  StateMachineContext,
} from './service-definition.ts';
import { failureOf, must } from './start-failures.ts';
import { waitForHealth } from './wait-for-health.ts';
import { processMemorySource } from './state-memory.ts';
import { optionsOfFlags } from './options-of-flags.ts';

/** The outputs of a running member. */
export interface MemberOutput {
  readonly logger: Logger;
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
  /** The data directory as the operator wrote it. The flags have its absolute path. */
  readonly dataDir: string;
}

/** The transports of a member, and the limits with which they were configured. */
interface Network {
  readonly limits: Partial<ReplicaLimits>;
  readonly transport: Transport;
  readonly clientTransport?: Transport;
}

type ReplicaParts = ProtocolParts &
  Partial<Network> &
  Pick<ReplicaOptions<never>, 'host' | 'transport' | 'storage' | 'onEvent'> & { readonly checkRepair?: RepairCheck };

/** The part of a definition that concerns the replicated state. */
type StateDefinition = Pick<
  ServiceDefinition,
  'createStateMachine' | 'createClientGuard' | 'observeSyncs' | 'notifyFollowersFirst' | 'limitsOwnMemory'
>;

type LoadTransport = (options: TransportOptions) => Promise<Transport | Failure>;

/**
 * The time limit for a graceful shutdown, including closing the listeners and transferring leadership. It is below the ten
 * seconds after which supervisors commonly kill a process.
 */
const stopMs = 8000;
const closeListenersMs = 2000;

/** Assembles a member or a node from its flags, runs it until a signal or a failure, and resolves with the exit code. */
export async function runMember(
  definition: ServiceDefinition | NodeServiceDefinition,
  flags: MemberFlags,
  output: MemberOutput,
  parts: OwnParts,
): Promise<number> {
  let run = new MemberProcess(definition, flags, output, parts);
  const unwatch = watchProcess({
    stop: (signal) => run.stop(signal),
    crashed: (text) => run.fail(failure('E_INTERNAL', text, 70)),
  });
  try {
    for (;;) {
      run.begin();
      const exit = await run.exit;
      if (exit !== 'repair') return exit;
      run = new MemberProcess(definition, flags, output, parts);
    }
  } finally {
    unwatch();
  }
}

class MemberProcess {
  /** Resolves with the exit code, or with `repair` if the member has closed everything in order to be started again. */
  readonly exit: Promise<number | 'repair'>;
  readonly #definition: ServiceDefinition | NodeServiceDefinition;
  #flags: MemberFlags;
  readonly #output: MemberOutput;
  readonly #parts: OwnParts;
  readonly #host: NodeHost = nodeHost();
  #finish: (code: number | 'repair') => void = () => undefined;
  #starting: Promise<void> | undefined;
  #selfRepair: SelfRepair | undefined;
  #isDamaged = false;
  #endTuning: (() => void) | undefined;
  #replica: Replica | undefined;
  #running: Running | undefined;
  #onSync: ((durationMs: number) => void) | undefined;
  #listeners: readonly ServiceListener[] = [];
  #ready = false;
  #stopping = false;
  #finished = false;

  constructor(definition: ServiceDefinition | NodeServiceDefinition, flags: MemberFlags, output: MemberOutput, parts: OwnParts) {
    this.#parts = parts;
    this.#definition = definition;
    this.#flags = flags;
    this.#output = output;

    this.exit = new Promise((resolve) => {
      this.#finish = resolve;
    });
  }

  begin(): void {
    this.#starting = this.#start().catch((error: unknown) => this.#failOrRepair(failureOf(error)));
  }

  /** Shuts down gracefully at the first signal, transferring leadership first. Exits immediately at the second signal. */
  stop(signal: NodeJS.Signals): void {
    if (this.#stopping) {
      this.#output.logger.warn('second signal: exiting at once', { signal });
      // Shells report this exit code for a process that was ended by the signal.
      this.#end(128 + constants.signals[signal]);
      return;
    }
    this.#stopping = true;
    this.#output.logger.info('stopping', { signal });
    notifySystemd('STOPPING=1', this.#output.logger);
    if (this.#ready && !this.#isDamaged) void this.#stopGracefully();
  }

  /** Ends the process immediately, after logging one line with the reason. Nothing more is written. */
  fail(failed: Failure): void {
    if (this.#finished) return;
    const { code, text, exit } = advised(failed, 'operator');
    const line = `${code}: ${text.replaceAll(/\s*\n\s*/gu, ' | ')}`;
    if (this.#flags.logFormat === 'json') this.#output.logger.error(line, { code, exit });
    else this.#output.stderr(`${line}\n`);
    this.#end(exit);
  }

  #failOrRepair(failed: Failure): void {
    const repair = this.#selfRepair;
    if (this.#isDamaged) return;
    if (this.#flags.selfRepair === undefined) return this.fail(withRepairAdvice(failed, 'operator'));
    if (this.#finished || this.#flags.forceNewCluster === true || repair?.covers(failed) !== true) return this.fail(failed);
    this.#isDamaged = true;
    this.#closeForRepair(repair, failed).catch((error: unknown) => this.fail(failureOf(error)));
  }

  async #closeForRepair(repair: SelfRepair, failed: Failure): Promise<void> {
    if (!(await repair.noteFailure(failed))) return this.fail(failed);
    this.#output.logger.error(`${failed.code}: ${factOf(failed)} This member stops serving, and repairs itself.`);
    await this.#starting;
    await this.#closeListeners();
    await this.#running?.stop(0);
    // A start that has failed late leaves the storage open.
    await new Promise((resolve) => this.#replica?.stop({ handOver: false, deadlineMs: 0 }, resolve));
    this.#endTuning?.();
    return this.#stopping ? this.fail(failed) : this.#end('repair');
  }

  #end(code: number | 'repair'): void {
    this.#finished = true;
    this.#finish(code);
  }

  async #start(): Promise<void> {
    const definition = this.#definition;
    const { dataDir, storage } = this.#flags;
    if (storage === 'file' && this.#parts.storage === undefined) must(forgottenParts(dataDir));
    const protocol = must(await protocolOf(this.#parts, this.#flags));
    must(preferenceRefusal(protocol.core, this.#flags));
    this.#flags = { ...this.#flags, protocol: protocol.core.protocol };
    const running = await ('nodeOptions' in definition
      ? this.#startNode(definition, protocol)
      : this.#startMember(definition, protocol));
    this.#running = running;
    markOwnStorage(this.#parts, dataDir);
    const { context, replica } = running;
    const service: ServiceContext = { ...context, replica, host: this.#host, health: () => this.#health(service, running) };
    if (!this.#stopping) this.#listeners = await running.openDoors(service);
    memoryGateOf(replica).report = [running, ...this.#listeners].find((part) => part.memoryStatus)?.memoryStatus;
    if (!this.#stopping)
      this.#listeners = [...this.#listeners, await openMetricsListener(service, this.#listeners, definition.version)];
    this.#ready = true;
    if (this.#isDamaged) return;
    if (this.#stopping) void this.#stopGracefully();
    else {
      const flags = {
        ...context.flags,
        protocol: replica.status().protocol ?? context.flags.protocol,
        dataDir: this.#output.dataDir,
      };
      this.#output.stdout(readyLine({ ...context, flags }, definition, this.#listeners, this.#parts.scheme));
      waitForHealth(service, this.#flags.electionTimeoutMs, () => {
        if (!this.#stopping) notifySystemd('READY=1', this.#output.logger);
      });
    }
  }

  async #startMember(definition: ServiceDefinition, protocol: ProtocolParts): Promise<Running> {
    const flags = this.#flags;
    const derived = memberLimits(flags, definition.largestRequestBytes?.(flags) ?? 0, processMemory());
    // The replica fills in what `core` lacks.
    const network = await this.#loadNetwork({ ...derived, ...this.#parts.limits } as Partial<ReplicaLimits>);
    const storage = await this.#loadStorage(definition);
    const { context, replica } = await this.#startReplica(definition, {
      ...protocol,
      ...network,
      storage,
      host: this.#host,
      onEvent: this.#event,
    });
    context.metrics.collect(memberSamples(replica, performance.timeOrigin));
    return {
      context,
      replica,
      minVersionInForce: definition.minVersionInForce,
      notReadyReason: (service) => definition.notReadyReason?.(service),
      openDoors: (service) => definition.openDoors(service),
      stop: (deadlineMs) => new Promise((resolve) => replica.stop({ handOver: true, deadlineMs }, resolve)),
    };
  }

  async #startNode(definition: NodeServiceDefinition, protocol: ProtocolParts): Promise<Running> {
    // Loaded on demand, so that a member starts no slower for it.
    const { startServiceNode } = await import('./service-node.ts');
    const { transport } = await this.#loadNetwork({});
    const parts = { ...protocol, transport, host: this.#host, onEvent: this.#event };
    return startServiceNode(definition, this.#flags, { ...parts, own: this.#parts }, ({ stateMachine, ...directory }) =>
      this.#startReplica({ createStateMachine: () => stateMachine, limitsOwnMemory: true }, { ...parts, ...directory }),
    );
  }

  /** Starts a member's replica, or that of a node's directory. */
  async #startReplica(state: StateDefinition, { checkRepair, onEvent, ...parts }: ReplicaParts): Promise<StartedReplica> {
    const flags = this.#flags;
    const forClients = this.#definition.defaults.clientDoor === false ? [] : flags.listenClientUrls;
    const isNode = 'nodeOptions' in this.#definition;
    const { protocols } = this.#parts;
    let context: StateMachineContext | undefined;
    let started: Replica | undefined;
    const options = { ...optionsOfFlags(flags), ...parts, ...(protocols && !isNode && { protocols }) };
    const start = new MemberStart(options, {
      audience: 'operator',
      service: this.#definition.name,
      peerUrls: flags.initialAdvertisePeerUrls,
      cluster: flags.initialCluster,
      // The flags have been checked already, and no member of a service joins by itself.
      urlRules: { allowsOtherSchemes: false, missingSecurity: undefined },
      checks: nodeChecks,
      checkRepair,
      electionTimeoutMs: flags.electionTimeoutMs,
      protocols: isNode ? undefined : builtInTargets(flags),
      joinTransport: () => this.#loadPeerTransport({ listen: [], tls: flags.peerTls, curve: flags.peerCurve, ...linkBounds({}) }),
      listen: [...flags.listenPeerUrls, ...flags.listenNativeUrls, ...forClients, ...flags.listenApiUrls],
      isStopping: () => this.#stopping,
      onEvent,
      checkForce: () => forceRefusal(parts.core, flags),
      machineFor: (identity) => state.createStateMachine(this.#stateContext(identity)),
      partsFor: (identity) => {
        context = this.#stateContext(identity);
        this.#onSync = state.observeSyncs?.(context);
        return {
          stateMachine: state.createStateMachine(context),
          clientGuard: parts.clientTransport && state.createClientGuard?.(context),
          notifyFollowersFirst: state.notifyFollowersFirst ?? false,
        };
      },
      onCreated: (replica) => {
        this.#replica = replica;
        const memory = processMemorySource();
        if (memory !== undefined) countSentBytes();
        limitMemory(replica, memory && { ...memory, noteApplied: noteGarbage }, this.#host, {
          limitsOwnMemory: state.limitsOwnMemory === true,
        });
        this.#endTuning = tuneHeapHeadroom(() => started);
      },
      onStarted: (replica) => this.#logStarted((started = replica)),
    });
    this.#selfRepair = start.selfRepair;
    const result = await start.run();
    // A repair that was refused must not be begun again.
    if (isFailure(result) && !start.isPrepared) this.#selfRepair = undefined;
    const replica = must(result);
    invariant(context !== undefined, 'a started replica has a state machine');
    context.metrics.collect(processSamples(this.#host));
    watchServiceCertificates(replica, parts, context);
    return { context, replica };
  }

  #health(service: ServiceContext, running: Running): Health {
    return healthOf(service.replica, this.#nameOf, {
      listeners: this.#stopping ? 'stopping' : this.#ready ? 'open' : 'starting',
      minVersionInForce: running.minVersionInForce,
      notReadyReason: () => running.notReadyReason(service),
    });
  }

  /**
   * Logs the program's version and the indexes of log and state, before the listeners open. A start that fails logs only its
   * error.
   */
  #logStarted(replica: Replica): void {
    const { name: service, version } = this.#definition;
    const { applied, snapshot, core } = replica.status();
    const program = { service, version, node: process.versions.node, pid: process.pid };
    const data = this.#flags.storage === 'file' ? this.#output.dataDir : 'in memory';
    this.#output.logger.info('started', {
      ...program,
      data,
      applied,
      snapshot: snapshot.index,
      first: core?.first,
      last: core?.last,
    });
  }

  #stateContext({ self, name, clusterId, genesis }: MemberIdentity): StateMachineContext {
    return {
      self: { id: self, name },
      clusterId,
      genesis,
      flags: this.#flags,
      logger: this.#output.logger,
      metrics: createMetrics(),
    };
  }

  #loadStorage(state: StateDefinition): Promise<Storage> {
    const { storage, dataDir: directory } = this.#flags;
    const report = (text: string): void => this.#output.logger.warn(text);
    // The service's observer is attached later, because it needs the member's identity, which is read from this storage.
    const onSync = state.observeSyncs === undefined ? undefined : (durationMs: number): void => this.#onSync?.(durationMs);
    return this.#parts.storage?.(directory, this.#host) ?? loadStorage(storage, { directory, host: this.#host, report, onSync });
  }

  readonly #loadPeerTransport: LoadTransport = (options) =>
    this.#parts.transport?.(options.listen, this.#host) ?? loadTransport(this.#flags.transport, options);

  async #loadNetwork(limits: Partial<ReplicaLimits>): Promise<Network> {
    const flags = this.#flags;
    const forPeers = { listen: flags.listenPeerUrls, tls: flags.peerTls, curve: flags.peerCurve, ...linkBounds(limits) };
    const transport = must(await this.#loadPeerTransport(forPeers));
    const native = flags.listenNativeUrls;
    const forClients = { listen: native, tls: flags.clientTls, ...clientLinkBounds(limits) };
    return { limits, transport, ...(native.length > 0 && { clientTransport: must(await loadTransport('tcp', forClients)) }) };
  }

  readonly #event = (event: NodeEvent): void => {
    if (event.type !== 'fatal' || event.group !== undefined) logEvent(this.#output.logger, event, this.#nameOf);
    // A removed member's state is still valid, and it may yet have to answer the request that removed it, so its listeners close
    // gracefully.
    else if (event.failure.code === 'E_REMOVED') void this.#closeListeners().then(() => this.fail(event.failure));
    else this.#failOrRepair(event.failure);
  };

  readonly #nameOf = (id: MemberId): string =>
    this.#replica === undefined ? id.toString(16) : memberName(this.#replica.status().config, id);

  #closeListeners(): Promise<unknown> {
    return Promise.allSettled(this.#listeners.map((listener) => listener.close(this.#host.monotonicMs() + closeListenersMs)));
  }

  async #stopGracefully(): Promise<void> {
    const deadlineMs = this.#host.monotonicMs() + stopMs;
    // The listeners close first, so that requests in flight are answered while this member is still the leader.
    await this.#closeListeners();
    if (this.#running === undefined || this.#finished) return this.#end(0);
    const failed = await this.#running.stop(deadlineMs);
    if (failed !== undefined) return this.fail(failed);
    this.#output.logger.info('stopped');
    this.#end(0);
  }
}

/** The listeners would read the client TLS files only after the new cluster has been forced, which cannot be undone. */
async function forceRefusal(core: ProtocolParts['core'], { clientTls }: MemberFlags): Promise<Failure | undefined> {
  const unusable =
    votersRefusal(core, 1) ?? (clientTls && (await loadTransport('tcp', { listen: [], tls: clientTls, ...linkBounds({}) })));
  return isFailure(unusable) ? unusable : undefined;
}
