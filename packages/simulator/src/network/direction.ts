import type { Lane } from '@quorate/interface';
import { drawKinds } from '../random-source.ts';
import type { Backlog } from './backlog.ts';
import type { SimNetwork } from './sim-network.ts';

/** A frame in flight. */
export interface Flight {
  readonly lane: Lane;
  readonly frame: Uint8Array;
  arriveMs: number;
  readonly corrupt: boolean;
  /** The frame's position in its lane on a `fifo` link, or among all frames on a numbered one. */
  readonly sequence: number;
  /** True for a duplicate or a replay, whose bytes do not count in the sender's queue. */
  readonly copy: boolean;
}

/** The sequence number of a replayed frame. No link ever expects it. */
const replayedSequence = -1;
const laneNumbers = { control: 0, log: 1, bulk: 2 } as const;
const none: readonly Flight[] = [];
/** Linux's shortest retransmission timeout, and how often it sends a segment again before it gives up. */
const minRetransmitMs = 200;
const maxRetransmits = 15;

/** One direction of a connection: it decides about order, delay and loss of frames, and holds them back during a partition. */
export class Direction {
  readonly from: number;
  readonly to: number;
  /** Bytes that were sent and have not arrived. */
  queuedBytes = 0;
  /** The time at which a partition began to block this direction. */
  blockedSinceMs: number | undefined;
  private readonly network: SimNetwork;
  private readonly wire: number;
  private ordinal = 0;
  private aboveHalf = false;
  /** The arrival time of the last frame in each lane. */
  private readonly lastMs: [number, number, number] = [0, 0, 0];
  private parked: Flight[] = [];
  /** Exists once a frame has met a bandwidth limit. */
  backlog: Backlog | undefined;
  /** True after a corrupt frame or a gap on an ordered link. No later frame is accepted. */
  damaged = false;
  /** The numbers of frames in each lane that were sent, and that arrived in order. */
  private readonly sent: [number, number, number] = [0, 0, 0];
  private readonly arrived: [number, number, number] = [0, 0, 0];
  /** Frames that arrived ahead of earlier ones held back by a partition, by lane and sequence number. */
  private readonly early: [Map<number, Flight>, Map<number, Flight>, Map<number, Flight>] = [new Map(), new Map(), new Map()];

  constructor(network: SimNetwork, from: number, to: number, connection: number) {
    this.network = network;
    this.from = from;
    this.to = to;
    // Random draws are keyed by the connection number, so that a reconnect does not repeat the same delays and losses.
    this.wire = connection * 65_536;
    if (network.isBlocked(from, to)) this.blockedSinceMs = network.nowMs;
  }

  /** Draws the delay of a connection event that is not a frame, such as a dial or a reset. */
  quiet(): number {
    return this.network.delay(this.from, this.to, this.wire + ++this.ordinal, drawKinds.dial);
  }

  /** Returns the arrival time of a handshake message that is sent now. All later frames arrive after it. */
  reserve(): number {
    const atMs = this.network.nowMs + this.quiet();
    this.lastMs.fill(atMs);
    return atMs;
  }

  /** The time in milliseconds until all sent frames have arrived. */
  behind(): number {
    const { nowMs } = this.network;
    return Math.max(...this.lastMs, nowMs + (this.backlog?.drainMs ?? 0)) - nowMs + this.quiet();
  }

  /** Adds a frame to the sender's queue. */
  queued(bytes: number): void {
    this.queuedBytes += bytes;
    if (this.queuedBytes * 2 > this.network.setup.queueBytes) this.aboveHalf = true;
  }

  /** Discards the frames that have not left the sender. */
  dropBacklog(): void {
    if (this.backlog !== undefined) this.network.uplink(this.from).drop(this.backlog);
    this.backlog = undefined;
  }

  /** Makes the next frame arrive after all earlier ones, in whichever lane they are. */
  joinLanes(): void {
    this.lastMs.fill(Math.max(...this.lastMs));
  }

