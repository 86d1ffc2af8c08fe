import { spawn } from 'node:child_process';
import { once } from 'node:events';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';

const sources = new URL('../../../tooling/vitest/native-sources.ts', import.meta.url).href;

/** Runs a program of `fixtures` from the sources, behind the command `prefix`. */
export function child(name: string, args: readonly string[], prefix: readonly string[] = []) {
  const program = fileURLToPath(new URL(`fixtures/${name}.ts`, import.meta.url));
  const [command = '', ...rest] = [...prefix, process.execPath, '--no-warnings', '--import', sources, program, ...args];
  const running = spawn(command, rest, { stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(running, 'exit');
  const kill = (): Promise<unknown> => {
    running.kill('SIGKILL');
    return exited;
  };
  onTestFinished(async () => void (await kill()));
  return { lines: createInterface(running.stdout), exited, kill };
}
