import { at } from '@quorate/interface';
import type { IncarnationHistory, IncarnationProgress, JournalBatch } from '@quorate/interface';
import type { KnownIncarnations, RuntimeMessage } from '@quorate/runtime';
import { adviceFor } from '@quorate/runtime/internal';
import { expect, test } from 'vitest';
import type { PeerAdmission } from '../../src/peers/admission.ts';
import { compareHistories } from '../../src/incarnations/compare-incarnations.ts';
import { IncarnationTracker } from '../../src/incarnations/incarnation-tracker.ts';
import { IncarnationGossip } from '../../src/incarnations/incarnation-gossip.ts';
import type { ReplicaContext } from '../../src/replica-context.ts';

const self = 1;

/** A data directory, with the incarnation histories that survive a restart. */
class Directory {
  lists: readonly IncarnationHistory[] | undefined;
  met = new Map<number, IncarnationProgress>();
  sequence = 0;
  incarnation = 0;
  peerDisks = new Map<number, string>();
  /** The writes of the file that are in flight. If undefined, each write completes at once. */
  writing: (() => void)[] | undefined;

  start(): { tracker: IncarnationTracker<never>; gossip: IncarnationGossip<never>; told: RuntimeMessage[] } {
    const journal = (): unknown => ({ sequence: this.sequence, met: [...this.met.values()] });
    this.incarnation += 1;
    const storage = {
      readLives: (done: (lists: unknown) => void) => done(this.lists),
      writeLives: (lists: readonly IncarnationHistory[], done: () => void) => {
        const finish = (): void => {
          this.lists = lists;
          done();
        };
        if (this.writing === undefined) finish();
        else this.writing.push(finish);
      },
      get journal() {
        return journal();
      },
    };
    const member = {
      options: { self, storage, transport: { delivery: 'fifo' }, newLifeId: self * 100 + this.incarnation },
      identity: { incarnation: this.incarnation, peerDisks: this.peerDisks },
      roster: { config: { id: 1, members: [] }, info: (id: number) => (id < 9 ? {} : undefined) },
      advice: adviceFor(),
      log() {},
      post: (task: () => void) => task(),
    } as unknown as ReplicaContext<never>;
    const tracker = new IncarnationTracker(member, { worked() {}, superseded() {} });
    tracker.begin(0, () => undefined);
    const told: RuntimeMessage[] = [];
    const admission = { config: { members: [] } } as unknown as PeerAdmission<never>;
    return { tracker, gossip: new IncarnationGossip({ member, admission, tracker }, (message) => told.push(message)), told };
  }

  /** Writes a batch, as the journal does. */
  write(tracker: IncarnationTracker<never>, batch: Partial<JournalBatch>): readonly IncarnationProgress[] {
    const { met = [] } = tracker.attachProgress({ entries: [], commit: 0, ...batch });
    this.sequence += 1;
    for (const word of met) this.met.set(word.member, word);
    return met;
  }
}

const lives = (member: number, ...ids: readonly number[]): IncarnationHistory => ({
  member,
  since: 1,
  lives: ids.map((id, place) => ({ incarnation: place + 1, id, held: 5, worked: place < ids.length - 1 })),
});

const said = (...known: readonly IncarnationHistory[]): KnownIncarnations => ({ kind: 'lives', known, leader: 0, round: 0 });

test('a peer counts as having worked if it is connected during a commit, but not through votes or a shutdown', () => {
  const directory = new Directory();
  const { tracker } = directory.start();
  tracker.recordCurrent(() => undefined);
  tracker.recordPeer(lives(2, 201), () => undefined);
  expect(directory.write(tracker, { hardState: Uint8Array.of(1) })).toEqual([]);
  expect(tracker.finalBatch()).toBeUndefined();
  tracker.recordPeer(lives(2, 201, 202), () => undefined);
  expect(directory.write(tracker, { commit: 1 })).toEqual([
    { member: 2, life: 202, held: 5 },
    { member: self, life: 101, held: 0 },
  ]);
  tracker.onDurabilityMark(2, 9);
  expect(tracker.finalBatch()?.met).toEqual([{ member: 2, life: 202, held: 9 }]);
});

