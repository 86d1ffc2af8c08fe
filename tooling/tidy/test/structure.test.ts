import { expect, test } from 'vitest';
import { crowdedFolders, importCycles, optionalParts } from '../src/structure.ts';
import { complaints, file } from './sample.ts';

/** Files of which each imports a type of the next. In a ring, the last imports the first. */
const chain = (count: number, isRing: boolean) =>
  Array.from({ length: count }, (_, i) =>
    file(`packages/a/src/f${i}.ts`, `import type { A } from './f${isRing ? (i + 1) % count : i + 1}.ts';`),
  );

test('a source folder has at most 25 files', () => {
  expect(complaints(crowdedFolders, ...chain(25, false))).toEqual([]);
  expect(complaints(crowdedFolders, ...chain(26, false))).toEqual([expect.stringContaining('26 files')]);
});

test('an import cycle has at most 8 files, and is reported once', () => {
  expect(complaints(importCycles, ...chain(8, true))).toEqual([]);
  expect(complaints(importCycles, ...chain(20, false))).toEqual([]);
  expect(complaints(importCycles, ...chain(9, true))).toEqual([expect.stringContaining('cycle of 9 files')]);
});

test.each([
  ['coverage.ts', './optional/health/marks.ts', 1],
  ['optional/nodes/plan.ts', '../health/marks.ts', 1],
  ['optional/health/workload.ts', './marks.ts', 0],
  ['optional/health/workload.ts', '../../coverage.ts', 0],
  ['optional/registered.ts', './health/marks.ts', 0],
  ['coverage.ts', './optional/registered.ts', 0],
])('%s importing %s has %i findings about optional parts', (path, from, count) => {
  expect(complaints(optionalParts, file(`apps/sim/src/${path}`, `import { a } from '${from}';`))).toHaveLength(count);
});
