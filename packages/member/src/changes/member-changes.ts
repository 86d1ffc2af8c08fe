import { ConsensusError } from '@quorate/interface';
import type { Failure, Index, Stamp } from '@quorate/interface';
import type { EventListener, GapListener, ReplicaHooks, ReplicaObserver } from '@quorate/replica';
import { addSubscriber } from '@quorate/replica/internal';
import { errorOf } from '../errors/failures.ts';
import { changeStream, gapError } from './change-stream.ts';
import type { LoggedEvent, StopSignalOptions } from './change-stream.ts';
import { overheadBytes } from './event-formats.ts';
import type { EventFormat } from './event-formats.ts';
import { EventLog } from './event-log.ts';
import type { TimeSlices } from './time-slices.ts';
import { Condition } from './waiting.ts';
import type { Clock } from './waiting.ts';
import type { NextState, StateSource } from './watch.ts';

/** What `MemberChanges` uses of its member. */
interface ChangesParts {
  readonly hooks: ReplicaHooks;
  readonly clock: Clock;
  readonly format: EventFormat;
  /** Runs the selectors and the loops of watchers. */
  readonly slices: TimeSlices;
  readonly onStopped: () => void;
}

/**
 * Observes one replica, and tells the consumers in its process of changes. Inside a turn it only records and wakes: selectors and
 * loops run afterwards.
 */
export class MemberChanges implements ReplicaObserver {
  readonly log: EventLog = new EventLog();
  /** Notified whenever the state may have changed, and when the member stops. */
  readonly changed: Condition = new Condition();
  /** Notified when there are new events or a gap, and when the member stops. */
  readonly emitted: Condition = new Condition();
  /** Notified only when the member stops. */
  readonly ended: Condition = new Condition();
  /** Rises whenever the state may have changed. */
  revision = 0;
  isStopped = false;
  /** True if events are kept even without a consumer, because a client may continue here after a failover. */
  keepsEvents = false;
  readonly listeners: Set<EventListener> = new Set();
  readonly #parts: ChangesParts;
  #consumers = 0;
  #hasAskedForIndex = false;
  /** The last index of replayed history, which no consumer in this process is told of. */
  #replayedTo: Index = 0;
  /** The latest event that could not be copied. */
  #uncopied: { readonly index: Index; readonly error: ConsensusError } | undefined;
  #failure: Failure | undefined;

  constructor(parts: ChangesParts) {
    this.#parts = parts;
    parts.hooks.observe(this);
  }

  get clock(): Clock {
    return this.#parts.clock;
  }

  get slices(): TimeSlices {
    return this.#parts.slices;
  }

  /** False while the member knows that its state is wrong. */
  get isReadable(): boolean {
    return this.#parts.hooks.stateProblem() === undefined;
  }

  /** Why the member has failed, if it has. */
  get failure(): Failure | undefined {
    return this.#failure;
  }

