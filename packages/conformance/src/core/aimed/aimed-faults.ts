// Random faults rarely hit the few steps in which a mistake matters, such as those between a vote and its sync. So these runs aim them.
//
// A run is a short series of scenes. In each, a bare quorum goes on while the other members are cut off, unheard or paused. The scene ends
// at one of the protocol's moments (moments.ts), and the next one tends to shut out the member that had that moment, or to cut its power.
// Consecutive quorums thus overlap in as little as possible, and that little has just been written. Old leaders keep getting commands, and
// every member gets a read whenever a stale answer would show. stepper.ts moves messages, disks and time. Nothing here knows a protocol:
// the verdict comes from the rules of `Group`, and from the recovery at the end (recovery.ts).
import { at } from '@quorate/interface';
import type { CoreLimits } from '@quorate/interface';
import { seededRandom } from '../../seeded-random.ts';
import { learnersFor, type CoreSubject } from '../core-subject.ts';
import { chaosGroup } from '../group/chaos.ts';
import type { CoreMember } from '../group/core-member.ts';
import { configOf, Group } from '../group/group.ts';
import { Echoes } from './echoes.ts';
import { allMoments, electionMoments } from './moments.ts';
import { expectOneConfig, expectService } from './recovery.ts';
import { Stepper } from './stepper.ts';

/** The core under test, and the longest time that its election takes. */
export type AimedSubject<M> = Pick<CoreSubject<M>, 'kind' | 'settleMs'>;

/** Runs a group through the scenes that a seed draws, and lets it recover. Throws a `ConformanceFailure` if a rule is broken. */
export function runAimedFaults<M>(subject: AimedSubject<M>, seed: number): void {
  const run = new AimedRun(subject, seed);
  for (let scenes = 3 + (seed % 8); scenes > 0; scenes--) run.playScene();
  run.recover();
}

/** With one entry in a message, a fault can separate any two entries. Without a tail, a member that lags needs a snapshot. */
const limits: readonly Partial<CoreLimits>[] = [
  { tailBytes: 0, memoryBytes: 100 },
  { tailBytes: 0, memoryBytes: 100, messageBytes: 10, windowMessages: 2 },
  chaosGroup(0).limits ?? {},
];

/** Ends a scene whose moment does not come, although the members stay busy. */
const maxSteps = 1_000;

class AimedRun<M> {
  private readonly random: () => number;
  private readonly group: Group<M>;
  private readonly stepper: Stepper<M>;
  private readonly timeoutMs: number;
  private readonly quorum: number;
  /** Each run leaves out some kinds of faults, because one kind often repairs or hides what another has prepared. */
  private readonly uses: Readonly<
    Record<'changes' | 'snapshots' | 'loss' | 'slowDisks' | 'crashes' | 'hints' | 'duels', boolean>
  >;
  private changesLeft: number;
  /** The member whose moment has ended the last scene. */
  private actor: CoreMember<M> | undefined;

  constructor(subject: AimedSubject<M>, seed: number) {
    const { kind, settleMs } = subject;
    this.random = seededRandom(seed);
    this.uses = {
      changes: this.chance(0.3) && kind.abilities.reconfigure,
      snapshots: this.chance(0.5),
      loss: this.chance(0.4) && !kind.needs.fifoLinks,
      slowDisks: this.chance(0.4),
      crashes: this.chance(0.7),
      hints: this.chance(0.7),
      duels: this.chance(0.2),
    };
    this.changesLeft = this.uses.changes ? this.pick([1, 1, 2, 10]) : 0;
    const voters = this.uses.changes ? 3 : this.pick([3, 3, 3, 3, 3, 4, 5, 5]);
    const learners = learnersFor(subject, this.uses.changes ? 2 : 0);
    this.group = new Group(subject, { voters, learners, seed, limits: this.pick(limits), audit: false });
    this.quorum = kind.votersNeeded?.(voters) ?? Math.floor(voters / 2) + 1;
    this.timeoutMs = kind.electionTimeoutMs ?? settleMs / 5;
    // Echoes matter most where members campaign often.
    const echoes = (this.uses.loss || this.uses.duels) && !kind.needs.fifoLinks ? new Echoes<M>() : undefined;
    this.stepper = new Stepper(this.group, this.timeoutMs, echoes);
    if (!this.uses.duels && this.chance(0.8)) this.group.elect();
    for (const member of this.group.members) member.syncs = false;
  }

  playScene(): void {
    const inside = this.drawInside();
    this.injectFaults(inside);
    for (const member of this.group.members) this.makeRequests(member);
    if (this.uses.duels ? this.chance(0.8) : this.uses.hints && this.chance(0.7)) this.startElection(inside);
    this.readEverywhere();
    this.runToMoment(inside);
  }

  /** Lets a bare quorum take over, and then the whole group. */
  recover(): void {
    const { group } = this;
    if (!this.uses.changes && group.subject.kind.abilities.failover !== false) {
      expectService(group, this.shuffled().slice(0, this.quorum));
    }
    group.calm();
    if (!this.uses.changes) return;
    expectOneConfig(group);
    // A restart shows which configuration the snapshots and logs hold.
    for (const { id } of group.members) group.crash(id);
    group.calm();
    expectOneConfig(group);
  }

