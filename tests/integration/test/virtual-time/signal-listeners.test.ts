import { getEventListeners } from 'node:events';
import { defineState } from '@quorate/member';
import { openNode } from '@quorate/shards';
import { testCluster, testNodes } from '@quorate/testing';
import type { TestNodeParts } from '@quorate/testing';
import { expect, test } from 'vitest';

// Node never collects a signal of `AbortSignal.any` that has a listener, so one that stays is a leak with every call.

const counter = defineState({
  name: 'counter',
  initial: { total: 0 },
  commands: {
    add(state, _command: object, _stamp, out) {
      out.emit({ total: state.total + 1 });
      return (state.total += 1);
    },
  },
  queries: { total: (state) => state.total },
});
const add = { type: 'add' } as const;
const total = { type: 'total' } as const;

type Calls = Readonly<Record<string, (options: { readonly signal: AbortSignal }) => Promise<unknown>>>;

async function first(items: AsyncIterable<unknown>, cause?: () => Promise<unknown>): Promise<void> {
  await cause?.();
  for await (const _ of items) return;
}

/** Makes each call to its end, with an abort while it runs, and with a signal that has fired before. */
async function expectNoListeners(calls: Calls): Promise<void> {
  for (const [name, call] of Object.entries(calls))
    for (const abort of ['never', 'during', 'before']) {
      const caller = new AbortController();
      if (abort === 'before') caller.abort();
      const ended = call({ signal: caller.signal });
      if (abort === 'during') caller.abort();
      await (abort === 'never' ? ended : Promise.allSettled([ended]));
      expect(getEventListeners(caller.signal, 'abort'), `${name}, aborted ${abort}`).toEqual([]);
    }
}

test("the calls of a member and of a client leave no listener on the caller's signal", async () => {
  await using cluster = await testCluster({ state: counter, size: 1 });
  const member = cluster.members.n1;
  const subjects: Pick<typeof member, 'execute' | 'read' | 'watch' | 'events'>[] = [member, cluster.connect()];
  for (const subject of subjects)
    await expectNoListeners({
      execute: (options) => subject.execute(add, options),
      read: (options) => subject.read(total, options),
      watch: (options) => first(subject.watch(total, options)),
      events: (options) => first(subject.events(options), () => subject.execute(add)),
    });
  await expectNoListeners({
    listMembers: (options) => member.listMembers(options),
    whileLeader: (options) =>
      member
        .whileLeader(() => Promise.reject(new Error('done')), options)
        .catch((error: Error) => expect(error.message).toBe('done')),
  });
});

test("the calls of a node, a group and a space leave no listener on the caller's signal", async () => {
  const account = { apply: (balance: number | undefined, amount: number) => ({ record: (balance ?? 0) + amount }) };
  const open = (parts: TestNodeParts) => openNode({ ...parts, machine: parts.name, machines: { counter }, records: { account } });
  await using cluster = await testNodes({ open });
  const node = cluster.nodes.n1;
  const group = await node.createGroup('g', { machine: 'counter' });
  const space = await node.createSpace('s', { records: 'account' });
  await expectNoListeners({
    listGroups: (options) => node.listGroups(options),
    execute: (options) => group.execute(add, options),
    read: (options) => group.read(total, options),
    watch: (options) => first(group.watch(total, options)),
    'execute of a space': (options) => space.execute('a', 1, options),
    'read of a space': (options) => space.read('a', options),
    scan: (options) => first(space.scan(options)),
  });
});
