import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, readlinkSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import type { BenchResult } from '@quorate/bench';
import { openHosts } from '@quorate/processes';
import { expect, onTestFinished } from 'vitest';
import { inBundledCopy } from '../../../support/bundled-copy.ts';
import { pathOf, scratch } from '../deploy/deploy-files.ts';
import { start } from '../remote-load/hosts.ts';

export const patiently = { timeout: 90_000, interval: 100 };
const briefly = {
  protocols: 'raft',
  workloads: 'put',
  repeats: 1,
  seconds: 1,
  'warm-up': 1,
  keys: 100,
  'load-steps': 0,
  'failover-trials': 0,
};

/** Starts `sshd` in three network namespaces, or on the loopback of the fourth, where the bench runs. */
export async function sshHosts(where: 'namespaces' | 'loopback') {
  const folder = scratch();
  const file = (name: string): string => join(folder, name);
  const network = await openHosts(4, folder);
  onTestFinished(() => network.close());
  const addresses = [1, 2, 3].map((n) => `${where === 'loopback' ? 127 : 10}.0.0.${n}`);
  configure(folder);
  const env = { ...network.env, PATH: `${folder}:${network.env['PATH']}`, TMPDIR: file('data') };
  const on = (host: number, ...words: string[]) => start(network.commandOn(host, words), { env });
  // The namespaces have a /run of their own.
  await on(4, 'mkdir', '/run/sshd').ended;
  const { uid, gid } = userInfo();
  // As the root of a user namespace, sshd would switch to a user that does not exist there.
  const asUser = uid === 0 ? [] : ['unshare', `--map-user=${uid}`, `--map-group=${gid}`];
  // All logins end with the test, also one that was cut off.
  const contained = ['unshare', '--pid', '--kill-child', '--mount-proc'];
  const sshd = [...contained, ...asUser, '/usr/sbin/sshd', '-D', '-f', file('sshd_config'), '-E', file('sshd.log')];
  for (const [i, address] of addresses.entries()) on(where === 'loopback' ? 4 : i + 1, ...sshd, `-oListenAddress=${address}`);
  await expect.poll(() => readFileSync(file('sshd.log'), 'utf8').match(/Server listening/gu), patiently).toHaveLength(3);
  return {
    file,
    network,
    addresses,
    compare: (hosts: string | readonly unknown[], flags: Record<string, string | number | undefined> = {}) => {
      writeFileSync(file('hosts'), typeof hosts === 'string' ? hosts : JSON.stringify(hosts));
      const all: typeof flags = { ...briefly, ...flags, hosts: 'hosts', json: 'result.json', markdown: 'report.md' };
      const words = Object.entries(all).flatMap(([name, value]) => (value === undefined ? [] : [`--${name}=${value}`]));
      return on(4, process.execPath, inBundledCopy(pathOf('apps/bench/bin/quorate-bench.mjs')), 'compare', ...words);
    },
    result: () => JSON.parse(readFileSync(file('result.json'), 'utf8')) as BenchResult,
    processes: () => processesOf(folder),
    leftovers: () => [...processesOf(folder), ...readdirSync(file('data'))],
  };
}

function configure(folder: string): void {
  const write = (name: string, ...lines: string[]) => writeFileSync(join(folder, name), `${lines.join('\n')}\n`, { mode: 0o700 });
  for (const name of ['data', 'home']) mkdirSync(join(folder, name));
  for (const key of ['host', 'user']) execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(folder, key)]);
  write('known', `* ${readFileSync(join(folder, 'host.pub'), 'utf8')}`);
  write(
    'sshd_config',
    'Port 2222',
    'PidFile none',
    'StrictModes no',
    'AuthenticationMethods publickey',
    `HostKey ${folder}/host`,
    `AuthorizedKeysFile ${folder}/user.pub`,
    `SetEnv PATH=${dirname(process.execPath)}:/usr/bin:/bin HOME=${folder}/home TMPDIR=${folder}/data`,
    `ForceCommand cd && printf Welcome && eval "$SSH_ORIGINAL_COMMAND"`,
  );
  const login = [`User ${userInfo().username}`, `IdentityFile ${folder}/user`, 'IdentityAgent none'];
  write('ssh_config', 'Port 2222', ...login, `UserKnownHostsFile ${folder}/known`);
  // With this first in the PATH, the default prefix uses the test's keys.
  write('ssh', '#!/bin/sh', `exec /usr/bin/ssh -F ${folder}/ssh_config "$@"`);
}

/** Lists the processes that descend from a login of this test. */
function processesOf(folder: string) {
  return readdirSync('/proc').flatMap((pid) => {
    try {
      // A login starts in the folder home, and what it starts stays there.
      if (readlinkSync(`/proc/${pid}/cwd`) !== join(folder, 'home')) return [];
      const [, parent] = /.*\) \S (\d+)/u.exec(readFileSync(`/proc/${pid}/stat`, 'utf8')) ?? [];
      return [
        {
          pid: Number(pid),
          isMember: readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('member-program'),
          parent: Number(parent),
        },
      ];
    } catch {
      return []; // The entry is no process of ours, or it has ended.
    }
  });
}
