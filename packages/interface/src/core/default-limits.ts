import type { CoreLimits } from './core.ts';

const mib = 1024 * 1024;

/** The limits of a member's core by default. The built-in cores take each limit that their setup lacks from here. */
export const defaultCoreLimits: CoreLimits = Object.freeze({
  uncommittedBytes: 64 * mib,
  windowBytes: 8 * mib,
  windowMessages: 512,
  memoryBytes: 16 * mib,
  messageBytes: mib,
  tailBytes: 16 * mib,
});
