import type { LinkId, MemberId } from '@quorate/interface';
import type { MembershipParts } from '../membership/membership-parts.ts';
import { saturatedAt } from '../peers/pacing.ts';
import type { Known } from './outlook.ts';
import { probeRound } from './probe-round.ts';
import { lowerMedian, Mean } from './statistics.ts';
import type { decodeVitals } from './vitals.ts';

/** A peer that has not answered for this long is silent rather than slow, and what it said last is void. */
const silentMs = 3000;
/** A longer round trip becomes the usual one in about a day of periods, because a route may have changed for good. */
const driftPerPeriod = 1 / 86_400;

/** A peer's latest answer. */
interface Heard extends Known {
  readonly offsetMs: number | undefined;
  readonly atMs: number;
}

interface Peer {
  /** The unanswered probe. There is at most one, so probes cannot pile up. */
  asked: { readonly link: LinkId; readonly atMs: number } | undefined;
  heard: Heard | undefined;
  readonly roundTripMs: Mean;
  usualMs: number;
}

/** The round trip to a majority of the voters in one period. */
export interface RoundTrip {
  readonly ms: number;
  /** True if it is well above what the same links took in the past, although none of them is saturated. */
  readonly isUnusual: boolean;
}

/** Measures the round trips to the peers and the offsets of their wall clocks, and keeps the vitals with which they answer. */
export class Probes<M> {
  private readonly parts: MembershipParts<M>;
  private readonly peers = new Map<MemberId, Peer>();

  constructor(parts: MembershipParts<M>) {
    this.parts = parts;
  }

  send(ids: readonly MemberId[], now: number): void {
    const { links } = this.parts;
    for (const id of ids) {
      const link = links.linkOf(id);
      if (link === undefined) continue;
      const peer = this.peers.get(id) ?? { asked: undefined, heard: undefined, roundTripMs: new Mean(), usualMs: Infinity };
      this.peers.set(id, peer);
      // A transport of datagrams may lose a probe.
      if (peer.asked?.link === link && now < peer.asked.atMs + silentMs) continue;
      peer.asked = { link, atMs: now };
      links.sendRuntime(link, 'control', { kind: 'progress-asked', round: probeRound }, []);
    }
  }

  receive(id: MemberId, vitals: ReturnType<typeof decodeVitals>): void {
    const { member } = this.parts;
    const peer = this.peers.get(id);
    if (peer?.asked === undefined) return;
    const now = member.now();
    const ms = now - peer.asked.atMs;
    peer.asked = undefined;
    peer.roundTripMs.add(ms);
    // The peer read its clock at some moment of the round trip, so this is the smallest offset that is possible.
    const aheadMs = vitals && vitals.wallMs - member.options.host.wallMs();
    const offsetMs = aheadMs === undefined ? undefined : Math.max(aheadMs, Math.min(0, aheadMs + ms));
    peer.heard = { vitals, offsetMs, distanceMs: Math.min(ms, peer.usualMs), atMs: now };
  }

  /** Returns the round trip of the period that has ended, or undefined if no voter has answered. */
  endPeriod(now: number): RoundTrip | undefined {
    const { member, roster, links } = this.parts;
    const [times, usual]: [number[], number[]] = [[], []];
    let isSaturated = false;
    for (const [id, peer] of this.peers) {
      if (roster.info(id) === undefined) this.peers.delete(id);
      const link = links.linkOf(id);
      const waitMs = peer.asked === undefined || peer.asked.link !== link ? 0 : now - peer.asked.atMs;
      if (waitMs > 0 && now - (peer.heard?.atMs ?? Number.NEGATIVE_INFINITY) < silentMs) peer.roundTripMs.add(waitMs);
      const ms = peer.roundTripMs.take();
      if (ms === undefined) continue;
      // The wait for an unanswered probe is only a lower bound.
      if (waitMs === 0) peer.usualMs = ms < peer.usualMs ? ms : peer.usualMs + (ms - peer.usualMs) * driftPerPeriod;
      if (link === undefined || !roster.config.voters.includes(id)) continue;
      isSaturated ||= saturatedAt(member.options.transport, link) !== undefined;
      times.push(ms);
      // A peer with a blocked event loop answers late on the best link.
      usual.push(peer.usualMs + 2 * (peer.heard?.vitals?.delays['event-loop'] ?? 0));
    }
    const ms = lowerMedian(times);
    return ms === undefined ? undefined : { ms, isUnusual: !isSaturated && ms > 10 + 1.5 * (lowerMedian(usual) ?? ms) };
  }

  /** The peers that have answered lately. Those of older releases have no vitals. */
  heard(now: number): ReadonlyMap<MemberId, Heard> {
    const { links } = this.parts;
    const all = [...this.peers].flatMap(([id, { heard }]) => (heard === undefined ? [] : [[id, heard] as const]));
    return new Map(all.filter(([id, { atMs }]) => now - atMs < silentMs && links.linkOf(id) !== undefined));
  }
}
