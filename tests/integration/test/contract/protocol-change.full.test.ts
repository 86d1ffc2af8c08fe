import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createAuthority } from '@quorate/processes';
import { expect, test } from 'vitest';
import { json, runNode, user } from './calls.ts';
import { backupKinds, eventually, planned, row, small, started } from './cells.ts';
import type { Subject } from './subject.ts';
import { table } from './subjects/table.ts';

const loginOf = ({ subcommands, login }: Subject) =>
  subcommands.includes('change-protocol') ? login : 'it has no such subcommand';
const after = { raft: 'zab', zab: 'multi-paxos', 'multi-paxos': 'raft' };

row('only the administrator changes the protocol, with TLS between the members', loginOf, async (cell, login) => {
  const { cluster, first } = await planned(cell, { size: 2 });
  const issue = createAuthority(cluster.directory, 'peer');
  const file = (name: string, content: string) => {
    writeFileSync(join(cluster.directory, name), content);
    return join(cluster.directory, name);
  };
  const flags = login.flags(file);
  await Promise.all(
    cluster.members.map((member) => {
      const { certFile, keyFile, trustedCaFile } = issue(member.name);
      const tls = [`--peer-cert-file=${certFile}`, `--peer-key-file=${keyFile}`, `--peer-trusted-ca-file=${trustedCaFile}`];
      return member.serve({ flags: [...tls, ...flags] });
    }),
  );
  await login.enable?.(first);
  const secret = file('secret', user.password);
  const asRoot =
    cell.subject.name === 'health' ? [`--token-file=${secret}`] : [`--user=${user.user}`, `--password-file=${secret}`];
  const change = (...words: string[]) =>
    runNode(cell.subject.launch.program, 'change-protocol', ...words, `--endpoints=${first.url}`);
  await expect(change(after[cell.protocol]).output()).rejects.toThrow('E_SOURCE_DENIED');
  await expect(change('paxos', ...asRoot).output()).rejects.toThrow(/E_PROTOCOL: n1 cannot run paxos: it has only .*zab/u);
  expect(await change(after[cell.protocol], ...asRoot).output()).toContain(`The cluster runs ${after[cell.protocol]}.`);
  for (const call of Object.values(login.calls).flatMap((calls) => (typeof calls === 'string' ? [] : calls))) {
    await expect(call(first, false)).rejects.toThrow(login.refusal);
    await eventually(() => call(first, true));
  }
});

row('records and fencing tokens outlast a change of protocol, a restart and a restore', loginOf, async (cell) => {
  const { subject, protocol } = cell;
  const [{ token }] = backupKinds(subject);
  const { cluster, first } = await started(cell);
  const run = (...words: string[]) => runNode(subject.launch.program, ...words).output();
  await subject.write(first, small('a'));
  const before = await token(first);
  await run('change-protocol', after[protocol], `--endpoints=${first.url}`);
  await subject.write(first, small('b'));
  await first.restart();
  expect((await json(first, 'GET /status.json')).protocol).toBe(after[protocol]);
  expect(await token(first)).toBeGreaterThan(before);
  await first.end('SIGKILL');
  expect(JSON.parse(await run('inspect', first.plan.directory, '--json')).protocol).toBe(after[protocol]);

  const file = join(cluster.directory, 'saved.backup');
  await run('backup', file, `--data-dir=${first.plan.directory}`);
  const { first: restored } = await planned(cell);
  await run('restore', file, ...restored.flags());
  await restored.serve();
  await run('change-protocol', after[protocol], `--endpoints=${restored.url}`);
  expect(await subject.count(restored)).toBe(2);
});

test('a service on nodes refuses to change its protocol', async () => {
  await expect(runNode(table.launch.program, 'change-protocol', 'zab').output()).rejects.toThrow(
    'nodes cannot change their protocol',
  );
});
