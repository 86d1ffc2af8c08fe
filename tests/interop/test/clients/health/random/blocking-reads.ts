import { isDeepStrictEqual } from 'node:util';
import { answerOf, filledIn, http, type Response, send } from './http.ts';
import type { Operation } from './operation.ts';
import type { Server } from './servers.ts';

/** A watch that is not woken for this long has missed a change. */
const missedMs = 10_000;
const shortWaitMs = 10;

const blocking = (line: string, index: number, wait: string): string =>
  `${line}${line.includes('?') ? '&' : '?'}index=${index}&wait=${wait}`;

/**
 * Watches a read during some writes. The service's watch must reach what both servers answer afterwards. Consul's own watches are no
 * yardstick: they miss the deletion of an enclosing tree, and changes to a service whose name is asked for in another case.
 */
export function watched(line: string, writes: readonly Operation[]): Operation[] {
  const finishers = new Map<Server, () => Promise<Response>>();
  const begin: Operation['run'] = async (server) => {
    const read = await filledIn(server, line);
    const stop = new AbortController();
    let known = await send(server, read);
    if (server.isConsul) {
      finishers.set(server, () => send(server, read));
      return answerOf(server, known);
    }
    const wait = () => send(server, blocking(read, known.index, '5m'), '', stop.signal).catch(() => undefined);
    let next = wait();
    finishers.set(server, async () => {
      const timer = setTimeout(() => stop.abort(), missedMs);
      // A watch may see the states between the writes.
      while (!isDeepStrictEqual(contentOf(server, known), contentOf(server, await send(server, read)))) {
        const woken = await next;
        if (woken === undefined || woken.index <= known.index) throw new Error(`the watch missed a change of ${line}`);
        known = woken;
        next = wait();
      }
      clearTimeout(timer);
      stop.abort();
      return send(server, read);
    });
    return answerOf(server, known);
  };
  const finish: Operation['run'] = async (server) => answerOf(server, (await finishers.get(server)?.()) as Response);
  return [{ ...http(line), run: begin }, ...writes, { kind: 'watch', request: line, run: finish }];
}

/** A blocking read during which nothing is written. */
export function timedOut(line: string): Operation {
  const run: Operation['run'] = async (server) => {
    const read = await filledIn(server, line);
    // Every result is newer than index 0, so this read returns at once.
    const { index } = await send(server, blocking(read, 0, '5m'));
    const startMs = performance.now();
    const response = await send(server, blocking(read, index, `${shortWaitMs}ms`));
    // A timer may fire a little early, and Consul's agent may write by itself.
    return { ...answerOf(server, response), hasWaited: performance.now() - startMs > shortWaitMs / 2 || response.index > index };
  };
  return { kind: 'wait', request: line, run };
}

function contentOf(server: Server, response: Response): unknown {
  return answerOf({ ...server, indexes: new Map() }, response);
}
