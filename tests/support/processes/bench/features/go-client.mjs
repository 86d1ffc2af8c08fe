// Runs a stock client in Go. survey/survey.go is the other end of the dialogue.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { root } from '../../../../../tooling/setup/repository.mjs';

/** Builds and starts the program in the folder `name`, and returns its features. */
export async function goFeatures(own, name, words) {
  const program = join(root, '.cache/features', name);
  const build = ['build', '-mod=readonly', '-buildvcs=false', '-o', program, `./${name}`];
  await promisify(execFile)('go', build, { cwd: import.meta.dirname, env: { ...process.env, GOWORK: 'off' } });
  const client = await own(() => {
    const child = spawn(program, words, { stdio: ['pipe', 'pipe', 'inherit'] });
    const ended = once(child, 'close');
    return { child, ended, close: () => (child.kill('SIGKILL'), ended) };
  });
  return featuresOf(name, client, createInterface({ input: client.child.stdout })[Symbol.asyncIterator]());
}

async function* featuresOf(program, { child, ended }, lines) {
  const order = async (word) => {
    child.stdin.write(`${word}\n`);
    if ((await lines.next()).value !== 'done') throw new Error(`the client for ${program} has failed`);
  };
  for await (const line of lines) {
    const [kind, name] = line.split(' ');
    let hasRun = false;
    yield { name, isFoundation: kind === 'foundation', run: () => ((hasRun = true), order('run')) };
    if (!hasRun) await order('skip');
  }
  if ((await ended)[0] !== 0) throw new Error(`the client for ${program} has failed`);
}
