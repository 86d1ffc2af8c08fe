import type { Stamp } from '@quorate/interface';
import type { Member } from '../member.ts';
import type { EventListener } from '../replica.ts';

const noEvents: readonly object[] = [];

/** Tells the subscribers of a command. If they take longer than a time slice, the rest are told in later turns, before the next command. */
export class Listeners<M> {
  /** Those of `Replica.subscribe`, which are told only of commands with events. */
  readonly ofEvents: Set<EventListener> = new Set();
  private readonly member: Member<M>;
  /** The listeners of the current command. Those before `next` have been told. */
  private due: readonly EventListener[] = [];
  private next = 0;
  private events = noEvents;
  private stamp: Stamp | undefined;

  constructor(member: Member<M>) {
    this.member = member;
  }

  /** Returns true if anyone listens to this command, so that `proceed` must be called. */
  begin(events: readonly object[] | undefined, stamp: Stamp, isReplayed: boolean): boolean {
    const ofCommands = isReplayed ? undefined : this.member.observer?.listeners;
    const ofEvents = events === undefined ? undefined : this.ofEvents;
    if ((ofCommands?.size ?? 0) + (ofEvents?.size ?? 0) === 0) return false;
    this.due = [...(ofCommands ?? []), ...(ofEvents ?? [])];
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

  drop(): void {
    this.events = noEvents;
  }
}
