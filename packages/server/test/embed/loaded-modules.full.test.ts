import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../fixtures/member.ts';

test('a program that opens a member loads no code of groups, spaces or the flags of services', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-modules-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const [port] = await freePorts(1);
  const program = `
    import { registerHooks } from 'node:module';
    registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) });
    const { openMember } = await import(${JSON.stringify(new URL('../../dist/index.js', import.meta.url))});
    const state = { name: 'counter', initial: { total: 0 }, apply: (own, add) => (own.total += add) };
    const members = { n1: 'tcp://127.0.0.1:${port}' };
    await using member = await openMember({ name: 'n1', members, directory: ${JSON.stringify(directory)}, state });
    await member.execute(1);`;
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program]);
  const loaded = stdout.split('\n');
  expect(loaded.some((url) => url.includes('/packages/replica/'))).toBe(true);
  expect(loaded.filter((url) => /\/packages\/(?:groups|shards|server\/dist\/(?:cli|flags))\//u.test(url))).toEqual([]);
});
