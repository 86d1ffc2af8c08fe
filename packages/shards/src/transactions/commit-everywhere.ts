import { joinCallbacks } from '@quorate/groups/internal';
import type { GroupId } from '@quorate/groups/assembly';
import type { TransactionId } from '../format/fields.ts';
import type { RoutingContext } from '../routing/routing-context.ts';

/** Returns how long the outcome of a transaction is sent to a participant. After that, the participant's leader finds it out. */
export function finishDeadline({ node }: RoutingContext): number {
  return node.host.monotonicMs() + 4 * node.electionTimeoutMs;
}

/**
 * Tells all participants that a transaction is committed. `done` learns whether all of them have applied that. Only then may any forget it: one
 * that is still prepared would ask, hear `never`, and abort.
 */
export function commitEverywhere(
  context: RoutingContext,
  id: TransactionId,
  participants: readonly GroupId[],
  done: (isApplied: boolean) => void,
): void {
  const deadlineMs = finishDeadline(context);
  let isApplied = true;
  const commit = (group: GroupId, next: () => void): void =>
    context.client.insist(group, { do: 'commit', id }, deadlineMs, ({ is }) => {
      isApplied &&= is !== 'error';
      next();
    });
  joinCallbacks(
    participants.map((group) => (next) => commit(group, next)),
    () => done(isApplied),
  );
}
