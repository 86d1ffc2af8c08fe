import { execFile } from 'node:child_process';
import { copyFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createCluster, serviceProgram, startRedis } from '@quorate/processes';
import { expect } from 'vitest';

/** One member or one Sentinel. */
export interface Monitor {
  readonly port: number;
  signal(signal: NodeJS.Signals): void;
  kill(): Promise<unknown>;
  restart(): Promise<void>;
  backUp(): Promise<unknown>;
  /** Replaces the state of a killed monitor with its backup. */
  restore(): Promise<unknown>;
  close(): Promise<void>;
}

/** Starts a monitor with these lines as its `sentinel.conf`. */
export type StartMonitor = (config: readonly string[]) => Promise<Monitor>;

export const startSentinel: StartMonitor = async (config) => {
  const server = await startRedis({ sentinel: true, config });
  const backup = `${server.configFile}.backup`;
  return {
    ...server,
    kill: () => server.end('SIGKILL'),
    backUp: async () => copyFileSync(server.configFile, backup),
    restore: async () => copyFileSync(backup, server.configFile),
  };
};

export const startQuorate: StartMonitor = async (config) => {
  const cluster = await createCluster(serviceProgram('health'), { size: 1 });
  const member = cluster.members[0] ?? expect.unreachable('the cluster has a member');
  const [file, backup] = [join(cluster.directory, 'sentinel.conf'), join(cluster.directory, 'backup')];
  const command = (...words: string[]) => promisify(execFile)(process.execPath, [cluster.plan.program, ...words]);
  const flags = ['--sentinel-config', file];
  writeFileSync(file, config.join('\n'));
  await cluster.serve({ flags });
  return {
    port: Number(new URL(member.plan.otherClientUrls?.at(-1) ?? '').port),
    signal: (signal) => member.process.kill(signal),
    kill: () => member.end('SIGKILL'),
    restart: () => member.restart(flags),
    backUp: () => command('backup', backup, '--endpoints', member.url),
    restore() {
      rmSync(member.plan.directory, { recursive: true });
      return command('restore', backup, ...member.flags());
    },
    close: () => cluster.close(),
  };
};
