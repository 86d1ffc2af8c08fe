import { openNode } from '@quorate/groups';
import type { Stamp } from '@quorate/interface';
import { defineState } from '@quorate/member';
import { describe, expect, test } from 'vitest';
import { testCluster, testNodes } from '../../src/index.ts';

const issue = (state: { last: number }, _command: object, { ordinal }: Stamp): number => (state.last = ordinal);
const command = { type: 'issue' } as const;
const idleMs = 25_000;

describe.each([
  { title: 'leaves no gap in the ordinals with usesTime: false, as in Preview 5', usesTime: false },
  { title: 'is recorded by default, as in Preview 6', usesTime: undefined },
])('an idle period $title', ({ usesTime }) => {
  const base = { name: 'invoices', initial: { last: 0 }, usesTime };
  const invoices = defineState({ ...base, commands: { issue } });

  test.each([
    ['apply', { ...base, apply: issue }],
    ['commands', invoices],
    ['mutations', defineState({ ...base, mutations: { issue } })],
  ])('at a member with %s', async (_kind, state: typeof invoices) => {
    await using cluster = await testCluster({ state });
    const first = await cluster.members.n1.execute(command);
    await cluster.advance(idleMs);
    expect(await cluster.members.n1.execute(command)).toBe(first + (usesTime === false ? 1 : 3));
  });

  test('in a group whose node restarts', async () => {
    await using cluster = await testNodes({ open: (parts) => openNode({ ...parts, machines: { invoices } }) });
    const group = await cluster.nodes.n1.createGroup('g', { machine: 'invoices' });
    const first = await group.execute(command);
    await cluster.advance(idleMs);
    await cluster.restart(cluster.nodes.n3);
    await cluster.advance(5000);
    expect(await group.execute(command)).toBe(first + (usesTime === false ? 1 : 2));
  });
});

test('usesTime must be a boolean', async () => {
  const state = { name: 'invoices', initial: { last: 0 }, apply: issue, usesTime: 'no' as never };
  await expect(testCluster({ state })).rejects.toThrow(/^E_USAGE: .*usesTime.*true/u);
});
