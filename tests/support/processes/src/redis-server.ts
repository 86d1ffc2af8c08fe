import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { freePorts } from '@quorate/bench/internal';
import type { IssuedFiles } from './authority.ts';

/** The options of {@link startRedis}. */
export interface RedisOptions {
  /** Default: `QUORATE_TEST_REDIS`, or `redis-server` on the PATH. */
  readonly program?: string;
  /** A loopback address. Default `127.0.0.1`. */
  readonly host?: string;
  /** Default: a free port. */
  readonly port?: number;
  /** The primary to follow. Default: none. */
  readonly replicaOf?: { readonly host: string; readonly port: number };
  /** Further lines of the configuration file. They override the defaults, which save nothing to disk. */
  readonly config?: readonly string[];
  /** Sets `requirepass` and `masterauth`. Default: none. */
  readonly password?: string;
  /** Makes the server speak only TLS, and require client certificates of this authority. Default: no TLS. */
  readonly tls?: IssuedFiles | undefined;
  /** Runs the program as a Sentinel. Default false. */
  readonly sentinel?: boolean;
}

/** A reply in RESP2. */
export type RedisValue = string | number | null | readonly RedisValue[];

/** A Redis or Valkey process with its own directory and configuration file. */
export interface RedisServer {
  readonly host: string;
  readonly port: number;
  readonly pid: number;
  readonly configFile: string;
  /** Sends one command on a new connection. Rejects after an error reply, or if the connection fails. */
  call(...command: string[]): Promise<RedisValue>;
  /** Returns the fields of `INFO`. */
  info(): Promise<Record<string, string>>;
  /** Sends a signal, such as `SIGSTOP` or `SIGCONT`. */
  signal(signal: NodeJS.Signals): void;
  /** Sends a signal, and waits until the process has exited. */
  end(signal: NodeJS.Signals): Promise<void>;
  /** Starts a server that has exited, with its directory and file, and waits until it answers. */
  restart(): Promise<void>;
  /** Kills the process and removes its directory. */
  close(): Promise<void>;
}

const defaultProgram = (): string => process.env['QUORATE_TEST_REDIS'] ?? 'redis-server';
const timeoutMs = 30_000;

/** True if the default program of {@link startRedis} can be run. */
export function hasRedis(): boolean {
  return spawnSync(defaultProgram(), ['--version']).error === undefined;
}

