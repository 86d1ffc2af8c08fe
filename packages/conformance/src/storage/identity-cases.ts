import type { ExpectedIdentity, Failure } from '@quorate/interface';
import { expectEqual, expectThat } from '../expectation.ts';
import { refused, succeeded, type StorageFixture } from './storage-fixture.ts';
import { sampleEntries, textsOf } from './samples.ts';
import type { StorageCase } from './storage-case.ts';

/** Cases about the identity of a storage. */
export const identityCases: readonly StorageCase[] = [
  { name: 'an identity is minted at the first start; every start raises the incarnation', needs: [], check: createsIdentity },
  { name: 'an identity remembers the disks of its peers', needs: [], check: remembersPeers },
  ...wrongOwners().map(([field, change, code]) => ({
    name: `a place is refused to another owner, by ${field}, and stays as it was`,
    needs: [],
    check: (fixture: StorageFixture) => refusesOwner(fixture, change, code),
  })),
  {
    name: 'a place knows whose data it has, and is refused to another service or state machine',
    needs: ['machineName'],
    check: knowsMachine,
  },
  { name: 'a new storage records the state machine that first opens it', needs: ['machineName'], check: recordsFirstMachine },
  { name: 'an identity remembers the quorum sizes that it was given last', needs: ['quorumSizes'], check: remembersQuorumSizes },
  { name: 'an identity remembers the id of the history, apart from its candidate', needs: ['history'], check: remembersHistory },
  { name: 'an unbound storage opens with any protocol, and reports the first', needs: ['protocolChange'], check: unbinds },
  { name: 'a member may change its name, and keeps its data', needs: [], check: renames },
  { name: 'a place that a newer format wrote is refused; an older one is taken over', needs: [], check: formats },
  { name: 'a place has one owner at a time, and is free after a close and after a crash', needs: [], check: locks },
  { name: 'a storage is closed as often as it is told to', needs: [], check: closesTwice },
];

function wrongOwners(): readonly (readonly [string, Partial<ExpectedIdentity>, string])[] {
  return [
    ['cluster', { clusterId: 'c2' }, 'E_CLUSTER_ID'],
    ['member', { member: 43 }, 'E_MEMBER_ID'],
    ['protocol', { protocol: 'zab' }, 'E_PROTOCOL'],
  ];
}

async function createsIdentity(fixture: StorageFixture): Promise<void> {
  const first = await fixture.start();
  const expected = {
    clusterId: 'c1',
    member: 42,
    name: 'n1',
    protocol: 'raft',
    diskId: 'disk-1',
    incarnation: 1,
    peerDisks: new Map(),
  };
  expectEqual(first.identity, expected, 'a new storage takes the identity that is passed to open');
  await first.close();
  const second = await fixture.start({ newDiskId: 'other' });
  expectEqual(
    [second.identity.diskId, second.identity.incarnation],
    ['disk-1', 2],
    'reopening keeps the disk id and increments the incarnation',
  );
  const third = await fixture.restart();
  expectEqual(
    [third.identity.diskId, third.identity.incarnation],
    ['disk-1', 3],
    'reopening after a crash keeps the disk id and increments the incarnation',
  );
}

async function remembersPeers(fixture: StorageFixture): Promise<void> {
  const first = await fixture.start();
  const answers: (Failure | undefined)[] = [];
  for (const peer of [7, 8]) first.storage.rememberPeer(peer, `disk-${peer}`, (failed) => void answers.push(failed));
  await fixture.harness.until(() => answers.length === 2, 'both calls of rememberPeer complete');
  expectEqual(answers, [undefined, undefined], 'rememberPeer succeeds');
  await fixture.callOnce<Failure | undefined>('rememberPeer', (done) => first.storage.rememberPeer(7, 'disk-7', done));
  const second = await fixture.restart();
  const known = new Map([
    [7, 'disk-7'],
    [8, 'disk-8'],
  ]);
  expectEqual(second.identity.peerDisks, known, 'the disk ids of peers survive a crash');
  await fixture.callOnce<Failure | undefined>('rememberPeer', (done) => second.storage.rememberPeer(2 ** 48 - 1, 'far', done));
  await second.close();
  const third = await fixture.start();
  expectEqual(third.identity.peerDisks, new Map([...known, [2 ** 48 - 1, 'far']]), 'more peers can be recorded after a restart');
  for (const features of [3, 1]) {
    const records = [{ member: 7, incarnation: 2, features }];
    const { storage } = await fixture.restart();
    await fixture.callOnce<Failure | undefined>('rememberPeer', (done) => storage.rememberPeer(7, 'disk-7', done, records));
    expectEqual(
      (await fixture.restart()).identity.peerFeatures ?? records,
      records,
      'a storage that keeps the features of peers keeps the latest',
    );
  }
}

