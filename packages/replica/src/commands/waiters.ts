import { at, invariant } from '@quorate/interface';
import type { ConsensusError } from '@quorate/interface';
import type { Done } from '../replica.ts';

/** Receives the replies to many commands, each identified by a token, so that no closure is allocated per command. */
export interface ReplySink {
  answer(token: number, error: ConsensusError | undefined, result: Uint8Array | undefined): void;
}

/** A caller that waits for an answer. */
export type Receiver = Done | ReplySink;

/** Delivers an answer to its receiver. */
export type Deliver = (
  receiver: Receiver,
  token: number,
  error: ConsensusError | undefined,
  result: Uint8Array | undefined,
) => void;

/**
 * The states of a slot in the ring. A `waiting` command has not been passed to a leader. A `dispatched` one was proposed to the
 * core or forwarded.
 */
export const waiterStates = { free: 0, waiting: 1, dispatched: 2 } as const;

/** The flag bits of an unanswered command. */
export const waiterFlags = {
  /** The command belongs to a session or has an id, so it is safe to retry when its outcome is unknown. */
  session: 1,
  /** The core or a link holds the command's bytes, so they must be copied before they are stamped again. */
  shared: 2,
  /** An earlier attempt of the command may still take effect. */
  unknown: 4,
  /** The command must not be passed to another leader, because this member created it as the leader or its caller has withdrawn it. */
  leaderOnly: 8,
  /** The leader that received the command no longer leads, or the link to it was lost. */
  inDoubt: 16,
  /** A caller's command that is `leaderOnly`. It is checked and retried like any other, but only within its tenure. */
  fenced: 32,
  /** The command is too late to be run, but must reach the log to use up its number in a session. */
  late: 64,
  /** The command may be taken ahead of those without this flag. */
  overtakes: 128,
} as const;

/** The number of commands with the flag `overtakes` that are never shed, and have room even if the others have taken all. */
const reservedCommands = 256;

/** A command to add to `Waiters`. `chunk` holds its envelope and bytes at `start`. */
export interface NewWaiter {
  readonly receiver: Receiver;
  readonly token: number;
  readonly deadlineMs: number;
  /** The time after which the caller no longer waits. Default: the deadline. */
  readonly wantedUntilMs?: number;
  readonly flags: number;
  readonly chunk: Uint8Array;
  readonly start: number;
  readonly length: number;
}

/**
 * A command that was evicted from the ring because its slot was needed. It was dispatched long ago, and waits to be applied or to
 * time out.
 */
interface Straggler {
  readonly receiver: Receiver;
  readonly token: number;
  readonly deadlineMs: number;
  readonly bytes: number;
}

/**
 * The unanswered commands of this member's callers, by sequence number. The numbers are consecutive, so the commands are stored
 * in a ring buffer of parallel arrays, without an object for each. A command that is still unanswered when its slot is needed
 * moves to a map. `capacity` limits the total of both.
 */
export class Waiters {
  /** The lowest sequence number that may still be in the ring. */
  lowest = 1;
  /** The sequence number of the next command. */
  next = 1;
  /** A lower bound on the sequence numbers of the commands that wait for a leader. */
  firstWaiting = 1;
  /** The same for the commands that may overtake, and the number of those that are unanswered. */
  firstOvertaking = 1;
  overtaking = 0;
  pending = 0;
  bytes = 0;
  /** The total size of all commands since the start. */
  bytesTaken = 0;
  states: Uint8Array = new Uint8Array(0);
  flags: Uint8Array = new Uint8Array(0);
  starts: Uint32Array = new Uint32Array(0);
  lengths: Uint32Array = new Uint32Array(0);
  chunks: (Uint8Array | undefined)[] = [];
  wantedUntil: Float64Array = new Float64Array(0);
  mask = 0;
  private deadlines = new Float64Array(0);
  private tokens = new Float64Array(0);
  private receivers: (Receiver | undefined)[] = [];
  private readonly smallest: number;
  private readonly stragglers = new Map<number, Straggler>();
  private readonly capacity: number;
  /** A lower bound on all deadlines. It may be the deadline of a command that was already answered. */
  private earliestMs = Number.POSITIVE_INFINITY;

  private readonly deliver: Deliver;

  /** `smallest` is the ring's initial size, which must be a power of two. */
  constructor(capacity: number, deliver: Deliver, smallest = 1024) {
    this.capacity = capacity;
    this.deliver = deliver;
    this.smallest = smallest;
    this.resize(smallest);
  }

