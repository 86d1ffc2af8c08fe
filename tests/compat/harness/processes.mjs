import { execFile } from 'node:child_process';
import process from 'node:process';
import { spawnMember } from '@quorate/processes';
import { http } from './clients/http.mjs';
import { until } from './until.mjs';

const timeoutMs = 120_000;
const members = [];
const commands = [];

// A released program that fails does not stop its members.
process.once('exit', () => void killAll());

/**
 * Starts a command such as quorate-kv, and resolves once its member is healthy at `url`. `stop` resolves with the exit code and the signal,
 * like the event `close` of a child process.
 */
export async function startMember(command, flags, url, { probe = '/health', env = {} } = {}) {
  const variables = Object.entries(env).map((pair) => pair.join('='));
  const member = spawnMember(['env', ...variables, command, ...flags], {
    name: `member-${members.length}`,
    directory: process.cwd(),
  });
  members.push(member);
  const isHealthy = async () => {
    if (member.hasEnded()) throw new Error(`it ended with ${await member.ended}`);
    return (await http(url + probe).catch(() => undefined))?.status === 200;
  };
  await until('it is healthy', isHealthy, timeoutMs).catch(({ message }) => {
    throw new Error(`${command} ${flags[0]}: ${message}\n${member.lastWords()}`);
  });
  return {
    lastWords: () => member.lastWords(),
    async stop(signal) {
      member.kill(signal);
      const end = await member.ended;
      return end.startsWith('SIG') ? [null, end] : [Number(end.replace('exit code ', '')), null];
    },
  };
}

/** Runs a command to its end, and resolves with its exit `code`, its `stdout` and its `stderr`. */
export function run(command, flags, env = {}) {
  return new Promise((resolve) => {
    const options = { env: { ...process.env, ETCDCTL_API: '3', ...env }, timeout: timeoutMs };
    const child = execFile(command, flags, options, (error, stdout, stderr) =>
      resolve({ code: error === null ? 0 : (error.code ?? error.signal), stdout, stderr }),
    );
    commands.push(child);
    child.stdin.end();
  });
}

/** Runs a command that must exit with 0, and resolves with its `stdout`. */
export async function succeeds(command, ...flags) {
  const { code, stdout, stderr } = await run(command, flags);
  if (code !== 0) throw new Error(`${command} ${flags.join(' ')} ended with ${code}: ${stderr}`);
  return stdout;
}

/** Kills all members and commands that still run, and waits until the members have freed their ports. */
export async function killAll() {
  for (const child of [...members, ...commands.splice(0)]) child.kill('SIGKILL');
  await Promise.all(members.splice(0).map(({ ended }) => ended));
}
