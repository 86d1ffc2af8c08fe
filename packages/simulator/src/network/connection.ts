import { at, invariant } from '@quorate/interface';
import type { Admission, Lane, LinkId, LinkKind, MemberId } from '@quorate/interface';
import { drawKinds } from '../random-source.ts';
import { Backlog, socketBufferBytes } from './backlog.ts';
import { Direction } from './direction.ts';
import type { Flight } from './direction.ts';
import type { Endpoint } from './endpoint.ts';
import type { SimNetwork } from './sim-network.ts';

/** One end of a connection. */
export interface Side {
  readonly endpoint: Endpoint;
  /** `waiting`: the handshake is not complete. */
  state: 'waiting' | 'up' | 'over';
  link: LinkId;
  peer: MemberId;
  kind: LinkKind;
  /** The incarnation of the other end, from its hello. */
  incarnation: number;
}

type Admitted = Exclude<Admission, { readonly refuse: string }>;

const dialling = 0;
const accepting = 1;

/**
 * One connection between two machines, from the dial until both sides have closed. Each side notices events after its own delay.
 */
export class Connection {
  readonly dialler: Endpoint;
  readonly acceptor: Endpoint;
  readonly number: number;
  readonly sides: readonly [Side, Side];
  private readonly network: SimNetwork;
  private readonly directions: readonly [Direction, Direction];
  /** True if frames that are sent from now on are dropped. */
  private broken = false;
  private gone = false;
  private draws = 0;

  constructor(network: SimNetwork, ends: { dialler: Endpoint; acceptor: Endpoint; number: number }) {
    this.network = network;
    this.dialler = ends.dialler;
    this.acceptor = ends.acceptor;
    this.number = ends.number;
    this.sides = [newSide(ends.dialler), newSide(ends.acceptor)];
    const between = (from: Endpoint, to: Endpoint): Direction => new Direction(network, from.machine, to.machine, ends.number);
    this.directions = [between(ends.dialler, ends.acceptor), between(ends.acceptor, ends.dialler)];
  }

  /** Sends the dialler's hello. */
  open(): void {
    const { network } = this;
    const hello = this.dialler.handlers.hello;
    network.setup.scheduler.at(network.nowMs + this.directions[dialling].quiet(), () => {
      if (this.gone) return;
      if (this.unreachable() || !this.acceptor.isOpen) this.fail('nobody answers');
      else this.acceptor.process.input(() => this.accept(hello));
    });
  }

  private unreachable(): boolean {
    const { network, dialler, acceptor } = this;
    return network.isBlocked(dialler.machine, acceptor.machine) || network.isBlocked(acceptor.machine, dialler.machine);
  }

  private accept(hello: Uint8Array): void {
    if (this.gone) return;
    if (!this.acceptor.isOpen) return this.fail('nobody answers');
    const admission = this.acceptor.handlers.admit(hello, undefined);
    if ('refuse' in admission) return this.refuse(accepting, admission.refuse);
    // A real acceptor waits for the dialler's approval, so a dial that is meant for another member displaces no link.
    const isMeant = this.dialler.expects(this.acceptor.self, this);
    if (isMeant && !this.join(accepting, admission)) return this.end(accepting, 'another link to this peer is up');
    const { network } = this;
    const answer = this.acceptor.handlers.hello;
    // Frames that the acceptor sends from now on arrive after its hello.
    const atMs = this.directions[accepting].reserve();
    network.setup.scheduler.at(atMs, () => {
      if (this.gone || this.sides[dialling].state !== 'waiting') return;
      if (network.isBlocked(this.acceptor.machine, this.dialler.machine)) this.fail('the answer was lost');
      else this.dialler.process.input(() => this.receiveHello(answer));
    });
  }

  private receiveHello(hello: Uint8Array): void {
    if (this.gone || this.sides[dialling].state !== 'waiting') return;
    if (!this.dialler.isOpen) return this.fail('the dialler stopped');
    const admission = this.dialler.handlers.admit(hello, undefined);
    if ('refuse' in admission) return this.refuse(dialling, admission.refuse);
    if (!this.dialler.expects(admission.peer, this)) {
      return this.refuse(dialling, `E_PEER_ID: another member answers at this address (got=${admission.peer})`);
    }
    if (!this.join(dialling, admission)) this.end(dialling, 'another link to this peer is up');
  }

  private refuse(sideIndex: number, text: string): void {
    const { network } = this;
    network.counters.refusals += 1;
    at(this.sides, sideIndex).endpoint.trouble(this, text);
    const other = at(this.sides, 1 - sideIndex);
    if (other.state !== 'over') other.endpoint.process.input(() => other.endpoint.trouble(this, text));
    this.end(sideIndex, text);
  }

