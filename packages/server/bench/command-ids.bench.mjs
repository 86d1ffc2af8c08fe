// Fills a lone member with command ids until it refuses one, and prints their number, their memory and the longest pause.
// Run it against the build, with the heap to measure: node --expose-gc --max-old-space-size=512 packages/server/bench/command-ids.bench.mjs
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { defineState, openMember } from '../dist/index.js';

const state = defineState({ name: 'visits', initial: { count: 0 }, mutations: { visit: (now) => void (now.count += 1) } });
const directory = mkdtempSync(join(tmpdir(), 'quorate-ids-'));
// A long retention keeps a slow machine from reaching a steady state first.
const options = {
  name: 'n1',
  members: { n1: 'tcp://127.0.0.1:24390' },
  directory,
  state,
  idRetentionMs: 86_400_000,
  onEvent() {},
};
const member = await openMember(options);
await member.execute({ type: 'visit' });

function usedBytes() {
  // Buffers are freed after the collection that finds them.
  for (let i = 0; i < 2; i++) globalThis.gc();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

const [bytesBefore, cpuBefore, delay] = [usedBytes(), process.cpuUsage(), monitorEventLoopDelay()];
let ids = 0;
async function sendUntilRefused() {
  try {
    for (; ; ids++) await member.execute({ type: 'visit' }, { id: randomUUID(), timeoutMs: 60_000 });
  } catch (error) {
    if (error.code !== 'E_QUOTA') throw error;
  }
}

delay.enable();
await Promise.all(Array.from({ length: 256 }, sendUntilRefused));
const { user, system } = process.cpuUsage(cpuBefore);
await member.snapshot({ timeoutMs: 600_000 });
delay.disable();
console.table({
  ids,
  'ids a second, kept for ten minutes': Math.floor(ids / 600),
  'bytes per id, with replies and buffers': Math.round((usedBytes() - bytesBefore) / ids),
  'CPU µs per call': Math.round((user + system) / ids),
  'longest pause in ms, with snapshots': Math.round(delay.max / 1e6),
});
await member.close();
rmSync(directory, { recursive: true });
