import { describe, expect, it } from 'vitest';
import { sampleEntries as entries, textsOf } from '@quorate/conformance/internal';
import { failure, isFailure } from '@quorate/interface';
import type { Failure, Journal, JournalBatch, Recovered, SharedStorage } from '@quorate/interface';
import { SimDisk, seeded } from '../fixtures/sim-disk.ts';
import { addReplica, now, openNode, simNode } from '../fixtures/sim-node.ts';
import { directory, openNow } from '../fixtures/subject.ts';

const firstSegment = `${directory}/0000000000000001.seg`;

/** A node with the idle replicas 1 and 2, whose entries lie in the first segment, and a busy replica that compacts all it writes. */
class TestNode {
  readonly disk = new SimDisk({ random: seeded(1), deferred: true });
  readonly reports: string[] = [];
  readonly storage: SharedStorage = simNode(this.disk, this.reports);
  readonly idle: Journal;
  readonly #busy: Journal;
  #index = 0;

  constructor() {
    openNode(this.disk, this.storage);
    this.idle = addReplica(this.disk, this.storage, 1);
    this.#busy = addReplica(this.disk, this.storage, 3);
    this.write(this.idle, { entries: [entries(1, ['one', 'two', 'three'])] });
    this.write(addReplica(this.disk, this.storage, 2), { entries: [entries(1, ['neighbour'])] });
  }

  write(journal: Journal, batch: Partial<JournalBatch>): void {
    journal.append({ entries: [], commit: 0, ...batch });
    journal.flush();
    this.disk.run();
  }

