import { noEpoch, sameEpoch } from '@quorate/interface';
import type { Config, CoreLimits, Effects, EntryBatch, Epoch, LinkId, MemberId } from '@quorate/interface';
import { expectPresent, expectThat } from '../../expectation.ts';
import { seededRandom } from '../../seeded-random.ts';
import { CoreMember, type Applied } from './core-member.ts';
import type { CoreSubject } from '../core-subject.ts';
import { GroupRecord } from './group-record.ts';
import { textOf } from './model-disk.ts';
import type { ProtocolRules } from './protocol-rules.ts';

/** A message in flight: sent, but not yet delivered. */
export interface Flight<M> {
  readonly from: MemberId;
  readonly to: MemberId;
  readonly link: LinkId;
  readonly lane: string;
  readonly message: M;
  readonly entries: readonly EntryBatch[];
}

/** The members of a group and the conditions in which they start. */
export interface GroupSetup<M> {
  /** The number of voters. Their ids are 1, 2, … */
  readonly voters: number;
  /** The number of learners, with the ids that follow. Default 0. */
  readonly learners?: number;
  /** The number of additional members that start outside the configuration, for tests of membership changes. Default 0. */
  readonly strangers?: number;
  /** The seed of all random choices. Default 1. */
  readonly seed?: number;
  /** Overrides for individual limits of the cores. By default they are too high for a small test to reach. */
  readonly limits?: Partial<CoreLimits>;
  /** If true, all inputs and effects of the members are recorded and checked, which is slower. Default true. */
  readonly audit?: boolean;
  /**
   * If true, messages are delivered even after their link has closed or their sender has crashed. No real transport does this.
   * Default false.
   */
  readonly lateMessages?: boolean;
  /** Protocol-specific rules, checked in addition to those that every core must obey. */
  readonly rules?: readonly ProtocolRules<M>[];
}

/** Core limits that are high enough for small tests never to reach them. */
export const generousLimits: CoreLimits = {
  uncommittedBytes: 1 << 20,
  windowBytes: 1 << 20,
  windowMessages: 64,
  memoryBytes: 1 << 20,
  messageBytes: 1 << 16,
  tailBytes: 1 << 16,
};

/**
 * A test cluster of cores in virtual time, whose disks, links and messages the test controls. It is deterministic: all random
 * numbers come from the seed. Every turn checks the rules of the core suite, and throws a `ConformanceFailure` if one is broken.
 *
 * @example
 * ```ts
 * const group = new Group({ kind, settleMs: 500 }, { voters: 3 });
 * group.commit(5);
 * group.crash(group.elect().id);
 * group.elect(); // Waits for the next leader.
 * group.calm(); // Restarts the crashed member and checks that all members agree.
 * ```
 */
export class Group<M> {
  now = 0;
  readonly subject: Pick<CoreSubject<M>, 'kind' | 'settleMs'>;
  readonly record: GroupRecord = new GroupRecord();
  readonly random: () => number;
  readonly members: readonly CoreMember<M>[];
  flights: Flight<M>[] = [];
  private readonly lateMessages: boolean;
  private readonly links: Map<string, { readonly a: LinkId; readonly b: LinkId }> = new Map();
  private readonly cuts: Set<string> = new Set();
  private lastLink = 0;
  private lastText = 0;

  constructor(subject: Pick<CoreSubject<M>, 'kind' | 'settleMs'>, setup: GroupSetup<M>) {
    const { voters, learners = 0, strangers = 0, seed = 1, audit = true, rules: protocol = [] } = setup;
    this.subject = subject;
    this.lateMessages = setup.lateMessages ?? false;
    this.random = seededRandom(seed);
    const ids = Array.from({ length: voters + learners + strangers }, (_, position) => position + 1);
    const genesis = configOf(ids.slice(0, voters), ids.slice(voters, voters + learners));
    const limits = { ...generousLimits, ...setup.limits };
    const now = (): number => this.now;
    const carry = (from: MemberId, link: LinkId, send: Effects<M>['sends'][number]): void => this.carry(from, link, send);
    const closeLink = (id: MemberId, link: LinkId): void => this.closeLink(id, link);
    const stateOf = (peer: MemberId, snapshot: string): Applied | undefined => this.stateOf(peer, snapshot);
    const { record } = this;
    const shared = { kind: subject.kind, genesis, limits, seed, audit, record, protocol, now, carry, closeLink, stateOf };
    this.members = ids.map((id) => new CoreMember<M>({ ...shared, id }));
    for (const member of this.members) member.start();
    this.connectAll();
  }

