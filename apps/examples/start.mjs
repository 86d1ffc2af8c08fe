// Starts an example as three processes, n1, n2 and n3:
//
//   node apps/examples/start.mjs counter
//
// Lines that you type go to the three processes in turn. Ctrl-C stops them all.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const examples = ['accounts', 'counter', 'flags', 'map', 'rate-limiter', 'watcher', 'worker'];
const [example = '', ...flags] = process.argv.slice(2);
if (!examples.includes(example)) {
  console.error(`Name an example: ${examples.join(', ')}.`);
  process.exit(64);
}

const program = fileURLToPath(new URL(`${example}.mjs`, import.meta.url));
const members = ['n1', 'n2', 'n3'].map((name) =>
  spawn(process.execPath, [program, name, ...flags], { stdio: ['pipe', 'inherit', 'inherit'] }),
);
// Ignore writes to a member that was killed, so that the others keep running.
for (const { stdin } of members) stdin.on('error', () => undefined);

let turn = 0;
createInterface({ input: process.stdin }).on('line', (line) => members[turn++ % members.length].stdin.write(`${line}\n`));

// Ctrl-C reaches the members too, and this process waits until they have exited.
process.on('SIGINT', () => undefined);
await Promise.all(members.map((member) => once(member, 'exit')));
process.exit();
