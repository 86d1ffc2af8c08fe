import { noEpoch } from '@quorate/interface';
import { expect, test } from 'vitest';
import type { Apply } from '../../src/apply/apply.ts';
import type { ReplicaContext } from '../../src/replica-context.ts';
import { Snapshots } from '../../src/snapshots/snapshots.ts';

const sliceMs = 2;

/** A member that takes an endless snapshot, in which each chunk uses up a time slice. */
class Scenario {
  nowMs = 0;
  readonly apply = {
    applied: 1000,
    ordinal: 1,
    clusterMs: 0,
    wallMs: 0,
    tenure: 0,
    marks: { encode: () => undefined },
    commandIds: { size: 0, encode: () => undefined },
    sessions: { list: () => [] },
  };
  private readonly snapshots: Snapshots<object>;

  constructor() {
    const writer = { write: (_chunk: Uint8Array, done: () => void) => done() };
    const storage = {
      journal: { grownBytes: () => 1 },
      snapshots: { writer: (_meta: object, _resume: boolean, done: (given: object) => void) => done(writer) },
    };
    const next = (): Uint8Array => {
      this.nowMs += sliceMs;
      return new Uint8Array(1);
    };
    const host = { random: () => 0, crc32: () => 0, monotonicMs: () => this.nowMs };
    const member = {
      now: () => this.nowMs,
      post: (task: () => void) => task(),
      request: () => {},
      state: 'running',
      identity: { incarnation: 1 },
      core: { metaAt: (index: number) => ({ index, epoch: noEpoch, configs: [] }) },
      machine: { snapshot: () => ({ next }) },
      options: { storage, host, stateMachine: {}, limits: { sliceMs, snapshotGrowthBytes: 0 }, snapshotCount: 10 },
    };
    this.snapshots = new Snapshots(
      member as unknown as ReplicaContext<object>,
      this.apply as unknown as Apply<object>,
      {} as never,
    );
    // The start, and the replica's section.
    this.snapshots.work(false);
    this.snapshots.work(false);
  }

  /** Takes the next slice, and returns the length of the pause after it. */
  pauseMs(): number {
    this.nowMs = Math.max(this.nowMs, this.snapshots.nextDeadlineMs(this.nowMs));
    this.snapshots.work(false);
    return Math.max(0, this.snapshots.nextDeadlineMs(this.nowMs) - this.nowMs);
  }
}

test('a snapshot leaves most of the time to commands, and runs at full speed if there are none', () => {
  const scenario = new Scenario();
  for (let i = 0; i < 50; i++) {
    scenario.apply.applied += 1;
    expect(scenario.pauseMs()).toBe(3 * sliceMs);
  }
  expect(scenario.pauseMs()).toBe(3 * sliceMs);
  scenario.nowMs += 100;
  expect(scenario.pauseMs()).toBe(0);
  scenario.apply.applied += 1;
  expect(scenario.pauseMs()).toBe(3 * sliceMs);
});
