import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runChild } from './child.mjs';
import { writeJson } from './public-packages.mjs';

const jest = 'jest@30.5.2';
const limitMs = 300_000;

/** A program under test also loads the parts for Node, which use `import.meta`. */
const withServer = `import { openMember } from '@quorate/server';
import { testCluster } from '@quorate/testing';

test('runs the members of the server', async () => {
  const cluster = await testCluster({ open: openMember, state: { name: 'list', initial: { items: [] }, apply: (state, item) => state.items.push(item) } });
  await cluster.members.n1.execute({ id: 1 });
  expect(await cluster.members.n2.read((state) => state.items)).toEqual([{ id: 1 }]);
  await cluster.close();
}, 60_000);
`;

/**
 * Runs the manual's test under Jest, with each of the manual's settings as printed. `directory` has the folder `packed`.
 *
 * @param {{ root: string, directory: string }} setup
 */
export async function tryJest({ root, directory }) {
  const section = readFileSync(join(root, 'docs/guides/testing.md'), 'utf8').split('\n## Jest\n')[1];
  const [modules, commonJs, example] = [...section.matchAll(/^```\w+\n([^]*?)^```/gmu)].map((block) => block[1]);
  const cwd = join(directory, 'jest');
  mkdirSync(cwd);
  writeFileSync(join(cwd, 'counter.test.js'), example);
  writeFileSync(join(cwd, 'server.test.js'), withServer);
  const npm = async (...args) => (await runChild('npm', args, { cwd, limitMs })).problem;
  writeJson(join(cwd, 'package.json'), JSON.parse(commonJs));
  const problem = await npm(
    'install',
    '--no-audit',
    '--no-fund',
    '--prefer-offline',
    jest,
    '../packed/testing.tgz',
    '../packed/server.tgz',
  );
  if (problem !== undefined) return [{ title: `installs ${jest}`, problem }];
  const results = [];
  for (const [kind, settings] of Object.entries({ 'ES modules': modules, CommonJS: commonJs })) {
    writeFileSync(join(cwd, 'package.json'), settings);
    results.push({
      title: `Jest runs a test cluster from ${kind}`,
      problem: await npm('test', '--', '--runInBand', '--cacheDirectory=.cache'),
    });
  }
  return results;
}
