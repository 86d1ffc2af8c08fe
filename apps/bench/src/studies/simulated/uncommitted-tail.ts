import type { SimMember } from '@quorate/simulator';
import { putOf, rounded, runExperiment } from '../virtual/experiment.ts';
import { defaultTimes, setupOf } from './variant-parts.ts';
import type { Variant } from './variants.ts';

/** The bytes and time that a failover with a backlog took. */
export interface TailFailover {
  /** Bytes of all frames between members, from the suspicion until the next leader may propose. */
  readonly bytesBeforeReady: number;
  /** The time from the suspicion until the next leader can propose. */
  readonly readyMs: number;
}

/**
 * The kind of backlog. `tail`: all followers hold the commands, but none is committed. `lag`: they are committed, but one
 * surviving member lacks them.
 */
export type Remainder = 'tail' | 'lag';

/** The link bandwidth in bytes per millisecond, so that transferring the backlog takes time. */
const bandwidth = 1000;
const commandBytes = 1000;

/** Creates a backlog of `bytes`, kills the leader, and measures the failover. */
export function measureTail(variant: Variant, remainder: Remainder, bytes: number, seed: number): TailFailover {
  return runExperiment({ ...setupOf(variant, 3, seed), bandwidth }, (experiment) => {
    const { world, cluster, nemesis } = experiment.context;
    const { network } = world;
    const leader = experiment.settle(2 * defaultTimes.electionTimeoutMs);
    const follower = cluster.members.find((member) => member !== leader) as SimMember;
    if (remainder === 'tail') network.block('answers', (_from, to) => to === leader.id);
    else experiment.fail(follower, false);
    const puts = Array.from({ length: Math.round(bytes / commandBytes) }, (_, key) => putOf(key, commandBytes));
    experiment.send(leader, puts);
    experiment.advance((1.1 * bytes) / bandwidth + 5 * defaultTimes.delayMs);
    experiment.fail(leader, false);
    if (remainder === 'tail') network.heal();
    else nemesis.supervisor.startIn(follower, 0);
    // At the end of a turn, the counter does not yet include that turn's frames.
    const sent: { readonly atMs: number; readonly bytes: number }[] = [];
    const { length } = experiment.leaders;
    experiment.onTurn = () =>
      experiment.leaders.length > length || sent.push({ atMs: experiment.nowMs, bytes: network.counters.bytes });
    const { suspectedMs } = experiment.successor();
    const since = sent.filter(({ atMs }) => atMs >= suspectedMs - 1e-6).map((sample) => sample.bytes);
    return { bytesBeforeReady: (since.at(-1) ?? 0) - (since[0] ?? 0), readyMs: rounded(experiment.nowMs - suspectedMs) };
  });
}
