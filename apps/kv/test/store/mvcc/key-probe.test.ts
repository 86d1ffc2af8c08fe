import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { KeyProbe } from '../../../src/store/mvcc/key-probe.ts';

test('compares as Buffer does, wherever two keys differ and whatever was loaded before', async () => {
  const probe = new KeyProbe();
  const end = fc.uint8Array({ maxLength: 10, min: 127, max: 128 });
  const shared = fc.oneof(fc.nat(40), fc.constant(1500));
  await fc.assert(
    fc.property(shared, end, end, (sharedBytes, one, other) => {
      const [key, stored] = [one, other].map((bytes) => Buffer.concat([Buffer.alloc(sharedBytes, 7), bytes])) as [Buffer, Buffer];
      const record = new DataView(Uint8Array.of(1, 2, 3, ...stored, 255).buffer);
      const order = Buffer.compare(key, stored);
      expect(probe.load(key).hash).toBe(new KeyProbe().load(key).hash);
      expect([probe.equals(record, 3, stored.length), probe.isAbove(record, 3, stored.length)]).toEqual([order === 0, order > 0]);
    }),
    { numRuns: 500 },
  );
});

test.each([0, 3, 100, 248, 251])('numbered keys spread over the slots of a table, with their number at byte %i', (offset) => {
  const probe = new KeyProbe();
  const key = Buffer.alloc(259, '0');
  const slots = new Set<number>();
  for (let number = 0; number < 8192; number++) {
    key.write(String(number).padStart(8, '0'), offset);
    slots.add(probe.load(key).hash & 0xffff);
  }
  // Random numbers would take about 7 700.
  expect(slots.size).toBeGreaterThan(7500);
});
