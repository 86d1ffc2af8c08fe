import assert from 'node:assert/strict';
import { countInJournal } from './stored-files.mjs';
import { must } from './write-steps.mjs';

const hardStates = { solo: '{"epoch":2,"stored":{"number":-3,', trio: ',"stored":{}}' };

/** Writes the hard state of the protocol kit, which has the epoch and the stored fields. Each start of `solo` begins an epoch. */
export async function writeOwnProtocol(kind, url, restart) {
  for (const path of ['/add/early', '/snapshot', '/add/behind']) await must(url, path);
  await restart(['../own-protocol.mjs', kind]);
  await must(url, '/add/late');
  assert.ok(countInJournal(hardStates[kind]) > 0, 'the journal has the hard state');

  const found = ['/found', { reply: { epoch: 2, number: -3, word: 'käse "🧀"'.repeat(2), isUsed: true } }];
  // On a busy machine the leader of three may change, so the command is repeated under its id.
  const add = ['/add/new', { reply: 4 }, 'eventually'];
  return { questions: ['/health'], next: kind === 'solo' ? [found, add] : [add] };
}
