import { spawn } from 'node:child_process';
import process from 'node:process';
import { createInterface } from 'node:readline';

const windows = process.platform === 'win32';
const running = new Set();
const graceMs = 10_000;
const watchMs = 50;
let listening = false;
let stopping = false;

/**
 * Returns the program and arguments that start a command. On Windows, npm and pnpm are command files, which only a shell can start.
 * The shell is named here, because Node's option `shell` does not quote a path with a space.
 *
 * @param {string} command
 * @param {readonly string[]} args
 * @returns {[string, readonly string[]]}
 */
export function commandLine(command, args) {
  const needsShell = process.platform === 'win32' && ['npm', 'pnpm'].includes(command);
  return needsShell ? ['cmd.exe', ['/d', '/s', '/c', command, ...args]] : [command, args];
}

/**
 * Runs a program to its end. Children get a process group of their own, so that a signal to us reaches their children too;
 * none of them reads the terminal. With `capture`, the output is returned instead of shown. `onLine` takes each line of stdout
 * in either case.
 *
 * @param {string} command
 * @param {readonly string[]} args
 * @param {{ cwd?: string, env?: NodeJS.ProcessEnv, capture?: boolean, onLine?: (line: string) => void }} [options]
 */
export function run(command, args, { cwd, env = process.env, capture = false, onLine } = {}) {
  listenOnce();
  return new Promise((resolve, reject) => {
    // During shutdown no new program starts, and the promise stays pending so that callers do not continue.
    if (stopping) return;
    const output = capture ? 'pipe' : 'inherit';
    const stdio = ['ignore', onLine === undefined ? output : 'pipe', output];
    const child = spawn(...commandLine(command, args), { cwd, env, stdio, detached: !windows });
    const chunks = [];
    running.add(child);
    child.stdout?.on('data', (chunk) => (capture ? chunks.push(chunk) : process.stdout.write(chunk)));
    if (onLine !== undefined && child.stdout !== null) createInterface({ input: child.stdout }).on('line', onLine);
    child.stderr?.on('data', (chunk) => chunks.push(chunk));
    child.on('error', (error) => {
      running.delete(child);
      reject(error);
    });
    child.on('close', (code, signal) => {
      running.delete(child);
      if (stopping) return;
      resolve({ code: code ?? 1, signal, output: Buffer.concat(chunks).toString('utf8') });
    });
  });
}

/** Sends a signal to a child and its process group. Returns false if no process is left. */
function signalGroup(child, signal) {
  try {
    return windows ? child.kill(signal) : process.kill(-child.pid, signal);
  } catch {
    return false;
  }
}

function listenOnce() {
  if (listening) return;
  listening = true;
  for (const [signal, number] of [
    ['SIGINT', 2],
    ['SIGTERM', 15],
    ['SIGHUP', 1],
    ['SIGBREAK', 21],
  ]) {
    process.on(signal, () => stopAll(128 + number));
  }
}

/**
 * Asks every child to end, kills those that do not, and then ends this process. A child may end long before the processes that it started
 * (turbo waits for its tasks), so the process groups are watched, not the children.
 */
function stopAll(exitCode) {
  if (stopping) return;
  stopping = true;
  // On Windows the console has sent the event to the children too, and SIGTERM would end them before they have cleaned up.
  const groups = [...running].filter((child) => windows || signalGroup(child, 'SIGTERM'));
  const deadline = Date.now() + graceMs;
  const watch = () => {
    const left = groups.filter((child) => signalGroup(child, 0));
    if (left.length > 0 && Date.now() < deadline) return;
    for (const child of left) signalGroup(child, 'SIGKILL');
    process.exit(exitCode);
  };
  setInterval(watch, watchMs);
  watch();
}
