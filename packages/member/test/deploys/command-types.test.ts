import { describe, expect, it } from 'vitest';
import { defineState } from '../../src/index.ts';
import { protocols, times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';

const count = (state: { n: number }): number => ++state.n;
const having = (...types: string[]) =>
  defineState({ name: 'flags', initial: { n: 0 }, commands: Object.fromEntries(types.map((type) => [type, count])) });
const refusal = (text: string) => ({ code: 'E_STATE_MACHINE', outcome: 'not-applied', message: expect.stringContaining(text) });

describe.each(protocols)('types of commands on %s', (_, core) => {
  it('refuses a type until every member has it, also a member that is down', async () => {
    const cluster = await new Deployed({ core: core(), state: having('put') }).start();
    await cluster.send('c', { type: 'put' });
    await cluster.close('c');
    await cluster.deploy(having('put', 'enable'));
    const lacking = refusal('the program of c lacks the command type "enable"');
    for (const name of ['a', 'b']) await expect(cluster.send(name, { type: 'enable' })).rejects.toMatchObject(lacking);
    await cluster.open('c');
    await expect(cluster.send('c', { type: 'enable' })).rejects.toMatchObject(lacking);
    expect(await cluster.send('a', { type: 'put' })).toBe(2);
    await cluster.deploy(having('enable', 'other', 'put'), ['c']);
    expect(await cluster.send('c', { type: 'enable' })).toBe(3);
    await cluster.close('c');
    await cluster.deploy(having('enable'));
    expect(await cluster.send('a', { type: 'enable' })).toBe(4);
  });

  it('stops a member at a command that it lacks, and loses nothing', async () => {
    const cluster = await new Deployed({ core: core(), state: having('put') }).start();
    await cluster.states();
    await cluster.close('c');
    await cluster.send('a', { type: 'put' });
    const member = await cluster.open('c', { state: having('enable') });
    await cluster.world.until(() => member.status().state === 'failed');
    expect(cluster.errors).toEqual([expect.stringMatching(/type "put".*Start this member with a program that has the type/u)]);
    await cluster.deploy(having('put', 'enable'), ['c']);
    expect(await cluster.states()).toEqual(times(3, { n: 1 }));
  });
});

it.each([undefined, () => ({ type: 'other' })])('lets no prepare pass an unknown type (%#)', async (prepare) => {
  const cluster = await new Deployed({ state: { ...having('put'), prepare } }, ['a']).start();
  await expect(cluster.send('a', { type: 'other' })).rejects.toMatchObject(refusal('(allowed: put)'));
  expect(cluster.errors).toEqual([]);
});

it('logs one exception of apply a minute, and counts the others', async () => {
  const state = { name: 'broken', initial: {}, apply: (): unknown => JSON.parse('') };
  const cluster = await new Deployed({ state }, ['a']).start();
  for (const pauseMs of [0, 0, 59_000, 1000, 60_000]) {
    await cluster.advance(pauseMs);
    await expect(cluster.send('a', {})).rejects.toThrow('apply of broken threw SyntaxError');
  }
  const ends = [/threw SyntaxError.*is logged\.$/u, /and 2 were left out\.$/u, /is logged\.$/u];
  expect(cluster.warnings).toEqual(ends.map((end) => expect.stringMatching(end)));
});
