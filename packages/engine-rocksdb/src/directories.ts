import { closeSync, existsSync, fsyncSync, mkdirSync, openSync } from 'node:fs';
import { dirname } from 'node:path';
import process from 'node:process';
import { directorySyncFlags, heldFilePauseMs, lacksDirectorySync, mayBeHeld } from '@quorate/interface';

/** RocksDB syncs its own directory, but not that directory's entry in its parent. */
export function makeDurably(path: string): void {
  const parent = dirname(path);
  if (!existsSync(parent)) makeDurably(parent);
  if (!existsSync(path)) mkdirSync(path, { mode: 0o700 });
  syncDirectory(parent);
}

export function syncDirectory(path: string): void {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, directorySyncFlags(process.platform));
    fsyncSync(descriptor);
  } catch (error) {
    // RocksDB itself needs this sync everywhere but on Windows, where a user may lack the write access to a parent such as C:\.
    if (process.platform !== 'win32' || !lacksDirectorySync(error)) throw error;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

/** Repeats a call for a bounded time while a file is held. The pauses block, because an engine sets its data aside synchronously. */
export function retryWhileHeld(call: () => void): void {
  for (let attempts = 1; ; attempts++) {
    try {
      return call();
    } catch (error) {
      const pauseMs = mayBeHeld(error, process.platform) ? heldFilePauseMs(attempts) : undefined;
      if (pauseMs === undefined) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
    }
  }
}