test('the histories survive a restart, which adds an incarnation', () => {
  const directory = new Directory();
  const first = directory.start().tracker;
  first.recordCurrent(() => undefined);
  first.recordPeer(lives(2, 201), () => undefined);
  directory.write(first, { commit: 1 });
  const [own, other] = directory.start().tracker.report().known;
  expect(own).toEqual({
    member: self,
    since: 1,
    lives: [
      { incarnation: 1, id: 101, held: 1, worked: true },
      { incarnation: 2, id: 102, held: 1, worked: false },
    ],
  });
  expect(other).toMatchObject({ member: 2, lives: [{ id: 201, worked: true }] });
});

test.each([
  ['a copy of the first start, made before the list was written', {}, 'behind'],
  ['a directory of a release without lists, which has written', { sequence: 3 }, 'ahead'],
  ['one whose list was removed after it had met others', { peerDisks: new Map([[2, 'disk-2']]) }, 'ahead'],
])('a second start without a file of incarnations: %s', (_, state, relation) => {
  const { tracker } = Object.assign(new Directory(), { incarnation: 1, ...state }).start();
  const remembered = { member: self, since: 1, lives: [{ incarnation: 1, id: 101, held: 7, worked: true }] };
  expect(compareHistories(at(tracker.report().known, 0), remembered, 102)).toBe(relation);
});

test('connected members gossip changes at most once a second, and learn about third members', () => {
  const directory = new Directory();
  const { tracker, gossip, told } = directory.start();
  gossip.proceed(0);
  expect(told).toEqual([]);
  tracker.recordPeer(lives(2, 201), () => undefined);
  expect(gossip.nextDeadlineMs()).toBe(0);
  for (const nowMs of [10, 500]) gossip.proceed(nowMs);
  expect(told).toEqual([{ ...tracker.report(), leader: 0, round: 0 }]);
  expect(gossip.nextDeadlineMs()).toBe(Number.POSITIVE_INFINITY);

  expect(gossip.receive(2, said(lives(2, 201), lives(3, 301, 302)))).toBe(true);
  expect(directory.lists).toContainEqual(lives(3, 301, 302));
  // An older list changes nothing.
  expect(gossip.receive(2, said(lives(2, 201), lives(3, 301)))).toBe(true);
  expect(tracker.report().known).toContainEqual(lives(3, 301, 302));
  gossip.proceed(1000);
  expect(told).toHaveLength(1);
  gossip.proceed(1010);
  expect(told).toHaveLength(2);
});

test('an incarnation is durable before a link to it opens, even if another member reported it first', () => {
  const directory = new Directory();
  const { tracker } = directory.start();
  directory.writing = [];
  tracker.learn([lives(2, 201)]);
  let isOpen = false;
  tracker.recordPeer(lives(2, 201), () => (isOpen = true));
  expect(isOpen).toBe(false);
  while (directory.writing.length > 0) directory.writing.shift()?.();
  expect(isOpen).toBe(true);
  expect(directory.lists).toContainEqual(lives(2, 201));
});

test('a member stops if it learns of incarnations that its directory lacks', () => {
  const { gossip } = new Directory().start();
  const newer = said(lives(2, 201), lives(self, 199, 198));
  expect(() => gossip.receive(2, newer)).toThrow(
    expect.objectContaining({ failure: expect.objectContaining({ code: 'E_DATA_OLD', exit: 65 }) }),
  );
  expect(gossip.receive(2, said(lives(3, 301)))).toBe(false);
});

test('a directory that was found stale is still stale at its next start, whoever connected meanwhile', () => {
  const copy = new Directory();
  const first = copy.start();
  first.tracker.recordCurrent(() => undefined);
  first.tracker.recordPeer(lives(2, 201), () => undefined);
  const met = at(first.tracker.report().known, 0);
  copy.write(first.tracker, { hardState: Uint8Array.of(1) });
  expect(() =>
    first.gossip.receive(2, said(lives(2, 201), { ...met, lives: [{ incarnation: 1, id: 77, held: 9, worked: true }] })),
  ).toThrow(expect.objectContaining({ failure: expect.objectContaining({ code: 'E_DATA_OLD' }) }));
  const second = copy.start();
  expect(() => second.gossip.receive(2, said(lives(2, 201), met))).toThrow(
    expect.objectContaining({ failure: expect.objectContaining({ code: 'E_DATA_OLD' }) }),
  );
});

test('the report of a peer does not bring a removed member back', () => {
  const { tracker } = new Directory().start();
  tracker.learn([lives(2, 201), lives(9, 901)]);
  expect(tracker.peers()).toEqual([2]);
});
