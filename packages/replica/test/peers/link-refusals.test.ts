import type { Hello } from '@quorate/runtime';
import { adviceFor } from '@quorate/runtime/internal';
import { describe, expect, test } from 'vitest';
import { oldReleaseRefusal } from '../../src/features/hello-features.ts';
import * as refusals from '../../src/peers/link-refusals.ts';
import { readRefusal, withFields } from '../../src/peers/refusal-fields.ts';

const wiped = refusals.wipedRefusal('n2', 'd2', 'd1', adviceFor());
const removed = refusals.removedRefusal(0x2a, 17);
const version = refusals.versionRefusal({ id: 0x2a, name: 'n2', known: 2 }, { name: 'kv', versionInForce: 3 });

describe.each(['', ' (refused by the other end) [tcp://a:1]'])('with the suffix "%s"', (suffix) => {
  test.each([
    ['E_MEMBER_WIPED', wiped, { diskId: 'd2' }],
    ['E_REMOVED', removed, { member: 0x2a, configId: 17 }],
    ['E_VERSION', version, { member: 0x2a }],
    ['E_VERSION', refusals.featureRefusal(0x2a, 'n2', 'idRetention'), { member: 0x2a }],
    ['E_CLUSTER_ID', refusals.foundedRefusal('c2', 'c1', 'n "1}', adviceFor()), { clusterId: 'c2', owner: 'n "1}' }],
    ['E_OTHER_HISTORY', refusals.otherHistoryRefusal('n2', 'bb', { history: 'aa', options: { name: 'n1' } }), { history: 'bb' }],
  ])('%s has fields that do not depend on its text', (code, refusal, fields) => {
    const text = refusal.split(' fields=')[0] + suffix;
    expect(readRefusal(refusal + suffix)).toEqual({ code, text, fields });
    expect(readRefusal(text)).toEqual({ code, text, fields: {} });
    expect(readRefusal(refusal.replace(/: .* fields=/u, ': other words. fields=') + suffix).fields).toEqual(fields);
  });
});

test('a name that looks like fields does not redirect a refusal', () => {
  expect(readRefusal(refusals.featureRefusal(2, withFields('n2', { member: 1 }), 'idRetention')).fields).toEqual({ member: 2 });
});

test('the refusal of a member up to Preview 7 does not stop that member', () => {
  const text = oldReleaseRefusal({} as Hello, 'n2') ?? '';
  expect(readRefusal(text)).toEqual({ code: 'E_VERSION', text, fields: {} });
  // Those releases stop if they find their id by this pattern.
  expect(text).not.toMatch(/^E_VERSION: member \w+ \(/u);
});
