import type { MemberId } from '@quorate/interface';
import type { CoreMember } from '../group/core-member.ts';
import type { Flight, Group } from '../group/group.ts';
import type { Echoes } from './echoes.ts';

/** The faults that last for one scene. */
export interface Conditions {
  /** The members on one side of the partition. Messages that cross it wait for a later scene, unless their link is cut. */
  readonly inside: readonly MemberId[];
  /** The messages from the first of these members to the second wait too. */
  readonly oneWay: readonly MemberId[];
  /** These members take no turn. */
  readonly paused: readonly MemberId[];
  /** The disks and snapshot transfers of these members complete something only once in an election timeout. */
  readonly slow: readonly MemberId[];
  /** The share of messages that are lost, and of those that arrive again in a later scene. Only for cores that tolerate it. */
  readonly lossRate: number;
}

/** Moves a group by the smallest steps, so that a fault can follow any single one. */
export class Stepper<M> {
  private readonly group: Group<M>;
  private readonly timeoutMs: number;
  private readonly echoes: Echoes<M> | undefined;
  private conditions: Conditions = { inside: [], oneWay: [], paused: [], slow: [], lossRate: 0 };
  private repeated: Flight<M>[] = [];
  private slowUntil = 0;

  constructor(group: Group<M>, timeoutMs: number, echoes?: Echoes<M>) {
    this.group = group;
    this.timeoutMs = timeoutMs;
    this.echoes = echoes;
  }

  begin(conditions: Conditions): void {
    this.conditions = conditions;
    this.slowUntil = this.group.now + this.timeoutMs;
    this.group.flights.push(...this.repeated.splice(0));
  }

  /** Takes one step. Messages come before syncs, so that a message which should have waited for a write overtakes it. */
  step(): void {
    const running = this.group.up.filter(({ id }) => !this.conditions.paused.includes(id));
    const busy = running.find(({ hasWork }) => hasWork);
    if (busy !== undefined) this.turn(busy);
    else if (!this.deliver() && !this.complete(running)) this.passTime(running);
  }

  private turn(member: CoreMember<M>): void {
    if (this.echoes === undefined) member.turn();
    // An echo was sent long ago, so today's partition does not hold it back.
    else for (const flight of this.echoes.turn(member)) this.group.deliver(flight);
  }

  private deliver(): boolean {
    const { group } = this;
    const { inside, oneWay, paused, lossRate } = this.conditions;
    const movable = group.flights.filter(
      ({ from, to }) =>
        inside.includes(from) === inside.includes(to) && !paused.includes(to) && !(from === oneWay[0] && to === oneWay[1]),
    );
    const drawn = this.draw(movable);
    if (drawn === undefined) return false;
    const isOrdered = lossRate === 0;
    const flight = (isOrdered && movable.find(({ link, lane }) => link === drawn.link && lane === drawn.lane)) || drawn;
    group.flights.splice(group.flights.indexOf(flight), 1);
    if (group.random() < lossRate) this.repeated.push(flight);
    if (group.random() >= lossRate) group.deliver(flight);
    this.echoes?.noteDelivery(flight);
    return true;
  }

  private complete(running: readonly CoreMember<M>[]): boolean {
    const { group } = this;
    const isSlow = ({ id }: CoreMember<M>): boolean => this.conditions.slow.includes(id);
    const waiting = running.filter(({ disk, fetches, pulls }) => disk.unsynced + fetches.length + pulls.length > 0);
    const member = this.draw(waiting.filter((one) => !isSlow(one) || group.now >= this.slowUntil));
    if (member === undefined) return false;
    if (isSlow(member)) this.slowUntil = group.now + this.timeoutMs;
    if (member.fetches.length > 0) member.answerFetches();
    else if (member.disk.unsynced > 0) member.sync(1);
    else member.finishPulls(group.random() < 0.8);
    return true;
  }

  private passTime(running: readonly CoreMember<M>[]): void {
    const { group } = this;
    const next = Math.min(group.now + this.timeoutMs, ...running.map(({ deadline }) => deadline));
    if (next > group.now) {
      group.now = next;
      group.connectAll();
    }
    for (const member of running) if (member.deadline <= group.now) member.wake();
  }

  private draw<T>(items: readonly T[]): T | undefined {
    return items[Math.floor(this.group.random() * items.length)];
  }
}
