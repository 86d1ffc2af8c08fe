import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { BenchResult } from '../../../../apps/bench/src/index.ts';
import { comparison } from '../../../../tooling/setup/comparison.mjs';
import { root } from '../../../../tooling/setup/repository.mjs';
import { checkoutEnvironment } from '../../../support/wine/checkout.mjs';
import { windowsPath } from '../../../support/wine/open-wine.mjs';
import { skipsWine, useWine } from '../../../support/wine/use-wine.ts';

const bench = windowsPath(join(root, 'apps/bench/bin/quorate-bench.mjs'));

test.skipIf(skipsWine /* needs Wine */)(
  'under Wine, the comparison of npm start measures all protocols',
  { timeout: 1_200_000 },
  async () => {
    const wine = await useWine();
    const { command } = comparison([], { reportFolder: windowsPath(wine.folder), directory: windowsPath(wine.folder) });
    const { code, output } = await wine.runNode([bench, ...command], { cwd: wine.folder, env: await checkoutEnvironment() });
    expect(code, output).toBe(0);

    const read = (name: string): string => readFileSync(join(wine.folder, name), 'utf8');
    const { cells, failovers, notMeasured } = JSON.parse(read('report.json')) as BenchResult;
    expect(notMeasured).toEqual([{ what: 'failure detectors', why: 'not part of this run; --detector-seconds 30 adds them' }]);
    for (const protocol of ['raft', 'multi-paxos', 'zab']) {
      const rates = cells.filter(({ system }) => system.protocol === protocol).map((cell) => cell.operationsPerSecond.median);
      expect(rates.length, `${protocol} has puts and locks`).toBeGreaterThanOrEqual(2);
      expect(Math.min(...rates), protocol).toBeGreaterThan(0);
      expect(failovers.find(({ system }) => system.protocol === protocol)?.gapMs?.median, protocol).toBeGreaterThan(0);
    }
    expect(read('report.html')).toMatch(/Raft.+Multi-Paxos.+ZAB/su);
  },
);
