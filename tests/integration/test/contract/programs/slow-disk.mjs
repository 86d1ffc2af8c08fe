// Lets syncs take 150 ms while the file `DIRECTORY.slow` exists, and refuses to create snapshots while `DIRECTORY.no-snapshots` does.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import process from 'node:process';
import { preloadInThreads } from './preload-in-threads.mjs';

const directory = process.argv[process.argv.indexOf('--data-dir') + 1];
const isSlow = () => fs.existsSync(`${directory}.slow`);
const { fdatasync, fdatasyncSync, open } = fs;

fs.fdatasync = (fd, done) => (isSlow() ? setTimeout(() => fdatasync(fd, done), 150) : fdatasync(fd, done));
fs.fdatasyncSync = (fd) => {
  if (isSlow()) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 150);
  fdatasyncSync(fd);
};
fs.open = (path, flags, ...rest) =>
  flags === 'wx+' && path.endsWith('.partial') && fs.existsSync(`${directory}.no-snapshots`)
    ? setImmediate(() => rest.at(-1)(Object.assign(new Error('EACCES: permission denied, open'), { code: 'EACCES' })))
    : open(path, flags, ...rest);
preloadInThreads(import.meta.url);
syncBuiltinESMExports();
