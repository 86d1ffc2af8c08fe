import type { MemberId } from '@quorate/interface';
import type { Leadership } from '../leadership/leadership.ts';
import { memberName } from '../membership/member-name.ts';
import type { MembershipParts } from '../membership/membership-parts.ts';
import type { Known } from './outlook.ts';
import { type LoopPeriod, OwnDelays } from './own-delays.ts';
import { Probes } from './probes.ts';
import { Sampler } from './sampler.ts';
import { SlowLeader } from './slow-leader.ts';
import { SlownessLog, type SlownessStatus } from './slowness-log.ts';
import { lowerMedian } from './statistics.ts';
import { causes, type Vitals } from './vitals.ts';

/** A verdict outlasts its cause by this time, so that leadership does not follow a fault that comes and goes. */
const holdMs = 10_000;
/** After an unusual round trip, the voters are probed at every sample for this long, because a link may be late only part of the time. */
const closeWatchMs = 8000;
/** Shorter round trips are not announced, so that the vitals of a large cluster in one site stay small. */
const minDistanceMs = 2;
/** A wall clock is reported from this offset on, until it is back within half of it. */
const maxOffsetMs = 1000;

/**
 * A leader under a CPU limit, on a bad disk or behind a late link slows down every write, and no protocol replaces it, because it still
 * sends heartbeats. This folder finds such a member, and moves leadership if that makes writes faster. Safety never depends on it.
 *
 * Time is divided into periods of a second. In each, `Sampler` measures the lag of the event loop and has a few writes timed, and `Probes`
 * measures the round trips. Peers answer a probe with their own figures, the `Vitals`. `OwnDelays` takes out what the load explains, and
 * this class compares the rest with the peers. Each member judges only itself and announces its verdict, so all report the same, and a
 * member of an older release is never taken for slow.
 *
 * A verdict alone moves nothing. `SlowLeader` first asks `Patience` whether earlier handovers have shown that the slowness comes with the
 * role, and then `Outlook` under which voter writes would be fastest. It hands over only if that beats staying. When the member has
 * recovered, it asks the same question once more, and takes the leadership back if writes would now be faster here.
 *
 * On a node only the directory's replica has this class, so that idle groups stay asleep. The other replicas report to its `Meter`, through
 * which the node also asks for the successors of its groups. The placer carries those moves out.
 *
 * The transfer itself, and the history of earlier ones, are in `leadership`. A disk that hangs or falls far behind is the subject of
 * `disk-health`, which hands over without any of these questions. So do requested transfers, shutdowns and cut links.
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

  constructor(parts: MembershipParts<M>, leadership: Leadership<M>) {
    const { member, roster } = parts;
    this.parts = parts;
    this.probes = new Probes(parts);
    this.leader = new SlowLeader(parts, leadership, this.own);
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
    if (found !== undefined) this.slowUntilMs = now + holdMs;
    const verdict = found ?? (now < this.slowUntilMs ? meter.vitals?.verdict : undefined);
    const heard = this.probes.heard(now);
    const distances = [...heard].flatMap(([id, { distanceMs }]) =>
      distanceMs < minDistanceMs ? [] : [[id, distanceMs] as const],
    );
    const distancesMs = distances.length > 0 ? new Map(distances) : undefined;
    const vitals = {
      delays: this.own.announced(),
      verdict,
      handovers: 0,
      linkedVoters,
      clockOffsetMs: this.clockOffsetMs(now),
      distancesMs,
    };
    this.leader.proceed(found?.cause, new Map<MemberId, Known>(heard).set(member.options.self, { distanceMs: 0, vitals }), now);
    meter.vitals = verdict === undefined ? vitals : { ...vitals, handovers: this.leader.patience[verdict.cause].announced };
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
