import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { createAuthority } from '../../../../tests/support/processes/src/authority.ts';
import { freePorts } from '../fixtures/member.ts';

const program = fileURLToPath(new URL('../fixtures/cluster-workers.mjs', import.meta.url));

async function twoWorkers(scene: string): Promise<string[]> {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-workers-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  if (scene === 'tls') createAuthority(cwd, 'peers')('n1');
  const { stdout } = await promisify(execFile)(process.execPath, [program, scene, ...(await freePorts(2)).map(String)], { cwd });
  return stdout.trim().split('\n');
}

test.each([
  ['directory', /^E_DATA_LOCKED: .+ by process \d+\. With several workers .+ call connect in the others\. A different member/u],
  ['member', /^E_ADDRESS_IN_USE: .+ call connect in the others\. A different member/u],
  ['tls', /^E_ADDRESS_IN_USE: .+ call connect in the others\. A different member/u],
  ['node', /^E_ADDRESS_IN_USE: .+ open the node in one of them/u],
  ['clients', /^E_ADDRESS_IN_USE: /u],
  ['service', /EADDRINUSE/u],
])('the second worker of node:cluster is refused: %s', async (scene, refusal) => {
  expect(await twoWorkers(scene)).toEqual(['open', expect.stringMatching(refusal)]);
});

test('one worker with the member and another with a client share a state', async () => {
  expect(await twoWorkers('advice')).toEqual(['1', '2']);
});

test('a worker thread learns that its own process has the member', async () => {
  const [told] = await twoWorkers('thread');
  expect(told).toMatch(/^E_DATA_LOCKED: .+ by this process\. .+ workers or threads, .+ call connect in the others/u);
});
