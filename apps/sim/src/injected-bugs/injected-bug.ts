import type { Plan, BugInjectors } from '@quorate/simulator';
import type { ServiceUnderTest } from '../services.ts';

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
  /** The seeds of the runs that reveal the bug, tried in order; `seconds` is the length of each run, and `change` adapts its plan. */
  readonly seeds: readonly number[];
  readonly seconds: number;
  /** The protocols that are not affected, because they never use the broken behaviour. */
  readonly harmlessUnder?: readonly string[];
  readonly change: (plan: Plan) => Plan;
}
