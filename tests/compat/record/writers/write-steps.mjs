import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { ask } from '../../harness/clients/ask.mjs';
import { until } from '../../harness/until.mjs';

/** Asks something that must succeed, and resolves with the answer or its body. */
export async function must(url, question) {
  const answer = await ask(url, question);
  const hasFailed = (one) => (typeof one === 'string' ? one !== 'OK' : one.error || one.status >= 300 || one.body === false);
  assert.ok(![answer].flat().some(hasFailed), `${JSON.stringify(answer)} to ${JSON.stringify(question).slice(0, 200)}`);
  return answer.body ?? answer;
}

/**
 * Calls `write` before a snapshot and after it, so that the same things are stored in both formats. In between it repeats `grow`, which must
 * add to the log. Resolves with the questions that `write` has returned.
 */
export async function aroundSnapshot(write, grow) {
  const early = await write('early');
  const before = snapshotsByMember();
  await until('every member has a new snapshot', async () => {
    for (let i = 0; i < 20; i++) await grow();
    return snapshotsByMember().every((names, i) => names !== before[i]);
  });
  return [...early, ...(await write('late'))];
}

function snapshotsByMember() {
  const snapshotsIn = (directory) => readdirSync(directory, { recursive: true }).filter((file) => file.endsWith('.snapshot'));
  return readdirSync('.').map((directory) => snapshotsIn(directory).join());
}
