import { performance } from 'node:perf_hooks';
import type { FileStorageOptions, GivenFileOptions } from '../options.ts';
import { nodeDisk } from './node-disk.ts';

// Bundlers for browsers replace this file with `browser/platform-defaults.ts`, because of the field `browser` in package.json.

/** Node runs a timer with a longer delay at once. */
const maxDelayMs = 2 ** 31 - 1;

/** Returns the disk and the host of this machine, for a storage that is not given any. */
export function platformDefaults(given: GivenFileOptions | undefined): Partial<FileStorageOptions> {
  const host = { endOfTurn: (run: () => void) => void setImmediate(run), monotonicMs: () => performance.now(), at };
  if (given?.disk) return { host };
  const report = given?.report ?? ((text: string) => process.emitWarning(text, 'QuorateWarning'));
  return { host, report, disk: nodeDisk({ report }) };
}

function at(dueMs: number, run: () => void): { cancel(): void } {
  const wait = (): NodeJS.Timeout =>
    setTimeout(
      () => {
        if (performance.now() >= dueMs) run();
        else timer = wait();
      },
      Math.max(0, Math.min(maxDelayMs, Math.ceil(dueMs - performance.now()))),
    );
  let timer = wait();
  return { cancel: () => clearTimeout(timer) };
}
