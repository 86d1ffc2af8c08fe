import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { releases } from './releases.ts';

test('the manual names the releases that the upgrade tests build', () => {
  const page = readFileSync(new URL('../../../../docs/operating/upgrading.md', import.meta.url), 'utf8');
  expect([...page.matchAll(/^\| Preview \d+ +\| `(\w{7})`/gmu)].map(([, commit]) => commit)).toEqual(releases);
  expect(releases).toContain('7f80c0f');
});
