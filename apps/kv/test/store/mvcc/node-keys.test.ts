import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { NodeKeys, type StoredKey } from '../../../src/store/mvcc/node-keys.ts';

// Keys are texts of one byte per character here, so that `<` orders them bytewise.
const bytesOf = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, 'latin1'));

/** The key lies between other bytes, as in a record. */
const stored = (text: string): StoredKey => ({ keySource: bytesOf(`\xff${text}\xff`), keyStart: 1, keyBytes: text.length });

function commonBytes(a: string, b: string): number {
  let bytes = 0;
  while (bytes < a.length && a[bytes] === b[bytes]) bytes++;
  return bytes;
}

/** True if the node finds the position of `text`, and reports no more known bytes than the keys on both sides of it share. */
function findsPosition(row: NodeKeys<StoredKey>, sorted: readonly string[], text: string, above: boolean): boolean {
  const search = { key: bytesOf(text), knownBytes: 0 };
  const position = sorted.filter((other) => other < text || (above && other === text)).length;
  return (
    row.positionOf(search, above) === position &&
    search.knownBytes <= commonBytes(sorted[position - 1] ?? '', sorted[position] ?? '')
  );
}

// Most keys have the whole stem, so their heads are equal until the node extends its prefix.
const anyKey = fc.record({
  stemBytes: fc.oneof({ arbitrary: fc.constant(20), weight: 3 }, { arbitrary: fc.nat(20), weight: 1 }),
  end: fc.string({ unit: fc.constantFrom('\0', 'a', 'z', '\xff'), maxLength: 8 }),
});
const anyStep = fc.record({
  key: anyKey,
  action: fc.constantFrom(
    'insert',
    'insert',
    'insert',
    'insert',
    'remove',
    'extend prefix',
    'keep left',
    'keep right',
    'keep last',
  ),
  pick: fc.nat(),
});

test('a node finds the positions of keys, whatever prefix its insertions and splits have produced', async () => {
  await fc.assert(
    fc.property(fc.constantFrom('\0', 'k', '\xff'), fc.array(anyStep, { minLength: 30, maxLength: 40 }), (fill, steps) => {
      let row = new NodeKeys<StoredKey>((each) => each);
      let sorted: string[] = [];
      for (const { key, action, pick } of steps) {
        const text = fill.repeat(key.stemBytes) + key.end;
        if (action === 'insert' && !sorted.includes(text)) {
          sorted = [...sorted, text].sort();
          row.insert(sorted.indexOf(text), stored(text), bytesOf(text));
        } else if (action === 'remove' && sorted.length > 0) {
          row.remove(pick % sorted.length);
          sorted.splice(pick % sorted.length, 1);
        } else if (action === 'extend prefix') row.extendPrefix();
        else if (action.startsWith('keep') && sorted.length > 2) {
          const position = action === 'keep last' ? sorted.length - 1 : 1 + (pick % (sorted.length - 1));
          const right = new NodeKeys<StoredKey>((each) => each);
          row.moveTail(position, right);
          [row, sorted] = action === 'keep left' ? [row, sorted.slice(0, position)] : [right, sorted.slice(position)];
        }
        const sought = [text, fill.repeat(key.stemBytes), ...sorted];
        const misplaced = sought.filter(
          (each) => !findsPosition(row, sorted, each, false) || !findsPosition(row, sorted, each, true),
        );
        if (misplaced.length > 0) expect(misplaced).toEqual([]);
      }
      expect(row.keys).toHaveLength(sorted.length);
    }),
    { numRuns: 100 },
  );
});
