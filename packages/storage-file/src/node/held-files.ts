import fs from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { heldFilePauseMs, mayBeHeld } from '@quorate/interface';

/** Repeats a call of `node:fs` for a bounded time while its file is held. The call must not include a sync. */
export async function retryWhileHeld<Result>(call: () => Result | Promise<Result>): Promise<Result> {
  for (let attempts = 1; ; attempts++) {
    try {
      return await call();
    } catch (error) {
      const pauseMs = mayBeHeld(error, process.platform) ? heldFilePauseMs(attempts) : undefined;
      if (pauseMs === undefined) throw error;
      await pause(pauseMs);
    }
  }
}

/**
 * Removes a file or folder that nothing depends on any more. A failure is only a warning, because the work is done either way. The first
 * attempt is synchronous, so a process that is about to end can call this too.
 */
export async function removeTemporary(path: string): Promise<void> {
  try {
    await retryWhileHeld(() => fs.rmSync(path, { recursive: true, force: true }));
  } catch (error) {
    process.emitWarning(
      `the temporary ${path} is left behind, and may be deleted (${(error as Error).message})`,
      'QuorateWarning',
    );
  }
}
