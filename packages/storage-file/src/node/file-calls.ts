import { randomFill } from 'node:crypto';
import fs from 'node:fs';
import { performance } from 'node:perf_hooks';
import { at } from '@quorate/interface';

/** A call of `node:fs`, described so that it can run in the event loop, in the thread pool or on the journal's thread. */
export interface FileCall {
  readonly name:
    | 'open'
    | 'close'
    | 'read'
    | 'writev'
    | 'stat'
    | 'fstat'
    | 'ftruncate'
    | 'fdatasync'
    | 'fsync'
    | 'rename'
    | 'unlink'
    | 'readdir'
    | 'rmdir';
  readonly args: readonly unknown[];
  /** True if the call may take long even on a fast disk, so that it must not run in the event loop. */
  readonly isLong?: boolean;
  /** For `writev`: a descriptor that the journal's thread syncs in the same job. */
  readonly thenSync?: number | undefined;
}

/** What is known about a call besides its result. */
export interface CallReport {
  /** The duration of the call without the waits for a thread, a CPU or the event loop. */
  readonly diskMs: number;
  /** The outcome of `thenSync`, if that sync was made. */
  readonly sync?: { readonly error: NodeJS.ErrnoException | null } | undefined;
}

/** A Node-style callback: `result` is valid if there is no `error`. Deno reports success as undefined, Node as null. */
export type Finished<Result> = (error: NodeJS.ErrnoException | null, result: Result, report?: CallReport) => void;

/** A place where calls run. `done` is never called before `run` returns. */
export interface FileCalls {
  run<Result>(call: FileCall, done: Finished<Result>): void;
}

type Untyped = (...args: unknown[]) => unknown;

/** Node's thread pool, which the application shares. */
export const inPool: FileCalls = {
  run<Result>({ name, args }: FileCall, done: Finished<Result>): void {
    (fs[name] as Untyped)(...args, (error: NodeJS.ErrnoException | null, result: Result) => done(error, result));
  },
};

/** The event loop, which is blocked meanwhile. */
export const inLoop: FileCalls = {
  run<Result>({ name, args }: FileCall, done: Finished<Result>): void {
    const began = performance.now();
    let error: NodeJS.ErrnoException | null = null;
    let result: unknown;
    try {
      result = (fs[`${name}Sync`] as Untyped)(...args);
    } catch (thrown) {
      error = thrown as NodeJS.ErrnoException;
    }
    setImmediate(done, error, result as Result, { diskMs: performance.now() - began });
  },
};

/** Works like `fs.writev`, but blocks the event loop. */
export function writeInline(
  fd: number,
  chunks: readonly Uint8Array[],
  offset: number,
  done: (error: NodeJS.ErrnoException | null, count: number) => void,
): void {
  let count: number;
  try {
    if (chunks.length === 1) count = fs.writeSync(fd, at(chunks, 0), 0, at(chunks, 0).length, offset);
    else count = fs.writevSync(fd, chunks, offset);
  } catch (error) {
    return done(error as NodeJS.ErrnoException, 0);
  }
  done(null, count);
}

/** A shorter wait in the pool's queue cannot be told from a turn of the event loop, so it counts as part of the call. */
const minQueuedMs = 20;

/**
 * The thread pool, with a measure of its queue. The pool starts its jobs in order, so a call begins when a trivial job that was
 * submitted just before it has ended.
 */
export class WatchedPool implements FileCalls {
  /** The number of calls that no thread of the pool has begun. */
  queued = 0;

  run<Result>(call: FileCall, done: Finished<Result>): void {
    let began = performance.now();
    this.queued++;
    randomFill(new Uint8Array(1), () => {
      this.queued--;
      if (performance.now() - began >= minQueuedMs) began = performance.now();
    });
    inPool.run<Result>(call, (error, result) => done(error, result, { diskMs: performance.now() - began }));
  }
}
