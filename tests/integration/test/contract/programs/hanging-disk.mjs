// Lets syncs hang while the file `DIRECTORY.hangs` exists. While `DIRECTORY.blocks` exists, a sync in the event loop hangs there, and says so
// with the file `DIRECTORY.blocked`.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import process from 'node:process';
import { isMainThread } from 'node:worker_threads';
import { preloadInThreads } from './preload-in-threads.mjs';

const directory = process.argv[process.argv.indexOf('--data-dir') + 1];
const marker = `${directory}.hangs`;
const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
const { fdatasync, fdatasyncSync } = fs;

fs.fdatasync = (fd, done) => (fs.existsSync(marker) ? setTimeout(fs.fdatasync, 20, fd, done) : fdatasync(fd, done));
// A sync in the event loop that hangs would stop the whole process. This one is just slow enough to move the next ones to the journal's thread.
fs.fdatasyncSync = (fd) => {
  if (isMainThread && fs.existsSync(marker)) block(60);
  if (!isMainThread) while (fs.existsSync(marker)) block(20);
  else for (; fs.existsSync(`${directory}.blocks`); block(100)) fs.writeFileSync(`${directory}.blocked`, '');
  fdatasyncSync(fd);
};
preloadInThreads(import.meta.url);
syncBuiltinESMExports();
