import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { defineState, openMember } from '@quorate/server';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../../../packages/server/test/fixtures/member.ts';
import { buildRelease, lacksRelease } from '../fixtures/build-release.ts';

interface Users {
  users: Record<string, number>;
}
const mutations = { drop: (state: Users) => delete state.users['admin'], add: (state: Users) => (state.users['ann'] = 1) };
const patient = { timeoutMs: 30_000 };

/** Preview 6 is the only release whose patches build on an `initial` that it has not stored. */
const release = '247955c';

test.skipIf(lacksRelease(release))('the initial of the data of Preview 6 may be edited', async () => {
  const { root: releaseRoot, remove } = await buildRelease(release);
  onTestFinished(remove);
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
  }
});
