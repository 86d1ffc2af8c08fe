import type { MemberId } from '@quorate/interface';
import { memberName } from '../membership/member-name.ts';
import type { MembershipParts } from '../membership/membership-parts.ts';
import { type LoopPeriod, OwnDelays } from './own-delays.ts';
import { Probes } from './probes.ts';
import { Sampler } from './sampler.ts';
import type { SlowLeader } from './slow-leader.ts';
import { SlownessLog, type SlownessStatus } from './slowness-log.ts';
import { lowerMedian } from './statistics.ts';
import { type Cause, causes, type Vitals } from './vitals.ts';

/** A verdict outlasts its cause by this time, so that leadership does not follow a fault that comes and goes. */
const holdMs = 10_000;
/** After an unusual round trip, the voters are probed at every sample for this long, because a link may be late only part of the time. */
const closeWatchMs = 8000;
/** A wall clock is reported from this offset on, until it is back within half of it. */
const maxOffsetMs = 1000;

/**
 * Finds out whether this member is much slower than its peers, and which of them say so of themselves. Each member judges only itself, so
 * all report the same, and a member of an older release is never taken for slow. On a node, only the directory's replica has one.
 */
export class Slowness<M> {
  readonly probes: Probes<M>;
  private readonly parts: MembershipParts<M>;
  private readonly leader: SlowLeader<M>;
  private readonly sampler: Sampler<M>;
  private readonly log: SlownessLog<M>;
  private readonly own = new OwnDelays();
  private slowUntilMs = 0;
  private watchUntilMs = 0;

  constructor(parts: MembershipParts<M>, leader: SlowLeader<M>) {
    const { member, roster } = parts;
    this.parts = parts;
    this.leader = leader;
    this.probes = new Probes(parts);
    this.log = new SlownessLog(member);
    this.sampler = new Sampler(member, {
      sampled: () => {
        if (member.now() < this.watchUntilMs) member.post(() => this.probes.send(roster.config.voters, member.now()));
      },
      periodEnded: (loop) => member.post(() => this.endPeriod(loop)),
    });
  }

  /** The first probe goes out at once, because a link can only be compared with a past that was measured. */
  linkUp(peer: MemberId): void {
    this.sampler.start();
    this.probes.send([peer], this.parts.member.now());
  }

  stop(): void {
    this.sampler.stop();
  }

  status(): SlownessStatus {
    const all = [...this.allVitals(this.parts.member.now())].map(([id, vitals]) => ({ name: this.nameOf(id), ...vitals }));
    const slowMembers = all.flatMap(({ name, verdict }) => (verdict === undefined ? [] : { name, ...verdict }));
    const skewedClocks = all.flatMap(({ name, clockOffsetMs: offsetMs }) => (offsetMs === 0 ? [] : { name, offsetMs }));
    return { ...(slowMembers.length > 0 && { slowMembers }), ...(skewedClocks.length > 0 && { skewedClocks }) };
  }

  private endPeriod(loop: LoopPeriod): void {
    const { member, roster, links } = this.parts;
    const { meter } = member;
    if (member.state !== 'running') return;
    const now = member.now();
    const roundTrip = this.probes.endPeriod(now);
    if (roundTrip?.isUnusual === true) this.watchUntilMs = now + closeWatchMs;
    this.own.add(now, { writeMs: meter.writeMs.take(), roundTrip, ...loop });
    const peers = this.allVitals(now);
    peers.delete(member.options.self);
    const linkedVoters = roster.config.voters.filter((id) => id === member.options.self || links.linkOf(id) !== undefined).length;
    const found = this.judge(peers);
    if (found !== undefined) {
      this.slowUntilMs = now + holdMs;
      this.react(found.cause, peers, linkedVoters, now);
    }
    const verdict = found ?? (now < this.slowUntilMs ? meter.vitals?.verdict : undefined);
    if (verdict === undefined) this.leader.recovered();
    const handovers = this.leader.limit.announced(found !== undefined, now);
    meter.vitals = { delays: this.own.announced(), verdict, handovers, linkedVoters, clockOffsetMs: this.clockOffsetMs(now) };
    const own = this.nameOf(member.options.self);
    this.log.update(this.status(), own, [own, ...[...peers.keys()].map(this.nameOf)]);
    meter.onPeriod?.();
    this.probes.send(links.peers(), now);
    if (roster.config.members.length === 1 && verdict === undefined) this.sampler.stop();
  }

  private judge(peers: ReadonlyMap<MemberId, Vitals>): Vitals['verdict'] {
    const { voters } = this.parts.roster.config;
    for (const cause of causes) {
      // A learner may be far away on purpose.
      const others = [...peers].flatMap(([id, { delays }]) => (cause !== 'link' || voters.includes(id) ? delays[cause] : []));
      const othersMs = lowerMedian(others.filter((ms) => !Number.isNaN(ms)));
      if (othersMs !== undefined && this.own.exceeds(cause, othersMs))
        return { cause, delayMs: this.own.announced()[cause], othersMs };
    }
    return undefined;
  }

  private react(cause: Cause, peers: ReadonlyMap<MemberId, Vitals>, linkedVoters: number, now: number): void {
    const heard = this.probes.heard(now);
    const isQuicker = (id: MemberId): boolean => {
      const vitals = peers.get(id);
      if (vitals === undefined) return heard.has(id);
      // A leader that reaches fewer members would leave some without service.
      return this.own.exceeds(cause, vitals.delays[cause]) && vitals.linkedVoters >= linkedVoters;
    };
    const handovers = Math.max(0, ...[...peers.values()].map((vitals) => vitals.handovers));
    this.leader.proceed({ cause, isQuicker, handovers }, now);
  }

  private clockOffsetMs(now: number): number {
    const offsets = [...this.probes.heard(now).values()].flatMap(({ offsetMs }) => offsetMs ?? []);
    const offsetMs = Math.round(-(lowerMedian(offsets, Math.abs) ?? 0));
    const wasSkewed = (this.parts.member.meter.vitals?.clockOffsetMs ?? 0) !== 0;
    return Math.abs(offsetMs) > (wasSkewed ? maxOffsetMs / 2 : maxOffsetMs) ? offsetMs : 0;
  }

  private allVitals(now: number): Map<MemberId, Vitals> {
    const { meter, options } = this.parts.member;
    const all = new Map<MemberId, Vitals>(meter.vitals && [[options.self, meter.vitals]]);
    for (const [id, { vitals }] of this.probes.heard(now)) if (vitals !== undefined) all.set(id, vitals);
    return all;
  }

  private readonly nameOf = (id: MemberId): string => memberName(this.parts.roster.config, id);
}
