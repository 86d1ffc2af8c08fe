import type { Config, Failure, MemberId, Transport } from '@quorate/interface';
import { createReplica } from '@quorate/replica';
import { checkWakeUps } from '@quorate/replica/internal';
import type { HealingOptions, Replica, ReplicaEvent, ReplicaStatus } from '@quorate/replica';
import { drawKinds } from '../random-source.ts';
import type { SimMedium } from '../disk/sim-medium.ts';
import type { MemberRecord } from '../recording/ledger.ts';
import type { ProcessEnd } from '../recording/observer.ts';
import { numberedTransport } from '../recording/numbered-transport.ts';
import { recordingCore } from '../recording/recording-core.ts';
import { recordingMachine } from '../recording/recording-machine.ts';
import { recordingStorage } from '../recording/recording-storage.ts';
import { MemberClock } from '../member-clock.ts';
import { queuedTransport } from '../network/queued-transport.ts';
import { SimProcess } from '../process.ts';
import type { World } from '../world.ts';
import { clientUrl, healAfterMs, peerUrl } from './assembly.ts';
import type { Assembly, MemberParts, BugInjectors } from './assembly.ts';
import { routedDisk } from './routed-disk.ts';

/** The settings that all members of a cluster share. */
export interface ClusterSettings {
  readonly world: World;
  readonly assembly: Assembly;
  readonly genesis: Config;
  readonly standbys?: readonly string[];
  readonly tracing: boolean;
  readonly plants?: BugInjectors;
  /**
   * True if frames carry a sequence number for their link and lane, which the receiver checks. This costs more than all other
   * checks together.
   */
  readonly numbering: boolean;
}

/**
 * One machine with its disk, which outlives its processes, and the member of the cluster that runs on it. The machine of a node also runs
 * members of other groups: see `SimGroup`.
 */
export class SimMember {
  readonly id: MemberId;
  /** The ledger's record for the disk that the member currently uses. */
  record: MemberRecord;
  readonly medium: SimMedium;
  process: SimProcess | undefined;
  replica: Replica | undefined;
  parts: MemberParts | undefined;
  clock: MemberClock;
  /** The status that the previous process had when it ended. */
  lastStatus: ReplicaStatus | undefined;
  /** The time at which the last process started. */
  startedMs: number = 0;
  /** The fatal error with which the last process exited, if any. */
  failure: Failure | undefined;
  /** The process crashes just before this many more disk changes. Infinity: no crash is scheduled. */
  crashIn: number = Number.POSITIVE_INFINITY;
  crashSilently: boolean = false;
  /**
   * The configuration for the member's first start. A spare machine is not part of the initial one, and stays down until it is
   * given a configuration that includes it.
   */
  genesis: Config;
  private readonly shape: ClusterSettings;

  constructor(shape: ClusterSettings, id: MemberId, medium: SimMedium) {
    this.shape = shape;
    this.id = id;
    this.genesis = shape.genesis;
    this.medium = medium;
    this.record = shape.world.ledger.member(id);
    this.clock = this.newClock();
  }

  get isUp(): boolean {
    return this.process !== undefined;
  }

  /** Starts a new process on this machine's disk. */
  start(): void {
    const { world, assembly, tracing } = this.shape;
    if (this.process !== undefined || !this.genesis.members.some(({ id }) => id === this.id)) return;
    const { record, medium } = this;
    world.ledger.born(record);
    this.startedMs = world.time.nowMs;
    this.failure = undefined;
    this.crashIn = Number.POSITIVE_INFINITY;
    this.clock = this.newClock();
    const process: SimProcess = world.process(this.clock, (error) => this.ended(process, uncaught(error)));
    this.process = process;
    const disk = routedDisk(medium.disk(process), process, { beforeChange: () => this.countDown() });
    const report = (text: string): void => this.event(process, { type: 'log', level: 'info', text, peer: undefined });
    const transport = this.peerTransport(process);
    const parts = assembly({ member: this.id, life: record.lives, host: process.host, disk, report, transport });
    this.parts = parts;
    const { plants } = this.shape;
    const core = recordingCore(parts.core, world.ledger, record);
    const storage = recordingStorage(parts.storage, world.ledger, record);
    const machine = recordingMachine(parts.stateMachine, {
      ledger: world.ledger,
      record,
      spend: (what) => process.spend(world.readCosts?.[what] ?? 0),
    });
    const replica = createReplica({
      ...this.identity(),
      host: parts.node?.host ?? process.host,
      core: plants?.core?.(core, this.id) ?? core,
      codec: parts.codec,
      runtimeCodec: parts.runtimeCodec,
      transport: parts.node?.transport ?? transport,
      clientTransport: world.network.transport(process, this.id, clientUrl(this.id)),
      storage: plants?.storage?.(storage, this.id) ?? storage,
      stateMachine: plants?.machine?.(machine, this.id) ?? machine,
      // The incarnation number doubles as the incarnation id. Drawing an id would shift the host's random numbers.
      newLifeId: record.lives,
      newMemberId: ({ name }) => Number(name?.slice(1)),
      ...(parts.graceMs === undefined ? {} : { graceMs: parts.graceMs }),
      ...this.healing(parts),
      snapshotCount: parts.snapshotCount,
      scrubIntervalMs: parts.scrubIntervalMs ?? 0,
      keepSlowLeader: parts.keepSlowLeader,
      limits: plants?.limits?.(parts.limits, this.id) ?? parts.limits,
      tracing,
      onEvent: (event) => {
        this.event(process, event);
        parts.node?.onEvent(event);
      },
    });
    checkWakeUps(replica);
    this.replica = replica;
    parts.onCreated?.(replica);
    process.input(() =>
      replica.start((failed) => {
        if (failed === undefined) parts.node?.begin(replica);
        else this.failed(process, failed);
      }),
    );
  }

