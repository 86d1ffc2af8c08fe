import { freePorts } from '@quorate/processes';
import { expect, onTestFinished } from 'vitest';
import { Writes } from './callers.ts';
import { startLoad } from './load.ts';
import { names, patient, startOnRelease, type Library } from './rolling-cluster.ts';

type Protocol = 'raft' | 'multi-paxos' | 'zab';
interface Tally {
  total: number;
  counts: Record<string, number>;
}

/** The reply is the total, so no two writes have the same one. */
function tallyOf({ defineState }: Library) {
  const initial: Tally = { total: 0, counts: {} };
  const add = (tally: Tally, { key }: { key: string }): number => {
    tally.counts[key] = (tally.counts[key] ?? 0) + 1;
    return ++tally.total;
  };
  return defineState({ name: 'tally', initial, commands: { add } });
}

const add = (key: string) => ({ type: 'add', key }) as const;
const underId = (key: string) => ({ id: key, ...patient });
const countsOf = ({ counts }: Tally) => counts;

/** Upgrades embedded members with `commands`, while they and a client of the release write with and without ids. */
export async function upgradeMembersUnderLoad(releaseRoot: string, core: Protocol): Promise<void> {
  const clientUrls = new Map<string, string>();
  for (const [i, port] of (await freePorts(names.length)).entries()) clientUrls.set(names[i] ?? '', `tcp://127.0.0.1:${port}`);
  const cluster = await startOnRelease(releaseRoot, (library, options) =>
    library.openMember({
      ...options,
      core,
      state: tallyOf(library),
      clientUrl: clientUrls.get(options.name) ?? '',
      compareStatesEvery: 10,
    }),
  );
  const client = cluster.released.connect([...clientUrls.values()], { state: tallyOf(cluster.released) });
  onTestFinished(() => client.close());
  const writes = new Writes();
  const atMember = (key: string) => cluster.any().execute(add(key), underId(key));
  const atClient = (key: string) => client.execute(add(key), underId(key));
  const load = startLoad([
    writes.withIds(atMember),
    writes.withIds(atClient),
    writes.withoutIds((key) => cluster.any().execute(add(key), patient)),
    writes.withoutIds((key) => client.execute(add(key), patient)),
  ]);

  // Each release leads members of the other one.
  await cluster.upgrade(load, async (upgraded) => {
    for (const leader of ['n1', 'n3']) {
      await upgraded.transferLeadership(leader, patient);
      await load.advance();
    }
  });
  const expectEachWriteOnce = async (): Promise<void> => {
    for (const write of [atMember, atClient]) await writes.repeatAll(write);
    await writes.misuseIds((id) => cluster.any().execute(add('another'), underId(id)));
    for (const member of cluster.all()) writes.expectCounts(await member.read(countsOf, patient));
    await cluster.expectHealthy();
  };
  await expectEachWriteOnce();
  await cluster.restartAll();
  await expectEachWriteOnce();
}

/** Upgrades nodes, while a group takes commands with ids, and a space that keeps splitting takes commands and transactions. */
export async function upgradeNodesUnderLoad(releaseRoot: string, core: Protocol): Promise<void> {
  const records = { counter: { apply: (count: number | undefined, step: number) => ({ record: (count ?? 0) + step }) } };
  const cluster = await startOnRelease(releaseRoot, (library, options) =>
    library.openNode({ ...options, core, machines: { tally: tallyOf(library) }, records, partitionBytes: 16_384 }),
  );
  type Node = ReturnType<typeof cluster.any>;
  const groupAt = (node: Node) => node.group('tally', { machine: 'tally' });
  const spaceAt = (node: Node) => node.openSpace('counts', { records: 'counter', ...patient });
  await cluster.any().createGroup('tally', { machine: 'tally', ...patient });
  await cluster.any().createSpace('counts', { records: 'counter', ...patient });

  const [inGroup, alone, inPairs] = [new Writes(), new Writes(), new Writes()];
  const atGroup = (key: string) => groupAt(cluster.any()).execute(add(key), underId(key));
  const load = startLoad([
    inGroup.withIds(atGroup),
    alone.withoutIds(async (key) => (await spaceAt(cluster.any())).execute(`middle/${key}`, 1, patient)),
    // The two keys lie at both ends of the space, and so in different partitions.
    inPairs.withoutIds(async (key) => {
      const node = cluster.any();
      const space = await spaceAt(node);
      return node.transact([space.step(`first/${key}`, 1), space.step(`second/${key}`, 1)], patient);
    }),
  ]);

  await cluster.upgrade(load);
  const countsAt = async (node: Node, prefix: string): Promise<Record<string, number>> => {
    const counts: Record<string, number> = {};
    const space = await spaceAt(node);
    for await (const { key, record } of space.scan({ prefix, ...patient })) counts[key.slice(prefix.length)] = record;
    return counts;
  };
  const expectEachWriteOnce = async (): Promise<void> => {
    await inGroup.repeatAll(atGroup);
    await inGroup.misuseIds((id) => groupAt(cluster.any()).execute(add('another'), underId(id)));
    for (const node of cluster.all()) {
      inGroup.expectCounts(await groupAt(node).read(countsOf, patient));
      alone.expectCounts(await countsAt(node, 'middle/'));
      const first = await countsAt(node, 'first/');
      inPairs.expectCounts(first);
      expect(await countsAt(node, 'second/')).toEqual(first);
    }
    await cluster.expectHealthy();
  };
  await expectEachWriteOnce();
  const partitions = (await cluster.any().listGroups(patient)).filter(({ name }) => name.startsWith('partition/'));
  expect(partitions.length).toBeGreaterThan(1);
  await cluster.restartAll();
  await expectEachWriteOnce();
}
