import type { RequestListener } from 'node:http';
import type { Socket } from 'node:net';

const maxWaitingRequests = 256;

/**
 * Serves the requests of a connection one after the other. Node would begin all that a client sends ahead, without a limit, and would not
 * tell those behind a watch that the client has gone.
 */
export function inOrder(serve: RequestListener): RequestListener {
  const waiting = new WeakMap<Socket, { count: number }>();
  return (request, response) => {
    if (response.socket !== null) return serve(request, response);
    const { socket } = request;
    const queue = waiting.get(socket) ?? { count: 0 };
    waiting.set(socket, queue);
    if (++queue.count > maxWaitingRequests) return void socket.destroy();
    response.once('socket', () => {
      queue.count--;
      // Node is not yet done with handing the socket over.
      queueMicrotask(() => (socket.destroyed ? undefined : serve(request, response)));
    });
  };
}
