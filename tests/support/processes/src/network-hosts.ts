import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';

/** Network namespaces with the addresses 10.0.0.1 and up, on one bridge. They share this machine's files. */
export interface NetworkHosts {
  /** The environment in which the result of `commandOn` finds its programs. */
  readonly env: NodeJS.ProcessEnv;
  /** Returns the command that runs `words` on a host. The first host is 1. */
  commandOn(host: number, words: readonly string[]): readonly string[];
  /** Takes a host off the bridge, or puts it back. Its link stays up, so its packets vanish without an error. */
  setConnected(host: number, isConnected: boolean): void;
  /** Removes the bridge. Programs on the hosts must be ended by whoever started them. */
  close(): Promise<void>;
}

const isRoot = process.getuid?.() === 0;
// The hosts are made inside a network and a mount namespace of their own, so that they vanish with the test and change nothing outside.
const isolated = [...(isRoot ? [] : ['--user', '--map-root-user']), '--net', '--mount'];
const env = { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin` };

/** True if this machine can make network namespaces. */
export function hasNamespaces(): boolean {
  return spawnSync('unshare', [...isolated, 'ip', 'link'], { env }).status === 0;
}

/** Makes `count` hosts, whose programs run in `cwd`. Rejects if the machine does not allow it. */
export async function openHosts(count: number, cwd: string): Promise<NetworkHosts> {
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
  const holder = spawn('unshare', [...isolated, 'sh', '-ec', script], { env, cwd });
  let output = '';
  for (const stream of [holder.stdout, holder.stderr]) stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  const ended = once(holder, 'close');
  const close = async (): Promise<void> => void (holder.kill('SIGKILL'), await ended);
  await Promise.race([once(holder.stdout, 'data'), ended]);
  if (output !== 'ready\n') {
    await close();
    throw new Error(`the namespaces could not be made: ${output}`);
  }
  const enter = [`--target=${holder.pid}`, ...(isRoot ? [] : ['--user', '--preserve-credentials']), '--mount', '--wd'];
  return {
    env,
    commandOn: (host, words) => ['nsenter', ...enter, 'ip', 'netns', 'exec', `host${host}`, ...words],
    setConnected(host, isConnected) {
      const change = isConnected ? ['master', 'switch'] : ['nomaster'];
      execFileSync('nsenter', [...enter, '--net', 'ip', 'link', 'set', `port${host}`, ...change], { env });
    },
    close,
  };
}
