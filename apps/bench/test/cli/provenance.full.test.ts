import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { checkoutOf, provenanceOf } from '../../src/cli/provenance.ts';

const root = mkdtempSync(join(tmpdir(), 'quorate-provenance-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

test('records Node, the packages, the config, and the command line without its output files', () => {
  const config = join(root, 'bench.mjs');
  writeFileSync(config, 'export default {};\n');
  const found = provenanceOf(['compare', '--json', 'a.json', '--csv=a.csv', '--config', config], new Map([['config', config]]));
  expect(found).toMatchObject({
    node: process.versions.node,
    commandLine: ['compare', '--config', config],
    config: 'export default {};\n',
  });
  expect(Object.keys(found.packages)).toEqual(expect.arrayContaining(['@quorate/bench', '@quorate/raft']));
});

test("records the commit of a checkout of Quorate, and never that of a user's repository", () => {
  const env = { PATH: process.env['PATH'], GIT_CONFIG_NOSYSTEM: '1' };
  const git = (...words: readonly string[]): string =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...words], {
      cwd: root,
      env,
      stdio: 'pipe',
    }).toString();
  const [bench, installed] = [join(root, 'apps/bench'), join(root, 'node_modules/@quorate/bench')] as const;
  for (const folder of [bench, installed]) mkdirSync(folder, { recursive: true });
  writeFileSync(join(root, 'package.json'), '{"name":"quorate"}');
  git('init');
  git('add', 'package.json');
  git('commit', '-m', 'first');
  const commit = git('rev-parse', 'HEAD').trim();
  writeFileSync(join(root, 'result.json'), '{}');
  expect(checkoutOf(bench)).toEqual({ commit, dirty: false });
  expect(checkoutOf(installed)).toEqual({});
  writeFileSync(join(root, 'package.json'), '{"name":"quorate","private":true}');
  expect(checkoutOf(bench)).toEqual({ commit, dirty: true });
  writeFileSync(join(root, 'package.json'), '{"name":"shop"}');
  expect(checkoutOf(bench)).toEqual({});
});
