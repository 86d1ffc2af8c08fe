import type { Step } from '../step.ts';
import { storeGroup } from './store-group.ts';

/** Withdraws a node's verdicts, because it has restarted, failed or been removed. */
export function dropVerdictsOf(step: Step, node: string): void {
  for (const group of step.state.redis.values()) {
    if (group.verdicts.includes(node)) storeGroup(step, { ...group, verdicts: group.verdicts.filter((one) => one !== node) });
  }
}
