// Puts the data directory on a disk whose size in bytes is the content of the file `DIRECTORY.capacity`.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import process from 'node:process';
import { preloadInThreads } from './preload-in-threads.mjs';

const directory = process.argv[process.argv.indexOf('--data-dir') + 1];
const capacity = () => Number(fs.readFileSync(`${directory}.capacity`, 'utf8'));
const { writev, writevSync, writeSync, statfsSync } = fs;

function usedBytes(path) {
  try {
    const stats = fs.statSync(path);
    return stats.isDirectory() ? fs.readdirSync(path).reduce((sum, name) => sum + usedBytes(join(path, name)), 0) : stats.size;
  } catch (error) {
    // The member deletes files on other threads.
    if (error.code === 'ENOENT') return 0;
    throw error;
  }
}

const freeBytes = () => Math.max(0, capacity() - usedBytes(directory));
const noSpace = () => Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC', syscall: 'write' });

/** Only the storage writes at a position. */
function fits(fd, chunks, position) {
  if (typeof position !== 'number') return true;
  const growth = chunks.reduce((end, { length }) => end + length, position) - fs.fstatSync(fd).size;
  return growth <= 0 || growth <= freeBytes();
}

fs.writev = (fd, chunks, position, done) =>
  fits(fd, chunks, position) ? writev(fd, chunks, position, done) : setImmediate(done, noSpace());
fs.writevSync = (fd, chunks, position) => {
  if (!fits(fd, chunks, position)) throw noSpace();
  return writevSync(fd, chunks, position);
};
fs.writeSync = (fd, chunk, ...rest) => {
  if (!fits(fd, [chunk], rest[2])) throw noSpace();
  return writeSync(fd, chunk, ...rest);
};
fs.statfsSync = (path) =>
  Object.assign(statfsSync(path), { bsize: 1, blocks: capacity(), bfree: freeBytes(), bavail: freeBytes() });
preloadInThreads(import.meta.url);
syncBuiltinESMExports();
