import { createRandomSource } from '@quorate/simulator';
import { putOf, rounded, runExperiment } from '../virtual/experiment.ts';
import { defaultTimes, setupOf } from './variant-parts.ts';
import type { Variant } from './variants.ts';

/** How a leader fails. `killed`: its process exits and its connections close. `power lost`: it falls silent. */
export type LeaderLoss = 'killed' | 'power lost';

/** The timing of one failover. Fields without a unit count message delays since the next leader suspected the old one. */
export interface FailoverDelay {
  /** Milliseconds from the loss until the next leader suspected it. */
  readonly detectMs: number;
  readonly elected: number;
  readonly ready: number;
  readonly settled: number;
  /** When the new leader committed its first own entry: the no-op of its term, or the command. */
  readonly firstCommit: number;
  /** When the new leader applied a command that was submitted at `ready`. */
  readonly firstCommand: number;
}

/** The default time for which ZAB waits for better votes. */
export const finalizeWaitMs = 200;

/** Fails a settled leader, and counts the steps until its successor serves. */
export function measureFailover(variant: Variant, voters: number, seed = 1, loss: LeaderLoss = 'killed'): FailoverDelay {
  const { electionTimeoutMs, heartbeatMs, delayMs } = defaultTimes;
  return runExperiment(setupOf(variant, voters, seed), (experiment) => {
    // The failure happens at a random point between two heartbeats.
    const old = experiment.settle(electionTimeoutMs + createRandomSource(seed).draw(0, 1) * heartbeatMs);
    const lostMs = experiment.nowMs;
    experiment.fail(old, loss === 'power lost');
    const { leader, role, suspectedMs } = experiment.successor();
    const delays = (): number => rounded((experiment.nowMs - suspectedMs) / delayMs);
    const steps = { elected: rounded((role.electedAt - role.suspectedAt) / delayMs), ready: delays() };
    const seen = { settled: role.settled ? steps.ready : 0, firstCommit: 0, firstCommand: 0 };
    const note = (step: keyof typeof seen, id: number): void => void (id === leader.id && (seen[step] ||= delays()));
    experiment.watch({
      drained: ({ id }, effects) => void (effects.role?.settled === true && note('settled', id)),
      committed: ({ id }) => note('firstCommit', id),
      applied: ({ id }) => note('firstCommand', id),
    });
    experiment.send(leader, [putOf(1)]);
    experiment.expect('the new leader did not serve', () => !Object.values(seen).includes(0));
    return { detectMs: rounded(suspectedMs - lostMs), ...steps, ...seen };
  });
}

/** Kills the leader and `alsoLost` followers. Returns true if a write succeeds within ten election timeouts. */
export function electsWithout(variant: Variant, voters: number, alsoLost: number, seed: number): boolean {
  const { electionTimeoutMs } = defaultTimes;
  return runExperiment(setupOf(variant, voters, seed), (experiment) => {
    const leader = experiment.settle(electionTimeoutMs);
    const followers = experiment.context.cluster.members.filter((member) => member !== leader);
    for (const member of followers.slice(0, alsoLost)) experiment.fail(member, false);
    return experiment.pauseAfter(() => experiment.fail(leader, false), 10 * electionTimeoutMs) !== undefined;
  });
}
