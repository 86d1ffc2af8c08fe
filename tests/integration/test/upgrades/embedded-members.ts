import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { openMember } from '@quorate/server';
import { expect, onTestFinished } from 'vitest';
import { freePorts } from '../../../../packages/server/test/fixtures/member.ts';

const state = {
  name: 'counter',
  initial: { total: 0 },
  apply: (counter: { total: number }, add: number) => (counter.total += add),
};
const patient = { timeoutMs: 30_000 };

/** Runs fenced commands and commands with ids beside an embedded member of a release that has neither. */
export async function upgradeToCommandIds(releaseRoot: string): Promise<void> {
  const old = (await import(pathToFileURL(join(releaseRoot, 'packages/server/dist/index.js')).href)) as {
    openMember: typeof openMember;
  };
  const folder = mkdtempSync(join(tmpdir(), 'command-ids-'));
  const members = Object.fromEntries((await freePorts(3)).map((port, i) => [`n${i + 1}`, `tcp://127.0.0.1:${port}`]));
  const running: { close(): Promise<void> }[] = [];
  const failures: string[] = [];
  onTestFinished(async () => {
    await Promise.allSettled(running.map((member) => member.close()));
    rmSync(folder, { recursive: true });
  });
  const open = async (name: string, how = openMember) => {
    const onFailure = ({ code }: { code: string }): void => void failures.push(code);
    const member = await how({ name, members, state, directory: join(folder, name), onEvent: () => {}, onFailure });
    running.push(member);
    return member;
  };

  const [n1, n2, n3] = await Promise.all([open('n1'), open('n2'), open('n3', old.openMember)]);
  await n3.execute(1, patient);
  for (const leader of ['n3', 'n1']) {
    await expect.poll(async () => (await n1.peers()).every(({ reachable }) => reachable), { timeout: 30_000 }).toBe(true);
    await n1.transferLeadership(leader, patient);
    for (const member of [n1, n2])
      await expect(member.execute(1, { id: 'x', ...patient })).rejects.toThrow(/^E_VERSION: .*n3 runs an older/u);
  }
  const fenced = await new Promise((resolve, reject) => {
    for (const member of [n1, n2])
      member
        .whileLeader(({ execute, signal }) =>
          execute(10)
            .then(resolve)
            .then(() => once(signal, 'abort')),
        )
        .catch(reject);
  });
  expect([fenced, await n3.read(({ total }) => total, patient)]).toEqual([11, 11]);

  await n3.close();
  const upgraded = await open('n3');
  await expect.poll(async () => (await upgraded.peers()).every(({ reachable }) => reachable), { timeout: 30_000 }).toBe(true);
  const first = await upgraded.execute(100, { id: 'x', ...patient });
  expect(await n2.execute(100, { id: 'x', ...patient })).toBe(first);
  await upgraded.close();
  await open('n3', old.openMember).catch(({ code }: { code: string }) => failures.push(code));
  // The snapshot of `close` holds the ids. That release takes a newer snapshot for a damaged one, but must leave it intact.
  await expect.poll(() => failures, { timeout: 30_000 }).toEqual(['E_SNAP_DAMAGED']);
  const returned = await open('n3');
  expect(await returned.read(({ total }) => total, { consistency: 'local' })).toBe(111);
  expect(await returned.execute(100, { id: 'x', ...patient })).toBe(first);
}
