import { ConsensusError } from '@quorate/interface';
import { expect, test } from 'vitest';
import { envelopeKinds, principalOf, writeEnvelope } from '../../src/apply/envelope.ts';
import { IdGate } from '../../src/intake/id-gate.ts';
import { MemoryGate } from '../../src/memory/memory-gate.ts';

/** Returns how many of five new ids a leader admits that holds so much, and has so many entries in flight. */
function admitted(held: { ids: number; replyBytes: number }, stateMachine: object = {}, inFlight = 2): number {
  const member = {
    options: { name: 'a', stateMachine },
    leading: true,
    core: { status: () => ({ last: 10 + inFlight }) },
    counters: { refused: 0 },
    now: () => 0,
    log() {},
    error: (...given: ConstructorParameters<typeof ConsensusError>) => new ConsensusError(...given),
  };
  const commandIds = { size: held.ids, retentionMs: 600_000, find: () => undefined, heldAt: () => held };
  const parts = {
    member: Object.assign(member, { memory: new MemoryGate(member as never) }),
    apply: { applied: 10, clusterMs: 0, commandIds },
    features: { entryObstacle: () => undefined },
    clock: { quietMs: () => 0 },
    onNewId() {},
  };
  const gate = new IdGate(parts as never, () => 0);
  const principal = principalOf({ text: 'new', checksum: 0 });
  const entry = new Uint8Array(64 + principal.length);
  const origin = { origin: 1, incarnation: 1, sequence: 1, position: undefined, number: 0 };
  writeEnvelope(new DataView(entry.buffer), 0, { ...origin, kind: envelopeKinds.keptIdCommand, principal, fingerprint: 1 });
  return Array.from({ length: 5 }, () => gate.admit(entry)).filter((result) => result === entry).length;
}

test('entries in flight count as ids, and a state on disk has a limit of its own', () => {
  const held = { ids: 499_995, replyBytes: 0 };
  expect([admitted(held), admitted(held, { durable: {} })]).toEqual([5, 3]);
});

test('entries in flight do not count while no id is in use', () => {
  expect([0, 1].map((ids) => admitted({ ids, replyBytes: 0 }, {}, 2 ** 28 / 64))).toEqual([5, 0]);
});

test('replies count towards the share only beyond their own bound', () => {
  const ids = 2 ** 28 / 64 - 6;
  expect([2 ** 24, 2 ** 24 + 64].map((replyBytes) => admitted({ ids, replyBytes }))).toEqual([4, 3]);
});
