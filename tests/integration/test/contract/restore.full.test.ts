import { join } from 'node:path';
import type { LaunchedMember } from '@quorate/processes';
import { expect } from 'vitest';
import { runNode } from './calls.ts';
import { backupKinds, planned, row, small, started, type Cell } from './cells.ts';
import type { Backups } from './subject.ts';

row('a restore has the records of the backup, and issues no fencing token twice', backupKinds, async (cell, kinds) => {
  for (const kind of kinds) await restores(cell, kind);
});

async function restores(cell: Cell, { flags = [], token, restoresOnline = false }: Backups) {
  const { subject } = cell;
  const { cluster, first } = await started(cell, { flags });
  const file = join(cluster.directory, 'saved.backup');
  let highest = 0;
  const expectHigherToken = async (member: LaunchedMember) => {
    if (typeof token === 'string') return;
    const issued = await token(member);
    expect(issued).toBeGreaterThan(highest);
    highest = issued;
  };
  await subject.write(first, small('a', 'b'));
  await expectHigherToken(first);
  await runNode(subject.launch.program, 'backup', file, `--endpoints=${first.url}`).output();

  // The old cluster goes on, and issues a token that the backup knows nothing of.
  for (let i = 0; i < 20; i++) await subject.write(first, small(`later${i}`));
  await first.restart();
  await expectHigherToken(first);
  await first.end('SIGKILL');

  const { first: restored } = await planned(cell, { flags });
  if (restoresOnline) await restored.serve();
  await runNode(
    subject.launch.program,
    'restore',
    file,
    ...(restoresOnline ? [`--endpoints=${restored.url}`] : restored.flags()),
  ).output();
  if (!restoresOnline) await restored.serve();
  expect(await subject.count(restored)).toBe(2);
  await expectHigherToken(restored);
  await subject.write(restored, small('c'));
  expect(await subject.count(restored)).toBe(3);
}
