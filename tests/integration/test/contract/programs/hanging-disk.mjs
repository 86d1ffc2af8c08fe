// Lets syncs hang while the file `DIRECTORY.hangs` exists.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import process from 'node:process';

const marker = `${process.argv[process.argv.indexOf('--data-dir') + 1]}.hangs`;
const { fdatasync, fdatasyncSync } = fs;

fs.fdatasync = (fd, done) => (fs.existsSync(marker) ? setTimeout(fs.fdatasync, 20, fd, done) : fdatasync(fd, done));
// A sync in the event loop that hangs would stop the whole process. This one is just slow enough to move the next ones to the thread pool.
fs.fdatasyncSync = (fd) => {
  if (fs.existsSync(marker)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60);
  fdatasyncSync(fd);
};
syncBuiltinESMExports();
