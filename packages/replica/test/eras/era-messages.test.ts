import { expect, test } from 'vitest';
import { decodeEraMessage } from '../../src/eras/era-messages.ts';
import type { EraParts } from '../../src/eras/era-parts.ts';
import { encodeJson } from '../../src/eras/era.ts';
import { Eras } from '../../src/eras/eras.ts';
import { eraAfter } from '../fixtures/sample-era.ts';

const era = eraAfter(7);
const request = { protocol: 'zab', formatVersion: 1, era: 0, configId: 1, applied: 0 };
const meta = { id: 'a-1', index: era.base, epoch: era.epoch, ordinal: 0, version: 1, bytes: 9, configs: [era.config] };
const offer = { do: 'offer', era, meta, core: [] };
const refusal = { code: 'E_USAGE', text: 'no' };

/** Copies of an object in each of which one field is missing. */
const withoutEach = (value: object) => Object.keys(value).map((key) => ({ ...value, [key]: undefined }));
const accepted = (messages: object[]) => messages.flatMap((message) => decodeEraMessage(encodeJson(message)) ?? []);

test.each([
  { do: 'announce', yours: 0 },
  { do: 'check', token: 1, request },
  { do: 'prepare', token: 1, request },
  { do: 'seal', token: 1, request },
  { do: 'reply', token: 1 },
  { do: 'ask' },
  offer,
])('the message $do is accepted only with all its fields', (message) => {
  expect(accepted([message, ...withoutEach(message)])).toEqual([message]);
});

test('a request or a refusal with a missing or wrong field is malformed', () => {
  const requests = [...withoutEach(request), { ...request, era: -1 }, { ...request, applied: 0.5 }];
  expect(accepted(requests.map((wrong) => ({ do: 'seal', token: 1, request: wrong })))).toEqual([]);
  const refusals = [refusal, null, { ...refusal, code: 'E_INVENTED' }, ...withoutEach(refusal)];
  expect(accepted(refusals.map((one) => ({ do: 'reply', token: 1, refusal: one })))).toMatchObject([{ refusal }]);
});

test('an offer needs a whole era, and a snapshot of that era whose id is no path', () => {
  const changes = [{ id: '../identity' }, { index: era.base - 1 }, { configs: [] }, { configs: [era.config, {}] }];
  expect(accepted(changes.map((change) => ({ ...offer, meta: { ...meta, ...change } })))).toEqual([]);
  expect(accepted(withoutEach(meta).map((wrong) => ({ ...offer, meta: wrong })))).toEqual([]);
  expect(accepted(withoutEach(era).map((wrong) => ({ ...offer, era: wrong })))).toEqual([]);
});

test('bytes that are no JSON are malformed', () => {
  expect(decodeEraMessage(Uint8Array.of(0x7b))).toBeUndefined();
});

test('a member reports a malformed message, so that its link is closed', () => {
  const parts = { member: { protocols: { eraNumber: 0 }, options: { graceMs: 1000 } } };
  const eras = new Eras(parts as EraParts<unknown>);
  expect([0, -1].map((yours) => eras.take(2, encodeJson({ do: 'announce', yours })))).toEqual([true, false]);
});

test.each([
  ['starting', 0],
  ['running', 1],
])('a member that is %s and has replayed a seal begins %i conversions', (state, expected) => {
  let begun = 0;
  const member = {
    state,
    core: {},
    now: () => 0,
    protocols: { eraNumber: 0, require: () => begun++ },
    options: { graceMs: 1000 },
  };
  new Eras({ member, apply: { seal: eraAfter(7) }, links: { peers: () => [] } } as never).proceed(0);
  expect(begun).toBe(expected);
});
