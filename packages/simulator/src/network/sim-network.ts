import { invariant } from '@quorate/interface';
import type { Crc32, Lane, Transport } from '@quorate/interface';
import { drawKinds } from '../random-source.ts';
import type { RandomSource } from '../random-source.ts';
import { logarithm } from '../portable-math.ts';
import type { SimProcess } from '../process.ts';
import type { Scheduler } from '../scheduler.ts';
import { Connection } from './connection.ts';
import { Endpoint } from './endpoint.ts';
import { newNetworkCounters, unlimited } from './network-faults.ts';
import type { BandwidthLimit, NetworkCounters, NetworkFaults } from './network-faults.ts';
import { Uplink } from './uplink.ts';

/** The settings of the simulated network. */
export interface NetworkSetup {
  readonly scheduler: Scheduler;
  readonly chance: RandomSource;
  readonly crc32: Crc32;
  readonly faults: NetworkFaults;
  /** `datagram`: links may lose, duplicate and reorder single frames. */
  readonly delivery: 'fifo' | 'datagram';
  /**
   * If true, `datagram` links number their frames and close at a gap. The delivered frames are then ordered and complete, as on a
   * `fifo` link.
   */
  readonly numbered: boolean;
  /** The idle timeout: a link closes after receiving nothing for this long. */
  readonly idleMs: number;
  /** The limit of a link's send queue, in bytes. A link that exceeds it is closed. */
  readonly queueBytes: number;
  /**
   * The delay from member `a` to member `b`, added to `delayMs`, is in row `a` − 1, column `b` − 1. It is 0 for machines outside
   * the table.
   */
  readonly distancesMs?: Distances;
}

/** Sees every frame when it leaves its machine, and the same array again if a process takes it. */
export interface FrameTap {
  /** `link` is the same object for all frames in one direction of a connection. */
  sent(from: number, to: number, frame: Uint8Array, dueMs: number, link?: object): void;
  received(frame: Uint8Array): void;
}

/** One-way delays between members in milliseconds, as a square table. */
export type Distances = readonly (readonly number[])[];

/** The number of a machine: members have 1 … n, clients higher ones. */
type Machine = number;

const machines = 4096;

/** The connections between all simulated machines, and their faults. */
export class SimNetwork {
  readonly setup: NetworkSetup;
  readonly counters: NetworkCounters = newNetworkCounters();
  tap: FrameTap | undefined;
  private readonly listeners = new Map<string, Endpoint>();
  /** The machine of each URL at which a process ever listened. */
  private readonly hosts = new Map<string, Machine>();
  private readonly connections = new Set<Connection>();
  /** The active partitions, by name. */
  private readonly blocks = new Map<string, (from: Machine, to: Machine) => boolean>();
  private readonly limits = new Map<string, BandwidthLimit>();
  private readonly lateMs = new Map<Machine, number>();
  private readonly uplinks = new Map<Machine, Uplink>();
  private readonly connectionCounts = new Map<number, number>();
  /** The last frames between two machines, for replays. */
  private readonly records = new Map<number, { lane: Lane; frame: Uint8Array }[]>();

  constructor(setup: NetworkSetup) {
    this.setup = setup;
  }

  /** Creates the transport of a process. `url` is the address at which it listens, or undefined for a client. */
  transport(process: SimProcess, machine: Machine, url: string | undefined): Transport {
    return new Endpoint(this, { process, machine, url });
  }

  get nowMs(): number {
    return this.setup.scheduler.nowMs;
  }

  /** Starts a named partition, replacing any earlier one of that name. Passing undefined ends it. */
  block(name: string, directions: ((from: Machine, to: Machine) => boolean) | undefined): void {
    if (directions === undefined) this.blocks.delete(name);
    else this.blocks.set(name, directions);
    for (const connection of this.connections) connection.reachChanged();
    this.reschedule();
  }

  /** Raises or lowers the bandwidth of all links, also for the frames in transit. */
  widen(bandwidth: number): void {
    this.setup.faults.bandwidth = bandwidth;
    this.reschedule();
  }

  /** Sets a named limit, also for the frames in transit. It replaces any earlier one of that name, and undefined lifts it. */
  throttle(name: string, limit: BandwidthLimit | undefined): void {
    if (limit === undefined) this.limits.delete(name);
    else this.limits.set(name, limit);
    this.reschedule();
  }

  /** Delays every frame that a machine sends from now on by `ms` more than usual. */
  delayFrom(machine: Machine, ms: number): void {
    this.lateMs.set(machine, ms);
  }

  isNarrow(from: Machine, to: Machine): boolean {
    if (this.limits.size === 0) return this.setup.faults.bandwidth < unlimited;
    return Math.min(this.linkBandwidth(from, to), this.sharedBandwidth(from)) < unlimited;
  }

