import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { encodeResp, type RespValue } from '../../src/resp/encode.ts';
import { ReplyParser, RequestParser, RespError, type RespReply } from '../../src/resp/parser.ts';
import { splitWords } from '../../src/resp/split-words.ts';

/** Feeds `input` in chunks of these sizes, in a cycle. Returns what was parsed, followed by the error if there was one. */
function parse(
  parser: RequestParser | ReplyParser,
  input: string | Uint8Array,
  sizes: readonly number[] = [Infinity],
): unknown[] {
  const bytes = Buffer.from(input);
  const results: unknown[] = [];
  try {
    for (let [start, i] = [0, 0]; start < bytes.length; i++) {
      parser.push(bytes.subarray(start, (start += sizes[i % sizes.length] ?? 1)));
      for (let value = parser.next(); value !== undefined; value = parser.next()) results.push(value);
    }
  } catch (error) {
    if (!(error instanceof RespError)) throw error;
    results.push(error.message);
  }
  return results;
}

const chunkSizes = fc.array(fc.integer({ min: 1, max: 20 }), { minLength: 1 });
const syntax = fc.constantFrom(
  '\r\n',
  '\n',
  '\r',
  '*',
  '$',
  '%',
  '+',
  '-',
  ':',
  '_',
  '0',
  '1',
  '2',
  ' ',
  '"',
  "'",
  '\\',
  'x',
  'é',
);
const text = fc.oneof(fc.string({ unit: syntax }), fc.string({ unit: 'grapheme' }));
const line = text.map((any) => any.replaceAll(/[\r\n]/gu, ''));
const { reply } = fc.letrec<{ reply: RespReply }>((tie) => ({
  reply: fc.oneof(
    { maxDepth: 4 },
    text,
    fc.maxSafeInteger(),
    fc.constant(null),
    line.map((error) => ({ error })),
    fc.array(tie('reply'), { maxLength: 4 }),
  ),
}));

describe('however the bytes are split', () => {
  test('requests are parsed as they were encoded', async () => {
    await fc.assert(
      fc.property(fc.array(fc.array(text)), chunkSizes, (requests, sizes) => {
        expect(parse(new RequestParser(), requests.map((words) => encodeResp(words)).join(''), sizes)).toEqual(requests);
      }),
    );
  });

  test('inline requests are parsed as they were quoted', async () => {
    const quoted = (word: string): string => `"${Buffer.from(word).toString('hex').replaceAll(/../gu, '\\x$&')}"`;
    await fc.assert(
      fc.property(fc.array(fc.array(text)), fc.constantFrom('\n', '\r\n'), chunkSizes, (requests, end, sizes) => {
        expect(parse(new RequestParser(), requests.map((words) => words.map(quoted).join(' ') + end).join(''), sizes)).toEqual(
          requests,
        );
      }),
    );
  });

  test('replies are parsed as they were encoded, in both versions', async () => {
    await fc.assert(
      fc.property(fc.array(reply), fc.constantFrom(2, 3), chunkSizes, (replies, version, sizes) => {
        expect(parse(new ReplyParser(), replies.map((one) => encodeResp(one, version)).join(''), sizes)).toEqual(replies);
      }),
    );
  });

  test.each([RequestParser, ReplyParser])(
    'damaged input gives the same values and the same error in parser %#',
    async (Parser) => {
      const pieces = fc.array(
        fc.oneof(
          syntax,
          fc.array(text, { maxLength: 3 }).map((words) => encodeResp(words)),
        ),
        { maxLength: 20 },
      );
      await fc.assert(
        fc.property(
          pieces,
          fc.nat(),
          fc.nat(255),
          chunkSizes,
          fc.constantFrom(30, 1000),
          (parts, position, byte, sizes, maxBytes) => {
            const bytes = Buffer.from(`${parts.join('')}\n`);
            bytes[position % bytes.length] = byte;
            expect(parse(new Parser(maxBytes), bytes, sizes)).toEqual(parse(new Parser(maxBytes), bytes));
          },
        ),
      );
    },
  );

  test.each([
    ['a line', `${'a'.repeat(4000)}\n`],
    ['a bulk string', encodeResp(['a'.repeat(4000)])],
    ['many strings', encodeResp(Array.from({ length: 600 }, () => 'a'))],
  ])('the bytes of %s are copied and searched a bounded number of times', (_, input) => {
    const [allocate, search] = [vi.spyOn(Buffer, 'allocUnsafe'), vi.spyOn(Buffer.prototype as Buffer, 'indexOf')];
    const results = parse(new RequestParser(), input, [1]);
    const allocated = allocate.mock.calls.reduce((sum, [size]) => sum + size, 0);
    const searched = search.mock.calls.reduce(
      (sum, [, from], i) => sum + (search.mock.contexts[i] as Buffer).length - Number(from),
      0,
    );
    vi.restoreAllMocks();
    expect(results).toEqual([expect.any(Array)]);
    expect(allocated).toBeLessThan(5 * input.length);
    expect(searched).toBeLessThan(2 * input.length);
  });
});

