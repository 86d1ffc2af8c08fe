// What a plan file may say about nodes.
import type { NodesPlan } from '@quorate/simulator';

/** The kinds of `Plan.nodeActions` for groups: first the faults, then the operator's calls. */
export const groupActionKinds = [
  'lose-region',
  'cut-off-region',
  'stop-directory',
  'break-replica',
  'add-node',
  'drain-node',
  'replace-node',
  'create-group',
  'drop-group',
  'move-group',
  'set-placement',
  'restore-group',
  'revive-group',
] as const;

/** The kinds that only nodes with spaces have. */
const spaceActionKinds = [
  'drop-space',
  'delay-votes',
  'delay-outcomes',
  'delay-handovers',
  'delay-reads',
  'stop-router',
  'stop-handover',
  'merge-partitions',
  'merge-before-commit',
  'split-partition',
  'contend',
] as const;

/** The kinds that only the heavy workloads have. */
const releaseActionKinds = ['upgrade', 'upgrade-and-roll-back'] as const;

const nodeActionKinds = [...groupActionKinds, ...spaceActionKinds, ...releaseActionKinds];

/** The kind of a `NodeAction`. */
export type NodeActionKind =
  | (typeof groupActionKinds)[number]
  | (typeof spaceActionKinds)[number]
  | (typeof releaseActionKinds)[number];

/** True for the kinds that this version knows. */
export function isNodeActionKind(kind: string): kind is NodeActionKind {
  return nodeActionKinds.some((known) => known === kind);
}

/** The settings of a plan file that has none. */
export const defaultNodes: NodesPlan = { regions: 3, healAfterMs: 1500, quiesceAfterMs: 400 };
