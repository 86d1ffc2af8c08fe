import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, onTestFinished, test } from 'vitest';
import { releases } from '../../integration/test/upgrades/releases.ts';
import { checkDataSet } from '../harness/check-data-set.mjs';
import { dataFolder, dataSetsOf } from '../harness/fixtures.mjs';
import { enterProject } from '../harness/user-project.mjs';

describe.each(releases)('the data of %s', (release) => {
  test.each(dataSetsOf(release))('%s opens, and gives the recorded answers', async (name) => {
    const path = join(dataFolder, release, name);
    const dataSet = JSON.parse(readFileSync(`${path}.json`, 'utf8'));
    onTestFinished(await enterProject());
    await checkDataSet(`${path}.tar.gz`, dataSet);
  });
});
