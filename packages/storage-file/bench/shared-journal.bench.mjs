// Measures a node's shared journal: many idle replicas with small logs, then one busy replica that forces their relocation, then a restart.
// Build first; then: node --expose-gc bench/shared-journal.bench.mjs [REPLICAS] [ENTRIES]. The data lies beside this file, and is removed.
import fs from 'node:fs';
import path from 'node:path';
import { performance } from 'node:perf_hooks';
import { fileURLToPath } from 'node:url';
import { crc32, isFailure, packPayloads, placeEntries } from '@quorate/interface';
import { fileSharedStorage, nodeDisk } from '../dist/index.js';

const replicas = Number(process.argv[2] ?? 1_000);
const entries = Number(process.argv[3] ?? 100);
const busyBatches = 1_600;
const directory = fs.mkdtempSync(path.join(path.dirname(fileURLToPath(import.meta.url)), 'data-'));
const identity = { clusterId: 'c', member: 1, name: 'n1', protocol: 'raft', formatVersion: 1, newDiskId: 'd' };
const epoch = { round: 1, owner: 0 };
const host = {
  monotonicMs: () => performance.now(),
  endOfTurn: (run) => void setImmediate(() => run()),
  at: (deadlineMs, run) => {
    const timer = setTimeout(() => run(), deadlineMs - performance.now());
    return { cancel: () => clearTimeout(timer) };
  },
};

const call = (start) =>
  new Promise(
    (resolve, reject) => void start((result) => (isFailure(result) ? reject(new Error(result.text)) : resolve(result))),
  );
const mib = (bytes) => `${(bytes / 1_048_576).toFixed(1)} MiB`;
const payloadsOf = (count) =>
  packPayloads(
    Array.from({ length: count }, () => new Uint8Array(256)),
    (bytes) => crc32(bytes, 0),
  );

async function measure(name, run) {
  const cpu = process.cpuUsage();
  const began = performance.now();
  const result = await run();
  const { user, system } = process.cpuUsage(cpu);
  console.log(`${name}: ${Math.round(performance.now() - began)} ms, CPU ${Math.round((user + system) / 1_000)} ms`);
  return result;
}

async function memory() {
  for (let i = 0; i < 2; i++) {
    globalThis.gc?.();
    await new Promise((resolve) => void setImmediate(resolve));
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

async function start() {
  const storage = fileSharedStorage({ directory, disk: nodeDisk(), host });
  storage.onFlushNeeded = () => setImmediate(() => storage.flush());
  await call((done) => storage.open(identity, done));
  await call((done) => storage.journal.open(done));
  return storage;
}

async function open(storage, member) {
  const { journal } = storage.storageOf(member);
  await call((done) => journal.open(done));
  return journal;
}

async function create(storage, member) {
  await call((done) => storage.createReplica({ member, description: new Uint8Array(200) }, member, done));
  return open(storage, member);
}

function write(journal, batch) {
  return new Promise((resolve) => {
    journal.onDurable = resolve;
    journal.append(batch);
    journal.flush();
  });
}

/** Restarts the storage, and reads every idle log as a starting replica would, a hundred at a time. */
async function restart(running) {
  await call((done) => running.close(done));
  const storage = await measure('  recovery', start);
  const members = Array.from({ length: replicas }, (_, i) => i + 1);
  const replay = async () => {
    for (let member = members.pop(); member !== undefined; member = members.pop()) {
      const journal = await open(storage, member);
      for (let from = 1; from <= entries;)
        for (const { count } of await call((done) => journal.read({ from, to: entries }, 1_048_576, done))) from += count;
    }
  };
  await measure('  reading all logs', () => Promise.all(Array.from({ length: 100 }, replay)));
  return storage;
}

try {
  let storage = await start();
  const before = await memory();
  const journals = await Promise.all(Array.from({ length: replicas }, (_, i) => create(storage, i + 1)));
  console.log(`memory of an empty replica: ${Math.round(((await memory()) - before) / replicas)} bytes`);
  const one = payloadsOf(1);
  await measure(`${entries} writes of 256 bytes to each of ${replicas} replicas`, async () => {
    for (let commit = 1; commit <= entries; commit++)
      await Promise.all(
        journals.map((journal) => write(journal, { entries: [placeEntries(one, commit, epoch, 'command')], commit })),
      );
  });
  console.log(`  memory of a replica: ${Math.round(((await memory()) - before) / journals.length)} bytes`);
  storage = await restart(storage);

  const busy = await create(storage, replicas + 1);
  const many = payloadsOf(512);
  let segments = 0;
  await measure(`${mib(busyBatches * 512 * 256)} into one replica that compacts`, async () => {
    for (let i = 0; i < busyBatches; i++) {
      const first = 512 * i + 1;
      const compactBelow = 512 * (i - (i % 64)) + 1;
      await write(busy, { entries: [placeEntries(many, first, epoch, 'command')], commit: first, compactBelow });
      segments = Math.max(segments, busy.stats().segments);
    }
  });
  const { liveBytes, relocatedBytes } = busy.stats();
  console.log(`  live ${mib(liveBytes)}, relocated ${mib(relocatedBytes)}, at most ${segments} segments`);
  storage = await restart(storage);
  await call((done) => storage.close(done));
} finally {
  fs.rmSync(directory, { recursive: true, force: true });
}