  /** Writes about a kilobyte of dead data for each count. */
  churn(count: number): void {
    for (let i = 0; i < count; i++) {
      const index = ++this.#index;
      this.write(this.#busy, { entries: [entries(index, ['x'.repeat(800)])], commit: index, compactBelow: index });
    }
  }

  stat(name: string): number {
    return Number(this.storage.journal.stats()[name]);
  }

  /** Holds back the first read of relocation, and returns the function that delivers it. */
  holdRelocation(): () => void {
    const read = this.disk.read.bind(this.disk);
    let deliver: (() => void) | undefined;
    this.disk.read = (file, offset, bytes, done) => {
      this.disk.read = read;
      read(file, offset, bytes, (data) => (deliver = () => done(data)));
    };
    this.churn(20);
    if (deliver === undefined || this.stat('segments') <= 4) throw new Error('relocation is not waiting for the read');
    return deliver;
  }

  /** Returns the uncommitted entries of each replica after a power failure, or the code with which it fails to open. */
  restarted(): Record<number, Record<number, string> | string> {
    this.disk.crash('power');
    const storage = simNode(this.disk);
    const opened = openNode(this.disk, storage);
    if (isFailure(opened)) throw new Error(opened.text);
    const found = (result: Recovered | Failure): Record<number, string> | string =>
      isFailure(result) ? result.code : textsOf(result.tail);
    return Object.fromEntries(
      storage.replicas().map(({ member }) => [member, found(openNow(this.disk, storage.storageOf(member).journal))]),
    );
  }
}

const others = { 2: { 1: 'neighbour' }, 3: {} };
const intact = { 1: { 1: 'one', 2: 'two', 3: 'three' }, ...others };

describe('a copy that became stale after it was read', () => {
  const changes = [
    ['a truncation', { truncateFrom: 2 }, { 1: 'one' }],
    ['an overwritten entry', { entries: [entries(2, ['new'])] }, { 1: 'one', 2: 'new', 3: 'three' }],
  ] as const;

  it.each(changes)('does not undo %s that is durable', (_name, batch, expected) => {
    const node = new TestNode();
    const deliver = node.holdRelocation();
    node.write(node.idle, batch);
    deliver();
    node.disk.run();
    expect(node.stat('segments')).toBeLessThanOrEqual(4);
    expect(node.restarted()).toEqual({ 1: expected, ...others });
  });

  it.each(changes)('does not undo %s in the same batch', (_name, batch, expected) => {
    const node = new TestNode();
    node.holdRelocation()();
    node.write(node.idle, batch);
    expect(node.stat('segments')).toBeLessThanOrEqual(4);
    expect(node.restarted()).toEqual({ 1: expected, ...others });
  });

  it('does not bring back a dropped replica', () => {
    const node = new TestNode();
    const deliver = node.holdRelocation();
    node.idle.close(() => undefined);
    now(node.disk, (done) => node.storage.dropReplica(1, 9, done));
    deliver();
    node.disk.run();
    expect(node.restarted()).toEqual(others);
  });
});

describe('relocation of damaged records', () => {
  it.each([
    ['payload', 'onetwothree', 0],
    ['record header', 'onetwothree', -80],
  ])('confines a damaged %s to its replica, and frees its segment', (_name, text, distance) => {
    const node = new TestNode();
    const bytes = node.disk.content(firstSegment);
    bytes[Buffer.from(bytes).indexOf(text) + distance] = 0xff;
    node.churn(30);
    expect(node.disk.paths()).not.toContain(firstSegment);
    expect(node.reports).toEqual([expect.stringContaining('entries 1 to 3 of replica 1 are damaged')]);
    const read = now(node.disk, (done) => node.idle.read({ from: 1, to: 3 }, 1_000, done));
    expect(read).toMatchObject({ code: 'E_JOURNAL_CORRUPT', text: expect.not.stringContaining('etcdctl') as unknown });
    expect(node.restarted()).toEqual({ 1: 'E_JOURNAL_CORRUPT', ...others });
  });

  it('lets the node start again once a replica has compacted the damage that it read, although most of the journal is live', () => {
    const node = new TestNode();
    for (let index = 4; index < 30; index++)
      node.write(node.idle, { entries: [entries(index, ['y'.repeat(800)])], commit: index });
    const bytes = node.disk.content(firstSegment);
    bytes[Buffer.from(bytes).indexOf('onetwothree')] = 0xff;
    expect(now(node.disk, (done) => node.idle.read({ from: 1, to: 3 }, 1_000, done))).toMatchObject({
      code: 'E_JOURNAL_CORRUPT',
    });
    node.write(node.idle, { compactBelow: 4 });
    expect(node.restarted()).toEqual({ 1: {}, ...others });
  });

  it('reads again if only the first read was wrong', () => {
    const node = new TestNode();
    const read = node.disk.read.bind(node.disk);
    node.disk.read = (_file, _offset, bytes, done) => {
      node.disk.read = read;
      done(new Uint8Array(bytes));
    };
    node.churn(30);
    expect(node.disk.paths()).not.toContain(firstSegment);
    expect([node.reports, node.restarted()]).toEqual([[], intact]);
  });

  it('keeps the segments while reads fail, warns, and catches up afterwards', () => {
    const node = new TestNode();
    const read = node.disk.read.bind(node.disk);
    node.disk.read = (_file, _offset, _bytes, done) => done(failure('E_DISK_IO', 'the read failed (EIO).', 74));
    node.churn(40);
    expect(node.disk.paths()).toContain(firstSegment);
    expect(node.reports[0]).toMatch(/cannot shrink.*EIO/u);
    expect(node.reports.length).toBeLessThanOrEqual(node.stat('segments'));
    node.disk.read = read;
    node.churn(5);
    expect(node.stat('segments')).toBeLessThanOrEqual(4);
    expect(node.restarted()).toEqual(intact);
  });
});

describe('the cost of idle replicas', () => {
  it('stays proportional to their data, in space and in copied bytes', () => {
    const node = new TestNode();
    const cold = Array.from({ length: 20 }, (_, i) => addReplica(node.disk, node.storage, 10 + i));
    for (let index = 1; index <= 4; index++)
      for (const journal of cold) journal.append({ entries: [entries(index, ['c'.repeat(200)])], commit: index });
    node.storage.flush();
    node.disk.run();
    const before = node.stat('bytes');
    let most = 0;
    for (let i = 0; i < 200; i++) {
      node.churn(1);
      most = Math.max(most, node.stat('segments'));
    }
    const relocated = node.stat('relocatedBytes');
    expect(node.stat('liveBytes')).toBeLessThan(24_000);
    expect(most * 4_096).toBeLessThan(4 * 24_000);
    expect(relocated).toBeGreaterThan(24_000);
    expect(relocated).toBeLessThan(node.stat('bytes') - before - relocated);
    // Adjacent entries have been joined into one record, except where a batch ended.
    expect(cold.reduce((rows, journal) => rows + Number(journal.stats()['indexRows']), 0)).toBeLessThan(60);
  });

  it('is nothing while no data dies', () => {
    const node = new TestNode();
    for (let index = 4; index < 100; index++)
      node.write(node.idle, { entries: [entries(index, ['y'.repeat(800)])], commit: index });
    expect([node.stat('segments') > 20, node.stat('relocatedBytes')]).toEqual([true, 0]);
  });

  it('ends with their drop, even if nothing else is written', () => {
    const node = new TestNode();
    for (let index = 4; index < 50; index++)
      node.write(node.idle, { entries: [entries(index, ['y'.repeat(800)])], commit: index });
    node.idle.close(() => undefined);
    now(node.disk, (done) => node.storage.dropReplica(1, 9, done));
    expect(node.stat('segments')).toBeLessThanOrEqual(2);
    expect(node.restarted()).toEqual(others);
  });

  it('stays bounded under a load that never pauses, in batches larger than a segment', () => {
    const node = new TestNode();
    const hot = addReplica(node.disk, node.storage, 4);
    let most = 0;
    hot.onDurable = (write) => {
      most = Math.max(most, node.stat('segments'));
      const index = write + 1;
      // Every segment also gets an entry that stays live.
      node.idle.append({ entries: [entries(index + 2, ['z'])], commit: 0 });
      if (index < 100) hot.append({ entries: [entries(index, ['x'.repeat(5_000)])], commit: index, compactBelow: index });
      hot.flush();
    };
    node.write(hot, { entries: [entries(1, ['x'])] });
    expect(most).toBeLessThan(15);
  });
});
