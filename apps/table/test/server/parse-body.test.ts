import { expect, test, vi } from 'vitest';
import { parseBody } from '../../src/server/parse-body.ts';

const parse = (text: string): unknown => parseBody(Buffer.from(text));
const refusal = (type: string, text: string) => expect.objectContaining({ type, message: expect.stringContaining(text) });

test.each([
  ['brackets', '[', 'Nesting Levels'],
  ['objects', '{"a":', 'Nesting Levels'],
  ['tiny values', '0,', 'JSON values'],
  ['empty lists', '[]', 'JSON values'],
])('16 MB of %s are refused before they are parsed', (_name, part, text) => {
  const body = Buffer.alloc(16_000_000, part);
  const parsing = vi.spyOn(JSON, 'parse');
  expect(() => parseBody(body)).toThrow(refusal('ValidationException', text));
  expect(parsing).not.toHaveBeenCalled();
  parsing.mockRestore();
});

test('brackets and commas in strings do not count, whatever is escaped before them', () => {
  const value = ['\\', '"['.repeat(200), '\\"{'.repeat(200), ','.repeat(600_000)];
  expect(parse(JSON.stringify(value))).toEqual(value);
  expect(() => parse(`["\\\\",${'['.repeat(200)}`)).toThrow(refusal('ValidationException', 'Nesting'));
});

test('the deepest item and the one with the most values pass', () => {
  const deep = `${'{"M":{"a":'.repeat(31)}{"SS":["a"]}${'}}'.repeat(31)}`;
  expect(parse(`{"TransactItems":[{"Put":{"Item":{"a":${deep}}}}]}`)).toHaveProperty('TransactItems');
  expect(parse(`[${Array.from({ length: 204_800 }, () => '{"NULL":true}').join()}]`)).toHaveLength(204_800);
});

test('what is not JSON in UTF-8 is a SerializationException', () => {
  for (const body of [Buffer.from(''), Buffer.from('{"a":'), Buffer.from([0x22, 0xff, 0x22])])
    expect(() => parseBody(body)).toThrow(refusal('SerializationException', 'not valid'));
});
