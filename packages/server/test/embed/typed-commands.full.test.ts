import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, expectTypeOf, onTestFinished, test } from 'vitest';
import { connect, defineState, openMember } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

const stack = defineState({
  name: 'stack',
  initial: { items: [] as string[] },
  commands: {
    push: (state, { item }: { item: string }) => state.items.push(item),
    pop: (state) => state.items.pop(),
  },
});

async function optionsOfOne() {
  const directory = mkdtempSync(join(tmpdir(), 'typed-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const [peerUrl = '', clientUrl = ''] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
  return { name: 'n1', members: { n1: peerUrl }, clientUrl, directory };
}

test('the example of the guide has typed replies, and its block closes the member and the client', async () => {
  const options = await optionsOfOne();
  const { clientUrl } = options;
  const example = async () => {
    await using member = await openMember({ ...options, state: stack });
    await using client = connect(clientUrl, { state: stack });
    const size = await member.execute({ type: 'push', item: 'a' }); // number
    const top = await client.execute({ type: 'pop' }); // string | undefined
    return { size, top, client };
  };
  const { size, top, client } = await example();
  expectTypeOf(size).toEqualTypeOf<number>();
  expectTypeOf(top).toEqualTypeOf<string | undefined>();
  expect([size, top]).toEqual([1, 'a']);
  await expect(client.execute({ type: 'pop' })).rejects.toMatchObject({ code: 'E_STOPPED' });
  // The directory and the ports are free again.
  expect(await example()).toMatchObject({ size: 1, top: 'a' });
});

test('a command of an unknown type is refused before it is replicated', async () => {
  await using member = await openMember({ ...(await optionsOfOne()), state: stack });
  await member.execute({ type: 'pop' });
  const { applied } = member.status();
  await expect(member.execute({ type: 'peek' } as never)).rejects.toMatchObject({
    code: 'E_STATE_MACHINE',
    outcome: 'not-applied',
    message: expect.stringContaining('"peek" (allowed: push, pop)') as unknown,
  });
  expect(member.status().applied).toBe(applied);
});