  applied(events: readonly object[] | undefined, stamp: Stamp, isReplayed: boolean): void {
    if (isReplayed) this.#replayedTo = stamp.index;
    if (events !== undefined && (this.keepsEvents || this.#consumers > 0)) this.#record(events, stamp.index);
    this.upgraded();
  }

  restored(index: Index, isReplayed: boolean): void {
    if (isReplayed) this.#replayedTo = index;
    this.log.clear(index);
    this.emitted.notify();
    this.upgraded();
  }

  upgraded(): void {
    this.revision += 1;
    this.changed.notify();
  }

  /** Ends the iterations and the leader tasks. `close` calls it too, before the shutdown begins. */
  stopped(failure: Failure | undefined): void {
    this.isStopped = true;
    this.#parts.onStopped();
    // A removal was requested, so it ends the iterations as `close` does.
    if (failure?.code !== 'E_REMOVED') this.#failure ??= failure;
    this.ended.notify();
    this.emitted.notify();
    this.changed.notify();
  }

  #record(events: readonly object[], index: Index): void {
    const size = { bytes: 4 * overheadBytes };
    try {
      const kept = events.map((event) => this.#parts.format.keep(event, size));
      this.log.add({ index, events: kept, bytes: size.bytes });
    } catch (error) {
      const text = `an event of entry ${index} cannot be copied (${String(error)}). Emit only data, without functions or cycles.`;
      this.#uncopied = { index, error: new ConsensusError('E_STATE_MACHINE', text, 'unknown') };
      this.log.clear(index);
    }
    this.emitted.notify();
  }

  #call(listener: EventListener, events: readonly object[], stamp: Stamp): void {
    try {
      listener(
        events.map((event) => this.#parts.format.open(event)),
        stamp,
      );
    } catch (error) {
      this.#parts.hooks.logError(
        `a listener of subscribe threw an exception: ${(error as Partial<Error> | undefined)?.stack ?? String(error)}`,
      );
    }
  }

  /** Implements `subscribe` for a plain state. */
  subscribe(listener: EventListener, onGap?: GapListener): () => void {
    this.#endReplay();
    return addSubscriber(this.listeners, (events, stamp) => this.#call(listener, events, stamp), onGap);
  }

  /** A read index ends the replayed history. Without one, a member whose clock is ahead would take new commands for history. */
  #endReplay(): void {
    if (!this.#hasAskedForIndex) this.#parts.hooks.confirm(() => undefined);
    this.#hasAskedForIndex = true;
  }

  /** Implements `events`. */
  events(options: StopSignalOptions | undefined): AsyncIterableIterator<LoggedEvent<object>> {
    return changeStream(options, (stop) => {
      let { index } = this.#parts.hooks.progress();
      let events: readonly object[] = [];
      let taken = 0;
      this.#consumers += 1;
      this.#endReplay();
      stop.addEventListener('abort', () => {
        if (--this.#consumers === 0 && !this.keepsEvents) this.log.clear(this.log.floor);
      });
      return async () => {
        while (taken === events.length) {
          index = Math.max(index, this.#replayedTo);
          if (index < this.log.floor) throw this.#uncopied?.index === this.log.floor ? this.#uncopied.error : gapError(index);
          const batch = this.log.after(index);
          if (batch !== undefined) [index, events, taken] = [batch.index, batch.events, 0];
          else if (!(await this.#wait(this.emitted, stop))) return undefined;
        }
        return this.slices.run(() => ({ value: { index, event: this.#parts.format.open(events[taken++] as object) } }));
      };
    });
  }

  /** Returns the source of `watch`. By default the first state of each is linearizable, so that it never shows replayed history. */
  sourceOf(localBarrier: () => Promise<unknown>): StateSource {
    const passLocally = (): Promise<boolean> =>
      localBarrier().then(
        () => true,
        (error: unknown) => {
          if (this.isStopped && this.#failure === undefined) return false;
          throw error;
        },
      );
    return {
      clock: this.clock,
      run: (work) => this.slices.run(() => (this.isStopped || !this.isReadable ? undefined : work())),
      states: (stop, level) => this.#states(stop, level === 'linearizable' ? () => this.#catchUp(stop) : passLocally),
    };
  }

  #states(stop: AbortSignal, barrier: () => Promise<boolean>): NextState {
    let seen: number | undefined;
    return async () => {
      if (seen === undefined && !(await barrier())) return undefined;
      while (seen === this.revision) if (!(await this.#wait(this.changed, stop))) return undefined;
      seen = this.revision;
      // The selector takes the state when it runs, because the defaults of new fields make it a copy in part.
      return {};
    };
  }

  async #catchUp(stop: AbortSignal): Promise<boolean> {
    const barrier = { isPassed: false };
    this.#parts.hooks.confirm(() => {
      barrier.isPassed = true;
      this.changed.notify();
    });
    while (!barrier.isPassed) if (!(await this.#wait(this.changed, stop))) return false;
    return true;
  }

  /** Waits for a notification. Returns false if none will come, and throws if that is because the member has failed. */
  async #wait(condition: Condition, stop: AbortSignal): Promise<boolean> {
    if (this.#failure !== undefined) throw errorOf(this.#failure);
    if (this.isStopped || stop.aborted) return false;
    await condition.wait(stop);
    return true;
  }
}
