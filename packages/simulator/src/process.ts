import { at as elementAt, invariant } from '@quorate/interface';
import type { Crc32, Host } from '@quorate/interface';
import type { ProcessHandle } from './disk/medium-core.ts';
import { drawKinds } from './random-source.ts';
import type { RandomSource } from './random-source.ts';
import type { MemberClock } from './member-clock.ts';
import type { Scheduled, Scheduler } from './scheduler.ts';

/** How the event loops of the simulated processes batch their inputs, and how much time a turn takes. */
export interface EventLoopModel {
  /** The maximum number of inputs that are handled in one turn. */
  readonly inputsPerTurn: number;
  /** The shortest time between two turns, in milliseconds. */
  readonly turnMs: number;
  /**
   * The time that passes each time a process reads its clock during a turn, in milliseconds. 0 models an infinitely fast machine.
   */
  readonly lookMs: number;
}

/** The setup of a process. */
export interface ProcessSetup {
  readonly scheduler: Scheduler;
  readonly chance: RandomSource;
  /** The number of the process within the simulation. It selects the stream behind `Host.random`. */
  readonly ordinal: number;
  readonly clock: MemberClock;
  readonly shape: EventLoopModel;
  readonly crc32: Crc32;
  /** Called when the process throws: it ends like a Node process with an uncaught exception. */
  readonly crashed: (error: unknown) => void;
}

interface Timer {
  readonly deadlineMs: number;
  run: (() => void) | undefined;
}

/**
 * A simulated process: an event loop in virtual time. While it is busy, paused or stalled, its inputs queue up and its timers
 * fire late.
 */
export class SimProcess implements ProcessHandle {
  readonly host: Host;
  alive = true;
  /** The virtual time at which the latest `block` ends. */
  blockedUntilMs = 0;
  /** The most inputs that have waited at once. */
  mostQueued = 0;
  /** Called after a turn that leaves nothing to do until the next input or timer. */
  onRest: (() => void) | undefined;
  private readonly setup: ProcessSetup;
  private readonly clock: MemberClock;
  private inputs: (() => void)[] = [];
  /** Collects new inputs while those of a turn run; the two lists are exchanged in each turn. */
  private spare: (() => void)[] = [];
  private ends: (() => void)[] = [];
  private readonly timers: Timer[] = [];
  private timerEvent: Scheduled | undefined;
  private timerAtMs = Number.POSITIVE_INFINITY;
  private turnEvent: Scheduled | undefined;
  /** No turn begins before this virtual time. */
  private heldUntilMs = 0;
  private inTurn = false;
  /** The time that this turn has used so far. */
  private usedMs = 0;
  private lastLocalMs = Number.NEGATIVE_INFINITY;

  constructor(setup: ProcessSetup) {
    this.setup = setup;
    this.clock = setup.clock;
    this.host = {
      monotonicMs: () => this.readClock(),
      wallMs: () => this.clock.wallMs(setup.scheduler.nowMs),
      random: setup.chance.stream(drawKinds.host, setup.ordinal),
      endOfTurn: (run) => this.endOfTurn(run),
      at: (deadlineMs, run) => this.at(deadlineMs, run),
      crc32: setup.crc32,
    };
  }

  /**
   * Queues an external input, such as a frame or a disk completion. It runs at once if the process is idle, and otherwise in a
   * later turn.
   */
  input(run: () => void): void {
    if (!this.alive) return;
    this.mostQueued = Math.max(this.mostQueued, this.inputs.push(run));
    // The scheduler runs one process at a time, so an idle process can begin its turn at once.
    if (!this.inTurn && this.turnEvent === undefined && this.heldUntilMs <= this.setup.scheduler.nowMs) this.turn();
    else this.wantTurn();
  }

  /** Runs a completion: at once if this process is running, otherwise as an input. */
  complete(run: () => void): void {
    if (this.inTurn) run();
    else this.input(run);
  }

  /** Adds to the duration of the running turn. */
  spend(ms: number): void {
    if (this.inTurn) this.usedMs += ms;
  }

  /** Like `spend`, but also for code that runs between two turns, as the continuation of a promise does. */
  block(ms: number): void {
    if (ms === 0) return;
    this.spend(ms);
    this.lastLocalMs = this.readClock() + (this.inTurn ? 0 : ms);
    this.blockedUntilMs = this.clock.worldMs(this.lastLocalMs);
    this.hold(this.blockedUntilMs);
  }

  /** Pauses the process until the virtual time `untilMs`, as SIGSTOP or a blocked event loop would. */
  hold(untilMs: number): void {
    if (untilMs > this.heldUntilMs) this.heldUntilMs = untilMs;
    if (this.turnEvent === undefined) return;
    this.turnEvent.cancel();
    this.turnEvent = undefined;
    this.wantTurn();
  }

  /** True while the process is paused for longer than the time between two turns. */
  get isPaused(): boolean {
    return this.heldUntilMs > this.setup.scheduler.nowMs + this.setup.shape.turnMs + this.usedMs + 1;
  }

