import { crc32, encodeText } from '@quorate/interface';
import type { Failure, MemberId, Recovered, SharedStorage, SnapshotMeta, SnapshotWriter, Storage } from '@quorate/interface';
import { expectEqual, expectThat } from '../expectation.ts';
import { sampleEntries, sampleMeta, textsOf } from './samples.ts';
import type { StorageCase } from './storage-case.ts';
import { OpenStorage, refused, succeeded } from './storage-fixture.ts';
import type { StorageFixture } from './storage-fixture.ts';

/** Cases about the rules that hold between the replicas of a shared storage. Their harness must create a `SharedStorage`. */
export const sharedCases: readonly StorageCase[] = [
  { name: 'lists the replicas that were created and not dropped, with the highest ordinal', needs: [], check: listsReplicas },
  { name: "keeps each replica's log, state, growth and snapshots apart", needs: [], check: keepsApart },
  { name: 'asks for a flush instead of writing, and then writes for all replicas at once', needs: [], check: sharesFlush },
  { name: 'batches, creations and drops become durable in their order, wherever a crash comes', needs: [], check: keepsOrder },
  { name: "counts every replica's writes in the node's sequence, and keeps their met records", needs: [], check: describesNode },
  { name: 'reopens a replica after its close, with what it had queued', needs: [], check: reopens },
  { name: 'keeps an idle replica and forgets a dropped one while another writes and compacts', needs: [], check: keepsIdle },
  { name: 'writes what is queued when it closes, and fails what comes later', needs: [], check: closes },
];

/** An open shared storage. */
class Node {
  readonly fixture: StorageFixture;
  readonly directory: OpenStorage;
  readonly storage: SharedStorage;

  constructor(directory: OpenStorage) {
    this.fixture = directory.fixture;
    this.directory = directory;
    this.storage = directory.storage as SharedStorage;
  }

  members(): MemberId[] {
    return this.storage
      .replicas()
      .map(({ member }) => member)
      .sort((a, b) => a - b);
  }

  async create(member: MemberId, ordinal = member): Promise<OpenStorage> {
    const replica = { member, description: descriptionOf(member) };
    await this.call('createReplica', (done) => this.storage.createReplica(replica, ordinal, done));
    return this.open(member);
  }

  drop(member: MemberId, ordinal: number): Promise<void> {
    return this.call('dropReplica', (done) => this.storage.dropReplica(member, ordinal, done));
  }

  async open(member: MemberId): Promise<OpenStorage> {
    const { journal, snapshots } = this.storage.storageOf(member);
    const storage: Pick<Storage, 'journal' | 'snapshots' | 'close'> = {
      journal,
      snapshots,
      close: (done) => journal.close(done),
    };
    const replica = new OpenStorage(this.fixture, storage as Storage, this.directory.identity);
    const what = "open of a replica's journal";
    replica.recovered = succeeded(await this.fixture.callOnce<Recovered | Failure>(what, (done) => journal.open(done)), what);
    return replica;
  }

  private async call(what: string, call: (done: (failed?: Failure) => void) => void): Promise<void> {
    succeeded(await this.fixture.callOnce<Failure | undefined>(what, call), what);
  }
}

function descriptionOf(member: MemberId): Uint8Array {
  return encodeText('d'.repeat(member % 10));
}

async function listsReplicas(fixture: StorageFixture): Promise<void> {
  const node = new Node(await fixture.start());
  expectEqual([node.members(), node.storage.ordinal], [[], 0], 'a new storage has no replicas, and the ordinal 0');
  await node.create(10, 5);
  await (await node.create(11, 9)).close();
  await node.create(13, 7);
  expectEqual(node.storage.ordinal, 9, 'the ordinal never decreases');
  const dropped = node.drop(11, 2 ** 40);
  expectEqual(node.storage.ordinal, 2 ** 40, 'the ordinal rises as soon as it is passed');
  await dropped;
  expectEqual(node.members(), [10, 13], 'a dropped replica is not listed');
  const { storage } = new Node(await fixture.restart());
  const expected = [10, 13].map((member) => ({ member, description: descriptionOf(member) }));
  const listed = [...storage.replicas()].sort((a, b) => a.member - b.member);
  expectEqual([listed, storage.ordinal], [expected, 2 ** 40], 'replicas, descriptions and the ordinal survive a crash');
}

