import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { HostEntry } from './read-hosts.ts';

const benchFolder = fileURLToPath(new URL('../..', import.meta.url));

const quotedPath = (path: string): string => `'${path.replace(/^-/u, './-').replaceAll("'", String.raw`'\''`)}'`;

/**
 * Starts the agent on a host. Its messages are lines of JSON. The remote command is the single word `sh`, which reads the paths from its
 * input, so it does not matter whether the prefix passes its words to a shell, as `ssh` does.
 */
export function spawnAgent({ command: [program = '', ...words], node = 'node', bench = benchFolder }: HostEntry): ChildProcess {
  const child = spawn(program, [...words, 'sh'], { detached: true });
  const agent = quotedPath(`${bench}/dist/hosts/agent-process.js`);
  // Writing fails only if the process has died, which its exit reports with a better reason.
  child.stdin.on('error', () => undefined);
  child.stdin.write(`printf '\\nnode='; ${quotedPath(node)} --version && exec ${quotedPath(node)} ${agent}; exit\n`);
  // The shell would swallow requests that arrive together with its script.
  child.stdin.cork();
  child.send = (request) => child.stdin.write(`${JSON.stringify(request)}\n`);
  createInterface(child.stdout).on('line', (line) => {
    // Login scripts may print anything, and a lost connection can cut a reply short. A whole reply ends with a tab.
    if (/^\{"id":.*\t$/su.test(line)) child.emit('message', JSON.parse(line));
    const version = /^node=v?(.+)/u.exec(line)?.[1];
    if (version === undefined) return;
    if (version.localeCompare('26', 'en', { numeric: true }) >= 0) child.stdin.uncork();
    else child.emit('error', new Error(`it has Node ${version}, but needs 26 or newer`));
  });
  return child;
}
