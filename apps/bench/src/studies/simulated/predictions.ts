import type { LeaderLoss } from './failover-delay.ts';
import type { Compared, MeasuredVariant } from './simulated-result.ts';
import type { Variant } from './variants.ts';
import { defaultTimes } from './variant-parts.ts';

type Range = Pick<Compared, 'least' | 'most'>;

/**
 * Predicts the messages per command: a request and a response for each follower, plus a commit notice unless that is piggybacked.
 */
export function messagesOf({ option }: Variant, voters: number, together: number): Range {
  return exactly(((option === 'piggyback' ? 2 : 3) * (voters - 1)) / together);
}

/** The predicted message delays of a commit: one round trip to the followers. */
export const commitDelays: Range = exactly(2);

/** The predicted steps of a failover, in message delays since the suspicion. */
export interface FailoverPrediction {
  readonly elected: Range;
  readonly ready: Range;
  readonly settled: Range;
  readonly firstCommit: Range;
  readonly firstCommand: Range;
}

/**
 * Predicts the steps of a failover. Raft needs a round trip of pre-votes, one of votes (thesis §9.6), and a no-op in its own term
 * (§5.4.2). Multi-Paxos needs prepare and promise, and nothing more if no slot is open. ZAB needs one or two rounds of
 * notifications (fast leader election), then CEPOCH, NEWEPOCH, ACK-E, NEWLEADER and ACK-LD (Zab, DSN 2011, §IV).
 */
export function failoverOf({ protocol, option }: Variant): FailoverPrediction {
  if (protocol === 'multi-paxos') return allExactly(2, 2, 2, 4);
  if (protocol === 'raft') return option === 'no pre-vote' ? allExactly(2, 2, 4, 4) : allExactly(4, 4, 6, 6);
  const votes = (more: number): Range => ({ least: 1 + more, most: 2 + more });
  return { elected: votes(0), ready: votes(5), settled: votes(5), firstCommit: votes(7), firstCommand: votes(7) };
}

/** Predicts the milliseconds from a leader's failure until the next leader suspects it. */
export function detectionOf({ protocol, option }: MeasuredVariant, loss: LeaderLoss): Range {
  const { electionTimeoutMs, heartbeatMs, delayMs } = defaultTimes;
  const least = electionTimeoutMs - heartbeatMs;
  // Without pre-votes Raft cannot ask whether others have lost the leader too, and waits for its timers.
  if (option === 'no pre-vote') return { least, most: 2 * electionTimeoutMs + delayMs };
  // ZAB reacts to the closed connection at once. The others add a round trip to reconnect, and Multi-Paxos also hears from a
  // quorum.
  if (loss === 'killed') return exactly({ zab: 1, raft: 3, 'multi-paxos': 4 }[protocol] * delayMs);
  return { least, most: protocol === 'zab' ? electionTimeoutMs + delayMs : 1.25 * electionTimeoutMs + 2 * delayMs };
}

/**
 * Predicts the milliseconds until followers learn of a commit: half a round trip, or with piggybacking until the next heartbeat.
 */
export function stalenessOf({ option }: Variant): { readonly mean: Range; readonly most: Range } {
  const { heartbeatMs, delayMs } = defaultTimes;
  if (option !== 'piggyback') return { mean: exactly(delayMs), most: exactly(delayMs) };
  return {
    mean: { least: heartbeatMs * 0.4, most: heartbeatMs * 0.6 + delayMs },
    most: { least: heartbeatMs * 0.8, most: heartbeatMs + 2 * delayMs },
  };
}

function allExactly(elected: number, ready: number, settled: number, firstCommit: number): FailoverPrediction {
  return {
    elected: exactly(elected),
    ready: exactly(ready),
    settled: exactly(settled),
    firstCommit: exactly(firstCommit),
    firstCommand: exactly(firstCommit),
  };
}

function exactly(value: number): Range {
  return { least: value, most: value };
}

/** Combines a measured figure with its predicted range. */
export function compared(measured: number, { least, most }: Range): Compared {
  return { measured, least, most };
}

/** True if the measured figure is within the predicted range, allowing for rounding. */
export function isAsPredicted({ measured, least, most }: Compared): boolean {
  return measured >= least - tolerance && measured <= most + tolerance;
}

const tolerance = 1e-6;
