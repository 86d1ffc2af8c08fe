/**
 * The parts of which `openNode` is made, for packages that assemble nodes in their own way, as `@quorate/server` and the simulator do.
 * Programs need only `@quorate/groups`.
 *
 * @packageDocumentation
 */

export type { GroupId, NodeId } from './identifiers.ts';
export { quiescing } from './quiesce/quiescing.ts';
export type { QuiesceOptions } from './quiesce/quiescing.ts';
export type { QuiesceMessage } from './quiesce/signals.ts';
