import type { Tenure } from '@quorate/interface';
import type { ZnodeTree } from '../znodes/znode-tree.ts';
import { treeCommands } from '../znodes/tree-commands.ts';

/**
 * The same default as in ZooKeeper. Deleting an empty container at once would make lock recipes recreate it for every acquire.
 */
export const defaultReapMs = 60_000;
/** Clients get this long to reach a new leader, and to use their containers again. */
const minFirstDelayMs = 10_000;

/**
 * Periodically proposes the deletion of empty containers and expired TTL znodes, until the returned function is called. The
 * command lists no znodes: every member finds the same ones from the command's timestamp.
 */
export function startReaper(tenure: Tenure, tree: ZnodeTree, intervalMs: number): () => void {
  const arm = (delayMs: number): { cancel(): void } =>
    tenure.at(tenure.now() + delayMs, () => {
      if (hasCandidate(tree)) tenure.propose(treeCommands.reap());
      timer = arm(intervalMs);
    });
  // The rounds keep their rhythm in cluster time, because no leader may last a whole interval.
  const leftMs = intervalMs - ((tenure.clusterMs?.() ?? 0) % intervalMs);
  let timer = arm(Math.max(leftMs, Math.min(intervalMs, minFirstDelayMs)));
  return () => timer.cancel();
}

function hasCandidate(tree: ZnodeTree): boolean {
  for (const node of tree.eachPerishable()) if (node.childCount === 0) return true;
  return false;
}