  /** Draws the fate of a frame that leaves the sender now. Returns undefined if it is lost. */
  launch(lane: Lane, frame: Uint8Array): Flight | undefined {
    const { network, wire } = this;
    const { faults, chance, delivery, numbered } = network.setup;
    const sequence = wire + ++this.ordinal;
    const pair = this.from * 4096 + this.to;
    // On a numbered link all lanes share one counter, so the next frame in any lane reveals a loss.
    const row = numbered ? 0 : laneNumbers[lane];
    if (faults.loss > 0 && chance.draw(drawKinds.loss, pair, sequence) < faults.loss) {
      this.queuedBytes -= frame.length;
      network.counters.lost += 1;
      if (numbered) this.sent[row] += 1;
      return undefined;
    }
    let arriveMs = network.nowMs + network.delay(this.from, this.to, sequence);
    if (faults.retransmit !== undefined) arriveMs = this.retransmitted(arriveMs, pair, sequence);
    if (delivery === 'fifo' || numbered) arriveMs = Math.max(arriveMs, this.lastMs[row]);
    else arriveMs += this.reordering(pair, sequence);
    if (arriveMs > this.lastMs[row]) this.lastMs[row] = arriveMs;
    // Jitter must not reorder numbered frames, or links would close all the time. Only the `reorder` fault does.
    if (numbered) arriveMs += this.reordering(pair, sequence);
    const corrupt =
      faults.corrupt > 0 &&
      chance.draw(drawKinds.corrupt, pair, sequence) < faults.corrupt &&
      this.isCorruptionDetected(frame, sequence);
    return { lane, frame, arriveMs, corrupt, sequence: this.sent[row]++, copy: false };
  }

  /** Returns when a frame arrives if TCP has to send it again. The lanes share one connection, so later frames of all wait for it. */
  private retransmitted(arriveMs: number, pair: number, sequence: number): number {
    const { network } = this;
    const { faults, chance } = network.setup;
    let losses = 0;
    while (losses < maxRetransmits && chance.draw(drawKinds.loss, pair, sequence, losses + 1) < (faults.retransmit ?? 0))
      losses++;
    if (losses === 0) return arriveMs;
    const lateMs = arriveMs + (minRetransmitMs + 2 * network.leastDelay(this.from, this.to)) * ((1 << losses) - 1);
    for (const [row, lastMs] of this.lastMs.entries()) this.lastMs[row] = Math.max(lastMs, lateMs);
    return lateMs;
  }

  private reordering(pair: number, sequence: number): number {
    const { faults, chance } = this.network.setup;
    if (faults.reorder === 0) return 0;
    const draw = chance.draw(drawKinds.reorder, pair, sequence);
    if (draw >= faults.reorder) return 0;
    this.network.counters.reordered += 1;
    return (draw / faults.reorder) * 9 * (faults.delayMs + faults.jitterMs);
  }

  /** Flips a byte, and returns whether the link's checksum detects it. */
  private isCorruptionDetected(frame: Uint8Array, sequence: number): boolean {
    const { chance, crc32 } = this.network.setup;
    if (frame.length === 0) return false;
    const damaged = frame.slice();
    const offset = Math.floor(chance.draw(drawKinds.corruptPlace, this.from, this.to, sequence) * frame.length);
    damaged[offset] = (damaged[offset] as number) ^ (1 << (sequence & 7));
    return crc32(damaged, 0) !== crc32(frame, 0);
  }

