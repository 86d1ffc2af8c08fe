import { checkOptionNames } from '@quorate/interface';

/** The options of every call that waits for the cluster. */
export const callOptionNames: readonly string[] = ['timeoutMs', 'signal'];
/** The options of a command. */
export const executeOptionNames: readonly string[] = [...callOptionNames, 'id'];
/** The options of a member's reads. */
export const readOptionNames: readonly string[] = [...callOptionNames, 'consistency', 'after', 'onServed'];

/**
 * Checks the options of a method that programs also pass as a listener or a route's handler. There it gets an event, a request or an
 * application instead, which a prototype or a method gives away.
 */
export function checkListenerOptionNames(of: string, given: unknown, known: readonly string[]): void {
  if (typeof given !== 'object' || given === null || Object.getPrototypeOf(given) !== Object.prototype) return;
  if (Object.values(given).every((value) => typeof value !== 'function')) checkOptionNames(of, given, known);
}
