import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { removeTemporary } from '@quorate/storage-file';
import { atPorts, untilMode } from './ensemble.ts';
import type { Ensemble } from './ensemble.ts';
import { freePorts } from './free-ports.ts';

/** Options of {@link startZooKeeper}. */
export interface ZooKeeperOptions {
  /** The folder with ZooKeeper's jars. */
  readonly jars: string;
  /** The number of servers. Default: 1. */
  readonly size?: number;
  /** Settings for `zoo.cfg`, which add to or override the defaults. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
  readonly javaFlags?: readonly string[];
  /** The directory in which the temporary data directory is created. Default: the system's temporary directory. */
  readonly parent?: string;
}

interface Server {
  readonly child: ChildProcess;
  /** Resolves with the end of its output when the process exits. */
  readonly ended: Promise<string>;
}

const defaultSettings = {
  tickTime: 2000,
  initLimit: 10,
  syncLimit: 5,
  maxClientCnxns: 0,
  'admin.enableServer': false,
  '4lw.commands.whitelist': '*',
};
// Without a logging configuration, ZooKeeper logs every packet.
const logSettings = `<configuration><appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%msg%n</pattern></encoder></appender><root level="WARN"><appender-ref ref="out"/></root></configuration>`;

/**
 * Starts ZooKeeper with temporary data, and resolves once all servers serve. Needs `java` in the PATH. Rejects if a server exits
 * or does not serve within 90 s.
 */
export async function startZooKeeper(options: ZooKeeperOptions): Promise<Ensemble> {
  const { jars, size = 1, settings = {}, javaFlags = [], parent = tmpdir() } = options;
  const directory = mkdtempSync(join(parent, 'quorate-zookeeper-'));
  const free = await freePorts(3 * size);
  const ports = free.slice(0, size);
  const peers = ports.map(
    (_, position) => `server.${position + 1}=127.0.0.1:${free[size + position]}:${free[2 * size + position]}`,
  );
  writeFileSync(join(directory, 'logback.xml'), logSettings);
  for (const [position, clientPort] of ports.entries()) {
    const dataDir = join(directory, String(position));
    const lines = Object.entries({ ...defaultSettings, ...settings, dataDir, clientPort, clientPortAddress: '127.0.0.1' }).map(
      (pair) => pair.join('='),
    );
    mkdirSync(dataDir);
    writeFileSync(join(dataDir, 'myid'), String(position + 1));
    writeFileSync(`${dataDir}.cfg`, [...lines, ...(size > 1 ? peers : [])].join('\n'));
  }
  const java = [
    ...javaFlags,
    `-Dlogback.configurationFile=${join(directory, 'logback.xml')}`,
    '-Dzookeeper.jmx.log4j.disable=true',
    '-cp',
    join(jars, '*'),
  ];
  const launch = (position: number): Server =>
    run([...java, 'org.apache.zookeeper.server.quorum.QuorumPeerMain', join(directory, `${position}.cfg`)]);
  const servers = ports.map((_, position) => launch(position));
  const untilServing = async (position: number): Promise<void> => {
    const output = await Promise.race([untilMode(ports.slice(position, position + 1), /^Mode: /mu), servers[position]?.ended]);
    if (typeof output === 'string') throw new Error(`ZooKeeper exited: ${output}`);
  };
  const kill = async (position: number): Promise<void> => {
    servers[position]?.child.kill('SIGKILL');
    await servers[position]?.ended;
  };
  const close = async (): Promise<void> => {
    await Promise.all(ports.map((_, position) => kill(position)));
    await removeTemporary(directory);
  };
  await Promise.all(ports.map((_, position) => untilServing(position))).catch(async (error: unknown) => {
    await close();
    throw error;
  });
  const restart = (position: number): Promise<void> => {
    servers[position] = launch(position);
    return untilServing(position);
  };
  return { ...atPorts(ports), pids: () => servers.map(({ child }) => child.pid ?? 0), kill, restart, close };
}

function run(args: readonly string[]): Server {
  const child = spawn('java', args, { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  const collect = (text: unknown): void => void (output = (output + String(text)).slice(-4096));
  child.stdout.on('data', collect);
  child.stderr.on('data', collect);
  child.on('error', collect);
  return { child, ended: new Promise((resolve) => child.once('close', () => resolve(output))) };
}
