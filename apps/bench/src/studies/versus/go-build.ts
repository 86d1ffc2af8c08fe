import { spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { BenchRun } from '../../measure/bench-run.ts';

/** True if Go is in the PATH. */
export function hasGo(): boolean {
  return spawnSync('go', ['version']).error === undefined;
}

/**
 * Builds the Go program in a folder of `native` into the run's directory, and returns its path. Go caches the modules and the compiled
 * packages, so only the first build needs the network and much time. Rejects with Go's output if the build fails.
 */
export async function buildGo(
  { directory, children }: Pick<BenchRun, 'directory' | 'children'>,
  folder: string,
  goVersion: string,
): Promise<string> {
  const program = join(directory, folder);
  const text = await children.using(
    () => startBuild(folder, program),
    ({ problem }) => problem,
  );
  if (text === undefined) return program;
  throw new Error(`go build failed. It needs Go ${goVersion} or newer and, the first time, a Go module proxy.\n${text}`);
}

function startBuild(folder: string, program: string): { readonly problem: Promise<string | undefined>; close(): Promise<void> } {
  const child = spawn('go', ['build', '-mod=readonly', '-buildvcs=false', '-o', program, '.'], {
    // This is the same folder from `src` and from `dist`.
    cwd: fileURLToPath(new URL(`../../../native/${folder}`, import.meta.url)),
    env: { ...process.env, GOWORK: 'off' },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let output = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (output = (output + text).slice(-2000)));
  child.on('error', (error) => (output += error.message));
  const problem = new Promise<string | undefined>((resolve) => {
    child.once('close', (code) => resolve(code === 0 ? undefined : output.trim()));
  });
  return {
    problem,
    async close() {
      child.kill('SIGKILL');
      await problem;
    },
  };
}
