import { setTimeout as pause } from 'node:timers/promises';

/** Polls until `look` has a truthy result, and resolves with it. The released programs run outside Vitest, and so lack `expect.poll`. */
export async function until(what, look, timeoutMs = 60_000) {
  for (const deadline = performance.now() + timeoutMs; performance.now() < deadline; await pause(100)) {
    const found = await look();
    if (found) return found;
  }
  throw new Error(`timed out waiting until ${what}`);
}
