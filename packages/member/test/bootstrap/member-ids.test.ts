import { expect, test } from 'vitest';
import { clusterIdOf, genesisOf, memberId, newDiskId, newIncarnationId } from '../../src/bootstrap/member-ids.ts';

const cluster = [
  { name: 'n1', peerUrls: ['tcp://a:1'] },
  { name: 'n2', peerUrls: ['tcp://b:1'] },
];

test('every member computes the same ids, whatever the order of --initial-cluster', () => {
  expect(genesisOf('t', cluster)).toEqual(genesisOf('t', cluster.toReversed()));
  expect(clusterIdOf('t', cluster)).toBe(clusterIdOf('t', cluster.toReversed()));
  expect(clusterIdOf('t', cluster)).toMatch(/^[0-9a-f]{16}$/u);
});

test('a different token, name or URL gives a different member id', () => {
  const member = { name: 'n1', peerUrls: ['tcp://a:1'] };
  const ids = [
    memberId('t', member),
    memberId('u', member),
    memberId('t', { ...member, name: 'n2' }),
    memberId('t', { ...member, peerUrls: ['tcp://a:2'] }),
    memberId('tn', { name: '1', peerUrls: ['tcp://a:1'] }),
  ];
  expect(new Set(ids).size).toBe(ids.length);
  for (const id of ids) expect(Number.isSafeInteger(id) && id >= 1 && id < 2 ** 48).toBe(true);
});

test('ids are pinned, because data directories store them', () => {
  expect(memberId('quorate', { name: 'default', peerUrls: ['tcp://127.0.0.1:2380'] })).toMatchInlineSnapshot(`263916322519490`);
  expect(clusterIdOf('quorate', [{ name: 'default', peerUrls: ['tcp://127.0.0.1:2380'] }])).toMatchInlineSnapshot(
    `"21c934cf5722ad9e"`,
  );
});

test('disk ids are random', () => {
  expect(newDiskId(Math)).toMatch(/^[0-9a-f]{32}$/u);
  expect(newDiskId(Math)).not.toBe(newDiskId(Math));
  expect(Number.isSafeInteger(newIncarnationId(Math))).toBe(true);
  expect(newIncarnationId(Math)).not.toBe(newIncarnationId(Math));
});
