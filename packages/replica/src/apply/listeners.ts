import type { ConsensusError, Index, Stamp } from '@quorate/interface';
import { checkCallback } from '@quorate/runtime/internal';
import type { ReplicaContext } from '../replica-context.ts';
import type { EventListener, GapListener } from '../replica.ts';

/** A listener with its handler of gaps. */
export type Subscriber = EventListener & { readonly onGap?: GapListener | undefined };

/** Adds a listener to a set, and returns a function that removes it. Adding the same function twice creates two subscriptions. */
export function addSubscriber(to: Set<Subscriber>, listener: EventListener, onGap: GapListener | undefined): () => void {
  if (onGap !== undefined) checkCallback(onGap, 'onGap');
  const own: EventListener = (events, stamp) => listener(events, stamp);
  to.add(Object.assign(own, { onGap }));
  return () => void to.delete(own);
}

const noEvents: readonly object[] = [];

/** Tells the subscribers of a command. If they take longer than a time slice, the rest are told in later turns, before the next command. */
export class Listeners<M> {
  /** Those of `Replica.subscribe`, which are told only of commands with events. */
  readonly ofEvents: Set<Subscriber> = new Set();
  /** True if commands were applied to a wrong state, and the subscribers have not been told of that gap. */
  hasWithheld = false;
  private readonly member: ReplicaContext<M>;
  /** The listeners of the current command. Those before `next` have been told. */
  private due: readonly EventListener[] = [];
  private next = 0;
  private events = noEvents;
  private stamp: Stamp | undefined;
  /** True once `ofEvents` has been told of replayed history, of which a snapshot may then skip the rest. */
  private hasToldHistory = false;
  /** The gap of a subscriber that has no `onGap`. */
  private unhandled: ConsensusError | undefined;

  constructor(member: ReplicaContext<M>) {
    this.member = member;
  }

  /** Tells the observer of a command. Returns true if anyone listens to it, so that `proceed` must be called. */
  begin(events: readonly object[] | undefined, stamp: Stamp, isReplayed: boolean): boolean {
    const { observer, standing } = this.member;
    if (standing.problem !== undefined) {
      // The events come from a wrong state. Subscribers hear of the gap once they can read the state again.
      observer?.restored(stamp.index, isReplayed);
      this.hasWithheld ||= !isReplayed;
      return false;
    }
    observer?.applied(events, stamp, isReplayed);
    const ofCommands = isReplayed ? undefined : observer?.listeners;
    const ofEvents = events === undefined ? undefined : this.ofEvents;
    if ((ofCommands?.size ?? 0) + (ofEvents?.size ?? 0) === 0) return false;
    this.due = [...(ofCommands ?? []), ...(ofEvents ?? [])];
    this.hasToldHistory ||= isReplayed;
    this.next = 0;
    this.events = events ?? noEvents;
    this.stamp = stamp;
    return true;
  }

  /** Tells at least one listener. Returns true once all have been told. */
  proceed(untilMs: number): boolean {
    const { member, due } = this;
    for (;;) {
      const listener = due[this.next++] as EventListener;
      try {
        if (this.ofEvents.has(listener) || member.observer?.listeners?.has(listener) === true)
          listener(this.events, this.stamp as Stamp);
      } catch (error) {
        member.callbackThrew(error);
      }
      if (this.next === due.length) break;
      if (member.now() >= untilMs) return false;
    }
    this.drop();
    return true;
  }

  /** Tells the subscribers that the state at `index` has replaced theirs. `isReplayed` is true if it has only commands from before the start. */
  skipped(index: Index, isReplayed: boolean): void {
    const { member } = this;
    const missing = [
      ...(isReplayed ? [] : (member.observer?.listeners ?? [])),
      ...(isReplayed && !this.hasToldHistory ? [] : this.ofEvents),
    ];
    this.drop();
    this.hasWithheld = false;
    const text = `subscribe cannot report the changes up to entry ${index}, because this member's state was wrong, or was replaced by a snapshot or an imposed state. Pass a function as the second argument of subscribe, and read the state again in it.`;
    for (const { onGap } of missing) {
      const error = member.error('E_COMPACTED', text, 'not-applied');
      try {
        if (onGap === undefined) this.unhandled = error;
        else onGap(error);
      } catch (thrown) {
        member.callbackThrew(thrown);
      }
    }
  }

  /** Throws a gap that has no handler as an uncaught exception. That may end the process, so the new state must be durable by now. */
  throwUnhandled(): void {
    const error = this.unhandled;
    this.unhandled = undefined;
    if (error === undefined) return;
    this.member.options.host.endOfTurn(() => {
      throw error;
    });
  }

  private drop(): void {
    this.events = noEvents;
  }
}