async function refusesOwner(fixture: StorageFixture, change: Partial<ExpectedIdentity>, code: string): Promise<void> {
  const first = await fixture.start();
  await first.write({ entries: [sampleEntries(1, ['a'])] });
  await first.close();
  const failed = refused(await fixture.open(fixture.harness.storage(), change), 'opening with another identity');
  expectEqual(
    [failed.code, failed.exit],
    [code, 78],
    'the error code names the part of the identity that differs, and the exit code is 78',
  );
  const again = await fixture.start();
  expectEqual(again.identity.incarnation, 2, 'a rejected open leaves the incarnation unchanged and holds no lock');
  expectEqual(textsOf(again.recovered.tail), { 1: 'a' }, 'a rejected open leaves the journal unchanged');
}

async function remembersQuorumSizes(fixture: StorageFixture): Promise<void> {
  let { storage } = await fixture.start();
  const several = [0, 3].map((size) => ({ q1: size, q2: size }));
  for (const sizes of [several, []]) {
    await fixture.callOnce<Failure | undefined>('rememberQuorumSizes', (done) => storage.rememberQuorumSizes?.(sizes, done));
    await fixture.callOnce<Failure | undefined>('rememberPeer', (done) => storage.rememberPeer(7, 'disk-7', done));
    await fixture.restart();
    const reopened = await fixture.restart();
    expectEqual(reopened.identity.quorumSizes, sizes, 'the list that rememberQuorumSizes recorded survives crashes');
    ({ storage } = reopened);
  }
}

async function remembersHistory(fixture: StorageFixture): Promise<void> {
  const { storage } = await fixture.start();
  await fixture.callOnce<Failure | undefined>('rememberHistory', (done) => storage.rememberHistory?.('aa', false, done));
  const second = await fixture.restart();
  const { history, historyCandidate } = second.identity;
  expectEqual([history, historyCandidate], [undefined, 'aa'], 'a candidate survives a crash, and is not the agreed id');
  await fixture.callOnce<Failure | undefined>('rememberHistory', (done) => second.storage.rememberHistory?.('bb', true, done));
  await fixture.restart();
  expectEqual((await fixture.restart()).identity.history, 'bb', 'the agreed id survives crashes');
}

async function unbinds(fixture: StorageFixture): Promise<void> {
  const { storage, identity } = await fixture.start({ formatVersion: 2 });
  await fixture.callOnce<Failure | undefined>('unbindProtocol', (done) => storage.unbindProtocol?.(done));
  for (const protocol of ['second', 'third']) {
    const opened = await fixture.restart({ protocol, formatVersion: 1 });
    expectEqual(opened.identity.protocol, identity.protocol, 'the identity names the first protocol');
  }
}

