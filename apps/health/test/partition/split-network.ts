import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { openHosts, type NetworkHosts } from '@quorate/processes';
import { onTestFailed, onTestFinished } from 'vitest';
import { encodeResp } from '../../src/resp/encode.ts';
import { ReplyParser, type RespReply } from '../../src/resp/parser.ts';

/** A Redis group with one server on each host. Host 1 has the primary. */
export interface GroupPlan {
  readonly name: string;
  readonly port: number;
  /** Further arguments of its servers. */
  readonly options: readonly string[];
}

/** Three hosts, each with a member and with one server of each group. */
export interface SplitNetwork extends Pick<NetworkHosts, 'setConnected'> {
  /** Sends a command as a client on the server's own host, through a Unix socket. A failed connection is an error reply. */
  readonly redis: (group: GroupPlan, host: number, ...command: string[]) => Promise<RespReply>;
  /** Sends a command from a host to Sentinel's port of its member, and returns the lines that `redis-cli` prints. */
  readonly sentinel: (host: number, ...command: string[]) => Promise<string[]>;
}

const program = fileURLToPath(new URL('../../bin/quorate-health.mjs', import.meta.url));
const hostNumbers = [1, 2, 3];

/** Starts the hosts and their processes, without waiting for them. They end with the test. */
export async function startSplitNetwork(groups: readonly GroupPlan[]): Promise<SplitNetwork> {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-split-'));
  const hosts = await openHosts(hostNumbers.length, directory);
  const stops = [() => hosts.close()];
  let logs = '';
  onTestFailed(() => console.error(logs));
  onTestFinished(async () => {
    await Promise.all(stops.map((stop) => stop()));
    logs = hostNumbers.map((host) => readFileSync(join(directory, `n${host}.log`), 'utf8')).join('\n');
    rmSync(directory, { recursive: true, force: true });
  });
  const start = (host: number, words: readonly string[]): void => {
    const [command = '', ...args] = hosts.commandOn(host, words);
    const child = spawn(command, args, { env: hosts.env, stdio: 'ignore' });
    const ended = once(child, 'close');
    stops.push(async () => void (child.kill('SIGKILL'), await ended));
  };
  const lines = groups.map(
    ({ name, port }) => `sentinel monitor ${name} 10.0.0.1 ${port} 2\nsentinel down-after-milliseconds ${name} 2000\n`,
  );
  writeFileSync(join(directory, 'sentinel.conf'), lines.join(''));
  for (const host of hostNumbers) {
    for (const group of groups) start(host, serverCommand(group, host));
    start(host, memberCommand(host));
  }
  return {
    setConnected: (host, isConnected) => hosts.setConnected(host, isConnected),
    redis: ({ name }, host, ...command) => call(join(directory, `${name}${host}.sock`), command),
    async sentinel(host, ...words) {
      const [command = '', ...args] = hosts.commandOn(host, ['redis-cli', '-h', `10.0.0.${host}`, '-p', '26379', ...words]);
      const { stdout } = await promisify(execFile)(command, args, { env: hosts.env }).catch((error: Error) => ({
        stdout: error.message,
      }));
      return stdout.trim().split('\n');
    },
  };
}

function serverCommand({ name, port, options }: GroupPlan, host: number): string[] {
  const own = `--bind 10.0.0.${host} --port ${port} --unixsocket ${name}${host}.sock --dbfilename ${name}${host}.rdb`;
  const role = host === 1 ? '' : ` --replicaof 10.0.0.1 ${port}`;
  return [...`redis-server ${own} --protected-mode no --repl-diskless-sync-delay 0${role}`.split(' '), ...options];
}

function memberCommand(host: number): string[] {
  return [
    process.execPath,
    program,
    `--name=n${host}`,
    `--data-dir=n${host}`,
    `--log-outputs=n${host}.log`,
    `--listen-client-urls=redis://10.0.0.${host}:26379`,
    `--listen-peer-urls=tcp://10.0.0.${host}:8300`,
    `--initial-cluster=${hostNumbers.map((each) => `n${each}=tcp://10.0.0.${each}:8300`).join(',')}`,
    '--sentinel-config=sentinel.conf',
    '--insecure',
  ];
}

function call(path: string, command: readonly string[]): Promise<RespReply> {
  return new Promise((resolve) => {
    const [socket, parser] = [connect(path), new ReplyParser()];
    socket.on('error', () => undefined).on('close', () => resolve({ error: 'CLOSED' }));
    socket.on('data', (chunk: Buffer) => {
      parser.push(chunk);
      const reply = parser.next();
      if (reply === undefined) return;
      resolve(reply);
      socket.destroy();
    });
    socket.write(encodeResp(command));
  });
}
