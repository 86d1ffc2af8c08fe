import { expect, test } from 'vitest';
import { parseExpressions } from '../../src/expressions/parse-expressions.ts';
import { concat } from '../../src/storage/bytes.ts';
import { encodeChange, Opcode, Wanted } from '../../src/storage/commands.ts';
import { entryKey, itemKey, tokenKey } from '../../src/storage/keys.ts';
import { recordKinds } from '../../src/storage/record-kinds.ts';
import { checkItem } from '../../src/values/check-value.ts';

// Stored data and logs have these bytes. A difference needs a new version of the record kind, not a new snapshot of this test.

const hex = (bytes) => bytes && Buffer.from(bytes).toString('hex');
const item = checkItem({ pk: { S: 'a' }, sk: { N: '1' }, owner: { S: 'ann' } });

test('the keys of items, index entries and tokens', () => {
  const index = { name: 'owners', keys: [{ name: 'owner' }] };
  const table = { keys: [{ name: 'pk' }, { name: 'sk' }], indexes: [{ name: 'other' }, index] };
  expect([itemKey(table, item), entryKey(table, index, item), tokenKey('t')].map(hex)).toMatchInlineSnapshot(`
    [
      "001c69ce4961000103820b00",
      "020c5611e9616e6e0001001c69ce4961000103820b00",
      "fe74",
    ]
  `);
});

test('commands and their results', () => {
  const { condition } = parseExpressions({ ConditionExpression: 'attribute_not_exists(pk)' });
  const commands = [
    encodeChange({ action: 'put', item, condition }, Wanted.sizes, 100),
    encodeChange({ action: 'put', item, condition }, 0, 100),
    encodeChange({ action: 'delete', item }, 0, 100),
    concat(Uint8Array.of(Opcode.token), Uint8Array.of(7, 7)),
  ];
  let record;
  const lines = commands.map((command) => {
    const result = recordKinds.item.apply(record, command, { wallMs: 1.8e12 });
    record = result.delete ? undefined : (result.record ?? record);
    return `${hex(command)}: record ${hex(record)}, reply ${hex(result.reply)}, refuse ${hex(result.refuse)}`;
  });
  expect(lines).toMatchInlineSnapshot(`
    [
      "03000100000064000000130107011201000100000107011663010004706b010f0320706b026121736b04820a506f776e657206616e6e: record 010f0320706b026121736b04820a506f776e657206616e6e, reply 000000000000000f00000000, refuse undefined",
      "03000000000064000000130107011201000100000107011663010004706b010f0320706b026121736b04820a506f776e657206616e6e: record 010f0320706b026121736b04820a506f776e657206616e6e, reply undefined, refuse 01",
      "02: record undefined, reply undefined, refuse undefined",
      "050707: record 01c9c3800707, reply undefined, refuse undefined",
    ]
  `);
});
