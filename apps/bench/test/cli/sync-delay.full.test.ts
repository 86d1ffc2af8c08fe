import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { BenchResult } from '../../src/index.ts';
import { hasProgram } from '../../src/systems/processes/etcdctl.ts';
import { runWithSyncDelay } from '../../src/systems/disk/sync-delay.ts';

// A busy machine only adds time, so these tests assert lower bounds alone.

const program = fileURLToPath(new URL('../../bin/quorate-bench.mjs', import.meta.url));
const isLinux = process.platform === 'linux';
let folder = '';
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'quorate-bench-test-'))));
afterEach(() => rmSync(folder, { recursive: true }));

async function bench(words: string, { env = {}, signal }: { env?: NodeJS.ProcessEnv; signal?: NodeJS.Signals } = {}) {
  const argv = [program, ...words.split(' '), '--directory', folder, '--json', join(folder, 'result.json')];
  const child = spawn(process.execPath, argv, { env: { ...process.env, TMPDIR: folder, ...env } });
  let stderr = '';
  child.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()));
  if (signal !== undefined) child.stderr.once('data', () => child.kill(signal));
  const [stdout, [code]] = await Promise.all([text(child.stdout), once(child, 'close')]);
  return { code: code as number, stdout: stdout.replaceAll(/\s+/gu, ' '), stderr };
}

test.runIf(isLinux)('the calibration waits, and the report says so first', async () => {
  const ended = await bench('calibrate --quick --sync-delay 20ms');
  expect(ended).toMatchObject({ code: 0 });
  const { calibration } = JSON.parse(readFileSync(join(folder, 'result.json'), 'utf8')) as BenchResult;
  expect(calibration?.sync.map(({ p50Ms }) => p50Ms >= 20)).toEqual(Array.from({ length: 6 }, () => true));
  expect(ended.stdout).toMatch(/^DISK A small write and its sync took [\d.]+ ms .* is simulated: every sync .* waited 20 ms/u);
});

test.runIf(isLinux && (hasProgram('etcd') || process.env['CI'] === 'true'))(
  'every put to Quorate and to etcd waits',
  async () => {
    const [script, file] = [fileURLToPath(new URL('../fixtures/fastest-puts.mjs', import.meta.url)), join(folder, 'times.json')];
    expect(await runWithSyncDelay(50, [script, file])).toBe(0);
    expect((JSON.parse(readFileSync(file, 'utf8')) as number[]).map((ms) => ms >= 50)).toEqual([true, true]);
  },
);

test.runIf(isLinux)('a signal ends the delayed command, which reports and cleans up', async () => {
  const { code, stdout } = await bench('calibrate --sync-delay 1ms', { signal: 'SIGTERM' });
  expect(code).toBe(130);
  expect(stdout).toMatch(/simulated.*interrupted/iu);
  expect(readdirSync(folder).filter((name) => name.startsWith('quorate-'))).toEqual([]);
});

test.runIf(isLinux)('fsync waits too, and a write with O_DSYNC or O_SYNC cannot escape', async () => {
  const script = `
    const [fs, assert, path] = [require('fs'), require('assert'), process.argv[1]];
    const file = fs.openSync(path, 'w');
    const began = performance.now();
    fs.fsyncSync(file);
    assert(performance.now() - began >= 50);
    for (const flag of [fs.constants.O_DSYNC, fs.constants.O_SYNC])
      assert.throws(() => fs.openSync(path, fs.constants.O_WRONLY | flag), { code: 'EINVAL' });
    process.exit(7);`;
  expect(await runWithSyncDelay(50, ['-e', script, join(folder, 'file')])).toBe(7);
});

test('without a compiler the flag is refused with the reason, and nothing is measured', async () => {
  const { code, stdout, stderr } = await bench('calibrate --sync-delay 2ms', { env: { PATH: folder } });
  expect({ code, stdout }).toEqual({ code: 69, stdout: '' });
  expect(stderr).toMatch(isLinux ? /^E_SYNC_DELAY: .*there is no cc in the PATH/u : /only Linux/u);
});
