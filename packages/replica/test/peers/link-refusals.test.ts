import { describe, expect, test } from 'vitest';
import { isMembersOnlyRefusal } from '../../src/older-releases/refusal-texts.ts';
import * as refusals from '../../src/peers/link-refusals.ts';
import { readRefusal, withFields } from '../../src/peers/refusal-fields.ts';

// The texts of the releases 7f80c0f, 0f837d0 and 4ab447f, oldest first. Never edit one: members of those releases still send them.
const released = {
  wiped: [
    'E_MEMBER_WIPED: n2 was met with another disk (got=d2, allowed=d1). Put its earlier data directory back, or replace it by a membership change.',
    'E_MEMBER_WIPED: n2 was met with another disk (got=d2, allowed=d1). Start it with the data directory that it had before (--data-dir). If there is none, replace the member: etcdctl member remove ID, etcdctl member add NAME --peer-urls=http://HOST:PORT (lock service: DELETE and POST at /v1/members), then start it with an empty directory and --initial-cluster-state existing.',
    'E_MEMBER_WIPED: n2 has a different data directory than at first contact (got=d2, allowed=d1). Start it with the data directory that it had before (--data-dir). If there is none, replace the member: run etcdctl member remove ID and etcdctl member add NAME --peer-urls=http://HOST:PORT (other services: DELETE and POST at /v1/members), then start it with an empty directory and --initial-cluster-state existing.',
  ],
  removed: 'E_REMOVED: member 2a was removed from the cluster (configuration 17).',
  version:
    'E_VERSION: member 2a (n2) is refused: version 3 of the state machine kv is active, but its program supports only version 2. Upgrade n2 and start it again. Its data was not changed.',
  membersOnly: 'E_PROTOCOL: this address is for members (got=client). Use the other address of this member.',
  // These have the same codes, but do not concern the process that receives them.
  others: [
    'E_MEMBER_WIPED: the member that was called was wiped, and takes no part.',
    'E_MEMBER_WIPED: the data directory of the member that was called was replaced; it cannot join.',
    'E_MEMBER_WIPED: the member at this address has lost its data directory, and cannot rejoin the cluster.',
    'E_VERSION: no common wire version (got=2-2, allowed=1). Upgrade the older side.',
    'E_PROTOCOL: this address is for native clients (got=member). Use the other address of this member.',
  ],
};

const wiped = refusals.wipedRefusal('n2', 'd2', 'd1');
const removed = refusals.removedRefusal(0x2a, 17);
const version = refusals.versionRefusal({ id: 0x2a, name: 'n2', known: 2 }, { name: 'kv', versionInForce: 3 });

test('each refusal begins with the text that the last release wrote', () => {
  expect([wiped, removed, version].map((text) => text.split(' fields=')[0])).toEqual([
    released.wiped.at(-1),
    released.removed,
    released.version,
  ]);
  expect(refusals.wrongListenerRefusal('member', 'client')).toBe(released.membersOnly);
});

describe.each(['', ' (refused by the other end) [tcp://a:1]'])('with the suffix "%s"', (suffix) => {
  test.each([
    ['E_MEMBER_WIPED', wiped, { diskId: 'd2' }],
    ['E_REMOVED', removed, { member: 0x2a, configId: 17 }],
    ['E_VERSION', version, { member: 0x2a }],
    ['E_VERSION', refusals.featureRefusal(0x2a, 'n2', 'commandIds'), { member: 0x2a }],
    ['E_CLUSTER_ID', refusals.foundedRefusal('c2', 'c1', 'n "1}'), { clusterId: 'c2', owner: 'n "1}' }],
    ['E_OTHER_HISTORY', refusals.otherHistoryRefusal('n2', 'bb', { history: 'aa', options: { name: 'n1' } }), { history: 'bb' }],
  ])('%s says the same in its fields and, for older releases, in its text', (code, refusal, fields) => {
    const text = refusal.split(' fields=')[0] + suffix;
    expect(readRefusal(refusal + suffix)).toEqual({ code, text, fields });
    expect(readRefusal(text)).toEqual({ code, text, fields });
    expect(readRefusal(refusal.replace(/: .* fields=/u, ': other words. fields=') + suffix).fields).toEqual(fields);
  });

  test.each(released.wiped)('a released refusal names the wiped disk: %s', (text) => {
    expect(readRefusal(text + suffix).fields).toEqual({ diskId: 'd2' });
  });

  test('a released refusal tells that an address is only for members', () => {
    expect(isMembersOnlyRefusal(released.membersOnly + suffix)).toBe(true);
  });
});

test('a name that looks like fields does not redirect a refusal', () => {
  expect(readRefusal(refusals.featureRefusal(2, withFields('n2', { member: 1 }), 'commandIds')).fields).toEqual({ member: 2 });
});

test.each(released.others)('no process acts on %s', (text) => {
  expect([readRefusal(text).fields, isMembersOnlyRefusal(text)]).toEqual([{}, false]);
});