test.each([
  ['*x\r\n', 'invalid multibulk length'],
  ['*1\r\n$-1\r\n', 'invalid bulk length'],
  ['*1\r\n$1e3\r\n', 'invalid bulk length'],
  ['*1\r\n*1\r\n', "expected '$': each element of a request is a bulk string"],
  ['*1\r\n$1\r\nab\r\n', 'a bulk string does not end with CRLF after its stated length'],
  ['AUTH "secret\r\n', 'unbalanced quotes in request'],
  ['*1\r\n$65536\r\n', 'a message may have at most 65536 bytes'],
  ['*9999999999\r\n', 'a message may have at most 65536 bytes'],
  ['a'.repeat(65_537), 'a message may have at most 65536 bytes'],
  [`*20000\r\n${'$0\r\n\r\n'.repeat(11_000)}`, 'a message may have at most 65536 bytes'],
])('malformed request %# is refused without waiting for more', (input, error) => {
  expect(parse(new RequestParser(), input)).toEqual([error]);
});

test('the size limit counts for each message, not for the stream', () => {
  expect(parse(new RequestParser(6), 'PING\r\nPING\r\nPINGS\r\n')).toEqual([
    ['PING'],
    ['PING'],
    'a message may have at most 6 bytes',
  ]);
  expect(parse(new ReplyParser(5), '+OK\r\n+OK\r\n+OKS\r\n')).toEqual(['OK', 'OK', 'a message may have at most 5 bytes']);
});

test.each([
  ['HTTP/1.1 400 Bad Request\r\n', 'the reply does not begin with a RESP type'],
  ['*1\r\n'.repeat(9), 'arrays may be nested at most 8 deep'],
  ['$2000000\r\n', 'a message may have at most 1048576 bytes'],
  [':1.5\r\n', 'invalid integer'],
])('malformed reply %# is refused', (input, error) => {
  expect(parse(new ReplyParser(), input)).toEqual([error]);
});

test.each<[RespValue, string, string]>([
  [{ map: { a: 1 } }, '*2\r\n$1\r\na\r\n:1\r\n', '%1\r\n$1\r\na\r\n:1\r\n'],
  [{ push: ['é', null] }, '*2\r\n$2\r\né\r\n$-1\r\n', '>2\r\n$2\r\né\r\n_\r\n'],
  [{ nullArray: true }, '*-1\r\n', '_\r\n'],
  [{ error: 'ERR a\r\n+OK' }, '-ERR a  +OK\r\n', '-ERR a  +OK\r\n'],
])('%j is encoded for each version', (value, resp2, resp3) => {
  expect([encodeResp(value, 2), encodeResp(value, 3)]).toEqual([resp2, resp3]);
});

test.each([
  [' \ta  b\t', ['a', 'b']],
  [String.raw`"a\n\"\\\xc3\xa4\xZ" '\'\n' ""`, ['a\n"\\äxZ', "'\\n", '']],
  [String.raw`a"b c" d\n #e`, ['ab c', 'd\\n', '#e']],
  ['"a"b', undefined],
  ["it's", undefined],
  [`"${'\\a'.repeat(500_000)}`, undefined],
])('line %# is split as Redis splits it', (input, words) => {
  expect(splitWords(input)).toEqual(words);
});
