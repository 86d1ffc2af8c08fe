import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { describeFindings } from '../src/describe-findings.ts';
import { entriesOf, publicPackages } from '../src/manifest.ts';
import { describeExports, publicExports, undocumentedExports } from '../src/public-api.ts';
import { repositoryFiles, root } from '../src/repository-files.ts';
import { Signatures } from '../src/signatures.ts';

const files = repositoryFiles();
const signatures = new Signatures(publicPackages(files), (path) => readFileSync(join(root, path), 'utf8'));
const packages = publicPackages(files).map((one) => {
  const entries = entriesOf(one).map(({ title, path }) => {
    const entry = files.find((file) => file.path === path);
    return { title, exports: entry === undefined ? [] : publicExports(entry, files) };
  });
  return { name: one.manifest.name, one, entries };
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
