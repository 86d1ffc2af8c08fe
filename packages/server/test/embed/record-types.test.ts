import { expectTypeOf, test } from 'vitest';
import { openNode } from '../../src/index.ts';

const where = { name: 'n1', members: {} };

// The compiler checks these functions. They are never called.

test('a record function that is written in place gets the type of its context', () => {
  const plain = async () => {
    const node = await openNode({
      ...where,
      records: { echo: { apply: (_old: unknown, _new: number, { key }) => ({ reply: key }) } },
    });
    return (await node.createSpace('echoes', { records: 'echo' })).execute('key', 1);
  };
  expectTypeOf(plain).returns.resolves.toEqualTypeOf<string>();
});

test('a record function must return a result, and not the record or a promise', () => {
  const bare = { apply: (_old: unknown, balance: number) => ({ balance }) };
  const later = { apply: (_old: unknown, record: number) => Promise.resolve({ record }) };
  expectTypeOf(() => [
    // @ts-expect-error The result has none of the fields of a RecordResult.
    openNode({ ...where, records: { bare } }),
    // @ts-expect-error The same holds for a promise.
    openNode({ ...where, records: { later } }),
  ]).toBeFunction();
});
