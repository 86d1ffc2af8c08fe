import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { markdownReport } from '../../src/report/markdown.ts';
import { reportDocument } from '../../src/report/report-document.ts';
import { EmbeddedCluster } from '../../src/studies/versus/embedded/embedded-cluster.ts';
import { quorateLibrary } from '../../src/studies/versus/embedded/libraries.ts';
import type { Library } from '../../src/studies/versus/embedded/libraries.ts';
import { runEmbedded } from '../../src/studies/versus/embedded/run-embedded.ts';
import { quietRun, shortSettings } from '../fixtures/bench-run.ts';
import { sampleResult } from '../fixtures/sample-result.ts';

// The Go libraries take over a minute to build, so embedded.nightly.ts runs them. ZAB takes their place here.

let directory = '';
beforeEach(() => (directory = mkdtempSync(join(tmpdir(), 'quorate-bench-test-'))));
afterEach(() => rmSync(directory, { recursive: true }));

const plan = { depths: [1, 1024], rounds: 1, starts: 1, sliceMs: 100, warmUpMs: 30_000, warmUpCommands: 100 };

function faulty(id: string): Library {
  const program = fileURLToPath(new URL('../fixtures/faulty-library.mjs', import.meta.url));
  return { name: 'faulty', id, program: [process.execPath, program], configuration: '' };
}

it('measures embedded members at each depth, and reports ratios and configurations', async () => {
  const run = quietRun(directory);
  const libraries = [quorateLibrary('raft'), { ...quorateLibrary('zab'), name: 'Other' }];
  await runEmbedded(run, { ...plan, libraries: () => Promise.resolve(libraries) });
  expect(run.notMeasured).toEqual([]);
  expect(readdirSync(directory)).toEqual([]);
  const report = markdownReport(
    reportDocument({ measured: { ...sampleResult(), ...(run.embedded && { embedded: run.embedded }) } }),
  );
  for (const depth of plan.depths) {
    expect(report).toMatch(new RegExp(String.raw`\| ${depth} +\| Other +\|[^|]+/s \|[^|]+/s \| +\d+\.\d\d \|`, 'u'));
    expect(report).toMatch(new RegExp(String.raw`\| ${depth} +\| Other +\|[^|]+[mµ]s \|[^|]+[mµ]s \| +\d+\.\d\d \|`, 'u'));
  }
  expect(run.embedded?.cold).toMatchObject([{ inFlight: 1, slices: { Quorate: { operations: 20 }, Other: { operations: 20 } } }]);
  expect(report).toMatch(/Cold: CPU time.*\| 1 +\| Other/su);
  expect(report).toMatch(/openMember with raft.*openMember with zab/su);
});

it('gives no figure for commands that only the leader has applied', async () => {
  const cluster = await EmbeddedCluster.start(faulty('does not replicate'), directory, 300);
  try {
    await expect(cluster.measure({ inFlight: 1, ms: 1 })).rejects.toThrow(/acknowledged 10 commands .* applied 10, 0, 0/u);
  } finally {
    await cluster.close();
  }
});

it('gives no figure for a library that is faster than its delayed syncs', async () => {
  // The setting alone delays nothing, and a slice of 100 ms completes a command within the member's timeout of 30 s.
  const run = quietRun(directory, shortSettings({ syncDelayMs: 60_000 }));
  await runEmbedded(run, { ...plan, depths: [1], libraries: () => Promise.resolve([quorateLibrary('raft')]) });
  expect(run.notMeasured).toMatchObject([{ why: expect.stringContaining('does not wait for its syncs') }]);
  expect(run.embedded?.samples).toEqual([]);
});

it('reports the output of a member that exits', async () => {
  const run = quietRun(directory);
  await runEmbedded(run, { ...plan, libraries: () => Promise.resolve([faulty('exits')]) });
  expect(run).toMatchObject({ incomplete: true, notMeasured: [{ why: 'a member of faulty ended: the disk is full' }] });
  expect(readdirSync(directory)).toEqual([]);
});