  /** The additional frames that arrive because of this one: duplicates and replays. */
  copies(flight: Flight): readonly Flight[] {
    const { network } = this;
    const { faults, chance, delivery } = network.setup;
    if (delivery === 'fifo' || (faults.duplicate === 0 && faults.replay === 0)) return none;
    const pair = this.from * 4096 + this.to;
    const sequence = this.wire + this.ordinal;
    const copies: Flight[] = [];
    const arriveMs = flight.arriveMs + network.delay(this.from, this.to, sequence, drawKinds.duplicate);
    if (faults.duplicate > 0 && chance.draw(drawKinds.duplicate, pair, sequence, 1) < faults.duplicate) {
      network.counters.duplicated += 1;
      copies.push({ ...flight, frame: flight.frame.slice(), arriveMs, copy: true });
    }
    const old = isOfCore(flight.frame) ? network.replayed(pair, sequence, flight.lane, flight.frame) : undefined;
    if (old !== undefined) {
      network.counters.replayed += 1;
      copies.push({ lane: old.lane, frame: old.frame.slice(), arriveMs, corrupt: false, sequence: replayedSequence, copy: true });
    }
    return copies;
  }

  /**
   * The fast path of `arrivals`: accepts the frame and returns true if it can be delivered now and no other frame waits for it.
   */
  passes(flight: Flight): boolean {
    if (this.blockedSinceMs !== undefined) return false;
    if (this.network.setup.delivery !== 'fifo') return true;
    const lane = laneNumbers[flight.lane];
    if (flight.sequence !== this.arrived[lane] || this.early[lane].size > 0) return false;
    this.arrived[lane] += 1;
    return true;
  }

  /**
   * Returns the frames that can be delivered now. There are none if a partition or a missing earlier frame holds this one back.
   */
  arrivals(flight: Flight): readonly Flight[] {
    const { delivery } = this.network.setup;
    if (this.blockedSinceMs !== undefined) {
      this.network.counters.blocked += 1;
      if (delivery === 'fifo') this.parked.push(flight);
      else if (!flight.copy) this.queuedBytes -= flight.frame.length;
      return none;
    }
    return delivery === 'fifo' ? this.inSequence(flight) : [flight];
  }

  private inSequence(flight: Flight): readonly Flight[] {
    const lane = laneNumbers[flight.lane];
    const early = this.early[lane];
    if (flight.sequence !== this.arrived[lane]) {
      early.set(flight.sequence, flight);
      return none;
    }
    const due: Flight[] = [];
    for (let next: Flight | undefined = flight; next !== undefined; next = early.get(this.arrived[lane])) {
      early.delete(next.sequence);
      due.push(next);
      this.arrived[lane] += 1;
    }
    return due;
  }

  /**
   * Classifies a frame on a numbered link. Only `next` may be delivered. `stale` is a duplicate or belongs to an earlier link,
   * and `gap` means that an earlier frame is missing.
   */
  numbering(flight: Flight): 'next' | 'stale' | 'gap' {
    const [expected] = this.arrived;
    if (flight.sequence !== expected) return flight.sequence < expected ? 'stale' : 'gap';
    this.arrived[0] += 1;
    return 'next';
  }

  /**
   * Removes a delivered frame from the sender's queue. Returns true if the queue has just dropped to half of its limit or less.
   */
  taken(bytes: number, queueBytes: number): boolean {
    this.queuedBytes -= bytes;
    if (!this.aboveHalf || this.queuedBytes * 2 > queueBytes) return false;
    this.aboveHalf = false;
    return true;
  }

  /** Called when a partition starts or ends. Returns the held-back frames that can now be delivered. */
  reachChanged(): readonly Flight[] {
    const { network } = this;
    const blocked = network.isBlocked(this.from, this.to);
    if (blocked === (this.blockedSinceMs !== undefined)) return none;
    this.blockedSinceMs = blocked ? network.nowMs : undefined;
    if (blocked || this.parked.length === 0) return none;
    const { parked } = this;
    this.parked = [];
    const atMs = network.nowMs + this.quiet();
    for (const flight of parked) flight.arriveMs = atMs;
    return parked;
  }
}

// Only protocol messages (frame type 1) are replayed. The replica's own messages are valid only on the link that carried them.
function isOfCore(frame: Uint8Array): boolean {
  return frame[0] === 1;
}
