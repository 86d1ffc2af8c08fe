import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { decodeExpressions, encodeExpressions } from '../../src/expressions/expression-codec.ts';
import { conditions, parse, plain, S, times, updates } from './support.ts';

/** Every operator and every clause. */
const sample = {
  condition: parse(
    'Condition',
    `a = b AND a <> b OR a < b OR a <= b OR a > b OR a >= b OR a BETWEEN b AND :n OR NOT a IN (b) OR attribute_exists(a[2147483647])
     OR attribute_not_exists(a.b) OR attribute_type(a, :type) OR begins_with(a, b) OR contains(a, size(b))`,
    { ':type': S('N') },
  ),
  update: parse('Update', 'SET a = if_not_exists(a, :n) + b, b = a - b, c = list_append(a, b) REMOVE d[1] ADD e :n DELETE f :ss'),
};

/** Logs hold these bytes. If this test fails, the format needs a new version. */
const stored = [
  '01b401010c020c020c020c020c020c020c020c020c020c020c020b020202000100000102030200010000010204020001000001020502000100000102',
  '06020001000001020702000100000102080300010000010201020a0109020001000001021101000200ffffffff0f1201000200021302000100010314',
  '0200010000010215020001001601000102060001000d020f0200010001040001020001020e0200010000010200010a100200010000010201020c0302',
  '010e0403011009011b0116630a0002610002620104820a00024e0104820a0002630002640002650002660803780279',
].join('');

describe('stored expressions', () => {
  test('keep their bytes', () => {
    expect(Buffer.from(encodeExpressions(sample)).toString('hex')).toBe(stored);
    expect(plain(decodeExpressions(Buffer.from(stored, 'hex')))).toEqual(plain(sample));
  });

  test('are decoded as they were', async () => {
    await fc.assert(
      fc.property(fc.record({ condition: conditions, update: updates }, { requiredKeys: [] }), (expressions) => {
        expect(plain(decodeExpressions(encodeExpressions(expressions)))).toEqual(plain(expressions));
      }),
    );
  });

  test('hold a value once, and share it again when they are decoded', () => {
    const condition = parse('Condition', `a IN (${times(100, () => ':v').join()})`, { ':v': S('v'.repeat(10_000)) });
    const bytes = encodeExpressions({ condition });
    expect(bytes.length).toBeLessThan(10_300);
    const [, first, second] = decodeExpressions(bytes).condition.operands;
    expect(first.value).toBe(second.value);
  });

  test('are refused if they have another version or are cut short', () => {
    const bytes = encodeExpressions(sample);
    expect(() => decodeExpressions(bytes.with(0, 2))).toThrow('have format 2');
    for (let length = 0; length < bytes.length; length++)
      expect(() => decodeExpressions(bytes.subarray(0, length))).toThrow(RangeError);
  });
});