async function keepsApart(fixture: StorageFixture): Promise<void> {
  const node = new Node(await fixture.start());
  const [one, other] = [await node.create(1), await node.create(2)];
  await one.write({ entries: [sampleEntries(1, ['a', 'b'])], hardState: Uint8Array.of(1), commit: 1 });
  const grown = one.journal.grownBytes();
  await node.directory.write({ entries: [sampleEntries(1, ['directory'])] });
  const meta = sampleMeta(9);
  const writer = succeeded(
    await fixture.callOnce<SnapshotWriter | Failure>('writer', (done) => other.snapshots.writer(meta, false, done)),
    'writer',
  );
  const checksum = crc32(new Uint8Array(0), 0);
  succeeded(await fixture.callOnce<SnapshotMeta | Failure>('finish', (done) => writer.finish(checksum, done)), 'finish');
  const write = await other.write({ snapshotMark: meta, truncateFrom: 1, compactBelow: 10, entries: [sampleEntries(10, ['z'])] });
  expectEqual(write, 1, 'each replica numbers its own writes from 1');
  expectEqual(one.journal.grownBytes(), grown, "a replica's grownBytes counts only its own writes");
  for (const { snapshots } of [one, node.directory]) snapshots.removeAllBut([]);
  await fixture.drain();

  const again = new Node(await fixture.restart());
  const found = [];
  for (const { recovered, snapshots } of [again.directory, await again.open(1), await again.open(2)]) {
    const metas = succeeded(
      await fixture.callOnce<readonly SnapshotMeta[] | Failure>('list', (done) => snapshots.list(done)),
      'list',
    );
    found.push([textsOf(recovered.tail), recovered.commit, recovered.hardState?.[0] ?? 0, metas.length]);
  }
  const expected = [
    [{ 1: 'directory' }, 0, 0, 0],
    [{ 2: 'b' }, 1, 1, 0],
    [{ 10: 'z' }, 9, 0, 1],
  ];
  expectEqual(found, expected, 'each replica recovers its own tail, commit index, hard state and snapshots');
}

async function sharesFlush(fixture: StorageFixture): Promise<void> {
  const node = new Node(await fixture.start());
  const replicas = [node.directory, await node.create(1), await node.create(2)];
  let requests = 0;
  node.storage.onFlushNeeded = () => void requests++;
  const completed: string[] = [];
  for (const replica of replicas) {
    replica.append({ entries: [sampleEntries(1, ['a'])] });
    replica.journal.flush();
  }
  node.storage.createReplica({ member: 3, description: descriptionOf(3) }, 3, () => completed.push('creation'));
  replicas[1]?.journal.close(() => completed.push('close'));
  await fixture.drain();
  expectEqual(requests, 5, 'each flush, creation and close calls onFlushNeeded');
  expectEqual(
    [completed, replicas.flatMap(({ durable }) => durable)],
    [[], []],
    'nothing is written before the storage is flushed',
  );
  expectEqual(node.members(), [1, 2], 'a replica is listed only once its creation is durable');
  node.storage.flush();
  await fixture.harness.until(() => node.directory.isDurable(1), 'the first write becomes durable');
  expectEqual(
    replicas.map(({ durable }) => durable),
    [[1], [1], [1]],
    'the writes of one flush become durable together',
  );
  expectEqual(completed.sort(), ['close', 'creation'], 'a creation and a close complete with the same flush');
}

async function keepsOrder(fixture: StorageFixture): Promise<void> {
  let node = new Node(await fixture.start());
  await (await node.create(1)).close();
  for (let steps = 0; steps < 12; steps++) {
    const [doomed, created, index] = [100 + steps, 200 + steps, steps + 1];
    const replica = await node.open(1);
    await (await node.create(doomed, 1)).close();
    let acknowledged = 0;
    const count = (): void => void acknowledged++;
    replica.onDurable = count;
    node.directory.onDurable = count;
    const { storage, directory } = node;
    const changes = [
      () => replica.append({ entries: [sampleEntries(index, ['a'.repeat(3_000)])] }),
      () => storage.createReplica({ member: created, description: descriptionOf(created) }, 2 * index, count),
      () => directory.append({ hardState: Uint8Array.of(index) }),
      () => storage.dropReplica(doomed, 2 * index + 1, count),
    ];
    for (const [i, change] of changes.entries()) {
      change();
      for (let k = i; k < steps; k += changes.length) await fixture.harness.step();
    }
    const acknowledgedAtCrash = acknowledged;
    node = new Node(await fixture.restart());
    const reopened = await node.open(1);
    const survived = [
      reopened.recovered.runs.at(-1)?.to === index,
      node.members().includes(created),
      node.directory.recovered.hardState?.[0] === index,
      !node.members().includes(doomed),
    ];
    await reopened.close();
    const kept = survived.filter(Boolean).length;
    expectThat(survived.slice(0, kept).every(Boolean), () => `a prefix of the changes survives (got ${survived.join(', ')})`);
    if (kept >= 2) expectThat(node.storage.ordinal >= 2 * index + (kept === 4 ? 1 : 0), 'a change is durable with its ordinal');
    expectThat(kept >= acknowledgedAtCrash, 'every acknowledged change survives');
  }
}

