import { expect, test } from 'vitest';
import { takeInventory } from '../../src/incarnations/inventory.ts';

// The third start of member 1, in an own storage whose journal has 10 batches and 20 entries.
test.each([
  [{ incarnation: 2, held: 10 }, { id: 's20-m1-i2-n1', index: 20 }, 'accepted'],
  [{ incarnation: 2, held: 0 }, { id: 's21-m11-i2-n1', index: 21 }, 'accepted'],
  [{ incarnation: 2, held: 0 }, { id: 's21-m1-i2-n1', index: 21 }, 'ends at entry 20, but this member has taken snapshot s21'],
  [{ incarnation: 2, held: 0 }, { id: 'seed-m1', index: 21 }, 'has taken snapshot seed'],
  [{ incarnation: 2, held: 11 }, { id: 's1-m1-i2-n1', index: 1 }, 'ends at batch 10'],
  [{ incarnation: 3, held: 0 }, { id: 's1-m1-i2-n1', index: 1 }, 'the identity is older'],
])('the incarnation %j and the snapshot %j: %s', (life, snapshot, expected) => {
  const lives = [
    { member: 2, lives: [{ incarnation: 9, held: 99 }] },
    { member: 1, lives: [life, { ...life, held: 0 }] },
  ];
  const storage = {
    journal: { sequence: 10 },
    readLives: (done) => done(lives),
    snapshots: { list: (done) => done([snapshot]) },
  };
  const opened = { storage, identity: { member: 1, incarnation: 3 }, recovered: { commit: 5, runs: [{ to: 20 }] } };
  let text;
  takeInventory(
    opened,
    (step) => step(),
    (found) => (text = found.text ?? 'accepted'),
  );
  expect(text).toContain(expected);
});
