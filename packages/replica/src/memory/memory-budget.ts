import type { Host, MemoryUse } from '@quorate/interface';
import { growthPerByte } from './growth-window.ts';
import { IdShare } from './id-share.ts';
import type { MemorySource } from './memory-source.ts';
import { addUse, lowerUse, memoryStatus, noMemory, onHeap, usedShare } from './memory-use.ts';
import type { MemoryStatus } from './memory-use.ts';
import type { StateMeter } from './state-meter.ts';

/** A state of unknown make counts double, because its snapshots are commonly built in one piece. */
const unknownWeight = 2;
/** V8 lets unreachable buffers add up to this, however little memory the process has. */
const bufferGarbageBytes = 64 * 2 ** 20;
/** The pause after a measurement, as a multiple of its duration. It is shorter when callers wait for room. */
const pauses = { withRoom: 100, full: 10 } as const;
/** Reading the statistics of the process takes at most this long. What takes longer is an examination, which has a pause of its own. */
const maxStatisticsMs = 0.05;
/** With more free heap than this, the pause between two readings of those statistics grows in proportion. */
const ampleBytes = 128 * 2 ** 20;
/**
 * Commands do not wait for a measurement of more than `fromMs` while the process shows that there is room, if a byte that it has allocated
 * since counts `weight` times. That ends after `pause` times the duration, because values that share their memory count more.
 */
const deferral = { fromMs: 5, weight: 8, pause: 2000 } as const;

/**
 * The memory of all states of a member or node. A state machine reports its own use. Those that do not are charged with what the
 * process holds, but with no more than the sizes of their snapshots can explain.
 */
export class MemoryBudget {
  readonly limit: MemoryUse;
  readonly ids: IdShare = new IdShare();
  /** What the commands in flight from here are expected to add to the states. */
  pendingGrowthBytes = 0;
  /** The heap that the leaders here hold for their patches in flight. */
  heldBytes = 0;
  /** What the upgrades that have passed their trials here will add to the states. */
  upgradeBytes = 0;
  /** The lowest limit of this process and of the peers that its replicas have met. Measurements must be exact near it. */
  lowestLimit: MemoryUse;
  /** Called whenever a state has changed, so it must be cheap. */
  onChange: () => void = () => {};
  readonly source: MemorySource;
  private readonly clock: Pick<Host, 'monotonicMs'>;
  private readonly changed = new Set<StateMeter>();
  private readonly unknown = new Set<StateMeter>();
  /** The number of states that refer to each piece of shared memory, which counts once. */
  private readonly users = new Map<object, number>();
  private reported = noMemory;
  private other = noMemory;
  private unknownBoundBytes: number;
  private unknownUse = noMemory;
  private total = noMemory;
  /** The next measurement is due when commands have used this up, or at `dueMs`. */
  private creditBytes: number;
  private dueMs: number;
  private garbageBytes: number;
  private lastDurationMs: number;
  /** Set after a slow measurement. `allocated` is the least that the process has held since. */
  private deferred: { allocated: MemoryUse; checkMs: number; readonly untilMs: number } | undefined;
  private examined = { allocated: noMemory, use: noMemory, dueMs: 0 };

  constructor(source: MemorySource, clock: MemoryBudget['clock']) {
    this.source = source;
    this.clock = clock;
    this.limit = this.lowestLimit = source.limit;
    // V8 infers the kind of a field from its initializer, and would discard optimised code at the first fraction.
    this.unknownBoundBytes = 0;
    this.creditBytes = 0;
    this.dueMs = 0;
    this.garbageBytes = 0;
    this.lastDurationMs = 0;
  }

  /** True if `use` may change without a further command. */
  get isStale(): boolean {
    return this.changed.size > 0;
  }

  /** Notes that a state may have grown by a command of this size. Infinity stands for a new or restored state. */
  noteChange(meter: StateMeter, commandBytes: number): void {
    this.changed.add(meter);
    this.creditBytes -= meter.window.growth * commandBytes;
    if (!meter.isUnknown && meter.window.needsMeasurement) this.creditBytes = 0;
    this.onChange();
    if (commandBytes === Infinity) return;
    this.source.noteApplied?.(commandBytes);
    if (this.limit.totalBytes < bufferGarbageBytes) this.limitGarbage(commandBytes);
  }

  /** Counts memory that belongs to no state machine here, in place of the amount of the last call. */
  setOther(use: MemoryUse): void {
    this.reported = addUse(addUse(this.reported, this.other, -1), use);
    this.total = addUse(this.reported, this.unknownUse);
    this.other = use;
  }

  /** Like `use`, but it may return an older figure, with which commands pass as they would with a new one. */
  useForCommands(): MemoryUse {
    const { deferred } = this;
    if (deferred === undefined || this.creditBytes <= 0) return this.use();
    const now = this.clock.monotonicMs();
    if (now < deferred.checkMs) return this.total;
    const allocated = this.source.allocated();
    deferred.allocated = lowerUse(deferred.allocated, allocated);
    deferred.checkMs = now + this.lastDurationMs;
    const highest = addUse(this.total, addUse(allocated, deferred.allocated, -1), deferral.weight);
    return now < deferred.untilMs && usedShare(highest, this.lowestLimit) < 1 ? this.total : this.use();
  }

