// The client takes each repetition or copy of a request for another connection. Node's `fetch` breaks that over https: it speaks HTTP/2, where
// all requests share one connection, wait for its handshake, and stay on it after it has fallen silent. So in Node, `fetch` gets a `dispatcher`
// that sends through `node:https`, which speaks HTTP/1.1. Other runtimes ignore that option.

import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';

/** The part of undici's interface `Dispatcher` that `fetch` uses. */
interface Dispatch {
  readonly origin: string;
  readonly path: string;
  readonly method: string;
  readonly headers: OutgoingHttpHeaders;
  readonly body: AsyncIterable<Uint8Array> | null;
}

interface Handler {
  onRequestStart?(controller: object, context: object): void;
  onResponseStart(controller: object, status: number, headers: IncomingMessage['headers'], text?: string): void;
  onResponseData(controller: object, chunk: Uint8Array): void;
  onResponseEnd(controller: object, trailers: object): void;
  onResponseError(controller: object, error: Error): void;
}

/** A `fetch` of undici before version 8 has another interface for handlers, and speaks HTTP/1.1 by itself. */
let needsDispatcher = 'getBuiltinModule' in Object(globalThis.process);
/** The number of responses from each origin. */
const answers = new Map<string, number>();

/** Calls the global `fetch` such that concurrent requests use different connections, and an abort closes its connection. */
export const defaultFetch: typeof fetch = (input, init) =>
  needsDispatcher && typeof input === 'string' && input.startsWith('https:')
    ? fetch(input, { ...init, dispatcher: { dispatch } as never })
    : fetch(input, init);

function dispatch({ origin, path, method, headers, body }: Dispatch, handler: Handler): boolean {
  if (handler.onRequestStart === undefined) {
    needsDispatcher = false;
    throw new TypeError('this fetch takes no such dispatcher, so the request is repeated without one');
  }
  // The global agent follows Node's settings for proxies. A redirect may lead to plain HTTP.
  const { request, globalAgent } = process.getBuiltinModule(
    origin.startsWith('https:') ? 'node:https' : 'node:http',
  ) as typeof import('node:http');
  const sent = request(`${origin}${path}`, { method, headers });
  const answersBefore = answers.get(origin);
  let answer: IncomingMessage | undefined;
  const controller = {
    aborted: false,
    rawHeaders: [] as string[],
    pause: () => answer?.pause(),
    resume: () => answer?.resume(),
    abort(reason: Error) {
      controller.aborted = true;
      // What has silenced this connection may have silenced the idle ones too, and each would cost another attempt.
      const suspects = answers.get(origin) === answersBefore ? Object.values(globalAgent.freeSockets).flat() : [];
      for (const idle of suspects) if (idle?.remoteAddress === sent.socket?.remoteAddress) idle?.destroy();
      sent.destroy(reason);
    },
  };
  const fail = (error: Error): void => handler.onResponseError(controller, error);
  sent.on('error', fail).on('response', (response) => {
    answers.set(origin, (answers.get(origin) ?? 0) + 1);
    [answer, controller.rawHeaders] = [response, response.rawHeaders];
    handler.onResponseStart(controller, response.statusCode ?? 500, response.headers, response.statusMessage);
    response.on('data', (chunk: Uint8Array) => handler.onResponseData(controller, chunk));
    response.on('end', () => handler.onResponseEnd(controller, response.trailers)).on('error', fail);
  });
  handler.onRequestStart(controller, {});
  const write = async (): Promise<void> => {
    for await (const chunk of body ?? []) sent.write(chunk);
    sent.end();
  };
  write().catch((error: Error) => sent.destroy(error));
  return true;
}