  member(id: MemberId): CoreMember<M> {
    return expectPresent(this.members[id - 1], `there is a member ${id}`);
  }

  get up(): readonly CoreMember<M>[] {
    return this.members.filter(({ isUp }) => isUp);
  }

  /** All running members except the given ones. */
  others(...ids: readonly MemberId[]): readonly CoreMember<M>[] {
    return this.up.filter(({ id }) => !ids.includes(id));
  }

  // ── links ──────────────────────────────────────────────────────────────────────────────────────────────

  connectAll(): void {
    for (const one of this.members) for (const other of this.members) if (one.id < other.id) this.connect(one, other);
  }

  private connect(one: CoreMember<M>, other: CoreMember<M>): void {
    const key = pairOf(one.id, other.id);
    if (this.links.has(key) || this.cuts.has(key) || !one.isUp || !other.isUp) return;
    const link = { a: ++this.lastLink, b: ++this.lastLink };
    this.links.set(key, link);
    one.linkUp(other.id, link.a);
    other.linkUp(one.id, link.b);
  }

  disconnect(one: MemberId, other: MemberId): void {
    const [low, high] = one < other ? [one, other] : [other, one];
    const link = this.links.get(pairOf(low, high));
    if (link === undefined) return;
    this.links.delete(pairOf(low, high));
    if (!this.lateMessages) this.take((flight) => flight.link === link.a || flight.link === link.b);
    this.member(low).input({ type: 'linkDown', peer: high, link: link.a });
    this.member(high).input({ type: 'linkDown', peer: low, link: link.b });
  }

  /** Closes the link between two members, and prevents a new one until `mend` or `heal` is called. */
  cut(one: MemberId, other: MemberId): void {
    this.cuts.add(pairOf(one, other));
    this.disconnect(one, other);
  }

  isolate(id: MemberId): void {
    for (const { id: other } of this.members) if (other !== id) this.cut(id, other);
  }

  /** Undoes one `cut`: reconnects the two members. */
  mend(one: MemberId, other: MemberId): void {
    this.cuts.delete(pairOf(one, other));
    this.connectAll();
  }

  heal(): void {
    this.cuts.clear();
    this.connectAll();
  }

  /** Returns the id by which member `self` knows its link to `peer`, or undefined if they are not connected. */
  linkOf(self: MemberId, peer: MemberId): LinkId | undefined {
    const link = this.links.get(pairOf(self, peer));
    return self < peer ? link?.a : link?.b;
  }

  private closeLink(id: MemberId, link: LinkId): void {
    for (const { id: other } of this.members) if (other !== id && this.linkOf(id, other) === link) this.disconnect(id, other);
  }

  private carry(from: MemberId, link: LinkId, { lane, message, entries }: Effects<M>['sends'][number]): void {
    const to = this.members.find(({ id }) => id !== from && this.linkOf(from, id) === link);
    // Messages on a link that ended are dropped.
    if (to !== undefined) this.flights.push({ from, to: to.id, link, lane, message, entries });
  }

  /** Removes the matching in-flight messages and returns them. */
  take(which: (flight: Flight<M>) => boolean): readonly Flight<M>[] {
    const taken = this.flights.filter(which);
    this.flights = this.flights.filter((flight) => !which(flight));
    return taken;
  }

  deliver({ from, to, link, message, entries }: Flight<M>): void {
    const there = this.linkOf(to, from);
    if (there !== undefined && (this.lateMessages || this.linkOf(from, to) === link))
      this.member(to).input({ type: 'message', from, link: there, message, entries });
  }

  // ── crashes and restarts ───────────────────────────────────────────────────────────────────────────────