  /** Resumes a paused process. */
  release(): void {
    this.heldUntilMs = 0;
    this.turnEvent?.cancel();
    this.turnEvent = undefined;
    if (this.inputs.length > 0 || this.ends.length > 0) this.wantTurn();
  }

  /** Reschedules the timers. Call it after the clock has jumped or changed its rate. */
  clockChanged(): void {
    this.timerEvent?.cancel();
    this.timerAtMs = Number.POSITIVE_INFINITY;
    this.armTimers();
  }

  /** Kills the process at once. None of its queued inputs, timers or completions will run. */
  kill(): void {
    this.alive = false;
    this.inputs = [];
    this.ends = [];
    this.timers.length = 0;
    this.timerEvent?.cancel();
    this.turnEvent?.cancel();
  }

  private readClock(): number {
    const local = this.clock.monotonicMs(this.setup.scheduler.nowMs) + this.usedMs;
    if (this.inTurn) this.usedMs += this.setup.shape.lookMs;
    if (local > this.lastLocalMs) this.lastLocalMs = local;
    return this.lastLocalMs;
  }

  private endOfTurn(run: () => void): void {
    if (!this.alive) return;
    this.ends.push(run);
    this.wantTurn();
  }

  private at(deadlineMs: number, run: () => void): { cancel(): void } {
    const timer: Timer = { deadlineMs, run };
    if (!this.alive || deadlineMs === Number.POSITIVE_INFINITY) return { cancel: () => undefined };
    const { timers } = this;
    let position = timers.length;
    timers.push(timer);
    while (position > 0 && elementAt(timers, position - 1).deadlineMs > deadlineMs) {
      timers[position] = elementAt(timers, position - 1);
      position -= 1;
    }
    timers[position] = timer;
    if (position === 0) this.armTimers();
    return { cancel: () => (timer.run = undefined) };
  }

  private armTimers(): void {
    const { timers } = this;
    while (timers[0] !== undefined && timers[0].run === undefined) timers.shift();
    const first = timers[0];
    if (first === undefined || !this.alive) return;
    const atMs = this.clock.worldMs(first.deadlineMs);
    if (atMs >= this.timerAtMs) return;
    this.timerEvent?.cancel();
    this.timerAtMs = atMs;
    this.timerEvent = this.setup.scheduler.at(atMs, () => {
      this.timerAtMs = Number.POSITIVE_INFINITY;
      this.input(() => this.fireTimers());
    });
  }

  private fireTimers(): void {
    const { timers } = this;
    // Rounding can leave the virtual time just short of the deadline. The process's clock then advances to the deadline, because
    // a timer must never fire early.
    const nowMs = this.clock.monotonicMs(this.setup.scheduler.nowMs);
    for (let first = timers[0]; first !== undefined && first.deadlineMs <= nowMs + roundingMs; first = timers[0]) {
      timers.shift();
      if (first.deadlineMs > this.lastLocalMs) this.lastLocalMs = first.deadlineMs;
      first.run?.();
      if (!this.alive) return;
    }
    this.armTimers();
  }

  private wantTurn(): void {
    if (this.turnEvent !== undefined || this.inTurn || !this.alive) return;
    const { scheduler } = this.setup;
    this.turnEvent = scheduler.at(Math.max(this.heldUntilMs, scheduler.nowMs), () => {
      this.turnEvent = undefined;
      this.turn();
    });
  }

  private turn(): void {
    invariant(!this.inTurn && this.alive, 'turns must not nest, and only a live process can run one');
    const { scheduler, shape, crashed } = this.setup;
    this.inTurn = true;
    this.usedMs = 0;
    try {
      this.runInputs(shape.inputsPerTurn);
      this.runEnds();
    } catch (error) {
      this.inTurn = false;
      crashed(error);
      return;
    }
    this.inTurn = false;
    const busyUntilMs = scheduler.nowMs + Math.max(shape.turnMs, this.usedMs);
    if (busyUntilMs > this.heldUntilMs) this.heldUntilMs = busyUntilMs;
    this.usedMs = 0;
    if (this.inputs.length > 0 || this.ends.length > 0) this.wantTurn();
    else if (this.alive) this.onRest?.();
  }

  private runInputs(maxInputs: number): void {
    const { inputs } = this;
    if (inputs.length <= maxInputs) {
      this.inputs = this.spare;
      for (const run of inputs) if (this.alive) run();
      inputs.length = 0;
      this.spare = inputs;
      return;
    }
    this.inputs = inputs.slice(maxInputs);
    for (let position = 0; position < maxInputs && this.alive; position++) elementAt(inputs, position)();
  }

  private runEnds(): void {
    if (this.ends.length === 0) return;
    const { ends } = this;
    this.ends = [];
    for (const run of ends) if (this.alive) run();
  }
}

const roundingMs = 1e-6;
