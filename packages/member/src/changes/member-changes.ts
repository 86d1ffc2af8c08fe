import { ConsensusError, invariant } from '@quorate/interface';
import type { Failure, Index, Stamp } from '@quorate/interface';
import type { EventListener, GapListener, ReplicaHooks, ReplicaObserver } from '@quorate/replica';
import { addSubscriber } from '@quorate/replica/internal';
import { defaultElectionTimeoutMs } from '@quorate/runtime/internal';
import { errorOf } from '../errors/failures.ts';
import { changeStream } from './change-stream.ts';
import type { EventOptions, Followed, LoggedEvent, Pull, SubscribeOptions, Subscription } from './change-stream.ts';
import { overheadBytes } from './event-formats.ts';
import type { EventFormat } from './event-formats.ts';
import { EventLog } from './event-log.ts';
import { Freshness } from './freshness.ts';
import { gapError, logOf, parsePosition, positionAt, positionIn, takenOf } from './positions.ts';
import type { Position } from './positions.ts';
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
  readonly electionTimeoutMs?: number | undefined;
  /** A linearizable read without a query. Only the observer of a member has subscribers who need it. */
  readonly probe?: (timeoutMs: number) => Promise<unknown>;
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
  /** True if events are kept, so that a subscriber can resume here. Those of a state machine need a copy, and wait for a first subscriber. */
  keepsEvents = false;
  readonly listeners: Set<EventListener> = new Set();
  readonly #parts: ChangesParts;
  #freshness: Freshness | undefined;
  #logName = { name: '', log: '' };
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

  /** The `log` of this member's positions. */
  get logName(): string {
    const name = this.#parts.hooks.logName();
    if (name !== this.#logName.name) this.#logName = { name, log: logOf(name) };
    return this.#logName.log;
  }

  get freshness(): Freshness {
    const { clock, electionTimeoutMs: intervalMs = defaultElectionTimeoutMs, probe } = this.#parts;
    invariant(probe !== undefined, 'the replica of a group has no subscribers of its own');
    return (this.#freshness ??= new Freshness({ clock, intervalMs, probe, isClosed: () => this.isStopped }));
  }

  /** Why the member has failed, if it has. */
  get failure(): Failure | undefined {
    return this.#failure;
  }

  applied(events: readonly object[] | undefined, stamp: Stamp, isReplayed: boolean): void {
    if (isReplayed) this.#replayedTo = stamp.index;
    if (events !== undefined && this.keepsEvents) this.#record(events, stamp.index);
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
  events(options: EventOptions | undefined): Subscription<LoggedEvent<object>> {
    const after = parsePosition(options?.after);
    const begin = (stop: AbortSignal): Pull<LoggedEvent<object>> => {
      const { index } = this.#parts.hooks.progress();
      if (!this.keepsEvents) this.log.clear(index);
      this.keepsEvents = true;
      this.#endReplay();
      if (after === undefined) return this.#eventsAfter(index, stop, () => this.#replayedTo);
      const pull = this.#eventsAfter(after.index, stop, () => 0, after);
      let isChecked = false;
      return async () => {
        if (isChecked) return pull();
        // The position may come from a member that is ahead of this one.
        if (!(await this.#catchUp(stop))) return undefined;
        if (after.log !== this.logName || after.index > this.#parts.hooks.progress().index) throw gapError(after.index);
        isChecked = true;
        return pull();
      };
    };
    return changeStream(options, this.freshness, begin, 'after');
  }

  /** Implements `follow`. `select` returns a copy of the value. */
  follow<Value>(select: () => Value, options: SubscribeOptions | undefined): Subscription<Followed<Value, object>> {
    return changeStream<Followed<Value, object>>(options, this.freshness, (stop) => {
      let pull: Pull<LoggedEvent<object>> | undefined;
      return async () => {
        if (pull !== undefined) return pull();
        if (!(await this.#catchUp(stop))) return undefined;
        return this.slices.run(() => {
          const problem = this.#parts.hooks.stateProblem();
          if (problem !== undefined) throw problem;
          const { index } = this.#parts.hooks.progress();
          pull = this.#eventsAfter(index, stop, () => 0);
          return { value: { value: select(), position: positionAt(this.logName, index) } };
        });
      };
    });
  }

  /** Returns the events after an index, without those up to `skipTo()`, and without those that `position` has had. */
  #eventsAfter(start: Index, stop: AbortSignal, skipTo: () => Index, position?: Position): Pull<LoggedEvent<object>> {
    let index = start;
    let events: readonly object[] = [];
    let taken = 0;
    return async () => {
      while (taken >= events.length) {
        index = Math.max(index, skipTo());
        if (index < this.log.floor) throw this.#uncopied?.index === this.log.floor ? this.#uncopied.error : gapError(index);
        const batch = this.log.after(index);
        if (batch !== undefined) [index, events, taken] = [batch.index, batch.events, takenOf(position, batch.index)];
        else if (!(await this.#wait(this.emitted, stop))) return undefined;
      }
      return this.slices.run(() => {
        const event = this.#parts.format.open(events[taken++] as object);
        return { value: { index, event, position: positionIn(this.logName, index, taken, events.length) } };
      });
    };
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
      freshness: this.freshness,
      ended: this.ended,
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
