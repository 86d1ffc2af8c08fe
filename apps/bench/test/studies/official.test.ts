import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { benchProgram } from '../../src/cli/bench-program.ts';
import { runScorecard } from '../../src/studies/versus/scorecard/run-scorecard.ts';
import { quietRun } from '../fixtures/bench-run.ts';

// These tests have no Go in their PATH. official.nightly.ts builds and runs the client.

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-official-'));
  vi.stubEnv('PATH', folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

it.each([
  ['--parts=official', true],
  ['--all', false],
])('versus %s demands Go: %s', async (flag, isDemanded) => {
  let errors = '';
  const ignore = (): void => undefined;
  const io = {
    version: '1',
    stdout: ignore,
    stderr: (text: string) => void (errors += text),
    isTerminal: false,
    columns: () => 80,
    onInterrupt: () => ignore,
    nowMs: () => 0,
    wallMs: () => 0,
  };
  // The absent etcd ends the command before it measures anything.
  await benchProgram(['versus', flag, '--etcd', join(folder, 'etcd')], io);
  expect(errors).toContain('E_PROGRAM: there is no etcd');
  expect(/E_PROGRAM: there is no go .* Install Go 1\.27/u.test(errors)).toBe(isDemanded);
});

it.each([true, false])(
  'reports a client that cannot be built, and fails only if the part was named: %s',
  async (arePartsNamed) => {
    const run = quietRun(folder);
    const software = { etcd: '', etcdctl: '', zookeeper: '', versions: {}, problems: [] };
    const plan = { protocol: 'raft', rounds: 1, starts: 1, sliceMs: 100, checkPerfRounds: 1 };
    await runScorecard(run, { ...plan, parts: ['official'], arePartsNamed, software });
    expect(run.notMeasured).toEqual([{ what: 'official', why: expect.stringContaining('needs Go 1.27') }]);
    expect(run.incomplete).toBe(arePartsNamed);
  },
);
