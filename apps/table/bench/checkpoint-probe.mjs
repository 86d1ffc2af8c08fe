// Loaded into a node before its program. For each batch of checkpoints it appends a line to `file`, with the longest turn of the event loop
// from the one before the batch's first change to its commit: the milliseconds on the clock, and those of the thread's CPU time.
// A turn also serves requests, so both are upper bounds.
import { appendFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const file = new URL(import.meta.url).searchParams.get('file');
const engine = new URL('../../../packages/engine-rocksdb/', import.meta.url);
const { prototype } = createRequire(engine)('@harperfast/rocksdb-js').Transaction;
const { putSync, commit } = prototype;
let [isStaging, isCommitted] = [false, false];
let [last, longest] = [now(), [0, 0]];

function now() {
  const { user, system } = process.threadCpuUsage();
  return [performance.now(), (user + system) / 1000];
}

prototype.putSync = function (...given) {
  isStaging = true;
  return putSync.apply(this, given);
};
prototype.commit = function () {
  isCommitted = true;
  return commit.call(this);
};

setInterval(() => {
  const before = last;
  last = now();
  longest = last.map((ms, i) => Math.max(ms - before[i], isStaging ? longest[i] : 0));
  if (!isCommitted) return;
  appendFileSync(file, `${longest.join(' ')}\n`);
  [isStaging, isCommitted] = [false, false];
}, 1).unref();
