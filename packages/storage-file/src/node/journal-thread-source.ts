/**
 * The program of the journal's thread. It is text, so that bundlers and minifiers leave it as it is. It says that it is ready, then
 * answers each job in order, and ends at `null`. Like `CpuWait`, it reads from Linux how long it has waited for a CPU.
 */
export const journalThreadSource = `
const fs = require('node:fs');
const { parentPort } = require('node:worker_threads');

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

function perform(name, args) {
  if (name !== 'read' && name !== 'writev') return fs[name + 'Sync'](...args);
  const [fd, bytes, position, shared] = args;
  if (name === 'writev') return fs.writeSync(fd, new Uint8Array(shared, 0, bytes), 0, bytes, position);
  const data = new Uint8Array(bytes);
  return data.subarray(0, fs.readSync(fd, data, 0, bytes, position));
}

parentPort.on('message', (job) => {
  if (job === null) {
    if (schedule !== undefined) fs.closeSync(schedule);
    return parentPort.close();
  }
  const waitedMs = cpuWaitMs();
  const began = performance.now();
  const { error, result } = attempt(() => perform(job.name, job.args));
  const sync = error === null && job.thenSync !== undefined ? attempt(() => fs.fdatasyncSync(job.thenSync)) : undefined;
  const diskMs = Math.max(0, performance.now() - began - (cpuWaitMs() - waitedMs || 0));
  parentPort.postMessage({ error, result, diskMs, sync }, result instanceof Uint8Array ? [result.buffer] : []);
});
parentPort.postMessage('ready');
`;
