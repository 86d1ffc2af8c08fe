import type { InvariantName, Plan, BugInjectors } from '@quorate/simulator';
import type { ServiceUnderTest } from '../service-under-test.ts';

/**
 * A known bug that is injected to test the checks, together with the runs that reveal it. Bugs are injected by decorating
 * components, so production code has no hooks for them.
 */
export interface InjectedBug {
  readonly name: string;
  /** The workload (`kv`, `lock`, `health`, `groups`, `shards` or `mutations`) that reveals the bug. Default: `kv`. */
  readonly workload?: string;
  /** Replaces the workload's service, for a bug in a component that `plants` cannot wrap. */
  readonly service?: ServiceUnderTest;
  /** One sentence about the bug and its effect. */
  readonly text: string;
  /** Creates the injectors. It is called for each run, because they may have state. */
  readonly plants: () => BugInjectors;
  /** The seeds that are tried, in order; `seconds` is the length of each run, and `change` adapts its plan. */
  readonly seeds: readonly number[];
  readonly seconds: number;
  /** The search goes on until one of these invariants is violated. Default: any violation ends the search. */
  readonly invariants?: readonly InvariantName[];
  /** The protocols that are not affected, because they never use the broken behaviour. */
  readonly harmlessUnder?: readonly string[];
  readonly change: (plan: Plan) => Plan;
}

/** A bug of the catalogue, which adds the seeds and the invariants. */
export interface KnownBug extends Omit<InjectedBug, 'seeds' | 'invariants'> {
  /** False for a seed whose run lacks the phase that the bug needs. Default: every seed is tried. */
  readonly suits?: (seed: number) => boolean;
}
