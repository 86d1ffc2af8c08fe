import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { inBundledCopy } from '../../../support/bundled-copy.ts';
import { pathOf } from '../deploy/deploy-files.ts';
import { lacksNamespaces } from '../remote-load/hosts.ts';
import { patiently, sshHosts } from './ssh-hosts.ts';

const lacksSshd = process.env['CI'] !== 'true' && !existsSync('/usr/sbin/sshd');
const builtPath = (path: string) => inBundledCopy(pathOf(path));
const ending = (code: number, pattern: RegExp) => ({ code, output: expect.stringMatching(pattern) as string });

describe.skipIf(lacksNamespaces || lacksSshd /* needs unshare, ip and OpenSSH */)('compare --hosts', { timeout: 240_000 }, () => {
  test('ranks the protocols on three hosts, and names the hosts', async () => {
    const { addresses, compare, result, file, leftovers } = await sshHosts('namespaces');
    expect(await compare(addresses.join('\n'), { protocols: undefined, slices: 10 }).ended).toEqual(ending(0, /10\.0\.0\.3/u));
    expect(leftovers()).toEqual([]);
    const { hosts, calibration, cells, groups } = result();
    expect([hosts?.map(({ name }) => name), calibration, groups[0]?.ranking.length]).toEqual([addresses, undefined, 3]);
    for (const { cost } of cells.flatMap(({ repeats }) => repeats)) {
      expect(cost?.cpuSeconds.filter(({ seconds }) => seconds > 0)).toHaveLength(4);
      expect(cost?.cpuSeconds.find(({ role }) => role === 'leader')?.name).toBe('n1');
    }
    expect(readFileSync(file('report.md'), 'utf8')).not.toMatch(/this machine/iu);
  });

  test('kills and pauses the leader of a config over ZeroMQ, with odd names and paths and wrong clocks', async () => {
    const { addresses, compare, result, file, leftovers } = await sshHosts('loopback');
    const odd = `-a b'c"$(touch made);`;
    const there = (name: string): string => file(`home/${odd}/${name}`);
    mkdirSync(there('data'), { recursive: true });
    symlinkSync(builtPath('apps/bench'), there('bench'));
    writeFileSync(
      file('clock.cjs'),
      `Object.defineProperty(performance, 'timeOrigin', { value: performance.timeOrigin + 3.6e6 });`,
    );
    writeFileSync(there('node'), `#!/bin/sh\nNODE_OPTIONS='-r ${file('clock.cjs')}' exec node "$@"`, { mode: 0o700 });
    const config = `import { zab } from '${builtPath('packages/zab/dist/index.js')}';
      if (process.cwd().endsWith('/home') && !import.meta.url.endsWith('copy.mjs')) throw new Error('not the copy');
      export default {
        systems: { mine: { core: ({ timers }) => zab(timers), transport: 'zeromq' } },
        workloads: { count: { state: { name: 'count', initial: { n: 0 }, apply: (state) => ++state.n }, command: () => ({}) } },
      };`;
    for (const path of [file('bench.mjs'), there('copy.mjs')]) writeFileSync(path, config);
    const paths = { node: `${odd}/node`, bench: `${odd}/bench`, config: `${odd}/copy.mjs`, directory: `${odd}/data` };
    const hosts = addresses.map((address) => ({ name: odd + address, address, command: ['ssh', address], ...paths }));
    const flags = { config: 'bench.mjs', protocols: undefined, workloads: undefined, 'failover-trials': 1 };
    expect(await compare(hosts, flags).ended).toEqual(ending(0, /When the leader is paused/iu));
    expect([leftovers(), readdirSync(there('data')), readdirSync(file('home'))]).toEqual([[], [], [odd]]);
    const { failovers, pauses = [] } = result();
    const trials = [...failovers, ...pauses].flatMap((cell) => cell.trials);
    expect(trials.map(({ killed }) => killed)).toEqual(['n1', 'n1']);
    expect(trials[1]?.gapMs).toBeGreaterThan(1000);
    expect(trials[1]?.detectionMs).toBeLessThan(trials[1]?.totalMs ?? 0);
  });

  test.each([
    ['Ctrl-C', 130, /interrupted/u],
    ['a killed agent', 1, /E_BENCH_HOST: 10\.0\.0\.\d was lost/u],
    ['a host that is cut off', 1, /E_BENCH_HOST: 10\.0\.0\.1 was lost: the connection did not respond/u],
  ])('leaves nothing behind after %s, although a member is paused', async (event, code, pattern) => {
    const { addresses, compare, result, network, processes, leftovers, file } = await sshHosts('namespaces');
    const bench = compare(addresses.join('\n'), { seconds: 600, 'hang-timeout': 5 });
    const members = () => processes().filter(({ isMember }) => isMember);
    const files = () => readdirSync(file('data'), { recursive: true }).join('\n');
    await expect.poll(() => new Set(files().match(/member-\w+\//gu)).size, patiently).toBe(3);
    // The paused member is on the host that is lost. On another one, it would rightly count as hung.
    const paused = members().filter(({ pid }) => readFileSync(`/proc/${pid}/net/fib_trie`, 'utf8').includes('10.0.0.1\n'));
    expect(paused).toHaveLength(1);
    for (const { pid, parent } of paused) {
      process.kill(pid, 'SIGSTOP');
      if (event === 'Ctrl-C') bench.child.kill('SIGINT');
      else if (event === 'a killed agent') process.kill(parent, 'SIGKILL');
      else network.setConnected(1, false);
    }
    expect(await bench.ended).toEqual(ending(code, pattern));
    expect(result().notMeasured.filter(({ fault }) => fault)).toEqual([]);
    await expect.poll(leftovers, patiently).toEqual([]);
  });

  test('names an unfit host before it measures', async () => {
    const { compare, file, leftovers } = await sshHosts('loopback');
    writeFileSync(file('old-node'), '#!/bin/sh\necho v20.9.0', { mode: 0o700 });
    for (const part of ['dist', 'package.json'])
      cpSync(builtPath(`apps/bench/${part}`), file(`other/${part}`), { recursive: true });
    symlinkSync(builtPath('apps/bench/node_modules'), file('other/node_modules'));
    appendFileSync(file('other/dist/systems/no-failover.js'), '\n;');
    writeFileSync(file('bench.mjs'), 'export default { systems: { raft: {} } };');
    for (const [entry, pattern] of [
      [{ node: file('old-node') }, /has Node 20\.9\.0, but needs 26/u],
      [{ node: 'absent' }, /absent: .*not found/u],
      [{ bench: file('other') }, /its build is \w+, but this one is/u],
      [{ config: file('old-node') }, /its config differs/u],
      [{ directory: 'absent' }, /ENOENT.*"directory"/u],
      [{ name: '-V', address: '127.0.0.1' }, /E_BENCH_HOST: -V: .*hostname/u],
    ] as const) {
      const flags = 'config' in entry ? { config: 'bench.mjs', protocols: undefined } : {};
      expect(await compare([{ name: '127.0.0.1', ...entry }], { members: 1, ...flags }).ended).toEqual(ending(69, pattern));
    }
    expect(leftovers()).toEqual([]);
  });
});
