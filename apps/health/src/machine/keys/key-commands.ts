import type { Sliced } from '../slices.ts';
import type { Step } from '../step.ts';
import type { Entry } from './keys.ts';
import { Transaction, type KeyFailure, type KeyOperation } from './transaction.ts';

/** Applies one operation. Returns why it failed, or undefined. */
export function* writeKey(step: Step, command: KeyOperation): Sliced<KeyFailure | undefined> {
  return (yield* transact(step, { operations: [command] })).failures[0]?.failure;
}

/** Applies all operations in order, or none of them if any fails. */
export function* transact(
  step: Step,
  command: { readonly operations: readonly KeyOperation[] },
): Sliced<{
  readonly results: readonly Entry[];
  readonly failures: readonly { readonly at: number; readonly failure: KeyFailure }[];
}> {
  const transaction = new Transaction(step);
  const failures = [];
  for (const [at, operation] of command.operations.entries()) {
    const failure = yield* transaction.run(operation);
    if (failure !== undefined) failures.push({ at, failure });
    if (failure === 'too-large') break;
  }
  if (failures.length === 0) transaction.commit();
  else yield* transaction.undo();
  return { results: failures.length === 0 ? transaction.results : [], failures };
}