  /** Returns an empty ring to its initial size. */
  trim(): void {
    if (this.lowest === this.next && this.mask >= this.smallest) this.resize(this.smallest);
  }

  get full(): boolean {
    if (this.pending >= this.capacity) return true;
    return this.next - this.lowest > this.mask && this.mask + 1 >= this.capacity && !this.canEvict();
  }

  /** True if another command that may overtake can be added, even if the ring is `full`. The ring may then grow beyond its capacity. */
  get hasReserve(): boolean {
    return this.overtaking < reservedCommands && this.next - this.lowest < this.capacity + reservedCommands;
  }

  get earliestDeadlineMs(): number {
    return this.pending === 0 ? Number.POSITIVE_INFINITY : this.earliestMs;
  }

  /** Adds a command with the sequence number `next`. The caller must check `full` first. */
  add(waiter: NewWaiter): void {
    const sequence = this.next;
    if (sequence - this.lowest > this.mask) this.makeRoom();
    const slot = sequence & this.mask;
    invariant(this.states[slot] === waiterStates.free, 'the ring slot of a new command must be free');
    this.states[slot] = waiterStates.waiting;
    this.flags[slot] = waiter.flags;
    this.starts[slot] = waiter.start;
    this.lengths[slot] = waiter.length;
    this.chunks[slot] = waiter.chunk;
    this.deadlines[slot] = waiter.deadlineMs;
    this.wantedUntil[slot] = waiter.wantedUntilMs ?? waiter.deadlineMs;
    this.tokens[slot] = waiter.token;
    this.receivers[slot] = waiter.receiver;
    this.next = sequence + 1;
    if ((waiter.flags & waiterFlags.overtakes) !== 0 && this.overtaking++ === 0) this.firstOvertaking = sequence;
    this.pending += 1;
    this.bytes += waiter.length;
    this.bytesTaken += waiter.length;
    if (this.pending === 1 || waiter.deadlineMs < this.earliestMs) this.earliestMs = waiter.deadlineMs;
  }

  has(sequence: number): boolean {
    if (sequence >= this.next) return false;
    if (sequence < this.lowest) return this.stragglers.has(sequence);
    return this.states[sequence & this.mask] !== waiterStates.free;
  }

  /** True while any command waits for a leader. */
  get hasWaiting(): boolean {
    return this.firstWaiting < this.next;
  }

  isDispatched(sequence: number): boolean {
    return sequence >= this.lowest && sequence < this.next && this.states[sequence & this.mask] === waiterStates.dispatched;
  }

  isWaiting(sequence: number): boolean {
    return sequence >= this.lowest && sequence < this.next && this.states[sequence & this.mask] === waiterStates.waiting;
  }

  /** Calls `visit` for every command that waits for a leader, oldest first. */
  eachWaiting(visit: (sequence: number) => void): void {
    for (let sequence = this.firstWaiting; sequence < this.next; sequence++) if (this.isWaiting(sequence)) visit(sequence);
  }

  /** The number of commands that wait for a leader. It scans the ring, so use it only for the status. */
  get waiting(): number {
    let count = 0;
    this.eachWaiting(() => (count += 1));
    return count;
  }

  /** Puts a dispatched command back into the queue, to be retried. */
  requeue(sequence: number): void {
    this.states[sequence & this.mask] = waiterStates.waiting;
    this.firstWaiting = Math.min(this.firstWaiting, sequence);
    this.firstOvertaking = Math.min(this.firstOvertaking, sequence);
  }

  deadlineAt(slot: number): number {
    return at(this.deadlines, slot);
  }

  /** Gives a command that is in the ring a later deadline. */
  postpone(slot: number, deadlineMs: number): void {
    this.deadlines[slot] = deadlineMs;
    this.earliestMs = Math.min(this.earliestMs, deadlineMs);
  }

  markDispatched(slot: number): void {
    this.states[slot] = waiterStates.dispatched;
    this.flags[slot] = ((this.flags[slot] as number) | waiterFlags.shared) & ~waiterFlags.inDoubt;
  }

  /** True if an earlier attempt of the command may still take effect. The caller must check `has` first. */
  isUnknown(sequence: number): boolean {
    // A command that was evicted from the ring has lost its flags, so assume the worst.
    return sequence < this.lowest || (at(this.flags, sequence & this.mask) & waiterFlags.unknown) !== 0;
  }

