import { noEpoch } from '@quorate/interface';
import type { SnapshotMeta } from '@quorate/interface';
import { expect, test } from 'vitest';
import type { Apply } from '../../src/apply/apply.ts';
import { LearnerThrottle } from '../../src/snapshots/learner-throttle.ts';
import type { Links } from '../../src/peers/links.ts';
import type { ReplicaContext } from '../../src/replica-context.ts';
import { SnapshotServe } from '../../src/snapshots/snapshot-serve.ts';
import { Snapshots } from '../../src/snapshots/snapshots.ts';

function metaAt(index: number): SnapshotMeta {
  const what = { configs: [], core: new Uint8Array(0), stateMachine: 'register', version: 1 };
  return { id: `s${index}`, index, epoch: noEpoch, ordinal: index, bytes: 4, ...what };
}

/** The snapshots of a member that has applied all entries, and the ids that the last removal kept. */
class Scenario {
  nowMs = 0;
  kept: readonly string[] = [];
  readonly snapshots: Snapshots<object>;
  private readonly serve: SnapshotServe<object>;

  constructor() {
    const files = {
      removeAllBut: (ids: readonly string[]) => void (this.kept = ids),
      read: (_id: string, _offset: number, _maxBytes: number, done: (chunk: Uint8Array) => void) => done(new Uint8Array(2)),
    };
    const host = { random: () => 0, crc32: () => 0 };
    const limits = { snapshotReads: 1, snapshotChunkBytes: 2, core: { messageBytes: 2 } };
    const member = {
      now: () => this.nowMs,
      post: (task: () => void) => task(),
      standing: {},
      diskHealth: { noteSnapshotLost() {} },
      roster: { config: { learners: [] } },
      options: { transport: {}, stateMachine: {}, storage: { snapshots: files }, host, limits, snapshotCount: 10 },
    } as unknown as ReplicaContext<object>;
    this.snapshots = new Snapshots(
      member,
      { applied: 1000, awaitSnapshot() {} } as unknown as Apply<object>,
      { arriving() {} } as never,
    );
    const links = { peerOf: () => 2, sendRuntime: () => {} } as unknown as Links<object>;
    this.serve = new SnapshotServe(member, links, this.snapshots, new LearnerThrottle(member, { applied: 1000 }));
    this.snapshots.begin(metaAt(10));
  }

  /** A peer fetches a part of a snapshot. */
  read(id: string): void {
    this.serve.read(1, { kind: 'snapshot-read', id, offset: 0, maxBytes: 2 });
  }

  /** Marks a newer snapshot, durably. */
  mark(index: number): void {
    this.snapshots.marked(metaAt(index), index);
    this.snapshots.release(index);
  }
}

test('a snapshot goes when a newer one is current', () => {
  const scenario = new Scenario();
  scenario.mark(20);
  expect(scenario.kept).toEqual(['s20']);
});

test('one that a peer still reads stays, over any number of newer ones, until the peer has been silent for long', () => {
  const scenario = new Scenario();
  for (const index of [20, 30, 40]) {
    scenario.read('s10');
    scenario.nowMs += 29_000;
    scenario.mark(index);
    expect(scenario.kept).toEqual([`s${index}`, 's10']);
  }
  scenario.nowMs += 1000;
  scenario.mark(50);
  expect(scenario.kept).toEqual(['s50']);
  expect([...scenario.snapshots.known.keys()]).toEqual(['s50']);
});
