import type { RoundTrip } from './probes.ts';
import { Delays } from './statistics.ts';
import type { Cause, Vitals } from './vitals.ts';

/** A member is slower than a peer if its delay exceeds this margin plus a multiple of the peer's. Event loops vary most, and links least. */
const marginMs = 10;
const factors: Readonly<Record<Cause, number>> = { 'event-loop': 3, disk: 2, link: 1.5 };
/** An event loop with at most this lag keeps up with its load. */
const quickLagMs = 4;
/** Any member keeps up with this many calls per second. */
const minCapacity = 100;
/** The known capacity halves in about ten minutes of periods, because the kind of load may have changed. */
const capacityDecay = 0.999;
/** While users' code takes more than this share of the time, it runs in long rounds. Timers hardly notice them, but I/O waits for one. */
const busyShare = 0.7;
const roundMs = 50;

export interface LoopPeriod {
  readonly lagMs: number;
  /** The part of the lag that users' code has not caused. */
  readonly ownLagMs: number;
  readonly callsPerSecond: number;
  /** The share of the period in which users' code ran for clients. */
  readonly clientsShare: number;
}

/** The means of one period. */
export interface Period extends LoopPeriod {
  readonly writeMs: number | undefined;
  readonly roundTrip: RoundTrip | undefined;
}

/** The delays of this member, and the part of them that another member in its place would not have. */
export class OwnDelays {
  private readonly delays: Readonly<Record<Cause, Delays>> = {
    'event-loop': new Delays(),
    disk: new Delays(),
    link: new Delays(),
  };
  /** The rate of calls up to which load does not explain a lag: about what this member has served without one, or a third of its peak. */
  private capacity = minCapacity;

  add(now: number, { lagMs, ownLagMs, writeMs, roundTrip, callsPerSecond, clientsShare }: Period): void {
    const shown = lagMs <= quickLagMs ? 1.25 * callsPerSecond : callsPerSecond / 3;
    this.capacity = Math.max(minCapacity, this.capacity * capacityDecay, shown);
    this.delays['event-loop'].add(now, lagMs, callsPerSecond > this.capacity ? 0 : ownLagMs);
    // A write and a round trip each wait for the event loop more than once.
    const inLoopMs = 3 * lagMs + (clientsShare > busyShare ? roundMs : 0);
    this.delays.disk.add(now, writeMs, (writeMs ?? 0) - inLoopMs);
    this.delays.link.add(now, roundTrip?.ms, roundTrip?.isUnusual === true ? roundTrip.ms - inLoopMs : 0);
  }

  /** True if this member is much slower than a peer with that delay. False for NaN. */
  exceeds(cause: Cause, peerMs: number): boolean {
    return this.delays[cause].lasting > marginMs + factors[cause] * peerMs;
  }

  /** The delays that peers compare themselves with. */
  announced(): Vitals['delays'] {
    const { delays } = this;
    return { 'event-loop': delays['event-loop'].high, disk: delays.disk.high, link: delays.link.high };
  }
}