  /** Delivers the reply to a command and removes the command. Does nothing if it was already answered. */
  answer(sequence: number, error: ConsensusError | undefined, result: Uint8Array | undefined): void {
    if (sequence >= this.next) return;
    if (sequence < this.lowest) {
      const straggler = this.stragglers.get(sequence);
      if (straggler === undefined) return;
      this.stragglers.delete(sequence);
      this.pending -= 1;
      this.bytes -= straggler.bytes;
      this.deliver(straggler.receiver, straggler.token, error, result);
      return;
    }
    const slot = sequence & this.mask;
    if (this.states[slot] === waiterStates.free) return;
    const receiver = this.receivers[slot] as Receiver;
    const token = this.tokens[slot] as number;
    this.free(slot);
    this.deliver(receiver, token, error, result);
  }

  /**
   * Calls `late` for every command whose deadline has passed. It searches the whole ring, but only when the earliest deadline has passed.
   */
  expire(now: number, late: (sequence: number) => void): void {
    if (now < this.earliestMs || this.pending === 0) return;
    let earliest = Number.POSITIVE_INFINITY;
    const overdue: number[] = [];
    for (let sequence = this.lowest; sequence < this.next; sequence++) {
      const slot = sequence & this.mask;
      if (this.states[slot] === waiterStates.free) continue;
      const deadline = at(this.deadlines, slot);
      if (deadline <= now) overdue.push(sequence);
      else if (deadline < earliest) earliest = deadline;
    }
    for (const [sequence, { deadlineMs }] of this.stragglers) {
      if (deadlineMs <= now) overdue.push(sequence);
      else if (deadlineMs < earliest) earliest = deadlineMs;
    }
    this.earliestMs = earliest;
    for (const sequence of overdue) late(sequence);
  }

  /** The sequence numbers of all unanswered commands, oldest first. */
  all(): readonly number[] {
    const sequences = [...this.stragglers.keys()];
    for (let sequence = this.lowest; sequence < this.next; sequence++) if (this.has(sequence)) sequences.push(sequence);
    return sequences;
  }

  private free(slot: number): void {
    this.states[slot] = waiterStates.free;
    if (((this.flags[slot] as number) & waiterFlags.overtakes) !== 0) this.overtaking -= 1;
    this.pending -= 1;
    this.bytes -= this.lengths[slot] as number;
    this.chunks[slot] = undefined;
    this.receivers[slot] = undefined;
    while (this.lowest < this.next && this.states[this.lowest & this.mask] === waiterStates.free) this.lowest += 1;
  }

  private canEvict(): boolean {
    return this.states[this.lowest & this.mask] === waiterStates.dispatched;
  }

  private makeRoom(): void {
    if (this.mask + 1 < this.capacity || !this.canEvict()) {
      this.resize((this.mask + 1) * 2);
      return;
    }
    const slot = this.lowest & this.mask;
    this.stragglers.set(this.lowest, {
      receiver: this.receivers[slot] as Receiver,
      token: at(this.tokens, slot),
      deadlineMs: at(this.deadlines, slot),
      bytes: at(this.lengths, slot),
    });
    this.pending += 1;
    this.bytes += at(this.lengths, slot);
    this.free(slot);
  }

  private resize(size: number): void {
    const { mask, states, flags, starts, lengths, deadlines, wantedUntil, tokens, chunks, receivers } = this;
    this.mask = size - 1;
    this.states = new Uint8Array(size);
    this.flags = new Uint8Array(size);
    this.starts = new Uint32Array(size);
    this.lengths = new Uint32Array(size);
    this.deadlines = new Float64Array(size);
    this.wantedUntil = new Float64Array(size);
    this.tokens = new Float64Array(size);
    this.chunks = Array.from({ length: size }, () => undefined);
    this.receivers = Array.from({ length: size }, () => undefined);
    for (let sequence = this.lowest; sequence < this.next; sequence++) {
      const from = sequence & mask;
      const to = sequence & this.mask;
      this.states[to] = at(states, from);
      this.flags[to] = at(flags, from);
      this.starts[to] = at(starts, from);
      this.lengths[to] = at(lengths, from);
      this.deadlines[to] = at(deadlines, from);
      this.wantedUntil[to] = at(wantedUntil, from);
      this.tokens[to] = at(tokens, from);
      this.chunks[to] = chunks[from];
      this.receivers[to] = receivers[from];
    }
  }
}
