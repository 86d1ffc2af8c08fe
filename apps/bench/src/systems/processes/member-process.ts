import { spawn, type ChildProcess } from 'node:child_process';
import { createWriteStream } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';

/** Where one member listens and keeps its data. */
export interface MemberPlan {
  readonly name: string;
  readonly clientPort: number;
  readonly peerPort: number;
  /** The port for native clients, or undefined for none. */
  readonly nativePort: number | undefined;
  /** The port for ZooKeeper clients. Only members of the lock service have one. */
  readonly zooKeeperPort: number | undefined;
  /** Client URLs in addition to the HTTP one, such as those of the health-check service. Default: none. */
  readonly otherClientUrls?: readonly string[];
  readonly directory: string;
}

/** The settings that all members of a cluster are started with. */
export interface ClusterPlan {
  /** Path of `quorate-kv.mjs` or `quorate-lock.mjs`. */
  readonly program: string;
  readonly members: readonly MemberPlan[];
  readonly protocol: string;
  readonly transport: string;
  readonly storage: string;
  readonly extraFlags: readonly string[];
}

/** A member that runs as a child process. */
export interface MemberProcess {
  readonly plan: MemberPlan;
  readonly pid: number;
  /** Resolves with the exit code or signal when the process exits. */
  readonly ended: Promise<string>;
  /** Resolves once `/health` succeeds. Rejects with the end of the log if the member exits or the timeout expires first. */
  untilHealthy(timeoutMs: number): Promise<void>;
  hasEnded(): boolean;
  kill(signal: NodeJS.Signals): void;
  /** Returns the end of the member's log, for error messages. */
  lastWords(): string;
}

const keptLogBytes = 8_000;
/** Each poll is a new connection, and takes CPU time from the member that is starting. */
const pollMs = 100;

/** Starts one member. Its output is appended to `NAME.log` next to its data directory. */
export function startMember(cluster: ClusterPlan, plan: MemberPlan): MemberProcess {
  return spawnMember([process.execPath, cluster.program, ...memberFlags(cluster, plan)], plan);
}

/** Works like {@link startMember}, with a given command line. */
export function spawnMember([command = '', ...words]: readonly string[], plan: MemberPlan): MemberProcess {
  const child = spawn(command, words, { stdio: ['ignore', 'pipe', 'pipe'] });
  const log = createWriteStream(join(plan.directory, '..', `${plan.name}.log`), { flags: 'a' });
  let tail = '';
  const keep = (chunk: Buffer): void => {
    log.write(chunk);
    tail = (tail + chunk.toString('utf8')).slice(-keptLogBytes);
  };
  child.stdout.on('data', keep);
  child.stderr.on('data', keep);
  const ended = new Promise<string>((resolve) => {
    child.once('error', (error) => resolve(`could not start: ${error.message}`));
    child.once('close', (code, signal) => {
      log.end();
      resolve(signal ?? `exit code ${code}`);
    });
  });
  return {
    plan,
    pid: child.pid ?? 0,
    ended,
    untilHealthy: (timeoutMs) => untilHealthy(child, plan, { timeoutMs, ended, lastWords: () => tail }),
    hasEnded: () => child.exitCode !== null || child.signalCode !== null,
    kill: (signal) => void child.kill(signal),
    lastWords: () => tail.trimEnd(),
  };
}

/** Returns the command line of one member. */
export function memberFlags(
  cluster: ClusterPlan,
  plan: MemberPlan,
  addressOf = (_name: string): string => '127.0.0.1',
): string[] {
  const address = addressOf(plan.name);
  const initial = cluster.members.map(({ name, peerPort }) => `${name}=tcp://${addressOf(name)}:${peerPort}`).join(',');
  const client = [`http://${address}:${plan.clientPort}`, ...(plan.otherClientUrls ?? [])].join(',');
  const listeners =
    plan.zooKeeperPort === undefined
      ? { 'listen-client-urls': client, 'advertise-client-urls': client }
      : { 'listen-client-urls': `zk://${address}:${plan.zooKeeperPort}`, 'listen-api-urls': client };
  const flags = {
    name: plan.name,
    'data-dir': plan.directory,
    protocol: cluster.protocol,
    transport: cluster.transport,
    storage: cluster.storage,
    ...listeners,
    'listen-peer-urls': `tcp://${address}:${plan.peerPort}`,
    'initial-cluster': initial,
    ...(plan.nativePort === undefined ? {} : { 'listen-native-urls': `tcp://${address}:${plan.nativePort}` }),
  };
  return [...Object.entries(flags).flatMap(([name, value]) => [`--${name}`, value]), ...cluster.extraFlags];
}

interface HealthWait {
  readonly timeoutMs: number;
  readonly ended: Promise<string>;
  readonly lastWords: () => string;
}

async function untilHealthy(child: ChildProcess, plan: MemberPlan, wait: HealthWait): Promise<void> {
  const deadline = performance.now() + wait.timeoutMs;
  for (;;) {
    if (await isHealthy(plan.clientPort)) return;
    if (child.exitCode !== null || child.signalCode !== null) {
      throw new Error(`${plan.name} exited (${await wait.ended}) before it was healthy:\n${wait.lastWords()}`);
    }
    if (performance.now() > deadline) {
      throw new Error(`${plan.name} was not healthy after ${wait.timeoutMs} ms:\n${wait.lastWords()}`);
    }
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
}

function isHealthy(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const query = request({ host: '127.0.0.1', port, path: '/health', agent: false, timeout: 1_000 }, (response) => {
      response.resume();
      resolve(response.statusCode === 200);
    });
    query.once('timeout', () => query.destroy());
    query.once('error', () => resolve(false));
    query.end();
  });
}
