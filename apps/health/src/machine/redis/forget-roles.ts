import type { Step } from '../step.ts';
import { nextRevision, storeGroup } from './store-group.ts';

/**
 * After a restore, voids the decisions about Redis servers. The lost cluster may have promoted a server that the backup calls
 * deposed, or dropped a plan, so the roles must be learned from the servers again.
 */
export function forgetRoles(step: Step): void {
  for (const group of step.state.redis.values()) {
    const replicas = group.replicas.map(
      ({ host, port, status }) => ({ host, port, status: status === 'deposed' ? 'stale' : status }) as const,
    );
    storeGroup(step, { ...group, revision: nextRevision(step), runId: '', replicas, verdicts: [], plan: undefined });
  }
}
