import { expect, test } from 'vitest';
import { versionedDiskId } from '../../src/versions/disk-version.ts';
import { VersionNegotiator, type VersionParts } from '../../src/versions/version-negotiator.ts';

test.each([
  [1, ['n3']],
  [2, undefined],
])('with version %i active on a peer, a member that is catching up waits for the absent %j', (versionInForce, unlinked) => {
  const keeper = new VersionNegotiator({
    member: { versionInForce: 1, options: { self: 1, stateMachine: { version: 2 } } },
    admission: {
      config: { members: [1, 2, 3].map((id) => ({ id, name: `n${id}` })) },
      hasMet: (id: number) => id === 2,
      machineOf: (id: number) => (id === 2 ? { version: 2, versionInForce } : undefined),
    },
    apply: { isBeforeFirstCommand: false },
    links: { linkOf: (id: number) => (id === 2 ? 7 : undefined) },
  } as unknown as VersionParts<unknown>);
  expect(keeper.status().behind?.unlinked).toEqual(unlinked);
});

test.each([
  [1, undefined, []],
  [2, undefined, ['n2 does not report its version']],
  [2, 1, ['n2 has version 1']],
  [2, 2, []],
])('a member with version %i, whose peer has version %s and connects twice, logs %j', (version, ofPeer, expected) => {
  const lines: string[] = [];
  const negotiator = new VersionNegotiator({
    member: { options: { stateMachine: { version } }, log: (_level: string, text: string) => lines.push(text) },
    admission: {
      config: { members: [{ id: 2, name: 'n2' }] },
      machineOf: () => ofPeer && { version: ofPeer, versionInForce: 1 },
    },
  } as unknown as VersionParts<unknown>);
  negotiator.linkUp(2);
  negotiator.linkUp(2);
  expect(lines.map((line) => line.split(' of the state machine')[0])).toEqual(expected);
});

test('a new cluster reports no wait for a member that it has never met', () => {
  const negotiator = new VersionNegotiator({
    member: {
      versionInForce: 1,
      identity: { diskId: 'a.v2', peerDisks: new Map() },
      options: { self: 1, stateMachine: { version: 2 } },
    },
    admission: {
      config: { members: [1, 2].map((id) => ({ id, name: `n${id}`, diskId: '' })) },
      hasMet: () => false,
      machineOf() {},
    },
    apply: { isBeforeFirstCommand: true },
    links: { linkOf() {} },
  } as unknown as VersionParts<unknown>);
  expect(negotiator.status()).toEqual({});
});

test('a disk id gets a version above 1, and only once', () => {
  expect([versionedDiskId('a', 1), versionedDiskId('a', 2), versionedDiskId('a.v2', 3)]).toEqual(['a', 'a.v2', 'a.v2']);
});
