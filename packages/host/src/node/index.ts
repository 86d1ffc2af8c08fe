/**
 * The clock, timers, random source and checksums of a member on Node, Bun and Deno.
 *
 * @packageDocumentation
 */

export { nodeHost } from './node-host.ts';
export type { NodeHost } from './node-host.ts';
