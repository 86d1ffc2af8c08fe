import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { connectZooKeeper } from '@quorate/lock';
import { quantile } from '../harness.mjs';
import { data, must } from './writes.mjs';

async function ownNode(port) {
  const link = await connectZooKeeper({ port, timeoutMs: 40_000 });
  const { path } = await must(link, { op: 'create', path: '/neighbor-', data, flags: 3 });
  return { write: () => must(link, { op: 'setData', path, data }), close: () => link.close() };
}

/** Measures the latency of one client's writes while another client, in a worker thread, pipelines writes to the same member. */
export async function neighbor({ ports: [port] }, pipelined) {
  const client = await ownNode(port);
  const flooder = new Worker(new URL(import.meta.url), { workerData: { port, pipelined } });
  await once(flooder, 'message');
  const startMs = performance.now();
  const times = [];
  const flood = { isOver: false };
  flooder.once('exit', () => (flood.isOver = true));
  while (!flood.isOver) {
    const sentMs = performance.now();
    await client.write();
    times.push(performance.now() - sentMs);
  }
  const seconds = (performance.now() - startMs) / 1000;
  await client.close();
  return { 'median ms': quantile(times, 0.5), 'longest ms': Math.max(...times), 'seconds for the pipelined writes': seconds };
}

if (!isMainThread) {
  const client = await ownNode(workerData.port);
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- A worker's port has no origin.
  parentPort.postMessage('ready');
  await Promise.all(Array.from({ length: workerData.pipelined }, client.write));
  await client.close();
}
