import type { Plan } from '@quorate/simulator';
import { reducedPlans, singleMember } from './reductions.ts';

const firstCutMs = 1000;

/** The options of {@link shrinkPlan}. */
export interface ShrinkOptions {
  /** Returns true if this plan still violates the same invariant. */
  readonly stillFails: (plan: Plan) => boolean | Promise<boolean>;
  /** The maximum number of runs. */
  readonly mostRuns: number;
  /** The virtual time of the violation, if known. Later faults cannot have caused it, and are dropped first. */
  readonly failedAtMs?: number | undefined;
  /** Called after each run. */
  readonly onRun?: ((step: ShrinkStep) => void) | undefined;
}

/** The state of a shrinker after a run. */
export interface ShrinkStep {
  readonly runs: number;
  readonly what: string;
  readonly smaller: boolean;
  readonly plan: Plan;
}

/** The smallest plan that was found. */
export interface ShrinkResult {
  readonly plan: Plan;
  readonly runs: number;
  /** True if no single step can shrink the plan further, and false if `mostRuns` was reached first. */
  readonly minimal: boolean;
}

/**
 * Shrinks a failing plan for as long as it keeps failing. It first removes faults and planned calls (ddmin: Zeller and Hildebrandt, 2002). Then it
 * shortens the run, removes members and clients, shortens the remaining faults, and resets unusual settings. It repeats these
 * steps until none helps or `mostRuns` is reached. If `stillFails` throws, the promise rejects.
 *
 * @example
 * ```ts
 * const stillFails = (candidate: Plan) => runSeed({ protocol, plan: candidate }).violations.length > 0;
 * const { plan: smallest } = await shrinkPlan(plan, { stillFails, mostRuns: 400 });
 * ```
 */
export async function shrinkPlan(plan: Plan, options: ShrinkOptions): Promise<ShrinkResult> {
  const search = new Search(plan, options);
  await search.tryPlan(cutAfter(plan, options.failedAtMs), 'cut after the failure');
  // Most mistakes in a user's state need no cluster, and a run without one is the cheapest.
  if (plan.calls !== undefined) await search.tryPlan(singleMember(search.best), 'one member without faults');
  // A violation found by the final checks may have happened early, so try short prefixes. A short plan also makes all later runs
  // cheap.
  const { best } = search;
  for (let ms = firstCutMs; ms < search.best.chaosMs; ms *= 2) await search.tryPlan(cutAfter(best, ms), `cut after ${ms} ms`);
  for (let before: Plan | undefined; before !== search.best && !search.isOver;) {
    before = search.best;
    await shrinkList(search, 'actions');
    await shrinkList(search, 'nodeActions');
    await shrinkList(search, 'calls');
    await reduce(search);
  }
  return { plan: search.best, runs: search.runs, minimal: !search.isOver };
}

/** The best plan so far, and the remaining number of runs. */
class Search {
  best: Plan;
  runs = 0;
  private readonly options: ShrinkOptions;
  private readonly tried = new Set<string>();

  constructor(plan: Plan, options: ShrinkOptions) {
    this.best = plan;
    this.options = options;
    this.tried.add(JSON.stringify(plan));
  }

  get isOver(): boolean {
    return this.runs >= this.options.mostRuns;
  }

  /** Returns true if the plan still fails; it is then the best one. Each plan is run only once. */
  async tryPlan(plan: Plan, what: string): Promise<boolean> {
    const name = JSON.stringify(plan);
    if (this.isOver || this.tried.has(name)) return false;
    this.tried.add(name);
    this.runs += 1;
    const smaller = await this.options.stillFails(plan);
    if (smaller) this.best = plan;
    this.options.onRun?.({ runs: this.runs, what, smaller, plan: this.best });
    return smaller;
  }
}

/** Removes halves of the faults or calls, then quarters, and finally single ones. */
async function shrinkList(search: Search, list: 'actions' | 'nodeActions' | 'calls'): Promise<void> {
  const items = (): readonly unknown[] => search.best[list] ?? [];
  for (let size = Math.ceil(items().length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < items().length && !search.isOver;) {
      const { length } = items();
      const dropped = await search.tryPlan(
        { ...search.best, [list]: items().toSpliced(from, size) },
        `drop ${Math.min(size, length - from)} of ${length} ${list === 'actions' ? 'faults' : list}`,
      );
      if (!dropped) from += size;
    }
  }
}

/** Applies each reduction as long as it helps. */
async function reduce(search: Search): Promise<void> {
  for (let i = 0; ;) {
    const reductions = reducedPlans(search.best);
    const reduction = reductions[i];
    if (reduction === undefined || search.isOver) return;
    if (!(await search.tryPlan(reduction.plan, reduction.what))) i += 1;
  }
}

function cutAfter(plan: Plan, failedAtMs: number | undefined): Plan {
  if (failedAtMs === undefined) return plan;
  const chaosMs = Math.min(plan.chaosMs, Math.ceil(failedAtMs) + 1);
  const isEarlier = ({ atMs }: { readonly atMs: number }): boolean => atMs <= chaosMs;
  return {
    ...plan,
    chaosMs,
    actions: plan.actions.filter(isEarlier),
    ...(plan.nodeActions && { nodeActions: plan.nodeActions.filter(isEarlier) }),
    ...(plan.calls && { calls: plan.calls.filter(isEarlier) }),
  };
}
