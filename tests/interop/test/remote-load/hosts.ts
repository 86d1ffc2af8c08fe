import { spawn, spawnSync } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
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

const isRoot = process.getuid?.() === 0;
// The hosts are made inside a network and a mount namespace of their own, so that they vanish with the test and change nothing outside.
const isolated = ['unshare', ...(isRoot ? [] : ['--user', '--map-root-user']), '--net', '--mount'];
const env = { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin` };

/** True if this machine cannot make network namespaces. Always false in CI, where that fails the tests. */
export const lacksNamespaces: boolean =
  process.env['CI'] !== 'true' && spawnSync('unshare', [...isolated.slice(1), 'ip', 'link'], { env }).status !== 0;

/** Makes network namespaces with the addresses 10.0.0.1 and up, on one bridge. Returns a function that starts a program on one of them. */
export async function createHosts(count: number, cwd: string): Promise<(host: number, words: readonly string[]) => Started> {
  const script = `
    mount -t tmpfs none /run
    ip link add switch type bridge
    ip link set switch up
    for n in $(seq ${count}); do
      ip netns add host$n
      ip link add port$n type veth peer name eth0 netns host$n
      ip link set port$n master switch up
      ip -n host$n address add 10.0.0.$n/24 dev eth0
      ip -n host$n link set eth0 up
      ip -n host$n link set lo up
    done
    echo ready
    exec cat`;
  const holder = start([...isolated, 'sh', '-ec', script], { env, cwd });
  await Promise.race([once(holder.child.stdout ?? holder.child, 'data'), holder.ended]);
  if (holder.output() !== 'ready\n') throw new Error(`the namespaces could not be made: ${holder.output()}`);
  const enter = [
    'nsenter',
    `--target=${holder.child.pid}`,
    ...(isRoot ? [] : ['--user', '--preserve-credentials']),
    '--mount',
    '--wd',
  ];
  return (host, words) => start([...enter, 'ip', 'netns', 'exec', `host${host}`, ...words], { env });
}
