/** The behaviour of the network and of the processes, from which `tradeOff` generates a trace. */
export interface Scenario {
  readonly name: string;
  /** The shortest delay of a heartbeat. */
  readonly delayMs: number;
  /** The mean of an additional random delay, which is exponentially distributed. */
  readonly jitterMs: number;
  /** The fraction of heartbeats that is lost, from 0 to 1. */
  readonly loss: number;
  /** Periods in which all heartbeats are lost. */
  readonly lossBursts: Pauses | undefined;
  /** Pauses of the sender. After a pause it sends one heartbeat at once, and then continues its schedule. */
  readonly senderPauses: Pauses | undefined;
  /** Pauses of the watching process, which handles the waiting heartbeats after the pause. */
  readonly ownPauses: Pauses | undefined;
  /** True if the watching process reports its own pauses to its detector. */
  readonly ownPausesTold: boolean;
}

/** Pauses at random times. */
export interface Pauses {
  /** The mean time from the end of one pause to the beginning of the next; exponentially distributed. */
  readonly everyMs: number;
  /** The range of a pause's duration, which is uniformly distributed. */
  readonly leastMs: number;
  readonly mostMs: number;
}

const lan: Scenario = {
  name: 'steady LAN',
  delayMs: 0.5,
  jitterMs: 0.5,
  loss: 0,
  lossBursts: undefined,
  senderPauses: undefined,
  ownPauses: undefined,
  ownPausesTold: true,
};
const pauses: Pauses = { everyMs: 60_000, leastMs: 1000, mostMs: 3000 };

/** The scenarios in which detectors are compared. In each of them, every peer crashes at the end. */
export const standardScenarios: readonly Scenario[] = Object.freeze([
  lan,
  { ...lan, name: 'jitter 20 ms', delayMs: 5, jitterMs: 20 },
  { ...lan, name: 'loss 1 %', loss: 0.01 },
  { ...lan, name: 'loss 5 %', loss: 0.05 },
  { ...lan, name: 'loss bursts', lossBursts: { everyMs: 30_000, leastMs: 200, mostMs: 600 } },
  { ...lan, name: 'sender pauses', senderPauses: pauses },
  { ...lan, name: 'own pauses', ownPauses: pauses },
  { ...lan, name: 'own pauses, untold', ownPauses: pauses, ownPausesTold: false },
]);