  /** Kills the process. With `silently` the machine loses power: unsynced writes may be lost, and peers notice only a timeout. */
  kill(silently: boolean): void {
    const { process } = this;
    if (process === undefined) return;
    this.ended(process, { how: silently ? 'power-lost' : 'killed' });
  }

  /** Flips a bit on this machine's disk. Returns false if no eligible bit was found. */
  rot(): boolean {
    if (this.medium.rot() === undefined) return false;
    this.record.damaged = true;
    return true;
  }

  /** Shuts the process down gracefully, as SIGTERM does. */
  stop(deadlineInMs: number): void {
    const { process, replica, parts } = this;
    process?.input(() => {
      const deadlineMs = process.host.monotonicMs() + deadlineInMs;
      const done = (failed?: Failure): void => {
        if (failed === undefined) this.later(process, { how: 'stopped' });
        else this.failed(process, failed);
      };
      if (parts?.node === undefined) replica?.stop({ handOver: true, deadlineMs }, done);
      else parts.node.stop(deadlineMs, done);
    });
  }

  private peerTransport(process: SimProcess): Transport {
    const { world, plants, numbering } = this.shape;
    const transport = world.network.transport(process, this.id, peerUrl(this.id));
    const planted = plants?.transport?.(transport, this.id) ?? transport;
    return queuedTransport(numbering ? numberedTransport(planted, world.ledger, this.record) : planted, process, (frames) =>
      world.ledger.violate('progress', `member ${this.id} went idle with ${frames} frames still waiting for a transport flush`),
    );
  }

  private identity(): Pick<Parameters<typeof createReplica>[0], 'self' | 'name' | 'clusterId' | 'genesis' | 'newDiskId'> {
    const { id, record, genesis } = this;
    return { self: id, name: `n${id}`, clusterId: 'simulated', genesis, newDiskId: `disk-${id}-${record.lives}` };
  }

  private healing({ detector }: MemberParts): { readonly healing?: HealingOptions } {
    const { standbys = [], plants } = this.shape;
    if (detector === undefined || standbys.length === 0) return {};
    const options = { standbys, afterMs: healAfterMs, detector };
    return { healing: plants?.healing?.(options, this.id) ?? options };
  }

  private newClock(): MemberClock {
    const { world } = this.shape;
    const draw = world.chance.draw(drawKinds.host, this.id, this.record.lives, 1);
    return new MemberClock(world.time.nowMs, draw * 5000, 1_700_000_000_000 + draw * 1e9);
  }

  private countDown(): void {
    if (this.crashIn === Number.POSITIVE_INFINITY) return;
    this.crashIn -= 1;
    if (this.crashIn <= 0) this.kill(this.crashSilently);
  }

  private event(process: SimProcess, event: ReplicaEvent): void {
    if (!process.alive) return;
    this.shape.world.ledger.event(this.record, event);
    if (event.type === 'fatal') this.failed(process, event.failure);
  }

  private failed(process: SimProcess, failure: Failure): void {
    this.failure = failure;
    this.later(process, { how: 'exit', code: failure.code, text: failure.text, exit: failure.exit });
  }

  // The exit takes effect after the current turn has finished.
  private later(process: SimProcess, end: ProcessEnd): void {
    const { time } = this.shape.world;
    time.at(time.nowMs, () => {
      if (process.alive) this.ended(process, end);
    });
  }

  private ended(process: SimProcess, end: ProcessEnd): void {
    const { world } = this.shape;
    process.kill();
    this.lastStatus = this.replica?.status();
    this.process = undefined;
    this.replica = undefined;
    if (end.how === 'power-lost') this.medium.powerLoss();
    else this.medium.kill();
    world.network.processEnded(this.id, end.how === 'power-lost');
    world.ledger.ended(this.record, end);
  }
}

function uncaught(error: unknown): ProcessEnd {
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return { how: 'exit', code: 'E_INTERNAL', text, exit: 70 };
}
