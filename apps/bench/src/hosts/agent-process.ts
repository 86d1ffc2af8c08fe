import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import type { Writable } from 'node:stream';
import { removeTemporary } from '@quorate/storage-file';
import { machineInfo } from '../measure/calibrate/machine-info.ts';
import { typicalSyncMs } from '../measure/calibrate/sync-times.ts';
import { RequestChild } from '../measure/child/request-child.ts';
import { replyTo } from '../measure/child/serve-requests.ts';
import type { Request } from '../measure/child/serve-requests.ts';
import { readCpu } from '../measure/cpu-shares.ts';
import { freePorts } from '../systems/processes/free-ports.ts';
import type { Agent } from './agent-requests.ts';
import { buildDigest } from './build-digest.ts';
import { connectTimeMs } from './connect-time.ts';

// The process that runs on each host during a comparison. The members of all clusters on that host are its children.

/** Cleans up once its input ends. It is a process of its own, because the agent may be killed, and a paused member notices nothing. */
const cleanUpScript = `trap '' HUP TERM PIPE
while read -r line; do groups=$line; done
for group in $groups; do kill -KILL "-$group"; done 2>/dev/null
rm -rf "$1" || { sleep 1; rm -rf "$1"; }`;

const members = new Map<number, RequestChild<Record<string, { plan: unknown; answer: unknown }>>>();
const pids = (): number[] => [...members.values()].map(({ pid }) => pid).filter((pid) => pid > 0);
let root = '';
let cleaner: Writable | undefined;
let silence: NodeJS.Timeout | undefined;

const handlers: Agent = {
  build: buildDigest,
  async open({ directory, address, silenceMs }) {
    // A host that is cut off sees no end of its input.
    silence = setTimeout(handlers.exit, silenceMs);
    root = await mkdtemp(resolve(directory ?? tmpdir(), 'quorate-bench-'));
    cleaner = spawn('sh', ['-c', cleanUpScript, 'sh', root], { detached: true, stdio: ['pipe', 'inherit', 'inherit'] }).stdin;
    const [port = 0] = await freePorts(1);
    await once(createServer((socket) => socket.destroy()).listen(port, address), 'listening');
    return { machine: machineInfo(root), syncMs: typicalSyncMs(root), port };
  },
  read: (path) => readFile(path, 'utf8'),
  connectTimeMs,
  async plan() {
    const [clientPort = 0, peerPort = 0, nativePort = 0, zooKeeperPort = 0] = await freePorts(4);
    return { clientPort, peerPort, nativePort, zooKeeperPort, directory: await mkdtemp(resolve(root, 'member-')) };
  },
  async run({ id, options }): Promise<never> {
    members.set(id, new RequestChild(options));
    cleaner?.write(`${pids().join(' ')}\n`);
    const reason = await members.get(id)?.ended;
    await handlers.close(id);
    members.delete(id);
    cleaner?.write(`${pids().join(' ')}\n`);
    throw reason as Error;
  },
  async ask({ id, what, args }) {
    const member = members.get(id);
    return member && { answer: await member.ask(what, args), logSuffix: member.logSuffix() };
  },
  signal: ({ id, signal }) => members.get(id)?.signal(signal) ?? 0,
  close: (id) => members.get(id)?.close(),
  remove: (directory) => removeTemporary(directory),
  clock: (): number => performance.timeOrigin + performance.now(),
  cpu: () => readCpu(pids()),
  exit: (): void => process.exit(),
};

createInterface(process.stdin)
  .on('close', handlers.exit)
  .on('line', (line) => {
    silence?.refresh();
    void replyTo(handlers, JSON.parse(line) as Request).then((reply) => process.stdout.write(`${JSON.stringify(reply)}\t\n`));
  });
