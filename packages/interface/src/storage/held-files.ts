// On Windows, a file that is open cannot be replaced, and virus scanners, indexers and sync clients open new files for a moment. The calls
// that meet such a file fail without any effect, so they can be repeated. A sync is never among them.

/** The advice after the last attempt. The system's error does not tell a held file from a missing permission. */
export const heldFileAdvice =
  'If another program holds it, such as a virus scanner or a sync client, exclude the folder there. Otherwise, give this user permission to read and write it.';

/** The pauses between the attempts of a call that meets a held file. They add up to five seconds. */
export function heldFilePauseMs(failedAttempts: number): number | undefined {
  return failedAttempts > 53 ? undefined : Math.min(100, 4 * 2 ** failedAttempts);
}

/**
 * Returns true if a system error may mean that a file is held. libuv reports a sharing violation as EBUSY, but the replacement of an open
 * file and the use of a name whose removal is pending as EPERM. A container meets the refused renames too, in a folder of a Windows host.
 */
export function mayBeHeld(error: unknown, platform: string): boolean {
  const { code, syscall } = (error ?? {}) as { readonly code?: string; readonly syscall?: string };
  if (code === 'EPERM' || code === 'EACCES') return platform === 'win32' || syscall === 'rename';
  // A folder is not empty while the removal of a file in it is pending.
  return code === 'EBUSY' || (code === 'ENOTEMPTY' && platform === 'win32');
}

/** One attempt of a call. It passes its result, and true if the result is a failure that a held file may have caused. */
type Attempt<Result> = (settle: (result: Result, isHeld?: boolean) => void) => void;

/** Tells a waiting call that an earlier call has ended, and whether that call gave up on a held file. */
type Resume = (isStillHeld: boolean) => void;

/**
 * Repeats the calls of a disk that meet a held file. Calls for the same path keep their order: otherwise a repeated removal could
 * remove the next file of that name.
 */
export class HeldFileRetries {
  readonly #after: (delayMs: number, run: () => void) => void;
  /** For each path, the calls that wait for its latest unfinished call. */
  readonly #waiting = new Map<string, Resume[]>();

  constructor(after: (delayMs: number, run: () => void) => void) {
    this.#after = after;
  }

  run<Result>(paths: readonly string[], attempt: Attempt<Result>, done: (result: Result) => void): void {
    const earlier = paths.map((path) => this.#waiting.get(path)).filter((calls) => calls !== undefined);
    const later: Resume[] = [];
    for (const path of paths) this.#waiting.set(path, later);
    let failedAttempts = 0;
    const settle = (result: Result, isHeld = false): void => {
      const pauseMs = isHeld ? heldFilePauseMs(++failedAttempts) : undefined;
      if (pauseMs !== undefined) return this.#after(pauseMs, () => attempt(settle));
      for (const path of paths) if (this.#waiting.get(path) === later) this.#waiting.delete(path);
      done(result);
      for (const resume of later) resume(isHeld);
    };
    let unfinished = earlier.length;
    if (unfinished === 0) attempt(settle);
    const resume: Resume = (isStillHeld) => {
      // The calls behind a file that stays held get one attempt each, or their queue could grow without a bound.
      if (isStillHeld) failedAttempts = Number.POSITIVE_INFINITY;
      if (--unfinished === 0) attempt(settle);
    };
    for (const calls of earlier) calls.push(resume);
  }

  /** Returns the paths with unfinished calls in the directory of a lock file. The lock must outlast those calls. */
  guardedBy(lock: string): string[] {
    const directory = lock.slice(0, lock.lastIndexOf('/') + 1);
    return [...this.#waiting.keys()].filter((path) => path.startsWith(directory));
  }
}
