import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { fileStorage } from '../../src/index.ts';

test('a directory without an identity counts as new beside a record of repairs, but not beside a damaged one', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-repair-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const storage = fileStorage({ directory });
  const member = () => new Promise((done) => storage.readMember?.(done));
  await new Promise((done) => storage.writeRepair?.({ count: 1, lastAtMs: 0, peerUrls: [] }, done));
  expect(await member()).toMatchObject({ owner: undefined });
  writeFileSync(join(directory, 'repair'), 'flipped');
  expect(await member()).toMatchObject({ code: 'E_IDENTITY_MISSING', text: expect.stringContaining('a damaged') });
});
