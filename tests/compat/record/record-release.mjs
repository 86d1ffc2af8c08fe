// npm run release:record: builds this commit, writes its data to fixtures/data/COMMIT, and replaces fixtures/promised.
//   --only PATTERN   only the data sets whose names match this regular expression
//   --into FOLDER    a trial, into FOLDER and FOLDER/promised; the checkout may then have uncommitted changes
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { build, prepare } from '../../../tooling/setup/prepare.mjs';
import { Problem, runMain } from '../../../tooling/setup/problem.mjs';
import { say } from '../../../tooling/setup/progress.mjs';
import { root } from '../../../tooling/setup/repository.mjs';
import { dataFolder, promisedFolder } from '../harness/fixtures.mjs';

const git = (...words) => execFileSync('git', words, { cwd: root, encoding: 'utf8' });

await runMain(async () => {
  const { only, into } = readArguments();
  const target = resolve(into ?? join(dataFolder, git('rev-parse', 'HEAD').slice(0, 7)));
  if (existsSync(target))
    throw new Problem(`${target} exists already.`, 'remove it if it was never committed, or name a new folder with --into.');
  if (into === undefined && git('status', '--porcelain', '--', ':!tests/compat') !== '')
    throw new Problem(
      'The checkout differs from the commit that it would be recorded as.',
      'commit the changes, or make a trial with --into.',
    );
  await build(await prepare());

  // The target appears only when it is complete, so that a failure leaves nothing to commit by mistake.
  const folder = mkdtempSync(join(tmpdir(), 'quorate-record-'));
  process.once('exit', () => rmSync(folder, { recursive: true }));
  const [data, promised] = [join(folder, 'data'), join(folder, 'promised')];
  await record(data, promised, only);
  cpSync(data, target, { recursive: true });
  cpSync(promised, into === undefined ? promisedFolder : join(target, 'promised'), { recursive: true });
  say(`recorded in ${target}`);
  return 0;
});

function readArguments() {
  try {
    const { values } = parseArgs({ options: { only: { type: 'string', default: '' }, into: { type: 'string' } } });
    return { only: new RegExp(values.only, 'u'), into: values.into };
  } catch (error) {
    throw new Problem(error.message, 'run "npm run release:record -- [--only PATTERN] [--into FOLDER]".');
  }
}

async function record(folder, promised, only) {
  // These modules import the build.
  const { dataSets } = await import('./data-sets.mjs');
  const { recordDataSet } = await import('./record-data-set.mjs');
  const { recordPromised } = await import('./record-promised.mjs');
  const { recordToolFiles } = await import('./record-tool-files.mjs');
  const { inProject } = await import('../harness/user-project.mjs');

  const names = Object.keys(dataSets).filter((name) => only.test(name));
  if (names.length === 0) throw new Problem(`No data set matches ${only}.`, `choose among ${Object.keys(dataSets).join(', ')}.`);
  mkdirSync(folder);
  for (const name of names) {
    say(name);
    await recordDataSet(name, folder);
  }
  say('names, examples and offers');
  await inProject(() => recordPromised(promised));
  say('files of the simulator, the playground and the bench');
  await inProject(() => recordToolFiles(join(folder, 'files')));
}
