import { crc32, resolveOptions } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import { detach } from './detach.ts';
import { secureRandom } from './secure-random.ts';
import { createTimers } from './timers.ts';
import { createTurn } from './turn.ts';

/**
 * Creates a host that uses only what every JavaScript runtime has. All members and clients of a page or process can share it. On
 * Node, `nodeHost` of `@quorate/host/node` computes checksums faster.
 */
export function webHost(): Host;
export function webHost(options?: object): Host {
  resolveOptions({ of: 'webHost', rules: {}, defaults: {} }, options);
  const monotonicMs = (): number => performance.now();
  return {
    monotonicMs,
    wallMs: () => Date.now(),
    random: secureRandom,
    endOfTurn: createTurn(nextTask()),
    at: createTimers(monotonicMs).at,
    detach,
    crc32,
  };
}

/** Browsers have no `setImmediate`, and delay nested timeouts by 4 ms. A message to oneself starts a task without that delay. */
function nextTask(): (run: () => void) => void {
  if (typeof setImmediate === 'function') return (run) => void setImmediate(run);
  const { port1, port2 } = new MessageChannel();
  let next: () => void;
  port1.addEventListener('message', () => next());
  port1.start();
  return (run) => {
    next = run;
    port2.postMessage(undefined);
  };
}
