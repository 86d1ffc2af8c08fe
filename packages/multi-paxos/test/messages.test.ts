import { configOf } from '@quorate/conformance/internal';
import { encodeConfig, packPayloads, placeEntries } from '@quorate/interface';
import { expect, test } from 'vitest';
import { describeMessage } from '../src/messages.ts';
import type { MultiPaxosMessage } from '../src/index.ts';
import { validateMessage } from '../src/validation.ts';
import { accept, ballot, heartbeat, metaOf, promise, vote } from './fixtures/lone.ts';

const b = ballot('3.2');
const fine: readonly (readonly [MultiPaxosMessage, string])[] = [
  [{ kind: 'prepare', ballot: b, fromSlot: 4 }, 'prepare 3.2 from 4'],
  [promise(b, { fromSlot: 4, chosenUpTo: 3 }), 'promise 3.2 votes 4- chosen up to 3'],
  [promise(b, { fromSlot: 4, toSlot: 6, trimmedBelow: 3 }), 'promise 3.2 votes 4-6 chosen up to 0 trimmed below 3'],
  [{ kind: 'nack', ballot: b, promised: ballot('3.3') }, 'nack 3.2 promised 3.3'],
  [
    {
      kind: 'accepted',
      ballot: b,
      runs: [
        { from: 1, to: 2 },
        { from: 4, to: 4 },
      ],
    },
    'accepted 3.2 1-2 4',
  ],
  [{ kind: 'chosen', runs: [{ from: 1, to: 2, ballot: b }] }, 'chosen 1-2@3.2'],
  [heartbeat('3.2', { chosenFrom: 2, chosenUpTo: 4 }), 'heartbeat 3.2 chosen up to 4 (from 2 in it)'],
  [
    heartbeat('3.2', { chosenFrom: 5, chosenUpTo: 4, readRound: 2, inContact: false }),
    'heartbeat 3.2 chosen up to 4 read 2 without contact',
  ],
  [
    { kind: 'heartbeat-response', ballot: b, readRound: 2, chosenUpTo: 4, lastSlot: 9 },
    'heartbeat-response 3.2 chosen up to 4 read 2',
  ],
  [{ kind: 'learn-request', fromSlot: 7 }, 'learn-request from 7'],
  [{ kind: 'learn-reply', fromSlot: 7, chosenUpTo: 9 }, 'learn-reply from 7 chosen up to 9'],
  [{ kind: 'have-snapshot', meta: metaOf(9, '1.1') }, 'have-snapshot at 9'],
  [{ kind: 'learned', chosenUpTo: 9 }, 'learned up to 9'],
  [{ kind: 'read-request', incarnation: 1, context: 6 }, 'read-request 6'],
  [{ kind: 'read-reply', incarnation: 1, context: 6, confirmed: true, index: 8 }, 'read-reply 6 at 8'],
  [{ kind: 'read-reply', incarnation: 1, context: 6, confirmed: false, index: 0 }, 'read-reply 6 refused'],
  [{ kind: 'read-query', incarnation: 1, context: 6 }, 'read-query 6'],
  [{ kind: 'read-query-reply', incarnation: 1, context: 6, lastSlot: 8 }, 'read-query-reply 6 last 8'],
  [{ kind: 'take-over', ballot: b }, 'take-over 3.2'],
];

test.each(fine)('accepts and describes %o', (message, text) => {
  expect(validateMessage(2, message, [])).toBeUndefined();
  expect(describeMessage(message)).toBe(text);
});

test('an Accept needs a proposal, and its description includes its commit notices', () => {
  expect(validateMessage(2, accept('3.2'), [])).toBe('an Accept without a proposal');
  expect(validateMessage(2, accept('3.2'), [vote('1:a@3.2'), vote('4:b@3.2')])).toBeUndefined();
  expect(validateMessage(2, accept('3.2'), [vote('1:a@3.1')])).toBe('a proposal whose ballot differs from that of its Accept');
  expect(describeMessage({ ...accept('3.2'), chosen: [{ from: 1, to: 1, ballot: b }] })).toBe('accept 3.2 chosen 1@3.2');
});

const numbers = [-1, 0.5, Number.NaN, 2 ** 53, Number.POSITIVE_INFINITY, '1', undefined];

test('every number of every message must be a safe integer', () => {
  for (const [message] of fine)
    for (const [field, value] of Object.entries(message)) {
      if (typeof value !== 'number') continue;
      for (const violation of numbers) {
        const bent = { ...message, [field]: violation } as unknown as MultiPaxosMessage;
        expect(validateMessage(2, bent, []), `${message.kind}.${field} = ${violation}`).toBeDefined();
      }
    }
});

test('every ballot must be valid, and that of a Prepare, Accept or heartbeat must belong to its sender', () => {
  for (const [message] of fine) {
    if (!('ballot' in message)) continue;
    for (const violation of [ballot('0.2'), ballot('3.0'), { round: 2 ** 52 + 1, owner: 2 }])
      expect(validateMessage(2, { ...message, ballot: violation }, []), message.kind).toBeDefined();
    const owned = ['prepare', 'heartbeat', 'take-over'].includes(message.kind);
    if (owned)
      expect(validateMessage(2, { ...message, ballot: ballot('3.1') }, [])).toBe('a ballot that does not belong to its sender');
  }
  expect(validateMessage(2, { kind: 'nack', ballot: b, promised: b }, [])).toBeDefined();
});

test('votes are inside their chunk, in ascending slots, and not above the promise', () => {
  const part = promise(b, { fromSlot: 2, toSlot: 5 });
  expect(validateMessage(1, part, [vote('2:a@1.1'), vote('5:b@3.2')])).toBeUndefined();
  expect(validateMessage(1, part, [vote('1:a@1.1')])).toBe('votes outside the slot range of their promise');
  expect(validateMessage(1, part, [vote('6:a@1.1')])).toBe('votes outside the slot range of their promise');
  expect(validateMessage(1, part, [vote('3:a@3.3')])).toBe('a vote whose ballot is above the promised one');
  expect(validateMessage(1, part, [vote('3:a@1.1'), vote('3:a@1.1')])).toBe('entries whose slots are invalid or not ascending');
  expect(validateMessage(1, { ...part, toSlot: 1 }, [])).toBe('a chunk of a promise that ends before it begins');
});

test('configurations are validated on receipt', () => {
  const entries = (bytes: Uint8Array): Parameters<typeof validateMessage>[2] => [
    placeEntries(
      packPayloads([bytes], () => 0),
      1,
      b,
      'config',
    ),
  ];
  expect(validateMessage(2, accept('3.2'), entries(encodeConfig({ ...configOf([1, 2, 3]), id: 1 })))).toBeUndefined();
  expect(validateMessage(2, accept('3.2'), entries(encodeConfig({ ...configOf([]), id: 1 })))).toBeDefined();
  expect(validateMessage(2, accept('3.2'), entries(Uint8Array.of(1)))).toBeDefined();
});
