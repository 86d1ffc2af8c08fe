import { crc32, defaultCoreLimits, emptyRecovered, encodeText, packPayloads } from '@quorate/interface';
import type { CoreKind, CoreSetup } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { defaultReplicaLimits } from '@quorate/replica';
import { zab } from '@quorate/zab';
import { describe, expect, test } from 'vitest';

const voters = [1, 2, 3];
const genesis = { id: 0, voters, learners: [], members: voters.map((id) => ({ id, name: `n${id}`, peerUrls: [], diskId: '' })) };
const run = { firstId: 1, ...packPayloads([encodeText('hello')], (bytes) => crc32(bytes, 0)) };

function create(kind: CoreKind<unknown>, changes: object = {}, self = 1) {
  const setup = { self, incarnation: 1, genesis, recovered: emptyRecovered, now: 0, tracing: false, random: () => self / 4 };
  return kind.create({ ...setup, ...changes } as object as CoreSetup);
}

/** Runs three cores in memory until they commit a command. */
function commits(kind: CoreKind<unknown>, limits: object | undefined): boolean {
  const members = voters.map((self) => ({ self, core: create(kind, { limits }, self), writes: 0 }));
  for (const { self, core } of members)
    for (const peer of voters) if (peer !== self) core.step({ type: 'linkUp', peer, link: peer }, 0);
  let index = Infinity;
  for (let now = 0; now < 10_000; now += 5) {
    for (const member of members) {
      const { core, self: from } = member;
      const { write, sends } = core.drain(now);
      for (const { links, message, entries } of sends)
        for (const to of links) members[to - 1]?.core.step({ type: 'message', from, link: from, message, entries }, now);
      if (write !== undefined) core.step({ type: 'persisted', write: ++member.writes }, now);
      const { commit, role, last } = core.status();
      if (commit >= index) return true;
      if (index < Infinity || role.role !== 'leader' || !role.ready) continue;
      index = last + 1;
      core.step({ type: 'propose', run }, now);
    }
  }
  return false;
}

const usage = (words: string) => expect.objectContaining({ code: 'E_USAGE', message: expect.stringContaining(words) });

test("the default limits are those of a member's core", () => {
  expect(defaultReplicaLimits.core).toMatchObject(defaultCoreLimits);
});

describe.each([raft(), multiPaxos(), zab()] as CoreKind<unknown>[])('$protocol alone', (kind) => {
  test.each([undefined, { windowMessages: 256 }, { tailBytes: 0, windowBytes: undefined }, { ...defaultCoreLimits, own: 'x' }])(
    'commits with the limits %o',
    (limits) => expect(commits(kind, limits)).toBe(true),
  );

  test.each([
    ['self', { self: 0 }],
    ['self', { self: '1' }],
    ['incarnation', { incarnation: undefined }],
    ['genesis must', { genesis: { voters } }],
    ['distinct', { genesis: { ...genesis, voters: [0, 1, 2] } }],
    ['distinct', { genesis: { ...genesis, learners: [3] } }],
    ['emptyRecovered', { recovered: undefined }],
    ['emptyRecovered', { recovered: { ...emptyRecovered, commit: undefined } }],
    ['random', { random: 0.5 }],
    ['now', { now: undefined }],
    ['limits.windowBytes must', { limits: { windowBytes: Number.NaN } }],
    ['limits.windowByte is unknown', { limits: { windowByte: 1 } }],
  ])('names "%s" for the setup %o', (words, changes) => {
    expect(() => create(kind, changes)).toThrow(usage(words));
  });

  test.each([
    ['is unknown', { type: 'linkup', peer: 2, link: 2 }],
    ['above 0', { type: 'linkUp', peer: 2, link: 0 }],
    ['the id of the peer', { type: 'linkDown', link: 2 }],
    ['from and link', { type: 'message', from: 2, message: {}, entries: [] }],
    ['entries', { type: 'message', from: 2, link: 2, message: {} }],
    ['packPayloads', { type: 'propose', run: [encodeText('hello')] }],
    ['count from 1', { type: 'persisted' }],
    ['count from 1', { type: 'persisted', write: 1 }],
    ['committed', { type: 'applied', index: 1 }],
    ['context', { type: 'read', from: 'leader' }],
    ['list of entries', { type: 'fetched', fetch: 1 }],
    ['metaAt', { type: 'snapshotTaken', meta: { id: 's1', index: 1 } }],
  ])('names "%s" for the input %o, and changes nothing', (words, input) => {
    const core = create(kind);
    const before = core.status();
    expect(() => core.step(input as never, 0)).toThrow(usage(words));
    expect(core.status()).toEqual(before);
  });

  test('refuses a time that is missing or has gone back', () => {
    const core = create(kind, { now: 5 });
    expect(() => core.step({ type: 'wake' }, 4)).toThrow(usage('never decreases'));
    expect(() => core.drain(undefined as never)).toThrow(usage('every step and drain'));
  });
});
