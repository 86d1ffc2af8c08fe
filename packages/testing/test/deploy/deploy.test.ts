import type { ApplySink, CoreKind } from '@quorate/interface';
import { defineState, type Output } from '@quorate/member';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { zab } from '@quorate/zab';
import { expect, test } from 'vitest';
import { testCluster } from '../../src/index.ts';
import { Sum } from '../fuzz/fixtures/sum.ts';

type Fees = { total: number };
type Charge = { count: number };

const base = { name: 'fees', initial: { total: 0 } };
const charge = (state: Fees, { count }: Charge): number => (state.total += 10 * count);
const waive = (state: Fees): number => (state.total -= 1);
const released = defineState({ ...base, commands: { charge, waive } });
const next = defineState({
  ...base,
  version: 2,
  commands: {
    charge: (state, { count }: Charge, { version }) => (state.total += (version < 2 ? 10 : 11) * count),
    waive,
    refund: (state) => (state.total -= 11),
  },
  upgrade: (state) => void (state.total *= 100),
});
const load = { command: () => ({ type: 'charge', count: 1 }) as const, commandsPerStep: 8 };

test('a correct deploy passes, and leaves the new version active', async () => {
  await using cluster = await testCluster({ state: released });
  await cluster.deploy({
    state: next,
    command: (random, { isDeployed }) =>
      isDeployed && random.boolean() ? { type: 'refund' } : { type: 'charge', count: random.integer(1, 9) },
  });

  for (const member of Object.values(cluster.members)) expect(member.metrics()).toContain('quorate_machine_version_in_force 2');
});

test.each([raft(), multiPaxos(), zab()] as CoreKind<unknown>[])(
  'deploys pass beside a leader task on $protocol',
  async (core) => {
    await using cluster = await testCluster({
      state: released,
      core,
      onStart: (member) =>
        void member.whileLeader(async ({ signal, execute }) => {
          while (!signal.aborted) await execute({ type: 'waive' });
        }),
    });
    await cluster.deploy({ ...load, state: released });
    await cluster.deploy({ ...load, state: next });
    expect(cluster.members.n3.status().machine.versionInForce).toBe(2);
  },
);

const withCommands = (commands: object) => defineState({ ...base, commands: { charge, waive, ...commands } });
const emitting = (state: Fees, command: Charge, _: unknown, out: Output): number => (out.emit({}), charge(state, command));
const broken = (): never => {
  throw new Error('no such record');
};
let upgrades = 0;

test.each<[string, object, RegExp]>([
  [
    'a changed fee',
    { ...withCommands({ charge: (state: Fees) => (state.total += 11) }), version: 2 },
    /"charge".*state.total is 9 in one and 10/u,
  ],
  ['a changed reply', withCommands({ charge: (state: Fees, command: Charge) => -charge(state, command) }), /reply is 9 in one/u],
  ['a new event', withCommands({ charge: emitting }), /events\[0\] is undefined/u],
  ['a renamed command', defineState({ ...base, commands: { bill: charge, waive } }), /"charge".*fails only in the new code/u],
  ['a changed command that only the log has', withCommands({ waive() {} }), /differ after n1 has crashed/u],
  ['a removed command that only the log has', defineState({ ...base, commands: { charge } }), /"waive"|after n1 has crashed/u],
  ['a failing upgrade', { ...next, upgrade: broken }, /no such record/u],
  [
    'an upgrade that differs by member',
    { ...next, upgrade: (state: Fees) => void (state.total = upgrades++) },
    /did not become active.*upgrade gave/u,
  ],
  ['new code that serves nothing', { ...next, prepare: broken }, /no command succeeded after.*no such record/u],
  ['another initial state', { ...released, initial: { total: 1 } }, /E_SERVICE/u],
])('a deploy fails for %s', async (_, state, message) => {
  await using cluster = await testCluster({ state: released, onEvent() {} });
  await cluster.members.n1.execute({ type: 'waive' });
  await expect(cluster.deploy({ ...load, state: state as typeof released })).rejects.toThrow(message);
});

test('state machines are compared by their answers', async () => {
  class Doubling extends Sum {
    override apply(command: Uint8Array, stamp: unknown, out: ApplySink): void {
      super.apply(
        command.map((byte) => 2 * byte),
        stamp,
        out,
      );
    }
  }
  await using cluster = await testCluster({ stateMachine: () => new Sum() });
  const options = { query: new Uint8Array(0), command: () => Uint8Array.of(1), commandsPerStep: 8 };
  await cluster.deploy({ ...options, stateMachine: () => new Sum() });
  await expect(cluster.deploy({ ...options, stateMachine: () => new Doubling() })).rejects.toThrow(/differ.*the answer is/u);
});

test('a deploy that would prove nothing is refused', async () => {
  await using cluster = await testCluster({ state: released, onEvent() {} });
  await using single = await testCluster({ state: released, size: 1 });
  await expect(single.deploy({ ...load, state: next })).rejects.toThrow(/E_USAGE.*"size"/u);
  await expect(cluster.deploy(load as never)).rejects.toThrow(/E_USAGE.*state/u);
  await expect(cluster.deploy({ state: next, command: () => undefined })).rejects.toThrow('returned none');
  // @ts-expect-error Neither program has this command.
  await expect(cluster.deploy({ state: next, command: () => ({ type: 'pay' }) })).rejects.toThrow('no command succeeded');
  cluster.crash('n2');
  await expect(cluster.deploy({ ...load, state: next })).rejects.toThrow('n2 has crashed');
});
