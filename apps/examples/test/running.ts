import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inBundledCopy } from '../../../tests/support/bundled-copy.ts';

/** A running command from the documentation, in a directory of its own. */
export interface Running {
  /** Resolves with the match once the output contains the pattern. */
  waitFor(pattern: RegExp): Promise<RegExpExecArray>;
  type(line: string): void;
  /** Sends the signal of Ctrl-C to all processes, as a terminal does, or another one. */
  interrupt(signal?: NodeJS.Signals): void;
  /** Resolves with the exit code. */
  readonly ended: Promise<number | null>;
}

const examples = fileURLToPath(new URL('..', import.meta.url));

/** A copy of the examples with other ports, because another run may use the usual ones. */
export async function copyOfExamples(): Promise<string> {
  const parent = inBundledCopy(join(examples, '.cache'));
  mkdirSync(parent, { recursive: true });
  const folder = mkdtempSync(join(parent, 'run-'));
  const port = await freeRange([1, 2, 3, 11, 12, 13, 21, 22, 23, 81, 82, 83]);
  for (const file of readdirSync(examples).filter((name) => name.endsWith('.mjs'))) {
    const text = readFileSync(join(examples, file), 'utf8');
    writeFileSync(
      join(folder, file),
      text.replaceAll(/\b70(\d\d)\b/gu, (_, offset: string) => `${port + Number(offset)}`),
    );
  }
  return folder;
}

/** Runs `node PROGRAM.mjs …` in a directory. */
export function run(folder: string, program: string, ...words: readonly string[]): Running {
  const child = spawn(process.execPath, [`${program}.mjs`, ...words], { cwd: folder, detached: true });
  let text = '';
  const waiters = new Set<() => void>();
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      text += chunk;
      for (const check of waiters) check();
    });
  const closed = once(child, 'close') as Promise<[number | null]>;
  return {
    waitFor: (pattern) =>
      new Promise((resolve, reject) => {
        const check = (): void => {
          const found = pattern.exec(text);
          if (found === null) return;
          waiters.delete(check);
          resolve(found);
        };
        waiters.add(check);
        check();
        void closed.then(() => reject(new Error(`${program} ended without ${String(pattern)}: ${text}`)));
      }),
    type: (line) => void child.stdin.write(`${line}\n`),
    interrupt: (signal = 'SIGINT') => {
      if (child.exitCode === null && child.signalCode === null && child.pid !== undefined) process.kill(-child.pid, signal);
    },
    ended: closed.then(([code]) => code),
  };
}

/** Finds a port that has free ports at these offsets. */
export async function freeRange(offsets: readonly number[]): Promise<number> {
  for (;;) {
    const port = 20_000 + Math.floor(Math.random() * 10_000);
    const servers = offsets.map((offset) => createServer().listen(port + offset, '127.0.0.1'));
    const listening = await Promise.all(
      servers.map((server) =>
        once(server, 'listening').then(
          () => (server.address() as AddressInfo).port > 0,
          () => false,
        ),
      ),
    );
    await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
    if (listening.every(Boolean)) return port;
  }
}
