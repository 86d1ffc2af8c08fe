import type { IncomingMessage, Server } from 'node:http';

/** The timeout of a request's body starts anew whenever so much more has arrived. A client that trickles therefore still times out. */
export const bodyProgressBytes = 32_768;
const checksPerTimeout = 10;

/** Emits the `clientError` of Node's `requestTimeout` for a stalled body. Set that option to 0, because it limits a whole request. */
export function timeOutStalledBodies(server: Server, timeoutMs: number): void {
  const watch = (request: IncomingMessage): void => {
    const { socket, headers } = request;
    if (headers['content-length'] === undefined && headers['transfer-encoding'] === undefined) return;
    let seenBytes = socket.bytesRead;
    let checks = 0;
    const timer = setInterval(() => {
      if (request.complete || socket.destroyed) clearInterval(timer);
      else if (socket.bytesRead - seenBytes >= bodyProgressBytes) [seenBytes, checks] = [socket.bytesRead, 0];
      else if (++checks === checksPerTimeout)
        server.emit('clientError', Object.assign(new Error('Request timeout'), { code: 'ERR_HTTP_REQUEST_TIMEOUT' }), socket);
    }, timeoutMs / checksPerTimeout).unref();
    request.on('close', () => clearInterval(timer));
  };
  server.on('request', watch);
  // Node emits no `request` for an unknown expectation, and refuses it by itself only if nobody listens.
  server.on('checkExpectation', (request, response) => {
    watch(request);
    if (server.listenerCount('checkExpectation') === 1) response.writeHead(417).end();
  });
}
