import { createRandomSource } from '@quorate/simulator';
import { putOf, rounded, runExperiment } from '../virtual/experiment.ts';
import { defaultTimes, setupOf } from './variant-parts.ts';
import type { Variant } from './variants.ts';

/**
 * The delay between a commit at the leader and its application at the followers. The load is so light that no later command can
 * carry the commit notice.
 */
export interface Staleness {
  readonly meanMs: number;
  readonly mostMs: number;
}

const commands = 50;

/** Measures the followers' lag for single commands, each sent at a random point between two heartbeats. */
export function measureStaleness(variant: Variant, voters: number, seed: number): Staleness {
  return runExperiment(setupOf(variant, voters, seed), (experiment) => {
    const leader = experiment.settle(1000);
    const lagsMs: number[] = [];
    let committedMs = 0;
    experiment.watch({
      committed: ({ id }) => void (id === leader.id && (committedMs = experiment.nowMs)),
      applied: ({ id }) => void (id !== leader.id && lagsMs.push(experiment.nowMs - committedMs)),
    });
    for (let number = 1; number <= commands; number++) {
      experiment.advance((1 + createRandomSource(seed).draw(0, number)) * defaultTimes.heartbeatMs);
      experiment.send(leader, [putOf(number)]);
      experiment.expect('a follower did not apply a command', () => lagsMs.length === number * (voters - 1));
    }
    const sum = lagsMs.reduce((total, one) => total + one, 0);
    return { meanMs: rounded(sum / lagsMs.length), mostMs: rounded(Math.max(...lagsMs)) };
  });
}
