import { createRandomSource } from '@quorate/simulator';
import { drawKinds } from '@quorate/simulator/internal';
import type { Action, FaultKind, Plan } from '@quorate/simulator';
import { pick } from '../workloads/pick.ts';

const share = 1 / 3;
/** The checks of these scenarios assume that no other fault is near. */
const scenarios: ReadonlySet<FaultKind> = new Set(['overload', 'large-reads', 'late-member', 'cut-off-leader', 'dead-voter']);

/** True if a plan has a scenario whose check assumes that no other fault is near. */
export function hasScenario({ enabled }: Plan): boolean {
  return enabled.some((kind) => scenarios.has(kind));
}

/** Turns the scrub on in one plan in three, and flips bits for it to find. Some flips are followed by a crash during their repair. */
export function withScrub(plan: Plan): Plan {
  const next = createRandomSource(plan.seed).stream(drawKinds.plan, 500);
  if (next() >= share) return plan;
  const scrubIntervalMs = pick([20, 100, 300], next());
  if (plan.atlas.length === 0 || hasScenario(plan)) return { ...plan, scrubIntervalMs };
  const added: Action[] = [];
  for (let atMs = 600 + next() * 600; atMs < plan.chaosMs; atMs += 200 + next() * 1200) {
    const fault = { member: pick(plan.atlas, next()), peer: pick([1, 2], next()), forMs: 50 };
    added.push({ ...fault, atMs, kind: 'bit-rot', amount: 1 });
    const crashAtMs = atMs + next() * (scrubIntervalMs + 500);
    if (next() < 0.3 && crashAtMs < plan.chaosMs)
      added.push({ ...fault, atMs: crashAtMs, kind: 'crash-at-boundary', amount: 1 + next() * 40 });
  }
  return {
    ...plan,
    scrubIntervalMs,
    enabled: [...new Set([...plan.enabled, ...added.map(({ kind }) => kind)])],
    actions: [...plan.actions, ...added].toSorted((a, b) => a.atMs - b.atMs),
  };
}
