import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { MvccStore } from '../../../src/store/mvcc/mvcc-store.ts';

const keys = 12;

// Writes a long or a short key; all but the last bytes are equal, as with a common prefix.
function writeKey(target: Uint8Array, number: number): Uint8Array {
  const key = target.subarray(0, number % 2 === 0 ? 300 : 30 + (number % 3));
  key.fill(0x6b);
  key[29] = number;
  return key;
}

function textOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('latin1');
}

test('keys survive the reuse of command buffers, the compaction of versions and the moves of their records', async () => {
  const step = fc.record({
    key: fc.nat(keys - 1),
    what: fc.constantFrom('put', 'put', 'put', 'delete', 'compact'),
    valueBytes: fc.constantFrom(0, 10, 3000, 9000),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 250, size: 'max' }), (steps) => {
      const store = new MvccStore();
      const command = new Uint8Array(310);
      for (const { key, what, valueBytes } of steps) {
        if (what === 'compact') {
          if (store.revision > store.compacted) store.compact(store.revision);
        } else {
          store.begin();
          const history = store.tree.find(writeKey(command, key));
          if (what === 'put') store.put(writeKey(command, key), new Uint8Array(valueBytes));
          else if (store.histories.current(history) !== undefined) store.delete(history);
          store.commit();
        }
        // The sender of the command reuses its memory.
        command.fill(0);
      }
      store.tree.scan(new Uint8Array(0), undefined, (history) => {
        const key = store.histories.keyView(history);
        expect(textOf(key)).toBe(textOf(writeKey(command, key.at(29) ?? 0)));
        expect(store.tree.find(key)).toBe(history);
        return true;
      });
      for (let number = 0; number < keys; number++) {
        const found = store.current(writeKey(command, number));
        if (found !== undefined) expect(textOf(found.key)).toBe(textOf(command.subarray(0, found.key.length)));
      }
    }),
  );
});
