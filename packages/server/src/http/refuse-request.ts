import type { Duplex } from 'node:stream';

/** How long the input of a refused client is still read and discarded. */
const lingerMs = 2000;

/**
 * Handles Node's event `clientError`: sends `answer`, which is a whole response, and ends the connection. Closing a socket with unread
 * input would reset it, and the client could lose the answer.
 */
export function refuseRequest(error: NodeJS.ErrnoException, socket: Duplex, answer: string | Uint8Array): void {
  // The parser reports every further chunk.
  if (socket.writableEnded && error.code?.startsWith('HPE_') === true) return;
  if (error.code === 'ECONNRESET' || !socket.writable) return void socket.destroy();
  socket.end(answer);
  const timer = setTimeout(() => socket.destroy(), lingerMs).unref();
  socket.once('close', () => clearTimeout(timer));
}
