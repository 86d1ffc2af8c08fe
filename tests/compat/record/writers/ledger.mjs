import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { countInJournal, snapshotFiles } from './stored-files.mjs';
import { aroundSnapshot, must } from './write-steps.mjs';

/** The start of a command envelope of kind 9, whose principal is a checksum and an id of five bytes. */
const keptIdCommand = [1, 9, 9, 0];
/** The magic number of a snapshot's content, and its format. */
const contentWithIds = 'QSN1\u0005\0\0\0';

/** Writes ids with a retention into the journal of ledger.mjs, into a snapshot or a checkpoint, and into a member's backup. */
export async function writeIds(kind, url) {
  const execute = (body) => ({ post: '/execute', body });
  const write = async (id) => {
    const command = { type: 'set', key: id, value: 'käse', id };
    const answer = await must(url, execute(command));
    const reordered = Object.fromEntries(Object.entries(command).toReversed());
    return [
      [execute(reordered), answer],
      [execute({ ...command, key: 'other' }), { error: 'E_ID_USED' }],
    ];
  };
  const early = await write('early');
  const next = [];
  if (kind === 'group')
    await aroundSnapshot(
      () => [],
      () => must(url, execute({ type: 'list' })),
    );
  else {
    await must(url, '/snapshot');
    await must(url, '/backup');
    assert.ok(readFileSync('ledger.backup', 'latin1').startsWith('quorate backup 2\n'));
    // The restored state stays as it is, although it gets the command again.
    next.push([{ post: '/restore', body: { repeat: early[0][0].body } }, await must(url, '/state')]);
  }
  const late = await write('later');
  assert.ok(countInJournal(keptIdCommand) > 0);
  assert.ok(kind === 'disk' || snapshotFiles().some((file) => readFileSync(file, 'latin1').includes(contentWithIds)));
  return { questions: ['/state'], next: [...early, ...late, ...next] };
}
