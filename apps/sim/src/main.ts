import { readFileSync } from 'node:fs';
import { keepHangupIgnored, onTerminationSignal, writableFolderAdvice } from '@quorate/server/internal';
import { WorkerPool } from './campaign/worker-pool.ts';
import { simProgram } from './cli/sim-program.ts';

/** The program `quorate-sim`: runs the command line and ends the process with its exit code. */
export function main(): void {
  const { version } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')) as {
    readonly version: string;
  };
  keepHangupIgnored();
  // A closed pipe, as in `… | head`, is not an error.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
  const io = {
    version,
    stdout: (text: string): void => void process.stdout.write(text),
    stderr: (text: string): void => void process.stderr.write(text),
    isTerminal: process.stderr.isTTY,
    onInterrupt: (run: () => void): (() => void) => {
      let isAsked = false;
      return onTerminationSignal(() => {
        // A second signal ends the process without waiting for the report.
        if (isAsked) process.exit(130);
        isAsked = true;
        run();
      });
    },
    wallMs: () => performance.now(),
    today: () => Math.floor(Date.now() / 86_400_000),
    cpuMs: () => {
      const { user, system } = process.cpuUsage();
      return (user + system) / 1000;
    },
  };
  void simProgram(process.argv.slice(2), (jobs) => new WorkerPool(jobs), io).then(
    (code) => (process.exitCode = code),
    endOnFileError,
  );
}

/** A report, trace or plan that cannot be written is no bug, so it gets advice instead of a stack trace. */
function endOnFileError(error: unknown): void {
  if (!(error instanceof Error && 'syscall' in error && 'path' in error)) throw error;
  const text = `E_FILE: ${error.message}. Check the path and its permissions.${writableFolderAdvice(error)}\n`;
  // Workers may still be running, and would keep the process alive.
  process.stderr.write(text, () => process.exit(74));
}