  /**
   * Brings the link up on one side, unless an existing link to the same peer takes precedence. Must be called in a turn of that
   * side's process.
   */
  private join(sideIndex: number, admitted: Admitted): boolean {
    const side = at(this.sides, sideIndex);
    side.peer = admitted.peer;
    side.kind = admitted.kind;
    side.incarnation = admitted.incarnation;
    if (!side.endpoint.makeRoom(this, side)) return false;
    side.state = 'up';
    side.link = side.endpoint.enter(this);
    this.network.counters.linksUp += 1;
    side.endpoint.handlers.linkUp(side.peer, side.link, side.kind);
    return true;
  }

  /**
   * True if this connection takes precedence over another one to the same peer. The higher incarnation wins, then the dialler
   * with the higher id, then the newer connection.
   */
  outranks(other: Connection, mine: Side, theirs: Side): boolean {
    if (mine.incarnation !== theirs.incarnation) return mine.incarnation > theirs.incarnation;
    if (this.dialler.self !== other.dialler.self) return this.dialler.self > other.dialler.self;
    return this.number > other.number;
  }

  sideOf(endpoint: Endpoint): Side {
    return this.sides[0].endpoint === endpoint ? this.sides[0] : this.sides[1];
  }

  queuedBytes(side: Side): number {
    const { queuedBytes, backlog, from, to } = this.directionFrom(side);
    // A real transport cannot see what waits in its socket, nor the megabytes that travel on a long link.
    const isHidden = backlog?.isEmpty === false || (queuedBytes > socketBufferBytes && this.network.isNarrow(from, to));
    return isHidden ? Math.max(0, (backlog?.bytes ?? 0) - socketBufferBytes) : queuedBytes;
  }

  private directionFrom(side: Side): Direction {
    return this.directions[side === this.sides[dialling] ? dialling : accepting];
  }

  /** Sends a frame. Returns false if the link is closed or its queue overflows. */
  send(side: Side, lane: Lane, frame: Uint8Array): boolean {
    if (side.state !== 'up') return false;
    const direction = this.directionFrom(side);
    const { network } = this;
    network.counters.frames += 1;
    network.counters.bytes += frame.length;
    const { from, to } = direction;
    const waits = !this.broken && (direction.backlog?.isEmpty === false || network.isNarrow(from, to));
    if (!this.broken) direction.queued(frame.length);
    if (waits) this.enqueue(side, lane, frame);
    const flight = waits ? undefined : this.launch(direction, lane, frame);
    if (this.broken) return true;
    if (direction.queuedBytes > network.setup.queueBytes) {
      network.counters.overflows += 1;
      this.failAt(side, 'E_OVERFLOW: the send queue is full');
      return false;
    }
    if (!waits) this.fly(side, direction, flight);
    return true;
  }

  /** Lets a frame leave its machine. Returns undefined if the frame is lost. */
  private launch(direction: Direction, lane: Lane, frame: Uint8Array): Flight | undefined {
    const { network } = this;
    const { from, to } = direction;
    const flight = this.broken ? undefined : direction.launch(lane, frame);
    network.tap?.sent(from, to, frame, flight?.arriveMs ?? network.nowMs + network.leastDelay(from, to), direction);
    return flight;
  }

  /** Makes a frame wait for a narrow link. */
  private enqueue(side: Side, lane: Lane, frame: Uint8Array): void {
    const direction = this.directionFrom(side);
    direction.backlog ??= new Backlog(direction.to, (itsLane, transmitted) => {
      if (this.broken) return;
      direction.joinLanes();
      this.fly(side, direction, this.launch(direction, itsLane, transmitted));
    });
    this.network.uplink(direction.from).send(direction.backlog, lane, frame);
  }

  private fly(side: Side, direction: Direction, flight: Flight | undefined): void {
    const { scheduler, delivery } = this.network.setup;
    if (flight === undefined) {
      if (delivery === 'fifo') this.fail('a frame was lost');
      return;
    }
    scheduler.at(flight.arriveMs, () => this.arrive(side, direction, flight));
    for (const copy of direction.copies(flight)) scheduler.at(copy.arriveMs, () => this.arrive(side, direction, copy));
  }

  private arrive(from: Side, direction: Direction, flight: Flight): void {
    const to = from === this.sides[0] ? this.sides[1] : this.sides[0];
    if (direction.passes(flight)) {
      if (to.state !== 'over' && !this.gone && !direction.damaged) this.deliver(from, to, { direction, flight });
      return;
    }
    for (const due of direction.arrivals(flight)) {
      if (to.state === 'over' || this.gone || direction.damaged) return;
      this.deliver(from, to, { direction, flight: due });
    }
  }

  private deliver(from: Side, to: Side, { direction, flight }: { direction: Direction; flight: Flight }): void {
    if (!flight.copy && direction.taken(flight.frame.length, this.network.setup.queueBytes) && from.state === 'up') {
      from.endpoint.process.input(() => from.state === 'up' && from.endpoint.handlers.drained(from.link));
    }
    if (flight.corrupt) {
      this.network.counters.corrupted += 1;
      if (this.network.setup.delivery === 'fifo') {
        direction.damaged = true;
        this.failAt(to, 'E_FRAME_CRC: a damaged frame');
      }
      return;
    }
    if (this.network.setup.numbered && !this.isNext(to, direction, flight)) return;
    to.endpoint.process.input(() => {
      if (to.state !== 'up') return;
      this.network.tap?.received(flight.frame);
      to.endpoint.handlers.frame(to.link, flight.frame);
    });
  }

