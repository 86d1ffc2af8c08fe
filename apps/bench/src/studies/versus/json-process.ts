import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

/** A process that answers each line of JSON with another. */
export interface JsonProcess {
  readonly pid: number;
  /** Rejects with the end of its log if the process exits. It is killed if it does not reply in time. */
  ask(request: object, withinMs: number): Promise<unknown>;
  close(): Promise<void>;
}

/** Starts such a process. `name` is how errors refer to it. */
export function startJsonProcess(name: string, [file, ...argv]: readonly [string, ...string[]]): JsonProcess {
  const child = spawn(file, argv, { stdio: ['pipe', 'pipe', 'pipe'] });
  let logTail = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (logTail = (logTail + text).slice(-2000)));
  child.on('error', (error) => (logTail += error.message));
  child.stdin.on('error', () => undefined); // The missing reply reports that the process has ended.
  const closed = new Promise((resolve) => child.once('close', resolve));
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    pid: child.pid ?? 0,
    async ask(request, withinMs) {
      child.stdin.write(`${JSON.stringify(request)}\n`);
      const timer = setTimeout(() => {
        logTail += `\nIt did not reply within ${withinMs} ms.`;
        child.kill('SIGKILL');
      }, withinMs);
      const line = await lines.next();
      clearTimeout(timer);
      if (line.done !== true) return JSON.parse(line.value) as unknown;
      await closed;
      throw new Error(`${name} ended: ${logTail.trim()}`);
    },
    async close() {
      child.kill('SIGKILL');
      await closed;
    },
  };
}
