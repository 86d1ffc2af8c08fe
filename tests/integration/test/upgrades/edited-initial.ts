import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { defineState, openMember } from '@quorate/server';
import { expect, onTestFinished } from 'vitest';
import { freePorts } from '../../../../packages/server/test/fixtures/member.ts';

interface Users {
  users: Record<string, number>;
}
const mutations = { drop: (state: Users) => delete state.users['admin'], add: (state: Users) => (state.users['ann'] = 1) };
const patient = { timeoutMs: 30_000 };

/** Edits the `initial` of data that a release with mutations has written, and lets that release read this checkout's data. */
export async function editAfterUpgrade(releaseRoot: string): Promise<void> {
  const old = (await import(pathToFileURL(join(releaseRoot, 'packages/server/dist/index.js')).href)) as {
    openMember: typeof openMember;
  };
  const folder = mkdtempSync(join(tmpdir(), 'edited-initial-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const members = { n1: `tcp://127.0.0.1:${(await freePorts(1))[0]}` };
  const run = async (open: typeof openMember, name: string, initial: Users, type?: keyof typeof mutations) => {
    const state = defineState({ name, initial, mutations });
    await using member = await open({ name: 'n1', members, directory: join(folder, name), state, onEvent() {} });
    if (type !== undefined) await member.execute({ type }, patient);
    return await member.read((now) => now, patient);
  };

  for (const note of ['short', 'x'.repeat(100)]) {
    const [name, first] = [`old-${note.length}`, { note, users: { admin: 1 } }];
    const edited = { note: 'other', users: { admin: 2, guest: 0 } };
    await run(old.openMember, name, first, 'drop');
    if (note !== 'short') {
      await expect(run(openMember, name, edited)).rejects.toThrow(/^E_SERVICE.*Start all members once/u);
      await run(openMember, name, first);
    }
    expect(await run(openMember, name, edited, 'add')).toEqual({ note, users: { guest: 0, ann: 1 } });
    expect(await run(old.openMember, name, first)).toEqual({ note, users: { guest: 0, ann: 1 } });
  }
  await run(openMember, 'new', { users: { admin: 1 } }, 'add');
  expect(await run(old.openMember, 'new', { users: { admin: 1 } }, 'drop')).toEqual({ users: { ann: 1 } });
}
