import type { MessageCodec } from '@quorate/interface';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { QuiesceSignal, withSignals } from '../../src/quiesce/signals.ts';

/** A codec whose messages may be any bytes, also those of a signal. */
const bytes: MessageCodec<Uint8Array> = { protocol: 'bytes', version: 1, encode: (message) => message, decode: (head) => head };
const codec = withSignals(bytes);
const awake = codec.encode(new QuiesceSignal('awake'));

test('a signal survives encoding', async () => {
  const number = fc.maxSafeNat();
  const kind = fc.constantFrom('quiesce', 'quiesced', 'awake');
  await fc.assert(
    fc.property(kind, number, number, number, number, (what, request, round, owner, index) => {
      const signal = new QuiesceSignal(what, request, { round, owner }, index);
      expect(codec.decode(codec.encode(signal))).toStrictEqual(signal);
    }),
  );
});

test.each([[[]], [[0]], [[0, 0]], [[...awake]]])("a core's message is never taken for a signal: %j", (message) => {
  expect(codec.decode(codec.encode(Uint8Array.from(message)))).toStrictEqual(Uint8Array.from(message));
});

test("a core's message that begins as protobuf does is not copied", () => {
  const message = Uint8Array.of(10, 0);
  expect(codec.encode(message)).toBe(message);
  expect(codec.decode(message)).toBe(message);
});

test.each([
  ['a newer version', awake.with(1, 2)],
  ['an unknown kind', awake.with(2, 3)],
  ['a number above 2^53', awake.with(awake.length - 1, 1)],
  ['missing bytes', awake.subarray(0, -1)],
])('a signal with %s is malformed', (_what, head) => {
  expect(codec.decode(head)).toBeUndefined();
});
