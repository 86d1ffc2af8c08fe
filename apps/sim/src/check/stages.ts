import type { ExplorationOptions } from '@quorate/conformance/core';
import type { Plan } from '@quorate/simulator';

/** One part of `check`. Its work is counted in cases, placements or seeds, so that the verdict is the same on every machine. */
export type Stage = { readonly title: string } & (
  | { readonly kind: 'suite'; readonly takes: (caseName: string) => boolean }
  | { readonly kind: 'codec' }
  | { readonly kind: 'aimed'; readonly seeds: number }
  | { readonly kind: 'exploration'; readonly searches: readonly ExplorationOptions[] }
  | SeedStage
);

/** Runs of whole members in the simulator. The workload must check its reads and writes for linearizability. */
export interface SeedStage {
  readonly kind: 'seeds';
  readonly workload: string;
  readonly firstSeed: number;
  readonly seeds: number;
  readonly seconds: number;
  /** Changes the plan that a seed has drawn. Default: it stays as it is. */
  readonly adapt?: (plan: Plan) => Plan;
}

/** Returns the stages in their order: the cheap ones, whose failures are also the shortest, come first. `effort` is 1 by default. */
export function stagesOf(effort: number): readonly Stage[] {
  const simulated = { kind: 'seeds', workload: 'kv-light', seconds: 15 } as const;
  return [
    { title: 'core suite', kind: 'suite', takes: (name) => !isRandom(name) },
    { title: 'codec suite', kind: 'codec' },
    { title: 'every placement of one fault', kind: 'exploration', searches: [{ depth: 1 }] },
    { title: "faults aimed at the protocol's moments", kind: 'aimed', seeds: 3_000 * effort },
    { title: 'core suite with random faults', kind: 'suite', takes: isRandom },
    {
      title: 'every placement of two isolations or crashes',
      kind: 'exploration',
      searches: [
        { faults: ['isolate'], depth: 2 },
        { faults: ['crash'], depth: 2 },
      ],
    },
    {
      title: 'random placements of six faults',
      kind: 'exploration',
      searches: Array.from({ length: 4 * effort }, (_, i) => ({ depth: 6, samples: 50, seed: i + 1 })),
    },
    { title: 'simulated clusters', ...simulated, firstSeed: 1, seeds: 200 * effort, adapt: withoutStaleDirectories },
    {
      title: 'simulated clusters under load',
      ...simulated,
      workload: 'kv',
      firstSeed: 1_000_001,
      seeds: 20 * effort,
      adapt: withoutStaleDirectories,
    },
    // A stale directory may fork the history, which hides the mistakes of a core or looks like their cause. So these seeds come last.
    { title: 'simulated clusters with stale data directories', ...simulated, firstSeed: 2_000_001, seeds: 30 * effort },
  ];
}

function isRandom(caseName: string): boolean {
  return /\(seed \d+\)$/u.test(caseName);
}

function withoutStaleDirectories(plan: Plan): Plan {
  return {
    ...plan,
    enabled: plan.enabled.filter((kind) => kind !== 'older-copy'),
    actions: plan.actions.filter(({ kind }) => kind !== 'older-copy'),
  };
}