  private isNext(to: Side, direction: Direction, flight: Flight): boolean {
    const number = direction.numbering(flight);
    if (number === 'gap') {
      direction.damaged = true;
      this.network.counters.gaps += 1;
      this.failAt(to, 'E_GAP: a frame is missing');
    }
    return number === 'next';
  }

  /** Called when a partition starts or ends. */
  reachChanged(): void {
    for (const [sideIndex, direction] of this.directions.entries()) {
      const side = at(this.sides, sideIndex);
      for (const flight of direction.reachChanged()) {
        this.network.setup.scheduler.at(flight.arriveMs, () => this.arrive(side, direction, flight));
      }
      if (direction.blockedSinceMs === this.network.nowMs) this.watchSilence(sideIndex, direction);
    }
  }

  /** Closes the receiving side if the direction is still blocked after the idle timeout. */
  private watchSilence(sideIndex: number, direction: Direction): void {
    const { network } = this;
    const since = direction.blockedSinceMs;
    network.setup.scheduler.at(network.nowMs + network.setup.idleMs, () => {
      if (this.gone || direction.blockedSinceMs !== since || since === undefined) return;
      network.counters.linksLost += 1;
      this.failAt(at(this.sides, 1 - sideIndex), 'E_IDLE: nothing was received from the other end');
    });
  }

  /** Breaks the connection. Each end notices after its own delay, and frames in flight may still arrive until then. */
  fail(reason: string): void {
    this.broken = true;
    for (const [sideIndex, side] of this.sides.entries()) this.endSoon(side, this.directions[sideIndex as 0 | 1].quiet(), reason);
  }

  /** Closes one side. The other side notices after a network delay or, during a partition, after its idle timeout. */
  private failAt(side: Side, reason: string): void {
    this.broken = true;
    const other = side === this.sides[0] ? this.sides[1] : this.sides[0];
    const back = this.directionFrom(side);
    this.endSoon(side, 0, reason);
    const silent = this.network.isBlocked(back.from, back.to);
    this.endSoon(other, silent ? this.network.setup.idleMs : back.quiet(), `closed by the other end: ${reason}`);
  }

  /** Closes one side at its own request. Whether the frames that it has already sent still arrive is decided at random. */
  end(sideIndex: number, reason: string): void {
    const side = at(this.sides, sideIndex);
    const other = at(this.sides, 1 - sideIndex);
    const direction = at(this.directions, sideIndex);
    this.endSoon(side, 0, reason);
    if (other.state === 'over') return;
    const graceful = this.network.setup.chance.draw(drawKinds.closing, this.number, ++this.draws, direction.from) < 0.5;
    if (!graceful) this.broken = true;
    const silent = this.network.isBlocked(direction.from, direction.to);
    const afterMs = silent ? this.network.setup.idleMs : direction.behind();
    this.endSoon(other, graceful || silent ? afterMs : direction.quiet(), `closed by the other end: ${reason}`);
  }

  closedBy(endpoint: Endpoint, reason: string): void {
    this.end(this.sides[0].endpoint === endpoint ? dialling : accepting, reason);
  }

  machineEnded(machine: number, silent: boolean): void {
    for (const [sideIndex, side] of this.sides.entries()) {
      if (side.endpoint.machine !== machine || side.endpoint.process.alive) continue;
      side.state = 'over';
      side.endpoint.forget(this);
      const other = at(this.sides, 1 - sideIndex);
      this.broken = true;
      const direction = at(this.directions, sideIndex);
      direction.dropBacklog();
      const cut = silent || this.network.isBlocked(direction.from, direction.to);
      this.endSoon(other, cut ? this.network.setup.idleMs : direction.quiet(), 'the other end is gone');
    }
    this.settle();
  }

  private endSoon(side: Side, afterMs: number, reason: string): void {
    if (side.state === 'over') return this.settle();
    const run = (): void => {
      if (side.state === 'over') return;
      const wasUp = side.state === 'up';
      side.state = 'over';
      if (!wasUp) side.endpoint.failed(this);
      side.endpoint.forget(this);
      if (wasUp) side.endpoint.process.input(() => side.endpoint.handlers.linkDown(side.peer, side.link, reason));
      side.endpoint.redial();
      this.settle();
    };
    this.network.setup.scheduler.at(this.network.nowMs + afterMs, run);
  }

  private settle(): void {
    if (this.gone || this.sides.some(({ state }) => state !== 'over')) return;
    invariant(!this.gone, 'a connection must end only once');
    this.gone = true;
    for (const direction of this.directions) direction.dropBacklog();
    this.network.ended(this);
  }
}

function newSide(endpoint: Endpoint): Side {
  return { endpoint, state: 'waiting', link: 0, peer: 0, kind: 'member', incarnation: 0 };
}
