import { expect, test, vi } from 'vitest';
import { DamageRepair } from '../../src/snapshots/damage-repair.ts';

/** A follower whose journal reports damage, and whose snapshots the test completes. */
function scene(voters: number[]) {
  const journal = { onDamage(_damage: object) {} };
  const begun: ((error?: Error) => void)[] = [];
  const options = { self: 1, storage: { journal }, scrubIntervalMs: 0 };
  const member = {
    state: 'running',
    leader: voters.at(-1),
    roster: { config: { voters } },
    diskHealth: { canTakeSnapshot: true, noteSnapshotLost: vi.fn<(isLost: boolean) => void>() },
    options,
    post: (task: () => void) => task(),
  };
  const calls = { begin: (_index: number, _deadlineMs: number, done: () => void) => begun.push(done) };
  new DamageRepair({ member, apply: { applied: 5 }, snapshots: { calls } } as never).begin();
  return { member, begun, damage: (code = 'E_DATA_DAMAGED') => journal.onDamage({ code, text: 'a bad entry' }) };
}

test('damage causes one snapshot at a time, and none during a shutdown', () => {
  const { member, begun, damage } = scene([1, 2]);
  damage();
  damage();
  begun[0]?.();
  member.state = 'stopping';
  damage();
  expect(begun).toHaveLength(1);
});

test('a member that has withdrawn takes no snapshot, and forgets those that failed before', () => {
  const { member, begun, damage } = scene([1, 2]);
  for (let i = 0; i < 3; i++) {
    damage();
    begun.shift()?.(new Error('the directory is gone'));
  }
  member.diskHealth.canTakeSnapshot = false;
  damage();
  expect(begun).toEqual([]);
  member.diskHealth.canTakeSnapshot = true;
  damage();
  expect(begun).toHaveLength(1);
});

test('after three failed snapshots a member gives up its state, unless no other member has it', () => {
  const [withOthers, alone] = [scene([1, 2]), scene([1])];
  for (const { begun, damage } of [withOthers, alone])
    for (let i = 0; i < 3; i++) {
      damage();
      begun.shift()?.(new Error('the disk is full'));
    }
  expect(withOthers.damage).toThrow('a bad entry');
  expect(() => withOthers.damage('E_SNAP_MISSING')).not.toThrow();
  expect(withOthers.member.diskHealth.noteSnapshotLost.mock.calls).toEqual([[true]]);
  alone.damage();
  expect(alone.member.diskHealth.noteSnapshotLost).not.toHaveBeenCalled();
  expect(alone.begun).toHaveLength(1);
});
