import type { Storage } from '@quorate/interface';
import type { ReplicaEvent } from '@quorate/replica';
import { expect, test, vi } from 'vitest';
import { cores, recordingMachine, embeddedCluster, linesOf, callOptions, textsOf, write } from '../fixtures/embedded-cluster.ts';

const withoutIdentity = (storage: Storage): Storage =>
  Object.assign(storage, { readMember: undefined, rememberGenesis: undefined, setMark: undefined });

test('an added member restarts from a storage that is no directory', async () => {
  const cluster = embeddedCluster(['a']);
  const a = await cluster.open('a');
  await write(a, 'one');
  await a.addMember({ name: 'b', peerUrls: ['memory://b'] });
  const joined = await cluster.open('b', { existing: cluster.network.transport() });
  await vi.waitFor(async () => expect((await a.listMembers(callOptions)).voters).toHaveLength(2));
  await joined.close();
  for (const more of [{ existing: cluster.network.transport() }, {}]) {
    const again = await cluster.open('b', more);
    expect(await textsOf(again)).toEqual(['one']);
    await again.close();
  }
});

test.each(['raft', 'multi-paxos', 'zab'] as const)(
  'a forced cluster under %s gets its recovery command once, in its version',
  async (name) => {
    const cluster = embeddedCluster(['a', 'b'], cores[name]);
    const old = await Promise.all(['a', 'b'].map((one) => cluster.open(one, { stateMachine: recordingMachine(1) })));
    for (const member of old) await write(member, 'old');
    const before = old[0]?.status().identity?.clusterId;
    await Promise.all(old.map((member) => member.close()));
    const forced = await cluster.open('a', { forceNewCluster: true });
    await write(forced, 'new');
    expect(forced.status().identity?.clusterId).not.toBe(before);
    await forced.close();
    for (const forceNewCluster of [true, false]) {
      const again = await cluster.open('a', { forceNewCluster });
      expect((await linesOf(again)).map(({ text, version }) => `${text} ${version}`)).toEqual([
        'old 1',
        'old 1',
        'force 2',
        'new 2',
      ]);
      await again.close();
    }
    expect((await textsOf(await cluster.open('a', { forceNewCluster: true }))).at(-1)).toBe('force');
  },
);

test('invalid options do not force a new cluster', async () => {
  const cluster = embeddedCluster(['a']);
  const member = await cluster.open('a');
  await write(member, 'one');
  await member.close();
  await expect(cluster.open('a', { forceNewCluster: true, readFrom: 'quorum' })).rejects.toThrow('E_USAGE');
  expect(await textsOf(await cluster.open('a'))).toEqual(['one']);
});

test('a storage without an identity restarts an initial member, and reports what it cannot do', async () => {
  const cluster = embeddedCluster(['a']);
  const bare = (name: string) => ({ storage: withoutIdentity(cluster.storage(name)) });
  const first = await cluster.open('a', bare('a'));
  await write(first, 'one');
  await first.close();
  await expect(cluster.open('a', { ...bare('a'), forceNewCluster: true })).rejects.toThrow(
    /^E_USAGE: forceNewCluster needs a storage with the methods readMember, rememberGenesis, setMark/u,
  );
  const a = await cluster.open('a', bare('a'));
  expect(await textsOf(a)).toEqual(['one']);
  await a.addMember({ name: 'b', peerUrls: ['memory://b'] });
  const events: ReplicaEvent[] = [];
  await cluster.open('b', { ...bare('b'), existing: cluster.network.transport(), onEvent: (event) => void events.push(event) });
  expect(events[0]).toMatchObject({ level: 'warn', text: expect.stringContaining('cannot restart') as string });
});
