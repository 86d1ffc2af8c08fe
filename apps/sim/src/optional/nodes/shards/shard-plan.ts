import { createRandomSource } from '@quorate/simulator';
import { drawKinds } from '@quorate/simulator/internal';
import type { Action, NodeAction, Plan } from '@quorate/simulator';
import { withEngines } from '../../../engines/with-engines.ts';
import { nodePlan } from '../cluster/node-plan.ts';
import { defaultNodes } from '../../../shrink/node-actions.ts';
import type { NodeActionKind } from '../../../shrink/node-actions.ts';
import { pick } from '../../../workloads/pick.ts';
import { withRangeActions } from './range-actions.ts';

/** A kind that is listed twice is drawn twice as often. */
const kinds: readonly NodeActionKind[] = [
  ...(['lose-region', 'cut-off-region', 'stop-directory', 'break-replica', 'add-node', 'drain-node', 'replace-node'] as const),
  ...(['move-group', 'set-placement', 'drop-space', 'drop-space', 'stop-handover', 'stop-handover'] as const),
  ...(['stop-router', 'stop-router', 'delay-votes', 'delay-votes', 'delay-outcomes', 'delay-handovers', 'delay-reads'] as const),
];

/** Faults begin once the spaces exist. */
const calmMs = 800;

/** Turns a plan for plain members into one for nodes with spaces. Runs are short, so its faults are shorter than those of groups. */
export function shardPlan(plain: Plan): Plan {
  // Six nodes cost four times as much as three, mostly for moving partitions.
  const plan = nodePlan(plain, [3, 3, 3, 3, 3, 3, 4, 4, 4, 5, 6]);
  const { chaosMs, voters, learners } = plan;
  const next = createRandomSource(plain.seed).stream(drawKinds.nodes, 4);
  const shortened = (action: Action): Action => ({
    ...action,
    atMs: calmMs + action.atMs * (1 - calmMs / chaosMs),
    forMs: action.slows === undefined ? action.forMs / 3 : action.forMs,
  });
  const wallJumps = Array.from({ length: voters + learners }, (_, i): Action => {
    return { atMs: next() * chaosMs, kind: 'wall-jump', member: i + 1, peer: 1, forMs: 0, amount: (next() - 0.5) * 1e8 };
  });
  const chosen = kinds.filter(() => next() < 0.5);
  const meanPauseMs = pick([200, 350, 700], next());
  const nodeActions: NodeAction[] = [];
  for (let atMs = calmMs + next() * meanPauseMs; atMs < chaosMs && chosen.length > 0; atMs += next() * 2 * meanPauseMs)
    nodeActions.push({ id: nodeActions.length, atMs, kind: pick(chosen, next()), forMs: 200 + next() * 1000 });
  const scale = 300 / plan.electionTimeoutMs;
  const { regions, healAfterMs, quiesceAfterMs } = plan.nodes ?? defaultNodes;
  const result: Plan = {
    ...plan,
    electionTimeoutMs: 300,
    heartbeatMs: 100,
    snapshotCount: pick([10, 30, 1000], next()),
    distancesMs: (plan.distancesMs ?? []).map((row) => row.map((ms) => (ms * scale) / 2)),
    nodes: { regions, healAfterMs: 2 * healAfterMs * scale, quiesceAfterMs: quiesceAfterMs * scale },
    workload: {
      clients: 1,
      operationsPerSecond: pick([10, 15, 20], next()),
      keys: pick([7, 9, 12], next()) + Math.min(20, Math.floor(chaosMs / 3500)),
    },
    enabled: [...new Set([...plan.enabled.filter((kind) => kind !== 'older-copy'), 'wall-jump' as const])],
    actions: [...plan.actions.filter(({ kind }) => kind !== 'older-copy').map(shortened), ...wallJumps].toSorted(
      (a, b) => a.atMs - b.atMs,
    ),
    nodeActions,
  };
  return withEngines(withRangeActions(result, calmMs));
}
