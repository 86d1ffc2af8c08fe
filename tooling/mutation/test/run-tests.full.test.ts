import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { readCatalogue } from '../catalogue.mjs';
import { createJudge } from '../judge.mjs';
import { runTests } from '../run-tests.mjs';

const root = dirname(dirname(dirname(dirname(fileURLToPath(import.meta.url)))));
const half = readCatalogue().find(({ id }) => id === 'quorum-half-of-an-even-number');
const path = join(root, 'packages/quorum/src/majority.ts');

test('real tests kill a mutant, and the source stays as it is', async () => {
  const before = readFileSync(path, 'utf8');
  const judged = await createJudge(root, { limitMs: 50_000 })(half);
  expect(judged).toMatchObject({ fate: 'killed', about: expect.stringContaining('quorum-system.test.ts: majority') });
  expect(readFileSync(path, 'utf8')).toBe(before);
});

test('tests that hang are ended at the limit', async () => {
  const mutated = { path, text: `${readFileSync(path, 'utf8')}for (;;);` };
  const ended = await runTests(join(root, 'packages/quorum'), { mutated, limitMs: 3000 });
  expect(ended).toEqual({ verdict: 'late', about: 'timed out after 3 s' });
});
