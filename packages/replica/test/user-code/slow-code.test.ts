import { frameTypes, parseFrame } from '@quorate/interface';
import type { Stamp, Tenure } from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';
import { expect, test } from 'vitest';
import type { ClientGuard } from '../../src/index.ts';
import { Cluster } from '../fixtures/cluster.ts';
import { slotKind } from '../fixtures/cores/slot-core.ts';
import { runtimeCodec } from '../fixtures/json-codec.ts';
import { Register } from '../fixtures/machines/register.ts';
import { ManualClient } from '../fixtures/manual-client.ts';

const numbers = Array.from({ length: 6 }, (_, i) => i + 1);
const appends = numbers.map((number) => `append log ${number}`);
const applied = appends.map((command, i) => `${i + 1} ${command}`);

/** Returns a cluster whose `work` takes 40 ms, and notes the turn of the leader in which it ran. */
function slowCluster(optionsOf: (work: () => void) => ConstructorParameters<typeof Cluster>[1]) {
  const turns: number[] = [];
  const work = (): void => {
    turns.push(cluster.leader?.replica.status().counters.turns ?? 0);
    cluster.world.work(40);
  };
  const cluster = new Cluster(slotKind, optionsOf(work)).start();
  return { cluster, leader: cluster.elected(), turns };
}

function slowGuard(work: () => void): { clientGuard: ClientGuard } {
  const check = (request: Uint8Array): Uint8Array => (work(), request);
  return { clientGuard: () => ({ logIn: (_credentials, done) => done(), identify: () => true, check }) };
}

function slowPrepare(work: () => void): { stateMachine: () => Register } {
  return { stateMachine: () => Object.assign(new Register(), { prepare: (command: Uint8Array) => (work(), command) }) };
}

function messageOf(bytes: Uint8Array): RuntimeMessage | undefined {
  const frame = parseFrame(bytes);
  return frame?.type === frameTypes.runtime ? runtimeCodec.decode(frame.head) : undefined;
}

test('a slow guard checks one command of a frame per turn, in order', () => {
  const { cluster, leader, turns } = slowCluster(slowGuard);
  const client = new ManualClient(cluster, leader.id, 'client').open();
  client.commands(1, appends);
  expect(client.next(6).at(-1)).toEqual({ number: 6, code: 0, text: '123456' });
  expect(new Set(turns).size).toBe(6);
});

test('a slow guard does not check the reads whose deadline has passed', () => {
  const { cluster, leader, turns } = slowCluster(slowGuard);
  const client = new ManualClient(cluster, leader.id, 'client');
  client.send({ kind: 'client-queries', consistency: 'local', first: 1, deadlineMs: 100, lengths: numbers.map(() => 0) });
  expect(
    client
      .next(6)
      .map(({ number }) => number)
      .toSorted((a, b) => a - b),
  ).toEqual(numbers);
  expect(new Set(turns).size).toBe(3);
  expect(turns).toHaveLength(3);
});

test('slow timers of a leader task that are due together run one per turn', () => {
  const { cluster, turns } = slowCluster((work) => ({
    stateMachine: () =>
      Object.assign(new Register(), { duties: (tenure?: Tenure) => void numbers.map(() => tenure?.at(tenure.now() + 10, work)) }),
  }));
  cluster.world.until(() => turns.length === 6, 'all timers');
  expect(new Set(turns).size).toBe(6);
});

test('a backup between two listeners has the position of the command that they are told of', () => {
  const { cluster, leader } = slowCluster(() => ({}));
  const stamps: Stamp[] = [];
  for (const _ of numbers) leader.replica.subscribe((_events, stamp) => (stamps.push(stamp), cluster.world.work(40)));
  cluster.submit(leader, 'set a 1');
  cluster.world.until(() => stamps.length === 2, 'two listeners');
  let captured: object | undefined;
  leader.replica.capture?.('local', cluster.world.nowMs + 1000, (_error, state) => (captured = state));
  cluster.world.until(() => captured !== undefined, 'the backup');
  expect(stamps.length).toBeLessThan(6);
  expect(captured).toMatchObject({ index: stamps[0]?.index, ordinal: stamps[0]?.ordinal });
});

test('the rest of a forwarded batch is sent to the next leader once, even if its refusal arrives twice', () => {
  const { cluster, leader, turns } = slowCluster(slowPrepare);
  const follower = cluster.follower();
  const link = [...(cluster.network.nodes.get(`m${follower.id}`)?.ends.values() ?? [])].find(({ peer }) => peer === leader.id);
  const refusals: Uint8Array[] = [];
  cluster.network.copies = (bytes) => {
    const message = messageOf(bytes);
    if (message?.kind === 'forward-refused' && message.part !== undefined) refusals.push(bytes.slice());
    // The repetition arrives when the commands are in flight again.
    if (message?.kind === 'forward')
      for (const refusal of refusals.splice(0))
        cluster.network.nodes.get(`m${follower.id}`)?.handlers?.frame(link?.link ?? 0, refusal);
    return 1;
  };
  const answers = appends.map((command) => cluster.submit(follower, command));
  cluster.world.until(() => turns.length === 2, 'two commands');
  leader.replica.transfer(cluster.nodes.find((node) => node !== leader && node !== follower)?.id ?? 0);
  expect(answers.map((answer) => cluster.wait(answer).error)).toEqual(numbers.map(() => undefined));
  cluster.level();
  expect(follower.replica.status().counters.forwarded).toBeGreaterThan(6);
  expect(follower.machine.applied).toEqual(applied);
});
