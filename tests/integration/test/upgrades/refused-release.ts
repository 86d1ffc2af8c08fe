// Members of Previews 1 to 7 cannot run beside this release. These scenes follow the advice with which they are refused.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { openMember } from '@quorate/server';
import { expect, onTestFinished } from 'vitest';
import { freePorts } from '../../../../packages/server/test/fixtures/member.ts';
import { operatedCluster, waitOptions } from '../fixtures/operated-cluster.ts';

const patient = { timeoutMs: 30_000 };
const counter = {
  name: 'counter',
  initial: { total: 0 },
  apply: (state: { total: number }, add: number) => (state.total += add),
};

/** Starts a store of three members with `program`, and tries to upgrade the first of them alone. That member is stopped again afterwards. */
async function afterRefusal(protocol: string, program: string) {
  const cluster = await operatedCluster(protocol);
  const { serve, start, stop, ask, runEtcdctl } = cluster;
  await Promise.all([1, 2, 3].map((n) => serve(n, [], { program })));
  await runEtcdctl('put before 1');
  await stop(1, 'SIGTERM');
  const upgraded = start(1);
  for (const name of ['n2', 'n3'])
    await expect
      .poll(() => upgraded.lastWords(), waitOptions)
      .toMatch(new RegExp(`E_VERSION: ${name} runs Preview 7 or earlier.*Stop all members.*to Preview 8 first`, 'u'));
  // The refusal has stopped neither of the others, so they are still a majority.
  await expect.poll(async () => (await ask('put meanwhile 2', [2, 3])).code, waitOptions).toBe(0);
  await stop(1, 'SIGTERM');
  return cluster;
}

/** After the refusal, the cluster restarts as a whole, and without its third member. */
export async function restartAsWhole(protocol: string, program: string): Promise<void> {
  const { serve, stop, runEtcdctl, id } = await afterRefusal(protocol, program);
  await stop(2, 'SIGKILL');
  await stop(3, 'SIGKILL');
  await Promise.all([serve(1), serve(2)]);
  expect([await runEtcdctl('get before', [1]), await runEtcdctl('get meanwhile', [1])]).toEqual([
    'before\n1\n',
    'meanwhile\n2\n',
  ]);
  await runEtcdctl(`member remove ${await id(3)}`, [1]);
  await runEtcdctl('put after 3', [2]);
}

/** After the refusal, every member goes to Preview 8 and then to this release, one at a time. */
export async function upgradeThroughPreview8(protocol: string, program: string, ofPreview8: string): Promise<void> {
  const { serve, stop, ask, runEtcdctl } = await afterRefusal(protocol, program);
  await serve(1, [], { program: ofPreview8 });
  const steps = [...[2, 3].map((n) => ({ n, release: { program: ofPreview8 } })), ...[1, 2, 3].map((n) => ({ n, release: {} }))];
  for (const { n, release } of steps) {
    await stop(n, 'SIGTERM');
    await serve(n, [], release);
    await expect.poll(async () => (await ask(`put step ${n}`, [n])).code, waitOptions).toBe(0);
  }
  expect([await runEtcdctl('get before', [1]), await runEtcdctl('get meanwhile', [1])]).toEqual([
    'before\n1\n',
    'meanwhile\n2\n',
  ]);
}

/** Two of three embedded members return with this release. Command ids work at once, whatever the data says of the third. */
export async function useIdsWithOneGone(releaseRoot: string): Promise<void> {
  const old = (await import(pathToFileURL(join(releaseRoot, 'packages/server/dist/index.js')).href)) as {
    openMember: typeof openMember;
  };
  const folder = mkdtempSync(join(tmpdir(), 'one-gone-'));
  const members = Object.fromEntries((await freePorts(3)).map((port, i) => [`n${i + 1}`, `tcp://127.0.0.1:${port}`]));
  const running: { close(): Promise<void> }[] = [];
  const closeAll = () => Promise.all(running.splice(0).map((member) => member.close()));
  onTestFinished(async () => {
    await closeAll();
    rmSync(folder, { recursive: true });
  });
  const open = async (name: string, how: typeof openMember) => {
    const member = await how({ name, members, state: counter, directory: join(folder, name), onEvent() {} });
    running.push(member);
    return member;
  };

  for (const member of await Promise.all(['n1', 'n2', 'n3'].map((name) => open(name, old.openMember))))
    await member.execute(1, patient);
  await closeAll();
  for (const member of await Promise.all(['n1', 'n2'].map((name) => open(name, openMember))))
    expect(await member.execute(10, { id: 'once', ...patient })).toBe(13);
}