  crash(id: MemberId, kept = 0): void {
    this.member(id).crash(kept);
    this.dropLinksOf(id);
  }

  restart(id: MemberId): void {
    if (this.member(id).isUp) return;
    this.dropLinksOf(id);
    this.member(id).start();
    this.connectAll();
  }

  private dropLinksOf(id: MemberId): void {
    for (const { id: other } of this.members) if (other !== id) this.disconnect(id, other);
  }

  // ── time ───────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Delivers the in-flight messages that `allow` accepts, and those that they cause, without advancing time. If `allow` accepts
   * none, the members only process their queued inputs.
   */
  settle(allow: (flight: Flight<M>) => boolean = () => true): void {
    // Reconnect only once: otherwise two members could close and reopen their link forever while no time passes.
    this.connectAll();
    for (let round = 0; ; round++) {
      expectThat(round < 2_000, 'the members stop exchanging messages within 2,000 rounds if no time passes');
      for (const member of this.members) {
        member.turn();
        if (!member.isUp) this.dropLinksOf(member.id);
      }
      const ready = this.take(allow);
      for (const flight of ready) this.deliver(flight);
      for (const member of this.up) {
        if (!member.serves) continue;
        member.answerFetches();
        member.finishPulls();
      }
      if (ready.length === 0 && !this.members.some(({ hasWork }) => hasWork)) return;
    }
  }

  private stateOf(peer: MemberId, snapshot: string): Applied | undefined {
    const member = this.member(peer);
    return member.isUp ? member.snapshots.get(snapshot)?.state : undefined;
  }

  /** Advances virtual time by `ms`, waking each member at its deadline and delivering the messages that `allow` accepts. */
  advance(ms: number, allow: (flight: Flight<M>) => boolean = () => true): void {
    const end = this.now + ms;
    this.settle(allow);
    for (;;) {
      const next = Math.min(...this.up.map(({ deadline }) => deadline));
      if (!(next <= end)) break;
      this.now = Math.max(this.now, next);
      this.wakeDue();
      this.settle(allow);
      this.expectWokenUp(allow);
    }
    this.now = end;
  }

  wakeDue(): void {
    for (const member of this.up) if (member.deadline <= this.now) member.wake();
  }

  /**
   * Wakes all members whose deadline has passed. A core may ask to be woken again at once, but only a limited number of times.
   */
  private expectWokenUp(allow: (flight: Flight<M>) => boolean): void {
    for (let again = 0; this.up.some(({ deadline }) => deadline <= this.now); again++) {
      expectThat(again < 200, 'a core that is woken moves nextDeadline into the future within 200 wakes');
      this.wakeDue();
      this.settle(allow);
    }
  }

  /**
   * Advances virtual time until the condition holds. Throws a `ConformanceFailure` that mentions `what` if it does not hold
   * within `ms`.
   */
  until(condition: () => boolean, what: string, ms: number = 20 * this.subject.settleMs): void {
    const step = this.subject.settleMs / 20;
    this.settle();
    for (let passed = 0; passed < ms && !condition(); passed += step) this.advance(step);
    expectThat(condition(), `within the time limit, ${what} (${this.describe()})`);
  }

  // ── elections and proposals ────────────────────────────────────────────────────────────────────────────

  get leader(): CoreMember<M> | undefined {
    const settled = this.up.filter(({ status }) => status.role.settled);
    return settled.toSorted((a, b) => b.status.role.epoch.round - a.status.role.epoch.round)[0];
  }

  /** Waits until one member leads and all members (or all in `among`) follow it. */
  elect(among: readonly CoreMember<M>[] = this.up): CoreMember<M> {
    const led = (): boolean => {
      const { leader } = this;
      return leader !== undefined && among.includes(leader) && among.every((member) => member.status.role.leader === leader.id);
    };
    this.until(led, 'a leader is settled and all members follow it');
    return expectPresent(this.leader, 'there is a leader');
  }

