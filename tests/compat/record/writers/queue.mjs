import assert from 'node:assert/strict';
import { until } from '../../harness/until.mjs';
import { countInJournal, snapshotNote } from './stored-files.mjs';
import { must } from './write-steps.mjs';

/** What the leader logs for a client's late call: a filler in envelope 7, or a patch with the refusal. */
const droppedCall = { commands: [7, 2, 0, 0, 1, 0, 0, 0], mutations: 'E_TIMEOUT' };

/** The beginning of the hash in format 2 of the hard state's line. */
const storedHash = '"checked":{"expected"';

/** Overloads queue.mjs until it has dropped calls, before a snapshot and after it. */
export async function writeQueue(kind, url) {
  const outcomes = [];
  const overload = async () => {
    const before = countInJournal(droppedCall[kind]);
    await until('the journal has a dropped call', async () => {
      outcomes.push(...(await must(url, '/burst')).reply);
      return countInJournal(droppedCall[kind]) > before;
    });
    outcomes.push((await must(url, '/one')).reply);
  };
  await overload();
  await must(url, '/snapshot');
  const hashes = countInJournal(storedHash);
  await overload();
  // Opening the data then compares the replay with that hash.
  if (kind === 'commands') await until('the journal has a hash after the snapshot', () => countInJournal(storedHash) > hashes);

  const { reply: done } = await must(url, '/health');
  for (const [number, outcome] of outcomes)
    if (outcome !== 'unknown') assert.equal(done.split(',').includes(`${number}`), outcome === 'applied', `call ${number}`);
  assert.equal(outcomes.at(-1)[1], 'applied');
  const next = [
    ['/one', { reply: [9001, 'applied'] }],
    ['/health', { reply: `${done},9001` }],
  ];
  return { questions: ['/health'], next };
}

/** Makes the state of queue.mjs so large that its snapshot is in lines, and leaves a command after that snapshot. */
export async function writeLargeQueue(_kind, url) {
  await must(url, '/long');
  await must(url, '/snapshot');
  assert.notEqual(snapshotNote('isInLines'), '');
  await must(url, '/one');
  return { questions: ['/lengths'], next: [['/one', { reply: [9001, 'applied'] }]] };
}
