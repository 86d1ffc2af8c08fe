import { drawKinds } from '../random-source.ts';
import type { RandomSource } from '../random-source.ts';
import type { Action } from './action.ts';
import type { Plan } from './plan.ts';

const share = 0.3;

/** Adds stale data directories to three plans in ten. Clusters with fewer than three voters are skipped. */
export function withStaleDirectories(chance: RandomSource, plan: Plan): Plan {
  const next = chance.stream(drawKinds.olderCopy);
  const { voters, learners, chaosMs, enabled, actions, wipesMajority } = plan;
  if (next() >= share || voters < 3 || wipesMajority || enabled.includes('overload')) return plan;
  const copies = Array.from({ length: next() < 0.7 ? 1 : 2 }, (): Action => {
    const atMs = 500 + next() * chaosMs * 0.7;
    return {
      atMs,
      kind: 'older-copy',
      member: next() < 0.3 ? 0 : 1 + Math.floor(next() * (voters + learners)),
      peer: 1 + Math.floor(next() * (voters + learners)),
      forMs: 100 + next() * Math.max(chaosMs - atMs - 1000, 500),
      amount: next(),
    };
  });
  return { ...plan, enabled: [...enabled, 'older-copy'], actions: [...actions, ...copies] };
}
