import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { isDeepStrictEqual } from 'node:util';
import { ask } from './clients/ask.mjs';
import { post } from './clients/http.mjs';
import { known } from './known.mjs';
import { startMember } from './processes.mjs';
import { until } from './until.mjs';

/** What follows the answers of a data set that has no `next`. */
const defaultWrites = { 'quorate-kv': checkNextRevision, 'quorate-lock': checkNextToken };

/**
 * Opens an archive of stored data in the current project, and rejects unless every member gives the recorded answers and the cluster takes
 * new writes. The README describes the fields of `dataSet`.
 */
export async function checkDataSet(archive, dataSet) {
  const { command, members, urls, probe, restore, stopped = [], first = [], answers, next } = dataSet;
  execFileSync('tar', ['-xzf', archive]);
  // The store's answers have their revisions, which therefore must not depend on the default of a restore.
  const bump = command === 'quorate-kv' ? ['--bump-revision=1000000000'] : [];
  if (restore !== undefined)
    for (const flags of members) execFileSync(command, ['restore', restore, ...bump, ...flags], { stdio: 'pipe' });
  await checkSteps(urls[0], stopped);
  const running = await Promise.all(members.map((flags, i) => startMember(command, flags, urls[i], { probe })));
  try {
    await checkSteps(urls[0], first);
    for (const url of urls) await checkSteps(url, answers);
    await (next === undefined ? defaultWrites[command]?.(urls[0], answers) : checkSteps(urls[0], next));
  } catch (error) {
    for (const member of running) console.error(member.lastWords());
    throw error;
  }
  await Promise.all(running.map((member) => member.stop('SIGTERM')));
}

async function checkSteps(url, steps) {
  for (const [question, recorded, when] of steps) {
    const what = `${url} gives the recorded answer to ${JSON.stringify(question)}`;
    let answer;
    const isSettled = async () => {
      answer = known(await ask(url, question), recorded);
      return when !== 'eventually' || isDeepStrictEqual(answer, recorded);
    };
    await until(what, isSettled).catch((cause) => {
      throw new Error(`Expected that ${what}. Its last answer: ${JSON.stringify(answer)}`, { cause });
    });
    assert.deepEqual(answer, recorded, `Expected that ${what}`);
  }
}

async function checkNextRevision(url, [[, { header }]]) {
  assert.equal((await ask(url, ['put', 'new', 'value'])).header.revision, header.revision + 1, 'a put takes the next revision');
}

async function checkNextToken(url, answers) {
  const recorded = new Map(answers);
  const tokens = recorded.get('/v1/locks').locks.flatMap(({ holders }) => holders.map(({ token }) => token));
  const { session } = await post(url, '/v1/sessions', { ttlMs: 10_000 });
  const { token } = await post(url, '/v1/locks/new/acquire', { session, request: 1 });
  assert.ok(token > Math.max(...tokens), `the new token ${token} is above all others`);

  const [holder] = recorded.get('/v1/locks/invoices').holders;
  const repeated = await post(url, '/v1/locks/invoices/acquire', { session: holder.session, request: 1 });
  assert.equal(repeated.token, holder.token, 'a repeated request finds its grant');
  const released = await post(url, '/v1/locks/invoices/release', { session: holder.session, token: holder.token });
  assert.deepEqual(released, { remaining: 0 }, 'the holder can release');
}
