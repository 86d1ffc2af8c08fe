import { describe, expect, test } from 'vitest';
import {
  isMembersOnlyRefusal,
  isVersionRefusalOf,
  isWipedRefusalOf,
  removedRefusal,
  removingConfigId,
  versionRefusal,
  wipedRefusal,
  wrongListenerRefusal,
} from '../../src/peers/parsed-refusals.ts';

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

test('each refusal is written as the last release wrote it', () => {
  expect(wipedRefusal('n2', 'd2', 'd1')).toBe(released.wiped.at(-1));
  expect(removedRefusal(0x2a, 17)).toBe(released.removed);
  expect(versionRefusal({ id: 0x2a, name: 'n2', known: 2 }, { name: 'kv', versionInForce: 3 })).toBe(released.version);
  expect(wrongListenerRefusal('member', 'client')).toBe(released.membersOnly);
});

describe.each(['', ' (refused by the other end)'])('a released refusal with the suffix "%s"', (suffix) => {
  test.each(released.wiped)('names the wiped disk: %s', (text) => {
    expect(['d2', 'd1', 'd'].map((diskId) => isWipedRefusalOf(text + suffix, diskId))).toEqual([true, false, false]);
  });

  test('names the removed member and the configuration', () => {
    expect([0x2a, 0x2].map((self) => removingConfigId(released.removed + suffix, self))).toEqual([17, 0]);
  });

  test('names the member whose program is too old', () => {
    expect([0x2a, 0x2].map((self) => isVersionRefusalOf(released.version + suffix, self))).toEqual([true, false]);
  });

  test('tells that an address is only for members', () => {
    expect(isMembersOnlyRefusal(released.membersOnly + suffix)).toBe(true);
  });
});

test.each(released.others)('no recogniser takes %s', (text) => {
  const results = [
    isWipedRefusalOf(text, 'd2'),
    removingConfigId(text, 0x2a),
    isVersionRefusalOf(text, 0x2a),
    isMembersOnlyRefusal(text),
  ];
  expect(results).toEqual([false, 0, false, false]);
});
