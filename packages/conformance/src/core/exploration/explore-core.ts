import { resolveOptions } from '@quorate/interface';
import type { CoreKind, OptionTable } from '@quorate/interface';
import { seededRandom } from '../../seeded-random.ts';
import { Cache } from './cache.ts';
import { clusterKey, type Cluster } from './cluster.ts';
import { faultKinds, faultsAt, isFaultKind, type FaultKind } from './faults.ts';
import { Runner } from './runner.ts';

/** The bounds of an exploration. */
export interface ExplorationOptions {
  /** The kinds of faults to place. Default: all. Beyond depth 1, explore one or two kinds at a time. */
  readonly faults?: readonly FaultKind[];
  /** The most faults in one run, from 0 to 100. Each further fault multiplies the time by 50 or more. Default 1. */
  readonly depth?: number;
  /** If above 0, only this many random placements of `depth` faults are tried, which allows a greater depth. Default 0. */
  readonly samples?: number;
  /** The seed of the random placements. Default 1. */
  readonly seed?: number;
}

/** How much an exploration covered. */
export interface Exploration {
  /** The number of faults placed. It is 0 if the core supports none of the chosen kinds. */
  readonly placements: number;
  /** The number of steps in all runs. */
  readonly steps: number;
  /** The number of restarts after a power loss. */
  readonly probes: number;
}

const table: OptionTable<Required<ExplorationOptions>> = {
  of: 'exploreCore',
  defaults: { faults: faultKinds, depth: 1, samples: 0, seed: 1 },
  rules: {
    faults: {
      accepts: (kinds) => Array.isArray(kinds) && kinds.length > 0 && kinds.every(isFaultKind),
      words: `a list of one or more of ${faultKinds.join(', ')}`,
    },
    depth: { wholeFrom: 0, upTo: 100 },
    samples: { wholeFrom: 0 },
    seed: { wholeFrom: 0 },
  },
};

/**
 * Runs three members of a core through every placement of up to `depth` faults in one fixed schedule. It does not cover all
 * interleavings, and is no proof. The core must be deterministic, which `coreSuite` checks, and its messages must be plain data.
 *
 * Throws a `ConformanceFailure` if a rule is broken or the core throws. The message lists the faults for {@link replayFaults}; without
 * `samples`, no shorter list fails. Throws a `RangeError` for invalid options, or a core that refuses three voters.
 *
 * @example
 * ```ts
 * exploreCore(raft(), { faults: ['isolate'], depth: 2 });
 * ```
 */
export function exploreCore<M>(kind: CoreKind<M>, options?: ExplorationOptions): Exploration {
  const { faults, depth, samples, seed } = resolveOptions(table, options);
  const search = new Search<M>(faults);
  const start = search.runner.start(kind);
  const random = seededRandom(seed);
  if (samples === 0) for (let limit = 0; limit <= depth; limit++) search.placeAll({ ...start }, limit);
  for (let sample = 0; sample < samples; sample++) search.placeAtRandom({ ...start }, depth, random);
  return { placements: search.placements, steps: search.runner.steps, probes: search.runner.probe.count };
}

class Search<M> {
  placements = 0;
  readonly runner = new Runner<M>();
  private readonly kinds: readonly FaultKind[];
  /** The most faults that were left when a run went on from a state, and when faults were placed in a state. */
  private readonly continued = new Cache<string, number>();
  private readonly branched = new Cache<string, number>();

  constructor(kinds: readonly FaultKind[]) {
    this.kinds = kinds;
  }

  placeAll(cluster: Cluster<M>, left: number): void {
    for (const state of this.run(cluster, left, () => visit(this.continued, cluster, left))) {
      if (!visit(this.branched, state, left)) continue;
      for (const fault of faultsAt(state, this.kinds)) {
        this.placements++;
        this.placeAll(this.runner.branch(state, fault), left - 1);
      }
    }
  }

  placeAtRandom(cluster: Cluster<M>, left: number, random: () => number): void {
    const states = this.run(cluster, left, () => true);
    while (states.length > 0) {
      const [state] = states.splice(Math.floor(random() * states.length), 1);
      const faults = state === undefined ? [] : faultsAt(state, this.kinds);
      const fault = faults[Math.floor(random() * faults.length)];
      if (state === undefined || fault === undefined) continue;
      this.placements++;
      return this.placeAtRandom(this.runner.branch(state, fault), left - 1, random);
    }
  }

  /**
   * Runs a cluster to its end, or to an interval whose first state is not new. If faults are left, it returns where to place them: the
   * states of the intervals in which something was written or a role changed.
   */
  private run(cluster: Cluster<M>, left: number, isNew: () => boolean): Cluster<M>[] {
    const places: Cluster<M>[] = [];
    while (isNew()) {
      const { interval } = cluster;
      const states: Cluster<M>[] = [];
      let goesOn = true;
      while (goesOn && cluster.interval === interval) {
        if (left > 0) states.push({ ...cluster });
        goesOn = this.runner.advance(cluster);
      }
      if (states.at(-1)?.eventfulAt === interval) places.push(...states);
      if (goesOn) continue;
      this.runner.finish(cluster);
      break;
    }
    return places;
  }
}

/** Records a visit to a state. Returns false if an earlier visit had at least as many faults left. */
function visit<M>(visits: Cache<string, number>, state: Cluster<M>, left: number): boolean {
  const key = clusterKey(state);
  if ((visits.get(key) ?? -1) >= left) return false;
  visits.set(key, left);
  return true;
}
