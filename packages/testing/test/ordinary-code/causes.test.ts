import { openNode } from '@quorate/groups';
import type { ConsensusError, StateMachine } from '@quorate/interface';
import { defineState } from '@quorate/member';
import { describe, expect, test } from 'vitest';
import { testCluster, testNodes } from '../../src/index.ts';

function refuse(): never {
  throw Object.assign(new Error('no seat\ncause: {"is":"left"}'), { name: 'SoldOut', code: 'SOLD_OUT', seats: [1, 2] });
}

const cause = { name: 'SoldOut', message: 'no seat\ncause: {"is":"left"}', code: 'SOLD_OUT', seats: [1, 2] };
const parts = {
  name: 'seats',
  initial: {},
  queries: { look: (): unknown => refuse() },
  prepare: <Command extends { type: string }>(command: Command) => (command.type === 'prepared' ? refuse() : command),
};
const handlers = { run: (): unknown => refuse(), prepared: () => undefined };
const states = {
  mutations: defineState({ ...parts, mutations: handlers }),
  commands: defineState({ ...parts, commands: handlers }),
};
const onEvent = (): void => undefined;
const bytes = Uint8Array.of(1);

function machineOf(raise: () => never = refuse): StateMachine {
  const snapshot = () => ({ next: () => undefined, close() {} });
  return {
    name: 'bytes',
    version: 1,
    prepare: raise,
    query: raise,
    apply() {},
    snapshot,
    restore: () => ({ write() {}, finish() {} }),
  };
}

async function expectCause(call: Promise<unknown>, outcome = 'not-applied', expected: object = cause): Promise<void> {
  const error = (await call.catch((thrown: unknown) => thrown)) as ConsensusError;
  expect(error).toMatchObject({ code: 'E_STATE_MACHINE', outcome, cause: expected });
  expect(error.cause).toBeInstanceOf(Error);
  expect(error.message).not.toContain('"name"');
}

describe.each(['mutations', 'commands'] as const)('the exception of a state with %s is the cause', (kind) => {
  const state = states[kind];
  const outcome = kind === 'commands' ? 'unknown' : 'not-applied';

  test('at each member, and at a client', async () => {
    await using cluster = await testCluster({ state, onEvent });
    const client = cluster.connect();
    const callers: Pick<typeof client, 'execute' | 'read' | 'watch'>[] = [...Object.values(cluster.members), client];
    for (const caller of callers) {
      await expectCause(caller.execute({ type: 'run' }), outcome);
      await expectCause(caller.execute({ type: 'run' }, { id: 'repeated' }), outcome);
      await expectCause(caller.execute({ type: 'prepared' }));
      await expectCause(caller.read({ type: 'look' }));
      await expectCause(caller.watch({ type: 'look' }).next());
      await expect(caller.read(refuse)).rejects.toMatchObject(cause);
    }
  });

  test('at nodes with and without a replica', async () => {
    await using cluster = await testNodes({ size: 4, open: (given) => openNode({ ...given, onEvent, machines: { state } }) });
    await cluster.nodes.n1.createGroup('g', { machine: 'state' });
    for (const node of Object.values(cluster.nodes)) {
      const group = node.group('g', { machine: 'state' });
      await expectCause(group.execute({ type: 'run' }), outcome);
      await expectCause(group.execute({ type: 'prepared' }));
      await expectCause(group.read({ type: 'look' }));
    }
  });
});

test.each<[string, unknown, object]>([
  ['an error', Object.assign(new Error('no'), { seats: 2n }), { name: 'Error', message: 'no' }],
  ['a text', 'no', { message: 'no' }],
  ['an object', { code: 7 }, { code: 7 }],
  ['an error with a huge field', Object.assign(new Error('no'), { huge: 'x'.repeat(5_000_000), seats: 2 }), { seats: 2 }],
])('%s that a state machine throws is the cause at each member, and at a client', async (_, thrown, expected) => {
  const raise = (): never => {
    throw thrown;
  };
  await using cluster = await testCluster({ stateMachine: () => machineOf(raise), onEvent });
  for (const caller of [...Object.values(cluster.members), cluster.connect()]) {
    await expectCause(caller.execute(bytes), 'not-applied', expected);
    await expectCause(caller.read(bytes), 'not-applied', expected);
  }
});

test("a state machine's exception is the cause at nodes with and without a replica", async () => {
  await using cluster = await testNodes({
    size: 4,
    open: (given) => openNode({ ...given, onEvent, machines: { bytes: () => machineOf() } }),
  });
  await cluster.nodes.n1.createGroup('g', { machine: 'bytes' });
  for (const node of Object.values(cluster.nodes)) {
    await expectCause(node.group('g', { machine: 'bytes' }).execute(bytes));
    await expectCause(node.group('g', { machine: 'bytes' }).read(bytes));
  }
});
