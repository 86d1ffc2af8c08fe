import { isMainThread } from 'node:worker_threads';
import { ConsensusError } from '@quorate/interface';

/** Throws `E_USAGE` in a worker thread. No handler could close the sockets in time, because `terminate` runs none. */
export function checkMainThread(): void {
  if (isMainThread) return;
  const text =
    'ZeroMQ aborts the whole process if a worker thread ends with open sockets. Use the main thread, a child process or TCP. ' +
    'To accept that risk, create the transport with zeromqTransport({ listen, allowWorker: true }).';
  throw new ConsensusError('E_USAGE', text, 'not-applied');
}