  /** Returns the use of all states. It is the same object until the next measurement. */
  use(): MemoryUse {
    if (this.changed.size + this.unknown.size === 0) return this.total;
    const startMs = this.clock.monotonicMs();
    if (this.creditBytes > 0 && startMs < this.dueMs) return this.total;
    for (const meter of this.changed) this.update(meter, 0);
    this.changed.clear();
    const durationMs = this.clock.monotonicMs() - startMs;
    this.unknownUse = this.unknown.size === 0 ? noMemory : this.measureUnknown();
    this.total = addUse(this.reported, this.unknownUse);
    const free = 1 - usedShare(this.total, this.lowestLimit);
    this.creditBytes = Math.max(free / 2, 1 / 32) * this.lowestLimit.heapBytes;
    // One slow measurement is more likely a pause of the process than a large state.
    const ownMs = Math.min(durationMs, this.lastDurationMs);
    const processMs = this.unknown.size === 0 ? 0 : Math.min(this.clock.monotonicMs() - startMs - durationMs, maxStatisticsMs);
    this.dueMs =
      startMs +
      (ownMs + processMs * Math.max(1, (free * this.lowestLimit.heapBytes) / ampleBytes)) *
        (free > 0 ? pauses.withRoom : pauses.full);
    this.lastDurationMs = durationMs;
    const defers = durationMs > deferral.fromMs && this.unknown.size === 0 && free > 1 / 2;
    this.deferred = defers
      ? { allocated: this.source.allocated(), checkMs: startMs, untilMs: startMs + deferral.pause * ownMs }
      : undefined;
    return this.total;
  }

  /** Returns the part of the last measurement that belongs to one state. */
  useOf({ reported, boundBytes }: StateMeter): MemoryUse {
    return boundBytes === 0 ? reported : addUse(reported, this.unknownUse, boundBytes / this.unknownBoundBytes);
  }

  status(): MemoryStatus {
    return memoryStatus(this.use(), this.limit);
  }

  /** Each command leaves several copies behind, for which a small container has no room until V8 collects them by itself. */
  private limitGarbage(commandBytes: number): void {
    this.garbageBytes += growthPerByte * commandBytes;
    if (this.garbageBytes < Math.max(this.limit.totalBytes, bufferGarbageBytes / 4)) return;
    this.garbageBytes = 0;
    this.source.collectGarbage();
  }

  private update(meter: StateMeter, examineUpToBytes: number): void {
    const { reported, boundBytes, shared } = meter;
    meter.measure(examineUpToBytes);
    if (shared !== meter.shared) {
      this.countUsers(shared, -1);
      this.countUsers(meter.shared, 1);
    }
    this.reported = addUse(addUse(this.reported, reported, -1), meter.reported);
    this.unknownBoundBytes += meter.boundBytes - boundBytes;
    if (meter.isUnknown) return void this.unknown.add(meter);
    this.unknown.delete(meter);
    const { heapBytes } = this.lowestLimit;
    meter.window.measured(usedShare(meter.reported, this.lowestLimit) * heapBytes, heapBytes);
  }

  private countUsers(shared: StateMeter['shared'], change: 1 | -1): void {
    if (shared === undefined) return;
    const before = this.users.get(shared) ?? 0;
    if (before + change === 0) this.users.delete(shared);
    else this.users.set(shared, before + change);
    if (before === 0 || before + change === 0) this.reported = addUse(this.reported, onHeap(shared.bytes), change);
  }

  /** Reading snapshots and collecting garbage are slow, so both wait until the cheap figures no longer prove that there is room. */
  private measureUnknown(): MemoryUse {
    const { examined, lowestLimit, clock } = this;
    const fits = (use: MemoryUse): boolean => usedShare(addUse(this.reported, use), lowestLimit) < 1;
    const bounded = (): MemoryUse => lowerUse(this.allocated(), onHeap(this.unknownBoundBytes));
    const allocated = this.allocated();
    examined.allocated = lowerUse(examined.allocated, allocated);
    const growth = addUse(allocated, examined.allocated, -1);
    const highest = lowerUse(allocated, addUse(examined.use, growth));
    if (fits(highest)) return lowerUse(highest, onHeap(this.unknownBoundBytes));
    const startMs = clock.monotonicMs();
    if (startMs < examined.dueMs && usedShare(growth, lowestLimit) < 1 / 8) return examined.use;
    for (const meter of this.unknown) this.update(meter, 2 * lowestLimit.totalBytes);
    if (!fits(bounded())) this.source.collectGarbage();
    const dueMs = startMs + pauses.full * (clock.monotonicMs() - startMs);
    this.examined = { allocated: this.allocated(), use: bounded(), dueMs };
    return this.examined.use;
  }

  /** Returns what the process holds besides command ids and the states that report their use. */
  private allocated(): MemoryUse {
    const all = this.source.allocated();
    const known = addUse(this.reported, { heapBytes: 0, totalBytes: this.ids.allocatedBytes(this.clock.monotonicMs()) });
    return addUse(noMemory, addUse(all, lowerUse(all, known), -1), unknownWeight);
  }
}
