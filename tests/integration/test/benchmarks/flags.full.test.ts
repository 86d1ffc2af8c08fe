import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../../../tooling/setup/repository.mjs';
import { scripts } from './scripts.ts';

const run = (words: string) => spawnSync(process.execPath, words.split(' '), { cwd: root, encoding: 'utf8', timeout: 30_000 });
const services = 'tests/support/processes/bench';

test.each(Object.keys(scripts).filter((path) => readFileSync(join(root, path), 'utf8').includes('readFlags')))(
  '%s prints its usage',
  (path) => {
    expect(run(`${path} --help`)).toMatchObject({ status: 0, stdout: expect.stringContaining(`Usage: node ${path}`) as string });
  },
);

test.each([
  [`${services}/failover.bench.mjs --trials 0`, '--trials takes a number above 0, not "0".'],
  [`${services}/failover.bench.mjs --losses kill,frieze`, '--losses does not take "frieze".'],
  [`${services}/features.bench.mjs --only (`, '--only takes a regular expression.'],
  [`${services}/features.bench.mjs --scale 0.5`, '--scale takes a whole number, not 0.5.'],
  [`${services}/release.bench.mjs --release docs`, '--release docs is neither a commit nor a built checkout.'],
  [`${services}/release.bench.mjs --release . --sync-delay 2s`, 'not "2s"'],
  [`${services}/write-path.bench.mjs --round 1`, "'--round'"],
  [`${services}/write-path.bench.mjs --baseline docs`, '--baseline docs is not a built checkout.'],
])('%s is refused', (words, text) => {
  expect(run(words)).toMatchObject({ status: 64, stdout: '', stderr: expect.stringContaining(text) as string });
});
