import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createAuthority, fourLetterWord, type LaunchedMember } from '@quorate/processes';
import { expect } from 'vitest';
import { json, portOf, text, user } from './calls.ts';
import { eventually, planned, row, small } from './cells.ts';
import { flipBit, loginOf, metric } from './repairs.ts';

const bearer = { authorization: `Bearer ${user.password}` };

/** What a service attaches to a member, and must not lose with the member's id. */
const belongings: Record<
  string,
  { create?(member: LaunchedMember): Promise<unknown>; check(member: LaunchedMember): Promise<void> }
> = {
  lock: {
    async check(member) {
      const settings = await fourLetterWord(portOf(member, 'zk'), 'conf');
      expect(settings.match(/^server(?:Id=|\.)\d+/gmu)).toEqual(['serverId=3', 'server.1', 'server.2', 'server.3']);
    },
  },
  health: {
    create: (member) => text(member, 'PUT /v1/agent/service/register', { Name: 'web' }, bearer),
    check: async (member) => expect(await json(member, 'GET /v1/health/service/web?passing', undefined, bearer)).toHaveLength(1),
  },
};

row('self-repair: a member with a flipped bit serves again, with TLS and logins', loginOf, async (cell, login) => {
  const { cluster, first } = await planned(cell, { size: 3 });
  const issue = createAuthority(cluster.directory, 'peer');
  const file = (name: string, content: string) => {
    writeFileSync(join(cluster.directory, name), content);
    return join(cluster.directory, name);
  };
  const loginFlags = login.flags(file);
  const starts = cluster.members.map((member) => {
    const { certFile, keyFile, trustedCaFile } = issue(member.name);
    const tls = [`--peer-cert-file=${certFile}`, `--peer-key-file=${keyFile}`, `--peer-trusted-ca-file=${trustedCaFile}`];
    return { member, flags: [...tls, ...loginFlags] };
  });
  await Promise.all(starts.map(({ member, flags }) => member.serve({ flags: [...flags, '--self-repair'] })));
  const { member: victim, flags } = starts[2] ?? expect.unreachable();
  await login.enable?.(first);
  await belongings[cell.subject.name]?.create?.(victim);
  await victim.end('SIGTERM');
  const segment = flipBit(victim);

  expect(await victim.start({ flags }).ended).toBe('exit code 65');
  await victim.serve({ flags: [...flags, '--self-repair'] });
  expect(await metric(victim, 'self_repairs_total')).toBe(1);
  const granted = await Promise.all(cluster.members.map((member) => metric(member, 'repairs_granted_total')));
  expect(granted).toContain(1);
  expect(readdirSync(victim.plan.directory, { recursive: true })).toContainEqual(
    expect.stringMatching(`^damaged-\\d+/${segment}$`),
  );
  for (const call of Object.values(login.calls).flatMap((calls) => (typeof calls === 'string' ? [] : calls))) {
    await expect(call(victim, false)).rejects.toThrow(login.refusal);
    await eventually(() => call(victim, true));
  }
  await eventually(async () => belongings[cell.subject.name]?.check(victim));
  // The old and the new id share an address until the swap ends, which is no mistake of the operator.
  expect(readFileSync(join(cluster.directory, `${victim.name}.log`), 'utf8')).not.toMatch(/E_DUP_NODE|E_PEER_ID/u);
});

row('self-repair: the last copy is kept while two members run without their volumes', loginOf, async (cell) => {
  const { cluster, first } = await planned(cell, { size: 3 });
  const flags = ['--self-repair'];
  const [, second = expect.unreachable(), last = expect.unreachable()] = cluster.members;
  await cluster.serve({ flags });
  await cell.subject.prepare?.(first);
  await eventually(() => cell.subject.write(first, small('a', 'b')));
  await eventually(async () => expect(await cell.subject.count(last, 'local')).toBe(2));
  await Promise.all(cluster.members.map((member) => member.end('SIGTERM')));
  flipBit(last);

  for (const { plan } of [first, second]) renameSync(plan.directory, `${plan.directory}.volume`);
  await Promise.all([first, second].map((member) => member.serve({ flags })));
  last.start({ flags });
  const log = (): string => readFileSync(join(cluster.directory, `${last.name}.log`), 'utf8');
  await eventually(async () => expect(log().match(/waiting, because of \S+ E_OTHER_HISTORY/gu)?.length).toBeGreaterThan(1));
  expect(readdirSync(last.plan.directory).filter((name) => name.startsWith('damaged-'))).toEqual([]);

  await Promise.all([first, second].map((member) => member.end('SIGTERM')));
  for (const { plan } of [first, second]) {
    rmSync(plan.directory, { recursive: true });
    renameSync(`${plan.directory}.volume`, plan.directory);
  }
  await Promise.all([first, second].map((member) => member.serve({ flags })));
  await eventually(async () => expect(await cell.subject.count(last)).toBe(2));
});