async function knowsMachine(fixture: StorageFixture): Promise<void> {
  const store = { service: 'shop', name: 'orders' };
  const older = await fixture.start();
  await older.close();
  const first = await fixture.start({ machine: store });
  expectEqual(
    first.identity.machine,
    undefined,
    'in existing data, only rememberMachine records the state machine, and open does not',
  );
  await fixture.callOnce<Failure | undefined>('rememberMachine', (done) => first.storage.rememberMachine?.(store, done));
  await fixture.callOnce<Failure | undefined>('rememberPeer', (done) => first.storage.rememberPeer(7, 'disk-7', done));
  expectEqual(
    (await fixture.restart({ machine: store })).identity.machine,
    store,
    'the state machine recorded by rememberMachine survives a crash',
  );
  await fixture.harness.crash();
  for (const machine of [
    { service: 'shop', name: 'sessions' },
    { service: 'bank', name: 'orders' },
  ]) {
    const failed = refused(
      await fixture.open(fixture.harness.storage(), { machine }),
      'opening for another state machine or service',
    );
    expectEqual([failed.code, failed.exit], ['E_SERVICE', 78], 'a rejected open reports the matching error code');
    expectThat(
      failed.text.includes('shop (state machine orders)'),
      'the error message names the service and state machine that own the data',
    );
  }
  const last = await fixture.start({ machine: { service: '', name: 'orders' } });
  expectEqual(
    [last.identity.incarnation, last.identity.machine],
    [4, store],
    'an open without a service name is accepted if the state machine name matches',
  );
}

async function recordsFirstMachine(fixture: StorageFixture): Promise<void> {
  const machine = { service: '', name: 'orders' };
  expectEqual((await fixture.start({ machine })).identity.machine, machine, 'the first open records the state machine');
  await fixture.harness.crash();
  const other = await fixture.open(fixture.harness.storage(), { machine: { service: '', name: 'sessions' } });
  expectEqual(
    refused(other, 'opening for another state machine').code,
    'E_SERVICE',
    'a rejected open reports the matching error code',
  );
}

async function renames(fixture: StorageFixture): Promise<void> {
  await fixture.start();
  const { identity } = await fixture.restart({ name: 'renamed', newDiskId: 'other' });
  expectEqual(identity.diskId, 'disk-1', 'opening under another name keeps the disk id');
}

async function formats(fixture: StorageFixture): Promise<void> {
  await (await fixture.start({ formatVersion: 3 })).close();
  const failed = refused(
    await fixture.open(fixture.harness.storage(), { formatVersion: 2 }),
    'opening data of a newer format version',
  );
  expectEqual([failed.code, failed.exit], ['E_VERSION', 78], 'a rejected open reports the matching error code');
  await (await fixture.start({ formatVersion: 4 })).close();
  refused(
    await fixture.open(fixture.harness.storage(), { formatVersion: 3 }),
    'opening data that was upgraded to a newer format version',
  );
}

async function locks(fixture: StorageFixture): Promise<void> {
  const first = await fixture.start();
  const secondOpen = refused(await fixture.open(fixture.harness.storage()), 'opening a storage that is already open elsewhere');
  expectEqual([secondOpen.code, secondOpen.exit], ['E_DATA_LOCKED', 78], 'a rejected open reports the matching error code');
  await first.write({ entries: [sampleEntries(1, ['a'])] });
  await first.close();
  const second = await fixture.start();
  expectEqual(
    [second.identity.incarnation, textsOf(second.recovered.tail)],
    [2, { 1: 'a' }],
    'a rejected second open changes nothing',
  );
  await fixture.harness.crash();
  const third = succeeded(await fixture.open(fixture.harness.storage()), 'open after a crash');
  expectThat(third.incarnation === 3, 'a crash releases the lock on the storage');
}

async function closesTwice(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  instance.append({ entries: [sampleEntries(1, ['a'])] });
  const answers: (Failure | undefined)[] = [];
  for (let i = 0; i < 2; i++) instance.storage.close((failed) => void answers.push(failed));
  await fixture.harness.until(() => answers.length === 2, 'two concurrent calls of close both complete');
  instance.storage.close((failed) => void answers.push(failed));
  await fixture.harness.until(() => answers.length === 3, 'a later call of close completes');
  expectEqual(answers, [undefined, undefined, undefined], 'close succeeds');
  expectEqual(textsOf((await fixture.start()).recovered.tail), { 1: 'a' }, 'queued writes are durable after close');
}
