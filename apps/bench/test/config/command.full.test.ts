import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, it } from 'vitest';
import { inBundledCopy } from '../../../../tests/support/bundled-copy.ts';
import type { BenchResult, SimulatedSystems } from '../../src/index.ts';
import { configPath } from '../fixtures/run-config.ts';

const program = inBundledCopy(fileURLToPath(new URL('../../bin/quorate-bench.mjs', import.meta.url)));
const directory = mkdtempSync(join(tmpdir(), 'quorate-bench-test-'));
afterAll(() => rmSync(directory, { recursive: true }));

function bench(...argv: readonly string[]): Promise<{ code: unknown; stdout: string; stderr: string }> {
  return new Promise((resolve) =>
    execFile(process.execPath, [program, ...argv], { cwd: directory }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, stdout, stderr }),
    ),
  );
}

const read = (file: string): string => readFileSync(join(directory, file), 'utf8');

it("measures the guide's config with real processes and in virtual time", async () => {
  const brief =
    '--short --members 1 --slices 8 --seconds 1 --warm-up 1 --failover-trials 0 --detector-seconds 0 --load-steps 0 --fault-seeds 1 --election-timeout 300'.split(
      ' ',
    );
  const { code, stdout, stderr } = await bench(
    'compare',
    '--config',
    configPath('variants'),
    ...brief,
    '--json',
    'real.json',
    '--csv',
    'real.csv',
  );
  expect(code, stderr).toBe(0);
  const { cells, groups, simulatedSystems, provenance } = JSON.parse(read('real.json')) as BenchResult;
  expect(provenance?.config).toBe(readFileSync(configPath('variants'), 'utf8'));
  const rows = ['raft', 'no pre-vote', 'small segments'].flatMap((name) => Array.from({ length: 8 }, () => name));
  expect(read('real.csv').match(/^[^,\n]+/gmu)).toEqual(['system', ...rows]);
  expect(read('real.csv')).toContain(',round,start,');
  // Every cluster has its turn before any has its next.
  const turns = cells.flatMap(({ repeats }) => repeats).toSorted((a, b) => a.startedAt.localeCompare(b.startedAt));
  expect(turns.map(({ round }) => round)).toEqual(rows.map((_, i) => Math.floor(i / 3)));
  expect(stdout).toMatch(/widened\s+by\s+a\s+factor\s+of\s+1\.25/u);
  expect(cells.map(({ system }) => system.label)).toEqual(['raft', 'no pre-vote', 'small segments']);
  for (const { calls = [], repeats } of cells) {
    const seconds = repeats.reduce((sum, { measuredSeconds }) => sum + measuredSeconds, 0);
    const succeeded = repeats.reduce((sum, { counts }) => sum + counts.succeeded, 0);
    expect(calls.reduce((sum, { perSecond = 0 }) => sum + perSecond, 0)).toBeCloseTo(succeeded / seconds);
  }
  expect(stdout).toMatch(/^raft.* add +[\d\s.]+\/s .* 0\s%\nraft.* read total +[\d\s.]+\/s /mu);
  expect(groups[0]?.byPart?.map(({ part }) => part)).toEqual(['protocol', 'storage']);
  expect(simulatedSystems?.rows.map(({ system }) => system)).toEqual(['raft', 'no pre-vote']);
  expect(stdout).toMatch(/Do writes go on under faults, with 3 members\?\nfault +raft +no pre-vote\n/u);
  expect(stdout.match(/with 3 members\?|Take raft:/gu)).toEqual(['with 3 members?', 'Take raft:']);
  expect(stdout).toMatch(/small segments +raft +tcp +storage of small segments +kept all writes in 1 kill/u);
}, 120_000);

it('runs the pure systems in virtual time, and says why the others are missing', async () => {
  const flags = ['--simulated', '--failover-trials', '1', '--bandwidth', '2', '--json', 'virtual.json'];
  const { code, stdout } = await bench('compare', '--config', configPath('virtual-time'), ...flags);
  expect(code).toBe(1);
  const { rows, load, leftOut, provenance } = JSON.parse(read('virtual.json')) as SimulatedSystems;
  expect(provenance).toMatchObject({ node: process.versions.node, config: readFileSync(configPath('virtual-time'), 'utf8') });
  // Three members exchange a request, a response and a commit notice with each follower, in one round trip.
  expect(rows.map(({ system, latencyMs, messages, syncs }) => [system, latencyMs, Math.round(messages), syncs])).toEqual([
    ['raft', 2, 6, 3],
    ['no pre-vote', 2, 6, 3],
    ['own protocol', 2, 4, 3],
  ]);
  expect(load?.curves.map(({ system, points }) => [system, points.at(-1)?.isSustained])).toEqual(
    rows.map(({ system }) => [system, false]),
  );
  expect(stdout).toMatch(/What is the highest rate[^]*at most 2 Mbit\/s, a sync takes 2\.00\sms/u);
  // Without pre-votes, followers wait for their election timeout.
  expect(rows.map(({ killedPausesMs: [pauseMs = NaN] }) => pauseMs > 900)).toEqual([false, true, false]);
  expect(leftOut.map(({ what, fault }) => fault?.kind ?? what)).toEqual([
    'system own storage',
    'system own transport',
    'system volatile',
    'workload lock',
    'threw',
    'hung',
  ]);
  expect(stdout).toMatch(/^FAULTS\n\n\* The system “throws” threw an error\. In virtual time, .*injected/u);
  expect(stdout).toMatch(/Left out: the system own storage\. Its storage may do real I\/O/u);
  expect(await bench('report', '--simulated', 'virtual.json')).toMatchObject({ code: 0, stdout });
}, 120_000);

it.each([
  ['throw new Error("broken");', 65, /^E_CONFIG: \S+ cannot be imported: Error: broken \(\S+\.mjs:1\)/u],
  ['\nexport default {,};', 65, /^E_CONFIG: .*SyntaxError.*\(line 2\)/u],
  ['setInterval(() => {}, 1000); await new Promise(() => {});', 65, /^E_CONFIG: .*did not finish within 2 s/u],
  ['setInterval(() => {}, 1000); export const systems = {};', 65, /^E_CONFIG: .*the default export is missing/u],
  ['export default { systems: { raft: {} } };', 64, /^E_FLAG_CONFLICT: --protocols has no effect/u],
])(
  'refuses the config %j',
  async (text, exit, error) => {
    writeFileSync(join(directory, 'wrong.mjs'), text);
    const timeout = text.includes('await') ? '2' : '60';
    const { code, stderr } = await bench('compare', '--config', 'wrong.mjs', '--protocols', 'zab', '--hang-timeout', timeout);
    expect(stderr).toMatch(error);
    expect(code).toBe(exit);
  },
  60_000,
);
