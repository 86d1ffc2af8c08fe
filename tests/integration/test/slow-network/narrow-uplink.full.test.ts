import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { hasNamespaces, openHosts } from '@quorate/processes';
import { expect, onTestFinished, test } from 'vitest';

const lacksNamespaces = process.env['CI'] !== 'true' && !hasNamespaces();
const program = fileURLToPath(new URL('./burst-member.mjs', import.meta.url));

test.skipIf(lacksNamespaces /* needs unshare, ip and tc */)(
  'a leader survives a burst on an uplink that the kernel limits to 4 Mbit/s',
  { timeout: 120_000 },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-uplink-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const hosts = await openHosts(3, folder);
    onTestFinished(() => hosts.close());
    const outputs = [1, 2, 3].map((host) => {
      const [enter = '', ...words] = hosts.commandOn(host, []);
      const { env } = hosts;
      execFileSync(enter, [...words, ...'tc qdisc add dev eth0 root tbf rate 4mbit burst 16k latency 100ms'.split(' ')], {
        env,
      });
      const member = spawn(enter, [...words, process.execPath, program, `n${host}`], { env, stdio: ['pipe', 'pipe', 'inherit'] });
      const ended = once(member, 'close').then(() => '"a member has exited"');
      onTestFinished(async () => void (member.kill('SIGKILL'), await ended));
      return Promise.race([once(member.stdout, 'data').then(String), ended]);
    });
    const outcome = JSON.parse(await Promise.race(outputs)) as { tookMs: number };
    expect(outcome).toMatchObject({ failed: 0, stillLeads: true });
    // The limit was in force: one copy of the burst alone takes this long.
    expect(outcome.tookMs).toBeGreaterThan(4000);
  },
);
