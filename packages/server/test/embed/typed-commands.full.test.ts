import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, expectTypeOf, onTestFinished, test } from 'vitest';
import { connect, ConsensusError, defineState, openMember } from '../../src/index.ts';
import type { MemberOf } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

const stack = defineState({
  name: 'stack',
  initial: { items: [] as string[] },
  mutations: {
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

test('the example of the guide repeats a command whose outcome is unknown', async () => {
  await using opened = await openMember({ ...(await optionsOfOne()), state: stack });
  await opened.ready();
  let attempts = 0;
  const member = {
    async execute(command: { type: 'push'; item: string }, options: { id: string }): Promise<number> {
      const reply = await opened.execute(command, options);
      if (++attempts === 1) throw new ConsensusError('E_TIMEOUT', 'the reply was lost.', 'unknown');
      return reply;
    },
  };
  const id = crypto.randomUUID();
  const push = () => member.execute({ type: 'push', item: 'a' }, { id });
  const size = await push().catch((error) => {
    if (error instanceof ConsensusError && error.outcome === 'unknown') return push();
    throw error;
  });
  expect([attempts, size, await opened.read(({ items }) => items)]).toEqual([2, 1, ['a']]);
});

test('a command of an unknown type is refused before it is replicated', async () => {
  await using member = await openMember({ ...(await optionsOfOne()), state: stack });
  expectTypeOf(member).toEqualTypeOf<MemberOf<typeof stack>>();
  await member.execute({ type: 'pop' });
  const { applied } = member.status();
  await expect(member.execute({ type: 'peek' } as never)).rejects.toMatchObject({
    code: 'E_STATE_MACHINE',
    outcome: 'not-applied',
    message: expect.stringContaining('"peek" (allowed: push, pop)') as unknown,
  });
  expect(member.status().applied).toBe(applied);
});

test('the example of the guide runs a typed query', async () => {
  const options = await optionsOfOne();
  const users = defineState({
    name: 'users',
    initial: { names: [] as string[] },
    mutations: { add: (state, { name }: { name: string }) => state.names.push(name) - 1 },
    queries: { name: (state, { id }: { id: number }) => state.names[id] },
  });
  await using member = await openMember({ ...options, state: users });
  await using client = connect(options.clientUrl, { state: users });
  const id = await member.execute({ type: 'add', name: 'Ann' });
  const name = await client.read({ type: 'name', id }); // string | undefined
  expectTypeOf(name).toEqualTypeOf<string | undefined>();
  expectTypeOf(member).toEqualTypeOf<MemberOf<typeof users>>();
  expect([name, await member.read({ type: 'name', id })]).toEqual(['Ann', 'Ann']);
});
