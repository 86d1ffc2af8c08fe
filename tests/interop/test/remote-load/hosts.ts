import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { hasNamespaces, openHosts } from '@quorate/processes';
import { onTestFinished } from 'vitest';

/** A program that was started. It is killed at the end of the test. */
export interface Started {
  readonly child: ChildProcess;
  /** What it has printed so far, on stdout and stderr. */
  readonly output: () => string;
  readonly ended: Promise<{ readonly code: number | null; readonly output: string }>;
}

/** Starts a program. */
export function start(
  [program = '', ...words]: readonly string[],
  options: { cwd?: string; env?: NodeJS.ProcessEnv } = {},
): Started {
  const child = spawn(program, words, options);
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  const ended = once(child, 'close').then(([code]) => ({ code: code as number | null, output }));
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await ended;
  });
  return { child, output: () => output, ended };
}

/** True if this machine cannot make network namespaces. Always false in CI, where that fails the tests. */
export const lacksNamespaces: boolean = process.env['CI'] !== 'true' && !hasNamespaces();

/** Makes network namespaces with the addresses 10.0.0.1 and up, on one bridge. Returns a function that starts a program on one of them. */
export async function createHosts(count: number, cwd: string): Promise<(host: number, words: readonly string[]) => Started> {
  const hosts = await openHosts(count, cwd);
  onTestFinished(() => hosts.close());
  return (host, words) => start(hosts.commandOn(host, words), { env: hosts.env });
}
