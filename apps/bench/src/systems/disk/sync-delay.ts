import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTerminationSignal } from '@quorate/server/internal';
import { removeTemporary } from '@quorate/storage-file';

/** Tells a command that it already runs under the launcher. */
const marker = 'QUORATE_SYNCS_ARE_DELAYED';

/** Returns the milliseconds of a text such as `2ms`, `0.5ms` or `2`, or undefined if the text is no delay of at most 100 ms. */
export function parseSyncDelay(text: string): number | undefined {
  const ms = Number(/^(\d+(?:\.\d{1,3})?) ?(?:ms)?$/u.exec(text)?.[1]);
  return ms <= 100 ? ms : undefined;
}

/** True in a process that `runWithSyncDelay` has started with this delay. */
export function areSyncsDelayed(delayMs: number): boolean {
  return process.env[marker] === String(delayMs);
}

/**
 * Runs Node with `argv`, so that every sync of that process and its descendants takes `delayMs` longer. Resolves with the exit code, or
 * with the reason why this machine cannot delay syncs.
 */
export async function runWithSyncDelay(delayMs: number, argv: readonly string[]): Promise<number | string> {
  if (process.platform !== 'linux') return 'only Linux can delay the syncs of any program';
  const folder = mkdtempSync(join(tmpdir(), 'quorate-sync-delay-'));
  try {
    const launcher = join(folder, 'delay-syncs');
    const problem = build(launcher);
    if (problem !== undefined) return problem;
    const child = spawn(launcher, [String(Math.round(delayMs * 1000)), process.execPath, ...argv], {
      stdio: 'inherit',
      env: { ...process.env, [marker]: String(delayMs) },
    });
    const stopListening = onTerminationSignal((signal) => child.kill(signal));
    const [code, signal] = (await once(child, 'exit').finally(stopListening)) as [number | null, NodeJS.Signals];
    return code ?? 128 + constants.signals[signal];
  } finally {
    await removeTemporary(folder);
  }
}

/** Compiles the launcher and tries it. Returns what went wrong, if anything. */
function build(launcher: string): string | undefined {
  // This is the same file from `src` and from `dist`.
  const source = fileURLToPath(new URL('../../../native/delay-syncs.c', import.meta.url));
  const compiled = spawnSync('cc', ['-O2', '-o', launcher, source], { encoding: 'utf8' });
  if (compiled.status !== 0) {
    const cause =
      compiled.error === undefined ? `cc failed: ${compiled.stderr.trim().slice(0, 500)}` : 'there is no cc in the PATH';
    return `its launcher needs a C compiler and Linux's headers (Debian: apt-get install gcc libc6-dev), but ${cause}`;
  }
  const tried = spawnSync(launcher, ['0', process.execPath, '--version'], { encoding: 'utf8' });
  if (tried.error !== undefined) return `its launcher cannot run from ${tmpdir()}, which TMPDIR selects (${tried.error.message})`;
  if (tried.status === 0) return undefined;
  return `it needs Linux 5.19 or newer, and permission to supervise system calls, which some containers lack (${tried.stderr.trim()})`;
}
