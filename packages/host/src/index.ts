/**
 * The clock, timers and random source of a member, for any JavaScript runtime. `@quorate/host/node` has a faster one for Node.
 *
 * @packageDocumentation
 */

export { webHost } from './web-host.ts';
