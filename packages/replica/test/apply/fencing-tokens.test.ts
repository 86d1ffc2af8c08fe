import { crc32 } from '@quorate/interface';
import { expect, it } from 'vitest';
import { counterAfterRecovery, initialTokens, recoveryMarker, tenureBody, tokensAfter } from '../../src/apply/fencing-tokens.ts';
import { encodeReplicaState, SnapshotDecoder } from '../../src/snapshots/snapshot-format.ts';

const at = (index: number) => ({ index, ordinal: 7, wallMs: 5000 });
const noBody = tenureBody(initialTokens);
const jumped = { offset: 5_000_000 - 7, jumpFrom: 0 };

it('jumps once, at the first tenure after the recovery', () => {
  expect(tokensAfter(initialTokens, noBody, at(9))).toEqual(initialTokens);
  const due = tokensAfter(initialTokens, recoveryMarker, at(9));
  expect(tokensAfter(due, noBody, at(9))).toEqual(due);
  expect(tokensAfter(due, noBody, at(10))).toEqual(jumped);
  expect(tokensAfter(jumped, noBody, { ...at(11), wallMs: 9000 })).toEqual(jumped);
});

it("takes the leader's offset on a member that missed the jump", () => {
  for (const jumpFrom of [0, 3])
    expect(tokensAfter({ offset: 0, jumpFrom }, tenureBody(jumped), { ...at(11), wallMs: 9000 })).toEqual(jumped);
});

it('rises with a clock that is behind, and leaves room with one that is far ahead', () => {
  expect(counterAfterRecovery(5_000_000, 5000)).toBe(1_005_000_000);
  expect(counterAfterRecovery(1, Number.MAX_SAFE_INTEGER)).toBeLessThan(Number.MAX_SAFE_INTEGER - 1e14);
});

it.each([jumped, { offset: 0, jumpFrom: 3 }])('keeps %j in a snapshot of the oldest format', (tokens) => {
  const sessions = [{ id: 4, last: 0, usedMs: 0, bytes: 0, results: new Map<number, Uint8Array>() }];
  const state = { ordinal: 7, clusterMs: 0, wallMs: 0, tenure: 0, version: 1, sessions, tokens };
  const head = encodeReplicaState(state);
  const decoder = new SnapshotDecoder(crc32, () => {});
  decoder.write(head);
  expect([head[4], decoder.state]).toEqual([1, state]);
});
