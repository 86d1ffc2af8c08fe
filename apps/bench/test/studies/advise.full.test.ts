import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { inBundledCopy } from '../../../../tests/support/bundled-copy.ts';
import { connectEtcd } from '../../src/systems/processes/etcd-connection.ts';
import type { EtcdConnection } from '../../src/systems/processes/etcd-connection.ts';
import { freePorts } from '../../src/systems/processes/free-ports.ts';
import { configPath } from '../fixtures/run-config.ts';

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));
const waiting = { timeout: 90_000, interval: 100 };

test('advise chooses among the systems of a config, and its commands start a store with the advised leader', async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [
    inBundledCopy(pathOf('../../bin/quorate-bench.mjs')),
    'advise',
    pathOf('../fixtures/five-sites.csv'),
    `--config=${configPath('advise')}`,
    '--members=3',
    '--seeds=6',
  ]);
  const text = stdout.replaceAll(/\s+/gu, ' ');
  expect(text).toContain("Run it's mine with an election timeout of");
  expect(text).toContain('nervous failed with every timeout');
  expect(text).toContain('mean 167.6 ms 167.6 ms 236.2 ms 236.2 ms');

  const ports = await freePorts(6);
  const printed = ['2379', '2380', '2389', '2390', '2399', '2400'];
  const script = /^printf .*?\n\n/msu.exec(stdout)?.[0] ?? '';
  const lines = script.replaceAll(/(?<=[ :])2[34]\d\d\b/gu, (port) => `${ports[printed.indexOf(port)]}`).split('\n');
  const folder = mkdtempSync(join(tmpdir(), 'quorate-advise-'));
  const shell = spawn('bash', [], { cwd: folder, stdio: ['pipe', 'ignore', 'ignore'] });
  const closed = once(shell, 'close');
  const [virginia, oregon] = [0, 2].map((i) => connectEtcd(`http://127.0.0.1:${ports[i]}`)) as [EtcdConnection, EtcdConnection];
  onTestFinished(async () => {
    for (const connection of [virginia, oregon]) connection.close();
    shell.stdin.end('kill -KILL $(jobs -p); wait\n');
    await closed;
    rmSync(folder, { recursive: true });
  });
  const run = (commands: readonly string[]): void => void shell.stdin.write(`${commands.join('\n')}\n`);
  run([`npx() { shift; exec '${process.execPath}' '${pathOf('../../../kv/bin/quorate-kv.mjs')}' "$@"; }`]);
  // The advised leader starts last, so that it cannot lead by luck.
  run(lines.filter((line) => !line.startsWith('member virginia')));
  await vi.waitFor(() => oregon.put('key', 'value', 5000), waiting);
  run(lines.filter((line) => line.startsWith('member virginia')));
  await vi.waitFor(async () => {
    const { leader, memberId } = await virginia.status(5000);
    expect(leader).toBe(memberId);
  }, waiting);
}, 300_000);
