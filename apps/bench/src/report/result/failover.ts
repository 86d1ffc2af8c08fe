import type { Estimate, SystemUnderTest, VerdictReason } from './cell.ts';

/** Failovers of one system as its clients saw them: its leader was killed with SIGKILL several times. */
export interface FailoverCell {
  readonly id: string;
  readonly system: SystemUnderTest;
  /** Present if the leader was paused with SIGSTOP instead. */
  readonly isPaused?: true;
  readonly electionTimeoutMs: number;
  readonly heartbeatMs: number;
  /** The rate of the open-loop load. */
  readonly ratePerSecond: number;
  readonly trials: readonly FailoverTrial[];
  /** This and the following estimates cover the trials that have the figure. Each is undefined if no trial has it. */
  readonly gapMs: Estimate | undefined;
  readonly detectionMs: Estimate | undefined;
  readonly electionMs: Estimate | undefined;
  readonly readyMs: Estimate | undefined;
  readonly firstCommitMs: Estimate | undefined;
  /** The reasons against comparing these figures. Empty if there are none. */
  readonly remarks: readonly VerdictReason[];
}

/** One failover, in four consecutive phases. A phase is undefined if the new leader does not report it. */
export interface FailoverTrial {
  readonly killed: string;
  readonly leader: string;
  /** The longest time without a successful operation around the kill, minus the p99.9 of such intervals before it. */
  readonly gapMs: number;
  /** The time from the kill until the next leader suspected the old one. */
  readonly detectionMs: number | undefined;
  /** The time from the suspicion until the new leader was elected. */
  readonly electionMs: number | undefined;
  /** The time from the election until the new leader accepted proposals. */
  readonly readyMs: number | undefined;
  /** The time from accepting proposals until a client's operation succeeded. */
  readonly firstCommitMs: number | undefined;
  /** The time from the kill until the first success of an operation sent after it. */
  readonly totalMs: number;
  readonly failed: number;
  readonly unknown: number;
  readonly disturbed: boolean;
}
