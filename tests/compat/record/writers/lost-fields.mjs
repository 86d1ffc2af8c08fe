// What a state with mutations stores about fields that it has lost, or that it can only guess.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ask } from '../../harness/clients/ask.mjs';
import { dataFolder } from '../../harness/fixtures.mjs';
import { until } from '../../harness/until.mjs';
import { countInJournal, snapshotFiles, snapshotNote } from './stored-files.mjs';
import { must } from './write-steps.mjs';

const execute = (type) => ({ post: '/execute', body: { type } });
const unattended = '"unattended":["state.today.failed"]';
const people = { guest: { mayDelete: false } };
const pool = { depth: 2 };

/**
 * Writes a field that older code has removed into a patch (`journal`) or a snapshot (`lines`), or a deleted entry into a snapshot (`renamed`).
 * motel.mjs opens its data with another `initial`, so the answers cannot be recorded, and are given here.
 */
export async function writeMotel(kind, url, restart) {
  await must(url, execute('dismiss'));
  await restart(['../motel.mjs', kind, 'second']);
  if (kind === 'renamed') {
    await until('the snapshot notes what was deleted', () => snapshotNote().includes('"deleted":[["users","admin"]]'));
    return { questions: [], next: countingFrom(0, (done) => ({ accounts: people, pool, today: { done, failed: 0 } })) };
  }
  await must(url, execute('reset'));
  if (kind === 'lines') await must(url, '/snapshot');
  await must(url, execute('count'));
  if (kind === 'lines') assert.ok(snapshotNote().includes(unattended), 'the snapshot notes the removed field');
  else assert.deepEqual([snapshotFiles(), countInJournal(unattended)], [[], 1]);
  return { questions: [], next: countingFrom(1, (done) => ({ pool, today: { done }, users: people })) };
}

function countingFrom(done, stateAt) {
  const showing = (count) => ['/health', { reply: JSON.stringify(stateAt(count)) }];
  return [showing(done), [execute('count'), { reply: done + 1 }], showing(done + 1)];
}

/** Opens data of Preview 6, which has no known fields. The next snapshot notes that they are guessed. */
export async function writeGuess(url, restart) {
  const older = join(dataFolder, '247955c', 'shop-lines');
  await restart(['../shop.mjs', 'lines'], () => {
    rmSync('n1.quorate', { recursive: true });
    execFileSync('tar', ['-xzf', `${older}.tar.gz`, 'n1.quorate']);
  });
  await until('the snapshot notes the guess', () => snapshotNote().includes('"isGuess":true'));
  const { answers, next } = JSON.parse(readFileSync(`${older}.json`, 'utf8'));
  for (const [question, answer] of answers) assert.deepEqual(await ask(url, question), answer);
  return { questions: ['/states'], next: next.filter(([question]) => question !== '/restore') };
}
