// Loaded with `--import` into a process that write-path.bench.mjs measures. Each connection to the socket `PID.sock` in the folder that
// the query names gets the process's counters since its start. It needs nothing of Quorate, so it fits any release.
import fs from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { GCProfiler, getHeapStatistics } from 'node:v8';
import { Worker } from 'node:worker_threads';

const counters = { inlineSyncs: 0, poolSyncs: 0, fullCollections: 0, allocatedBytes: 0 };

for (const [name, counter] of Object.entries({ fdatasyncSync: 'inlineSyncs', fdatasync: 'poolSyncs' })) {
  const original = fs[name];
  fs[name] = (fd, done) => (counters[counter]++, original(fd, done));
}

// The journal's thread has its own `node:fs`, so its syncs are counted as they are handed over.
const postMessage = Reflect.get(Worker.prototype, 'postMessage');
Worker.prototype.postMessage = function (job, ...rest) {
  if (job?.name === 'fdatasync' || job?.thenSync !== undefined) counters.poolSyncs++;
  postMessage.call(this, job, ...rest);
};

const { notify } = Atomics;
Atomics.notify = (signal, ...rest) => {
  // This bit says that a write has been put into the memory which the thread shares. A later message sets a further bit.
  if (signal[0] === 2 ** 30) counters.poolSyncs++;
  return notify(signal, ...rest);
};

let profiler = new GCProfiler();
let usedBytes = getHeapStatistics().used_heap_size;
profiler.start();

/** What was allocated is the growth of the heap between collections. The contents of buffers lie outside the heap. */
function countCollections() {
  const { statistics } = profiler.stop();
  const nowBytes = getHeapStatistics().used_heap_size;
  for (const { gcType, beforeGC, afterGC } of statistics) {
    if (gcType === 'MarkSweepCompact') counters.fullCollections++;
    counters.allocatedBytes += beforeGC.heapStatistics.usedHeapSize - usedBytes;
    usedBytes = afterGC.heapStatistics.usedHeapSize;
  }
  counters.allocatedBytes += nowBytes - usedBytes;
  usedBytes = getHeapStatistics().used_heap_size;
  profiler = new GCProfiler();
  profiler.start();
}

function read() {
  countCollections();
  const { user, system } = process.cpuUsage();
  const mainUs =
    process.platform === 'linux' ? Number.parseInt(fs.readFileSync('/proc/thread-self/schedstat', 'latin1'), 10) / 1000 : null;
  return { ...counters, user, system, mainUs };
}

const folder = new URL(import.meta.url).searchParams.get('folder');
createServer((socket) => socket.end(JSON.stringify(read())))
  .listen(join(folder, `${process.pid}.sock`))
  .unref();
