import { createClient } from '@quorate/client';
import type { Client, ReadOptions } from '@quorate/client';
import { runtimeCodec } from '@quorate/codec-protobuf';
import { at, decodeText, encodeText } from '@quorate/interface';
import type { CoreKind, ReadReport } from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { nodeHost, openMember } from '@quorate/server';
import type { Member } from '@quorate/server';
import { memoryStorage } from '@quorate/storage-memory';
import { memoryNetwork } from '@quorate/transport-memory';
import { zab } from '@quorate/zab';
import { expect, onTestFinished, test } from 'vitest';
import { appendLog } from '../fixtures/append-log.ts';

const host = nodeHost();
const times = { electionTimeoutMs: 200, heartbeatMs: 20 };
const positions = [0, 1, 2];
const peerUrl = (position: number): string => `memory://peer${position}`;
const nativeClientUrl = (position: number): string => `memory://door${position}`;
const waitOptions = { interval: 5 };

interface Cluster {
  readonly members: readonly Member[];
  readonly leader: number;
  readonly follower: number;
  readonly links: (action: 'cut' | 'heal', position: number) => void;
  readonly clientOf: (endpoints: readonly number[], codec?: typeof runtimeCodec) => Client;
}

async function started(core: CoreKind<unknown>, readFrom: 'leader' | 'quorum' = 'leader'): Promise<Cluster> {
  const network = memoryNetwork({ host, mode: 'serialised' });
  const open = (position: number): Promise<Member> =>
    openMember({
      name: `n${position}`,
      members: Object.fromEntries(positions.map((each) => [`n${each}`, peerUrl(each)])),
      core,
      readFrom,
      stateMachine: appendLog(),
      transport: network.transport(peerUrl(position)),
      clientTransport: network.transport(nativeClientUrl(position)),
      storage: memoryStorage({ host, sync: 'turn' }),
    });
  const members = await Promise.all(positions.map(open));
  onTestFinished(async () => void (await Promise.all(members.map((member) => member.close()))));
  await Promise.all(members.map((member) => read(member, {})));
  const leaderNow = (): number => members.findIndex((member) => member.status().settled);
  await expect.poll(leaderNow, waitOptions).not.toBe(-1);
  const leader = leaderNow();
  return {
    members,
    leader,
    follower: (leader + 1) % 3,
    links(action, position) {
      for (const other of positions) if (other !== position) network[action](peerUrl(position), peerUrl(other));
    },
    clientOf(endpoints, codec = runtimeCodec) {
      const client = createClient({ endpoints: endpoints.map(nativeClientUrl), transport: network.transport(), host, codec });
      onTestFinished(() => client.close());
      return client;
    },
  };
}

async function read(reader: Pick<Client, 'read'>, options: ReadOptions): Promise<Partial<ReadReport> & { text: unknown }> {
  let report: ReadReport | undefined;
  const answer = await reader.read(new Uint8Array(0), { ...options, onServed: (served) => (report = served) });
  return { ...report, text: decodeText(answer) };
}

const session = { consistency: 'session' } as const;

test.each(Object.entries({ raft, multiPaxos, zab }))(
  'a follower of %s serves each consistency level and reports the read method',
  async (_name, factory) => {
    const { members, leader, follower, links, clientOf } = await started(
      factory({ ...times, lease: { durationMs: 100, maxDrift: 0.05 } }),
    );
    const behind = at(members, follower);
    const readers = [behind, clientOf([follower])];
    await Promise.all(
      readers.map((reader) => expect.poll(() => read(reader, {}), waitOptions).toMatchObject({ method: 'lease' })),
    );
    links('cut', follower);
    await at(members, leader).execute(encodeText('a'));
    const { index: after = 0 } = await read(at(members, leader), session);
    expect(await read(behind, { consistency: 'local' })).toMatchObject({ text: '', method: 'local' });
    await expect(read(behind, { ...session, after, timeoutMs: 1 })).rejects.toThrow(`needs entry ${after}`);
    const waiting = Promise.all(readers.map((reader) => read(reader, { ...session, after })));
    await expect.poll(() => behind.queues().reads, waitOptions).toBe(2);
    links('heal', follower);
    for (const answer of await waiting) expect(answer).toMatchObject({ text: 'a', method: 'session' });
    expect(behind.status().readsServed).toMatchObject({ local: 1, session: 2 });
  },
);

test('a client that moves to a member that is behind still reads its own writes', async () => {
  const { members, leader, follower, links, clientOf } = await started(raft(times));
  const client = clientOf([leader, follower]);
  await client.execute(encodeText('a'));
  expect(await read(client, session)).toMatchObject({ text: 'a', method: 'read-index' });
  await read(at(members, follower), {});
  links('cut', follower);
  await client.execute(encodeText('b'));
  await at(members, leader).close();
  const waiting = read(client, session);
  await expect.poll(() => at(members, follower).queues().reads, waitOptions).toBe(1);
  links('heal', follower);
  expect(await waiting).toMatchObject({ text: 'a\nb', method: 'session' });
});

function withoutNewFields(message: RuntimeMessage): Uint8Array {
  if (message.kind !== 'client-queries') return runtimeCodec.encode(message);
  const { kind, consistency, first, deadlineMs, lengths } = message;
  return runtimeCodec.encode({ kind, consistency, first, deadlineMs, lengths });
}

test('a member that skips the fields of a session read serves a linearizable one', async () => {
  const { members, follower, clientOf } = await started(zab(times));
  expect(await read(clientOf([follower], { ...runtimeCodec, encode: withoutNewFields }), session)).toEqual({ text: '' });
  expect(at(members, follower).status().readsServed).toEqual({ sync: 2 });
});

test('Multi-Paxos reads from a quorum, and Raft refuses to', async () => {
  const { members, leader, follower } = await started(multiPaxos(times), 'quorum');
  await at(members, leader).execute(encodeText('a'));
  expect(await read(at(members, follower), {})).toMatchObject({ text: 'a', method: 'quorum' });
  await expect(started(raft(times), 'quorum')).rejects.toThrow('raft reads only through its leader');
});

test('a state of plain data prepares its commands, and reports its reads', async () => {
  const member = await openMember({
    name: 'n0',
    members: { n0: peerUrl(0) },
    transport: memoryNetwork({ host }).transport(peerUrl(0)),
    storage: memoryStorage({ host }),
    onEvent: () => {},
    state: {
      name: 'sum',
      initial: { total: 0 },
      prepare(amount: number) {
        if (amount < 0) throw new RangeError('no debts');
        return Math.round(amount);
      },
      apply: (state, amount: number) => (state.total += amount),
    },
  });
  onTestFinished(() => member.close());
  await expect(member.execute(-1)).rejects.toMatchObject({ code: 'E_STATE_MACHINE', outcome: 'not-applied' });
  expect(await member.execute(1.8)).toBe(2);
  const reports: ReadReport[] = [];
  expect(await member.read(({ total }) => total, { ...session, onServed: (report) => reports.push(report) })).toBe(2);
  expect(reports).toEqual([{ method: 'session', index: member.status().applied }]);
  await expect(member.read(() => 0, { after: 1 })).rejects.toThrow('the option "after" applies only to session reads');
  await expect(member.read(() => 0, { ...session, after: -1 })).rejects.toThrow('a non-negative integer, got -1');
});
