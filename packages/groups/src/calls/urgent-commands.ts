/** The key of a state machine's method that says which commands are exempt from load shedding. Only partitions have it. */
export const isUrgentKey: unique symbol = Symbol.for('quorate.isUrgent');

/** The node that runs a command asks its state machine, so that a forwarded call needs no mark, which older nodes could not send. */
export function isUrgent(machine: object | undefined, command: Uint8Array): boolean {
  const judging: { [isUrgentKey]?: (command: Uint8Array) => boolean } | undefined = machine;
  return judging?.[isUrgentKey]?.(command) === true;
}
