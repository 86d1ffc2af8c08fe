import type { Action } from '@quorate/simulator';
import { decorateCore } from './decorate.ts';
import type { KnownBug } from './injected-bug.ts';
import { baselinePlan } from './baseline-plan.ts';

/**
 * A new data directory looks as if an earlier release had created it, so the cluster runs commands in version 1 until every
 * member has started.
 */
const foundingForgotten: KnownBug = {
  name: 'founding-forgotten',
  text: 'a new directory does not record the version that created it',
  plants: () => ({
    storage: (storage) => {
      const open = storage.open.bind(storage);
      const forgetful: typeof open = (expected, done) =>
        open({ ...expected, newDiskId: expected.newDiskId.replace(/\.v\d+$/u, '') }, done);
      return Object.assign(storage, { open: forgetful });
    },
  }),
  seconds: 2,
  change: (plan) =>
    baselinePlan(plan, { actions: [{ atMs: 0, kind: 'late-member', member: 3, peer: 1, forMs: 1500, amount: 0 }] }),
};

/** The replica keeps running its leader tasks until it hears of a new leader. */
const leaderNotTold: KnownBug = {
  name: 'leader-not-told',
  text: 'a core does not report that it has lost its quorum',
  plants: () => ({
    core: (kind) =>
      decorateCore(kind, (core) => ({
        drain: (now) => {
          const effects = core.drain(now);
          return effects.role?.leader === undefined ? { ...effects, role: undefined } : effects;
        },
      })),
  }),
  seconds: 3,
  change: (plan) =>
    baselinePlan(plan, { actions: [{ atMs: 1500, kind: 'cut-off-leader', member: 0, peer: 1, forMs: 1000, amount: 0.5 }] }),
};

function withDeadVoter(plan: Parameters<KnownBug['change']>[0]): ReturnType<KnownBug['change']> {
  const death: Action = { atMs: 1200, kind: 'dead-voter', member: 1, peer: 1, forMs: 1600, amount: 1 };
  return baselinePlan(plan, { learners: 1, spares: 1, actions: [death] });
}

/** A voter is replaced although it is only restarting. */
const hastyHealing: KnownBug = {
  name: 'hasty-healing',
  text: 'self-healing replaces a voter as soon as it is suspected',
  plants: () => ({ healing: (options) => ({ ...options, afterMs: 1 }) }),
  seconds: 3,
  change: withDeadVoter,
};

/** The dead voter is never replaced, although a standby is available. */
const noHealing: KnownBug = {
  name: 'no-healing',
  text: 'self-healing does not find its standby',
  plants: () => ({ healing: (options) => ({ ...options, standbys: [] }) }),
  seconds: 3,
  change: withDeadVoter,
};

/** Bugs in cluster bootstrap, in stopping leader tasks, and in self-healing. */
export const scenarioBugs: readonly KnownBug[] = [foundingForgotten, leaderNotTold, hastyHealing, noHealing];
