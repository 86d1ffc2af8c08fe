import { call } from '../expressions/legacy/conditions.ts';
import { matches } from '../expressions/matches.ts';
import type { Change } from './change.ts';

// In DynamoDB, an update that only removes creates no item. The command `change` does create one, and must go on doing so for stored logs
// and for replicas of earlier releases. So a partition gets such an update on the condition that the item exists. If it refuses, the node
// reads the item and evaluates the update itself.

/** True if the change is an update that only removes attributes or elements of sets, and its condition lets an absent item pass. */
export function isUnguardedRemoval({ update, condition }: Change): boolean {
  if (update === undefined || update.length === 0) return false;
  const onlyRemoves = update.every(({ clause }) => clause === 'REMOVE' || clause === 'DELETE');
  return onlyRemoves && (condition === undefined || matches(condition, undefined));
}

/** Adds the condition that the item exists to a removal that needs it. */
export function guardRemoval(change: Change): Change {
  if (!isUnguardedRemoval(change)) return change;
  const exists = call('attribute_exists', { kind: 'path', path: Object.keys(change.item).slice(0, 1) });
  return { ...change, condition: change.condition === undefined ? exists : call('AND', exists, change.condition) };
}
