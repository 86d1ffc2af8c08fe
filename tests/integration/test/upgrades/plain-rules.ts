import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { openMember } from '@quorate/server';
import { expect, onTestFinished } from 'vitest';
import { freePorts } from '../../../../packages/server/test/fixtures/member.ts';

type Seats = Record<string, string | undefined>;
const seats = {
  name: 'seats',
  initial: {} as Seats,
  apply: (state: Seats, [verb, seat]: [string, string]) =>
    void (verb === 'free' ? (state[seat] = undefined) : seat in state && (state[seat] = 'booked')),
};
const patient = { timeoutMs: 30_000 };

/** Replays a release's journal whose result depends on the rule for `undefined`, and lets that release refuse the data afterwards. */
export async function replayByItsRules(releaseRoot: string): Promise<void> {
  const old = (await import(pathToFileURL(join(releaseRoot, 'packages/server/dist/index.js')).href)) as {
    openMember: typeof openMember;
  };
  const directory = mkdtempSync(join(tmpdir(), 'plain-rules-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const members = { n1: `tcp://127.0.0.1:${(await freePorts(1))[0]}` };
  const run = async (open: typeof openMember, options: object, seat?: string): Promise<Seats> => {
    const member = await open({
      name: 'n1',
      members,
      directory,
      state: { ...seats, ...options },
      onFailure: () => undefined,
    });
    // Previews 3 and 4 complain of an undefined property after commands 1, 2 and 4.
    if (seat !== undefined) for (const verb of ['book', 'book', 'free', 'book']) await member.execute([verb, seat], patient);
    return member.read((state) => state, patient).finally(() => member.close());
  };

  const written = await run(old.openMember, {}, 'a');
  const hasKept = 'a' in written;
  if (hasKept) await expect(run(openMember, {}, 'b')).rejects.toThrow(/undefinedInOldEntries/u);
  else expect(await run(openMember, {}, 'b')).toEqual({});
  if (hasKept) expect(await run(openMember, { undefinedInOldEntries: 'keep' })).toEqual(written);
  expect(await run(openMember, {}, 'c')).toEqual(written);
  // The journal now has hashes of the state. Previews 3 and 4 take what they cannot read for damage.
  await expect(run(old.openMember, {})).rejects.toThrow(/^E_(?:VERSION|DATA_DAMAGED)/u);
  expect(await run(openMember, {})).toEqual(written);
}
