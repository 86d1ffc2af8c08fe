import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { describeFindings } from '../src/describe-findings.ts';
import { entriesOf, publicPackages } from '../src/manifest.ts';
import { describeExports, publicExports, undocumentedExports } from '../src/public-api.ts';
import { repositoryFiles, root } from '../src/repository-files.ts';
import { Signatures } from '../src/signatures.ts';
import { surplusExports, unusedInternals } from '../src/surface/surplus-exports.ts';

const files = repositoryFiles();
const signatures = new Signatures(publicPackages(files), (path) => readFileSync(join(root, path), 'utf8'));
const packages = publicPackages(files).map((one) => {
  const entries = entriesOf(one).map(({ title, path }) => {
    const entry = files.find((file) => file.path === path);
    return { title, exports: entry === undefined ? [] : publicExports(entry, files) };
  });
  return { name: one.manifest.name, one, entries };
});

test('a name is public only if the manual shows it, or a public signature needs it', () => {
  // Each line has an entry point, "value" or "type", and a name.
  const lines = readFileSync(join(root, 'tests/compat/fixtures/promised/names.txt'), 'utf8').trim().split('\n');
  const promised = lines.map((line) => line.replace(/ (?:value|type) /u, ' '));
  expect(describeFindings(surplusExports(files, signatures, promised))).toBe('');
});

test('a name is internal only if something imports it from there', () => {
  expect(describeFindings(unusedInternals(files))).toBe('');
});

describe.each(packages)('$name', ({ one, entries }) => {
  test('documents every public name', () => {
    expect(describeFindings(entries.flatMap(({ exports }) => undocumentedExports(exports)))).toBe('');
  });

  test('exports exactly what api.txt says', async () => {
    await expect(
      `${signatures.describe(one)}\n${describeExports(entries)}`,
      'the exported names or their types changed: if that is intended, run "npm run api:update" and review the difference',
    ).toMatchFileSnapshot(join(root, one.folder, 'api.txt'));
  });
});
