import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts } from '@quorate/processes';
import { expect, onTestFinished, test } from 'vitest';

const program = fileURLToPath(new URL('../service/counter.mjs', import.meta.url));

test('the example service counts, has probes and backups, shuts down gracefully, and keeps its total after a restart', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-service-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [client, peer] = await freePorts(2);
  const url = `http://127.0.0.1:${client}`;
  const total = async (method: string) => Number(await (await fetch(url, { method })).text());
  for (const before of [0, 1]) {
    const flags = [`--listen-client-urls=${url}`, `--listen-peer-urls=tcp://127.0.0.1:${peer}`];
    const member = spawn(process.execPath, [program, ...flags], { cwd: folder, stdio: 'ignore' });
    onTestFinished(() => void member.kill('SIGKILL'));
    await expect.poll(() => total('GET'), { timeout: 30_000 }).toBe(before);
    expect(await total('POST')).toBe(before + 1);
    expect(await (await fetch(`${url}/readyz`)).json()).toEqual({ ready: true, reason: '' });
    expect(await (await fetch(`${url}/v1/members`)).json()).toMatchObject({ members: [{ name: 'default' }] });
    const backup = join(folder, `${before}.backup`);
    execFileSync(process.execPath, [program, 'backup', backup, `--endpoints=${url}`]);
    expect(statSync(backup).size).toBeGreaterThan(0);
    member.kill('SIGTERM');
    expect(await once(member, 'exit')).toEqual([0, null]);
  }
});
