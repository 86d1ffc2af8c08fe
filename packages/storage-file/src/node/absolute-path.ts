import path from 'node:path';

/** Returns the working directory, or undefined if it was deleted or the runtime hides it. */
export function workingDirectory(): string | undefined {
  try {
    return process.cwd();
  } catch {
    return undefined;
  }
}

/**
 * Returns a path that keeps its meaning after `process.chdir`. Without a working directory, a relative path stays as it is, so that its
 * first use reports the problem.
 */
export function absolutePath(given: string, base: string | undefined = workingDirectory()): string {
  return base === undefined || path.isAbsolute(given) ? given : path.resolve(base, given);
}
