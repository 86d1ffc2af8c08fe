import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkDataSet } from '../harness/check-data-set.mjs';
import { ask } from '../harness/clients/ask.mjs';
import { startMember } from '../harness/processes.mjs';
import { inProject } from '../harness/user-project.mjs';
import { dataSets } from './data-sets.mjs';

/** The lock of a data directory and RocksDB's own log describe the machine, and a foreign lock delays a start. */
const excluded = ['lock', 'lock.*', 'LOG', 'LOG.*'].map((name) => `--exclude=*/${name}`);

/** Writes NAME.tar.gz and NAME.json into a folder. It then checks them, because a committed fixture can never be corrected. */
export async function recordDataSet(name, folder) {
  const plan = dataSets[name];
  const [archive, description] = [join(folder, `${name}.tar.gz`), join(folder, `${name}.json`)];
  const dataSet = await inProject(() => writeArchive(plan, archive));
  writeFileSync(description, `${JSON.stringify(dataSet, undefined, 1)}\n`);
  await inProject(() => checkDataSet(archive, JSON.parse(readFileSync(description, 'utf8'))));
}

async function writeArchive({ write, signal, ...cluster }, archive) {
  const { command, members, urls } = cluster;
  const running = await Promise.all(members.map((flags, i) => startMember(command, flags, urls[i])));
  const restart = async (flags, whileStopped = () => {}) => {
    await running[0].stop('SIGKILL');
    whileStopped();
    running[0] = await startMember(command, flags, urls[0]);
  };
  const { questions, unstored, files, ...fields } = await write(urls[0], restart);
  const answers = [];
  for (const question of questions) {
    const stored = JSON.stringify(await ask(urls[0], question), (field, value) => (unstored?.test(field) ? undefined : value));
    answers.push([question, JSON.parse(stored)]);
  }
  await Promise.all(running.map((member) => member.stop(signal)));
  execFileSync('tar', ['--sort=name', '--owner=0', '--group=0', ...excluded, '-czf', archive, ...(files ?? readdirSync('.'))]);
  return { ...cluster, answers, ...fields };
}
