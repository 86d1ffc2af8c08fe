import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkDataSet } from '../harness/check-data-set.mjs';
import { run } from '../harness/processes.mjs';
import { enterProject } from '../harness/user-project.mjs';
import { recordDataSet } from '../record/record-data-set.mjs';

function scratchFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'recorded-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test('a newly recorded data set passes its check, and fails it with another answer', async () => {
  const folder = scratchFolder();
  await recordDataSet('embedded', folder);
  const dataSet = JSON.parse(readFileSync(join(folder, 'embedded.json'), 'utf8'));
  expect(dataSet.answers).toEqual([['/total', { total: 100 }]]);

  onTestFinished(await enterProject());
  const checked = checkDataSet(join(folder, 'embedded.tar.gz'), { ...dataSet, answers: [['/total', { total: 99 }]] });
  await expect(checked).rejects.toThrow('the recorded answer to "/total"');
});

test('the recorder does not write into an existing folder', async () => {
  const refused = await run('node', ['record/record-release.mjs', '--into', scratchFolder()]);
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('exists already') });
});