  linkBandwidth(sender: Machine, receiver: Machine): number {
    let lowest = this.setup.faults.bandwidth;
    for (const { bytesPerMs, from = sender, to = receiver } of this.limits.values())
      if (from === sender && to === receiver) lowest = Math.min(lowest, bytesPerMs);
    return Math.min(lowest, unlimited);
  }

  sharedBandwidth(sender: Machine): number {
    let lowest = unlimited;
    for (const { bytesPerMs, from = sender, shared } of this.limits.values())
      if (shared === true && from === sender) lowest = Math.min(lowest, bytesPerMs);
    return lowest;
  }

  uplink(machine: Machine): Uplink {
    let uplink = this.uplinks.get(machine);
    if (uplink === undefined) this.uplinks.set(machine, (uplink = new Uplink(this, machine)));
    return uplink;
  }

  private reschedule(): void {
    for (const uplink of this.uplinks.values()) uplink.reschedule();
  }

  /** Ends all partitions, and the delays of single machines. */
  heal(): void {
    this.lateMs.clear();
    this.blocks.clear();
    for (const connection of this.connections) connection.reachChanged();
    this.reschedule();
  }

  isBlocked(from: Machine, to: Machine): boolean {
    for (const directions of this.blocks.values()) if (directions(from, to)) return true;
    return false;
  }

  /** Breaks the connections between selected machines; both ends learn of it. */
  breakLinks(chosen: (a: Machine, b: Machine) => boolean): number {
    let broken = 0;
    for (const connection of this.connections) {
      if (!chosen(connection.dialler.machine, connection.acceptor.machine)) continue;
      connection.fail('the connection was reset');
      broken += 1;
    }
    this.counters.linksLost += broken;
    return broken;
  }

  /**
   * Closes the connections of a machine whose process has ended. If `silent` is true, the machine itself is gone, and peers
   * notice only through their idle timeout.
   */
  processEnded(machine: Machine, silent: boolean): void {
    for (const [url, endpoint] of this.listeners) if (endpoint.machine === machine) this.listeners.delete(url);
    for (const connection of this.connections) connection.machineEnded(machine, silent);
  }

  listen(url: string, endpoint: Endpoint): boolean {
    const other = this.listeners.get(url);
    if (other !== undefined && other.isOpen) return false;
    this.listeners.set(url, endpoint);
    this.hosts.set(url, endpoint.machine);
    return true;
  }

  unlisten(url: string, endpoint: Endpoint): void {
    if (this.listeners.get(url) === endpoint) this.listeners.delete(url);
  }

  listener(url: string): Endpoint | undefined {
    return this.listeners.get(url);
  }

  /** Returns the round-trip time after which a dial to a closed port fails. */
  refusalMs(from: Machine, url: string, ordinal: number): number {
    const to = this.hosts.get(url) ?? from;
    return this.delay(from, to, ordinal, drawKinds.dial) + this.delay(to, from, ordinal, drawKinds.dial);
  }

  /** Creates a connection. It is numbered per pair of machines, and that number keys its random draws. */
  connect(dialler: Endpoint, acceptor: Endpoint): Connection {
    const pair = dialler.machine * machines + acceptor.machine;
    const count = (this.connectionCounts.get(pair) ?? 0) + 1;
    this.connectionCounts.set(pair, count);
    const connection = new Connection(this, { dialler, acceptor, number: count });
    this.connections.add(connection);
    return connection;
  }

  ended(connection: Connection): void {
    invariant(this.connections.delete(connection), 'a connection must end only once');
  }

  /** The one-way delay without jitter. */
  leastDelay(from: Machine, to: Machine): number {
    const { faults, distancesMs } = this.setup;
    return faults.delayMs + (distancesMs?.[from - 1]?.[to - 1] ?? 0) + (this.lateMs.get(from) ?? 0);
  }

  /** Draws a one-way delay: the fixed delay plus exponentially distributed jitter. */
  delay(from: Machine, to: Machine, ordinal: number, kind: number = drawKinds.delay): number {
    const { faults, chance } = this.setup;
    const leastMs = this.leastDelay(from, to);
    if (faults.jitterMs === 0) return leastMs;
    const draw = chance.draw(kind, from * machines + to, ordinal);
    return leastMs - logarithm(1 - draw) * faults.jitterMs;
  }

  /** Stores a frame for replays, and may return an older one. */
  replayed(pair: number, ordinal: number, lane: Lane, frame: Uint8Array): { lane: Lane; frame: Uint8Array } | undefined {
    const { faults, chance } = this.setup;
    if (faults.replay === 0) return undefined;
    let record = this.records.get(pair);
    if (record === undefined) this.records.set(pair, (record = []));
    record.push({ lane, frame });
    if (record.length > recordedFrames) record.shift();
    const draw = chance.draw(drawKinds.replay, pair, ordinal);
    if (draw >= faults.replay) return undefined;
    return record[Math.floor((draw / faults.replay) * record.length)];
  }
}

const recordedFrames = 64;
