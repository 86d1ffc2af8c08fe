import { readFileSync } from 'node:fs';
import { keepHangupIgnored, onTerminationSignal } from '@quorate/server/internal';
import { benchProgram } from './cli/bench-program.ts';

/** The entry point of `quorate-bench`. Runs the command line and sets the exit code. */
export function main(): void {
  const { version } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')) as {
    readonly version: string;
  };
  keepHangupIgnored();
  // A closed pipe (as with `| head`) or terminal is not an error.
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE' && error.code !== 'EIO') throw error;
    });
  }
  const io = {
    version,
    stdout: (text: string): void => void process.stdout.write(text),
    stderr: (text: string): void => void process.stderr.write(text),
    isTerminal: process.stderr.isTTY,
    columns: (): number => process.stderr.columns,
    onInterrupt: onTerminationSignal,
    nowMs: () => performance.now(),
    wallMs: () => Date.now(),
  };
  void benchProgram(process.argv.slice(2), io).then((code) => (process.exitCode = code));
}