async function describesNode(fixture: StorageFixture): Promise<void> {
  const node = new Node(await fixture.start());
  const replica = await node.create(1);
  const { journal } = node.directory;
  const before = journal.sequence ?? 0;
  const met = [{ member: 7, life: 3, held: 11 }];
  await replica.write({ met });
  const sequence = journal.sequence ?? 0;
  expectThat(sequence > before, "the node's sequence counts another replica's write");
  expectEqual(journal.met, met, "the node's met has the records of another replica's batch");
  expectThat(replica.journal.sequence === undefined && replica.journal.met === undefined, 'a replica has no sequence and no met');
  const later = [{ member: 7, life: 3, held: 13 }];
  replica.append({ met: [{ member: 7, life: 3, held: 12 }] });
  await node.directory.write({ met: later });
  expectEqual(journal.met, later, 'of the met records in one flush, the one that was appended last applies');
  replica.append({ met });
  await replica.close();
  await node.drop(1, 2);
  const again = await fixture.restart();
  expectThat((again.journal.sequence ?? 0) >= sequence, 'the sequence survives a crash');
  expectEqual(again.journal.met, met, 'met records outlive the replica whose batch carried them');
}

async function reopens(fixture: StorageFixture): Promise<void> {
  const node = new Node(await fixture.start());
  const first = await node.create(1);
  first.append({ entries: [sampleEntries(1, ['a'])], hardState: Uint8Array.of(4) });
  await first.close();
  const second = await node.open(1);
  const { tail, hardState } = second.recovered;
  expectEqual([textsOf(tail), hardState], [{ 1: 'a' }, Uint8Array.of(4)], 'a reopened replica recovers what it had queued');
  expectEqual(await second.write({ commit: 1 }), 1, 'a reopened replica numbers its writes from 1');
  expectEqual(first.durable, [1], 'a closed journal hears of no later write');
}

async function keepsIdle(fixture: StorageFixture): Promise<void> {
  const node = new Node(await fixture.start());
  const [idle, dropped, busy] = [await node.create(1), await node.create(2), await node.create(3)];
  const met = [{ member: 7, life: 3, held: 11 }];
  const state = { snapshotMark: sampleMeta(4), hardState: Uint8Array.of(9), compactBelow: 4, commit: 5, met };
  for (const replica of [idle, dropped, node.directory])
    await replica.write({ ...state, entries: [sampleEntries(3, ['a', 'b', 'c', 'd'])] });
  const grown = idle.journal.grownBytes();
  await dropped.close();
  await node.drop(2, 77);
  for (let index = 1; index <= 30; index++)
    await busy.write({ entries: [sampleEntries(index, ['x'.repeat(12_000)])], commit: index, compactBelow: index });
  const again = new Node(await fixture.restart());
  expectEqual(
    [again.members(), again.storage.ordinal, again.directory.journal.met],
    [[1, 3], 77, met],
    'the node keeps its records',
  );
  const reopened = await again.open(1);
  expectEqual(reopened.journal.grownBytes(), grown, "an idle replica's grownBytes stays as it was");
  for (const replica of [reopened, again.directory]) {
    const { snapshot, hardState, commit } = replica.recovered;
    expectEqual([snapshot, hardState, commit], [state.snapshotMark, state.hardState, 5], 'an idle replica keeps its state');
    expectEqual(await replica.readAll({ from: 4, to: 9 }), { 4: 'b', 5: 'c', 6: 'd' }, 'an idle replica keeps its entries');
    expectEqual(await replica.readAll({ from: 3, to: 9 }), 'compacted', "an idle replica's compacted entries stay compacted");
  }
}

async function closes(fixture: StorageFixture): Promise<void> {
  const node = new Node(await fixture.start());
  const replica = await node.create(1);
  node.storage.onFlushNeeded = () => undefined;
  replica.append({ entries: [sampleEntries(1, ['a'])] });
  await node.directory.close();
  replica.append({ entries: [sampleEntries(2, ['b'])] });
  replica.journal.flush();
  await fixture.drain();
  expectEqual(
    [replica.durable, replica.failures.length],
    [[1], 1],
    'a write before the close is durable, and one after it fails',
  );
  const late = { member: 2, description: descriptionOf(2) };
  refused(
    await fixture.callOnce('createReplica', (done) => node.storage.createReplica(late, 2, done)),
    'a creation after the close',
  );
  const again = new Node(await fixture.start());
  expectEqual(textsOf((await again.open(1)).recovered.tail), { 1: 'a' }, 'close writes the queued batches of all replicas');
}
