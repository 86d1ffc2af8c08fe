import { cpSync, renameSync, rmSync } from 'node:fs';
import { expect } from 'vitest';
import { eventually, row, small, started } from './cells.ts';
import { flipBit, loginOf, metric } from './repairs.ts';

row('self-repair: a member that finds its data stale while it runs starts again', loginOf, async (cell) => {
  const { subject } = cell;
  const { cluster, first } = await started(cell, { size: 3, flags: ['--self-repair', '--self-repair-wiped'] });
  const victim = cluster.members[2] ?? expect.unreachable();
  const { directory } = victim.plan;
  await victim.end('SIGTERM');
  cpSync(directory, `${directory}.old`, { recursive: true });
  await victim.serve();
  await subject.write(victim, small('a', 'b'));
  await victim.end('SIGTERM');
  rmSync(directory, { recursive: true });
  renameSync(`${directory}.old`, directory);

  const running = victim.start();
  await eventually(async () => expect(await metric(victim, 'self_repairs_total')).toBe(1));
  await running.untilHealthy(30_000);
  await eventually(async () => expect(await subject.count(victim, 'local')).toBe(2));
  await subject.write(victim, small('c'));
  expect(await subject.count(first)).toBe(3);
  expect(await victim.end('SIGTERM')).toBe('exit code 0');

  flipBit(victim);
  expect(await victim.start().ended).toBe('exit code 65');
  expect(victim.process.lastWords()).toMatch(/E_JOURNAL_CORRUPT: .* already replaced/u);
});
