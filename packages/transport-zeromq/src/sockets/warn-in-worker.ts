import process from 'node:process';
import { isMainThread } from 'node:worker_threads';

let hasWarned = false;

/** Warns once in each worker thread. No handler could close the sockets in time, because `terminate` runs none. */
export function warnInWorker(): void {
  if (isMainThread || hasWarned) return;
  hasWarned = true;
  const text =
    'ZeroMQ aborts the whole process if a worker thread ends with open sockets. Close it first, or use the main thread or TCP. ' +
    'To turn this warning off, create the transport with zeromqTransport({ listen, allowWorker: true }).';
  process.emitWarning(text, 'QuorateWarning');
}
