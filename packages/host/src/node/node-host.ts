import { randomFill } from 'node:crypto';
import { performance } from 'node:perf_hooks';
import { argumentError, resolveOptions } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import { detach } from '../detach.ts';
import { secureRandom } from '../secure-random.ts';
import { createTimers } from '../timers.ts';
import { createTurn } from '../turn.ts';
import { fastestCrc32 } from './fastest-crc32.ts';

const withoutNodeGlobals =
  "Quorate's parts for Node need the global setImmediate, which Jest's jsdom environment hides. Begin the test file with the comment /** @jest-environment node */.";

/** The `Host` (clock, timers, random source and checksums) that members and clients use on Node, Bun and Deno. */
export interface NodeHost extends Host {
  /** Returns the longest delay of a timer since the last call, in milliseconds, and resets the measurement. */
  takeWorstLatenessMs(): number;
}

/**
 * Creates a host, which all members and clients of a process can share. It keeps the process alive only while a timer is pending.
 * Throws `E_USAGE` in a sandbox that hides Node's globals.
 */
export function nodeHost(): NodeHost;
export function nodeHost(options?: object): NodeHost {
  resolveOptions({ of: 'nodeHost', rules: {}, defaults: {} }, options);
  if (typeof setImmediate !== 'function') throw argumentError(withoutNodeGlobals);
  // `setImmediate` marks the end of a turn: it runs after Node has read all sockets that were readable in this iteration of the
  // event loop.
  const turn = createTurn((run) => setImmediate(run));
  const timers = createTimers(() => performance.now());
  // The key is not imported, because an import of internals would tie this package to one version of the interface.
  const probe = { [Symbol.for('quorate.probePool')]: (done: () => void) => randomFill(new Uint8Array(1), () => done()) };
  return {
    ...probe,
    monotonicMs: performance.now.bind(performance),
    wallMs: () => Date.now(),
    cpuMs() {
      const { user, system } = process.cpuUsage();
      return (user + system) / 1000;
    },
    random: secureRandom,
    endOfTurn: turn,
    at: timers.at,
    detach,
    crc32: fastestCrc32(),
    takeWorstLatenessMs: timers.takeWorst,
  };
}