  private drawInside(): readonly CoreMember<M>[] {
    const { actor } = this;
    const members = this.shuffled();
    if (this.chance(this.uses.duels && actor === undefined ? 0.9 : 0.15)) return members;
    const others = members.filter((member) => member !== actor);
    const size = this.uses.changes ? this.pick([2, 3, 3, 4]) : this.quorum - (this.chance(0.1) ? 1 : 0);
    return (others.length >= size && this.chance(0.6) ? others : members).slice(0, size);
  }

  private injectFaults(inside: readonly CoreMember<M>[]): void {
    const { group, uses } = this;
    const outside = group.members.filter((member) => !inside.includes(member));
    const ids = (members: readonly CoreMember<M>[], share: number): number[] =>
      members.filter(() => this.chance(share)).map(({ id }) => id);
    const cutOff = ids(outside, 0.5);
    group.heal();
    for (const id of cutOff) for (const member of inside) group.cut(id, member.id);
    for (const member of group.members) {
      if (!uses.crashes || !this.chance(member.disk.unsynced > 0 || member === this.actor ? 0.45 : 0.2)) continue;
      group.crash(member.id, this.chance(0.7) ? 0 : Math.floor(this.random() * (member.disk.unsynced + 1)));
      group.restart(member.id);
    }
    this.stepper.begin({
      inside: inside.map(({ id }) => id),
      oneWay: this.chance(0.2) ? ids(inside, 1) : [],
      paused: ids(outside, 0.5),
      slow: uses.slowDisks ? ids(group.members, 0.25) : [],
      lossRate: uses.loss ? this.pick([0, 0.05, 0.2]) : 0,
    });
  }

  private makeRequests(member: CoreMember<M>): void {
    const { group, uses } = this;
    const { role, config } = member.status;
    if (role.settled && this.changesLeft > 0 && this.chance(0.5)) {
      this.changesLeft--;
      const ids = this.shuffled().map(({ id }) => id);
      member.input({ type: 'reconfigure', change: configOf(ids.slice(0, 3), ids.slice(3)), expectedId: config.id });
      member.turn();
    }
    if (role.ready)
      for (let batches = this.pick([0, 1, 1, 2]); batches > 0; batches--) group.propose(member, this.pick([1, 1, 3]));
    if (role.ready && uses.hints && this.chance(0.1)) member.input({ type: 'transfer', to: this.pick(group.members).id });
    if (uses.snapshots && this.chance(0.3)) member.takeSnapshot();
  }

  /** Saves the wait for a timeout, which would let the old leader notice its loss. A second candidate may compete. */
  private startElection(inside: readonly CoreMember<M>[]): void {
    if (inside.some(({ role }) => role === 'leader') && this.chance(0.7)) return;
    for (const member of inside) {
      const { leader } = member.status.role;
      if (leader !== undefined && leader !== member.id) member.input({ type: 'suspect', peer: leader });
    }
    this.pick(inside).input({ type: 'campaign' });
    for (const member of this.group.members) if (this.chance(this.uses.duels ? 0.6 : 0.15)) member.input({ type: 'campaign' });
  }

  private readEverywhere(): void {
    const { quorumReads } = this.group.subject.kind.abilities;
    for (const member of this.group.members)
      if (this.chance(member.role === 'leader' ? 0.8 : 0.3)) member.read(quorumReads && this.chance(0.3) ? 'quorum' : 'leader');
  }

  private runToMoment(inside: readonly CoreMember<M>[]): void {
    const { group } = this;
    const moment = this.pick(this.uses.duels ? electionMoments : allMoments);
    const seen = inside.map(moment);
    const wasReady = inside.map(({ status }) => status.role.ready);
    const end = group.now + this.pick([1, 4, 4]) * this.timeoutMs;
    let left = this.pick([1, 1, 1, 2, 2, 3, 5]);
    this.actor = undefined;
    let requests = 3;
    for (let steps = 0; left > 0 && group.now < end && steps < maxSteps; steps++) {
      const { acknowledged } = group.record;
      this.stepper.step();
      if (group.record.acknowledged > acknowledged) this.readEverywhere();
      for (const [i, member] of inside.entries()) {
        const { ready } = member.status.role;
        if (ready && wasReady[i] === false) this.readEverywhere();
        if (ready && (wasReady[i] === false || (this.chance(0.01) && requests-- > 0))) this.makeRequests(member);
        wasReady[i] = ready;
        const value = moment(member);
        if (value === undefined || value === seen[i]) continue;
        seen[i] = value;
        this.actor = member;
        left--;
      }
    }
    for (let steps = this.pick([0, 0, 0, 1, 2, 4, 8]); steps > 0; steps--) this.stepper.step();
  }

  private shuffled(): CoreMember<M>[] {
    const left = [...this.group.members];
    return this.group.members.flatMap(() => left.splice(Math.floor(this.random() * left.length), 1));
  }

  private chance(probability: number): boolean {
    return this.random() < probability;
  }

  private pick<T>(items: readonly T[]): T {
    return at(items, Math.floor(this.random() * items.length));
  }
}
