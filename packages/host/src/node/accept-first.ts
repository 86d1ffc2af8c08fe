import { subscribe } from 'node:diagnostics_channel';
import { performance } from 'node:perf_hooks';

/** Heartbeats are sent in turns, so the delay of a turn must stay far below an election timeout. */
const maxDelayMs = 20;

/** The connections that all servers of this thread have accepted. */
let accepted = 0;
let isCounting = false;

/**
 * Returns a function like `setImmediate`, which first lets the event loop accept the connections that are waiting.
 *
 * Node accepts only one connection per port in each iteration of the event loop, and under load an iteration with a turn takes tens of
 * milliseconds. A thousand clients that connect at once, as after the failure of another member, would wait for many seconds. So a
 * turn is put off as long as each iteration brings a new connection. The delay is at most as long as the time since the previous
 * turn began, which leaves half of the time to the clients that are connected already.
 */
export function acceptFirst(): (run: () => void) => void {
  if (!isCounting) subscribe('net.server.socket', () => void (accepted += 1));
  isCounting = true;
  let seen = accepted;
  let previousMs = performance.now();
  const proceed = (run: () => void, givenUntilMs?: number): void => {
    const nowMs = performance.now();
    const untilMs = givenUntilMs ?? nowMs + Math.min(nowMs - previousMs, maxDelayMs);
    const hasAccepted = seen !== accepted;
    seen = accepted;
    if (hasAccepted && nowMs < untilMs) return void setImmediate(proceed, run, untilMs);
    previousMs = nowMs;
    run();
  };
  return (run) => void setImmediate(proceed, run);
}
