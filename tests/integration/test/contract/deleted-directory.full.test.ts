import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { runNode, user } from './calls.ts';
import { backupKinds, eventually, planned, row, small, started } from './cells.ts';

// The steps are those of "A deleted data directory" in docs/operating/backup.md.

/** Members withdraw alike in all services, so only these subjects pay for three processes. */
const inClusters = /^(?:kv|an embedded member|a node)$/u;

async function deleteDirectories(members): Promise<void> {
  for (const { plan } of members) rmSync(plan.directory, { recursive: true, maxRetries: 10 });
  // A member also logs the reason with which a peer has closed its link, so the text must be one that is about its own journal.
  for (const { plan } of members)
    await eventually(async () => expect(readFileSync(`${plan.directory}.log`, 'utf8')).toContain('a restart would not find it'));
}

row('whose directories are deleted under load, returns from a local backup', backupKinds, async (cell, [kind]) => {
  const { subject } = cell;
  const { flags = [], restoresOnline = false } = kind;
  const { cluster } = await started(cell, { flags, size: inClusters.test(subject.name) ? 3 : 1 });
  const run = (...words: string[]) => runNode(subject.launch.program, ...words).output();
  let [sent, acknowledged] = [0, 0];
  const writeUntilRefused = async (member): Promise<void> => {
    for (;;) {
      await subject.write(member, small(`key${sent++}`));
      acknowledged++;
    }
  };
  const writers = cluster.members.map((member) => writeUntilRefused(member).catch(() => undefined));
  await eventually(async () => expect(acknowledged).toBeGreaterThan(20));
  await deleteDirectories(cluster.members);
  for (const member of cluster.members) await expect(subject.write(member, small('refused'))).rejects.toThrow(/./u);
  // Tables have no local backup.
  if (restoresOnline) return;

  const backups = [];
  for (const { url, plan } of cluster.members) {
    const file = join(cluster.directory, `${plan.name}.backup`);
    await run('backup', file, `--endpoints=${url}`, '--serializable');
    const { commands, revision } = JSON.parse(await run('inspect', file, '--json'));
    backups.push({ file, progress: commands ?? revision });
  }
  for (const member of cluster.members) await member.end('SIGTERM');
  await Promise.all(writers);
  const { file, progress } = backups.reduce((a, b) => (a.progress >= b.progress ? a : b));
  expect(progress).toBeGreaterThanOrEqual(acknowledged);

  const { first: restored } = await planned(cell, { flags });
  await run('restore', file, ...restored.flags());
  await restored.serve();
  expect(await subject.count(restored)).toBeGreaterThanOrEqual(acknowledged);
});

row(
  'without its directory, gives a local backup to its administrator and to nobody else',
  ({ login, backups, subcommands }) =>
    subcommands.includes('backup') && backups.restoresOnline !== true ? login : 'it has no subcommand for a local backup',
  async (cell, login) => {
    const { subject } = cell;
    const { cluster, first } = await planned(cell);
    const file = (name: string, text: string): string => (
      writeFileSync(join(cluster.directory, name), text),
      join(cluster.directory, name)
    );
    await cluster.serve({ flags: login.flags(file) });
    await login.enable?.(first);
    await deleteDirectories([first]);
    const backUp = (password: string) => {
      const secret = file('secret', password);
      const asRoot =
        subject.name === 'health' ? [`--token-file=${secret}`] : [`--user=${user.user}`, `--password-file=${secret}`];
      const words = ['backup', join(cluster.directory, 'saved'), `--endpoints=${first.url}`, '--serializable', ...asRoot];
      return runNode(subject.launch.program, ...words).output();
    };
    await expect(backUp('the-wrong-secret-of-some-length')).rejects.toThrow(/authentication failed|E_SOURCE_DENIED/u);
    await backUp(user.password);
    expect(await runNode(subject.launch.program, 'verify', join(cluster.directory, 'saved')).output()).toContain('is a sound');
  },
);
