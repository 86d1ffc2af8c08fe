import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import type { BenchResult } from '../../src/report/result/bench-result.ts';
import { hasGo } from '../../src/studies/versus/go-build.ts';
import { officialLoads } from '../../src/studies/versus/scorecard/stages.ts';
import { hasProgram } from '../../src/systems/processes/etcdctl.ts';

const program = fileURLToPath(new URL('../../bin/quorate-bench.mjs', import.meta.url));

it.skipIf(!(hasGo() && hasProgram('etcd')) && process.env['CI'] === undefined)(
  'builds the official client of etcd, and runs its loads on both products',
  { timeout: 900_000 },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-official-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const json = join(folder, 'versus.json');
    await promisify(execFile)(process.execPath, [program, 'versus', '--parts', 'official', '--quick', '--json', json]);
    const { scorecard } = JSON.parse(readFileSync(json, 'utf8')) as BenchResult;
    for (const { puts, sides } of officialLoads)
      for (const side of Object.values(sides)) {
        const [slice] = scorecard?.slices[side] ?? [];
        expect(slice, side).toMatchObject({ operations: puts / 10, lost: 0 });
        expect(slice?.memberCpuSeconds, side).toBeGreaterThan(0);
        expect(slice?.slowestMs, side).toBeGreaterThan(0);
      }
  },
);