/** Starts a server on loopback, and waits until it answers. Rejects with its log if it exits first. */
export async function startRedis(options: RedisOptions = {}): Promise<RedisServer> {
  const { host = '127.0.0.1', program = defaultProgram(), replicaOf, password, tls } = options;
  const port = options.port ?? (await freePorts(1))[0] ?? 0;
  const directory = mkdtempSync(join(tmpdir(), 'quorate-redis-'));
  const [configFile, logFile] = [join(directory, 'redis.conf'), join(directory, 'redis.log')];
  const lines = [`bind ${host}`, `port ${port}`, `dir "${directory}"`, `logfile "${logFile}"`];
  if (!options.sentinel) lines.push('save ""', 'repl-diskless-sync-delay 0');
  if (tls) {
    lines.push('port 0', `tls-port ${port}`, 'tls-replication yes', `tls-ca-cert-file "${tls.trustedCaFile}"`);
    lines.push(`tls-cert-file "${tls.certFile}"`, `tls-key-file "${tls.keyFile}"`);
  }
  if (replicaOf) lines.push(`replicaof ${replicaOf.host} ${replicaOf.port}`);
  if (password !== undefined) lines.push(`requirepass "${password}"`, `masterauth "${password}"`);
  writeFileSync(configFile, `${[...lines, ...(options.config ?? [])].join('\n')}\n`);
  writeFileSync(logFile, '');
  let child: ChildProcess | undefined;
  let ended = Promise.resolve();
  const call = (...command: string[]): Promise<RedisValue> => callRedis({ host, port, password, tls }, command);
  const end = (signal: NodeJS.Signals): Promise<void> => (child?.kill(signal), ended);
  const restart = async (): Promise<void> => {
    const started = (child = spawn(program, [configFile, ...(options.sentinel ? ['--sentinel'] : [])], {
      stdio: ['ignore', 'ignore', 'pipe'],
    }));
    started.stderr.on('data', (chunk: Buffer) => appendFileSync(logFile, chunk));
    started.once('error', (error) => appendFileSync(logFile, `${error.message}. Install Redis, or set QUORATE_TEST_REDIS.`));
    ended = new Promise((resolve) => started.once('close', () => resolve()));
    const deadlineMs = performance.now() + timeoutMs;
    while ((await call('INFO', 'server').catch(() => undefined)) === undefined) {
      if (started.exitCode !== null || started.signalCode !== null || performance.now() > deadlineMs) {
        throw new Error(`${program} did not start:\n${readFileSync(logFile, 'utf8')}`);
      }
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  };
  const close = (): Promise<void> => end('SIGKILL').then(() => rmSync(directory, { recursive: true, force: true }));
  await restart().catch(async (error: unknown) => {
    await close();
    throw error;
  });
  return {
    host,
    port,
    get pid() {
      return child?.pid ?? 0;
    },
    configFile,
    call,
    info: async () =>
      Object.fromEntries(
        [...String(await call('INFO')).matchAll(/^(\w+):(.*)$/gmu)].map(([, name = '', value = '']) => [name, value]),
      ),
    signal: (signal) => void child?.kill(signal),
    end,
    restart,
    close,
  };
}

/** Sends one command to a Redis server or to Sentinel's port, on a new connection. Rejects after an error reply, or if the connection fails. */
export function callRedis(
  {
    host = '127.0.0.1',
    port,
    password,
    tls,
  }: Pick<RedisOptions, 'tls'> & { readonly host?: string; readonly port: number; readonly password?: string | undefined },
  command: readonly string[],
): Promise<RedisValue> {
  const commands = password === undefined ? [command] : [['AUTH', password], command];
  return new Promise((resolve, reject) => {
    const target = { host, port, timeout: timeoutMs };
    const socket = tls
      ? connectTls({
          ...target,
          ca: readFileSync(tls.trustedCaFile),
          cert: readFileSync(tls.certFile),
          key: readFileSync(tls.keyFile),
        })
      : connect(target);
    let received = Buffer.alloc(0);
    socket.on('error', reject);
    socket.on('timeout', () => socket.destroy());
    socket.on('close', () => reject(new Error(`the connection to port ${port} closed before ${command[0]} was answered`)));
    socket.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      const replies = readArray(received, 0, commands.length)?.value;
      if (!replies) return;
      const error = replies.find((reply) => reply instanceof Error);
      if (error) reject(error);
      else resolve(replies.at(-1) as RedisValue);
      socket.destroy();
    });
    for (const words of commands)
      socket.write(`*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('')}`);
  });
}

/** The tests have their own small parser, so that they do not judge the product with the product's. Undefined means incomplete. */
function readValue(bytes: Buffer, start: number): { value: unknown; end: number } | undefined {
  const end = bytes.indexOf('\r\n', start) + 2;
  if (end === 1) return undefined;
  const [type, line] = [bytes.toString('latin1', start, start + 1), bytes.toString('utf8', start + 1, end - 2)];
  if (type === '+' || type === '-') return { value: type === '+' ? line : new Error(line), end };
  const number = Number(line);
  if (type === ':' || number < 0) return { value: type === ':' ? number : null, end };
  if (type === '*') return readArray(bytes, end, number);
  return bytes.length < end + number + 2
    ? undefined
    : { value: bytes.toString('utf8', end, end + number), end: end + number + 2 };
}

function readArray(bytes: Buffer, start: number, length: number): { value: unknown[]; end: number } | undefined {
  const array = { value: [] as unknown[], end: start };
  while (array.value.length < length) {
    const item = readValue(bytes, array.end);
    if (!item) return undefined;
    array.value.push(item.value);
    array.end = item.end;
  }
  return array;
}
