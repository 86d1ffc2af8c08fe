import { holdsWrite } from './write-slot.ts';

/**
 * The program of the journal's thread. It is text, so that bundlers and minifiers leave it as it is. It says that it is ready, then
 * answers each job in order, and ends at `null`. Like `CpuWait`, it reads from Linux how long it has waited for a CPU.
 */
export const journalThreadSource: string = `
const fs = require('node:fs');
const { parentPort, workerData: slot } = require('node:worker_threads');

function attempt(call) {
  try {
    return { error: null, result: call() };
  } catch ({ code, syscall, message }) {
    return { error: { code, syscall, message } };
  }
}

const schedule = attempt(() => fs.openSync('/proc/thread-self/schedstat', 'r')).result;
const text = Buffer.alloc(64);

function cpuWaitMs() {
  if (schedule === undefined) return 0;
  return attempt(() => text.toString('latin1', 0, fs.readSync(schedule, text, 0, text.length, 0)).split(' ')[1]).result / 1e6;
}

/** The buffer of the latest write that came as a message. A write in the slot has the same buffer. */
let buffer;

function perform(name, args) {
  if (name !== 'read' && name !== 'writev') return fs[name + 'Sync'](...args);
  const [fd, bytes, position, shared] = args;
  if (shared !== undefined) buffer = new Uint8Array(shared, 0, shared.byteLength);
  if (name === 'writev') return fs.writeSync(fd, buffer, 0, bytes, position);
  const data = new Uint8Array(bytes);
  return data.subarray(0, fs.readSync(fd, data, 0, bytes, position));
}

function run(name, args, thenSync) {
  const waitedMs = cpuWaitMs();
  const began = performance.now();
  const { error, result } = attempt(() => perform(name, args));
  const sync = error === null && thenSync !== undefined ? attempt(() => fs.fdatasyncSync(thenSync)) : undefined;
  const diskMs = Math.max(0, performance.now() - began - (cpuWaitMs() - waitedMs || 0));
  return { error, result, diskMs, sync };
}

/** Runs the writes of the slot, and returns once a message is next. A write that has fully succeeded is answered with its time alone. */
function serveSlot() {
  const { signal, write } = slot;
  for (;;) {
    if (Atomics.wait(signal, 0, 0) === 'ok') continue;
    if (Atomics.load(signal, 0) < ${holdsWrite}) return;
    const bytes = write[1];
    const answer = run('writev', [write[0], bytes, write[2]], write[3]);
    Atomics.sub(signal, 0, ${holdsWrite});
    parentPort.postMessage(answer.result === bytes && answer.sync.error === null ? answer.diskMs : answer);
  }
}

parentPort.on('message', (job) => {
  if (job === null) {
    if (schedule !== undefined) fs.closeSync(schedule);
    return parentPort.close();
  }
  const answer = run(job.name, job.args, job.thenSync);
  Atomics.sub(slot.signal, 0, 1);
  parentPort.postMessage(answer, answer.result instanceof Uint8Array ? [answer.result.buffer] : []);
  serveSlot();
});
parentPort.postMessage('ready');
`;