  /**
   * Makes a member the leader without advancing time, if the protocol allows that. All members first suspect the old leader, so
   * that they are willing to vote.
   */
  makeLeader(id: MemberId): void {
    for (const member of this.up) {
      const { leader } = member.status.role;
      if (leader !== undefined) member.input({ type: 'suspect', peer: leader });
    }
    this.settle(() => false);
    this.member(id).input({ type: 'campaign' });
    this.settle();
    expectThat(this.member(id).role === 'leader', `member ${id} wins the election that it started`);
  }

  /** Proposes `count` commands as one batch at a member. Returns their texts and the proposal id of the first. */
  propose(member: CoreMember<M>, count = 1, bytes = 10): { readonly first: number; readonly texts: readonly string[] } {
    const texts = Array.from({ length: count }, () => `c${++this.lastText} `.padEnd(bytes, '.'));
    return { first: member.propose(...texts), texts };
  }

  /** Proposes commands at the leader and waits until every running member has applied them. */
  commit(count = 1, bytes = 10): void {
    const leader = this.leader ?? this.elect();
    const before = leader.status.last;
    this.propose(leader, count, bytes);
    this.until(
      () => this.up.every(({ appliedIndex }) => appliedIndex >= before + count),
      'every running member applies the proposed commands',
    );
  }

  /**
   * Waits until the group commits a command. One is proposed to each new leader, because a leader that steps down may lose its
   * proposal.
   */
  private decideOnce(): void {
    const { acknowledged } = this.record;
    let asked: Epoch = noEpoch;
    this.until(() => {
      const { leader } = this;
      if (leader !== undefined && !sameEpoch(leader.status.role.epoch, asked)) {
        asked = leader.status.role.epoch;
        this.propose(leader);
      }
      return this.record.acknowledged > acknowledged;
    }, 'the group commits a new command');
  }

  /**
   * Ends all faults: restarts and reconnects all members. Then checks that the group commits again, answers all reads and agrees
   * on one history.
   */
  calm(): void {
    this.heal();
    for (const member of this.members) {
      member.syncs = true;
      member.serves = true;
      member.plannedCrash = undefined;
      this.restart(member.id);
      member.sync();
    }
    this.elect();
    this.decideOnce();
    const { acknowledged } = this.record;
    this.until(
      () => this.members.every(({ appliedIndex }) => appliedIndex >= acknowledged),
      'every member applies all committed entries',
    );
    this.until(() => this.members.every(({ rules }) => rules.openReads === 0), 'every read is answered');
    this.verify();
  }

  /** Runs the final checks: no core has modified an effect after emitting it, and all logs and state machines agree. */
  verify(): void {
    for (const { rules } of this.members) rules.verifyGiven();
    this.verifyLogs();
  }

  /**
   * Checks that entries with the same index and epoch are equal in all logs, and that the state machines have applied only
   * committed entries.
   */
  private verifyLogs(): void {
    const entries = new Map<string, string>();
    for (const { id, disk, applied } of this.members) {
      for (const [index, entry] of disk.latest.entries) {
        const position = `${index} in epoch ${entry.epoch.round} ${entry.epoch.owner}`;
        const text = textOf(entry, index);
        expectThat(
          (entries.get(position) ?? text) === text,
          () => `entries with the same index and epoch are equal in all logs (member ${id} at ${position}: ${text})`,
        );
        entries.set(position, text);
      }
      for (const [index, text] of applied)
        expectThat(
          this.record.decided.get(index) === text,
          () => `all state machines have applied the same entries (member ${id} at ${index}: ${text})`,
        );
    }
  }

  private describe(): string {
    return this.members
      .map(
        ({ id, isUp, status, appliedIndex }) =>
          `${id}: ${isUp ? status.role.role : 'down'} ${status.commit}/${status.last} applied ${appliedIndex}`,
      )
      .join(', ');
  }
}

/** Creates a configuration with these members. */
export function configOf(voters: readonly MemberId[], learners: readonly MemberId[] = [], id = 0): Config {
  const members = [...voters, ...learners].map((member) => ({ id: member, name: `n${member}`, peerUrls: [], diskId: '' }));
  return { id, voters, learners, members };
}

function pairOf(one: MemberId, other: MemberId): string {
  return one < other ? `${one} ${other}` : `${other} ${one}`;
}
