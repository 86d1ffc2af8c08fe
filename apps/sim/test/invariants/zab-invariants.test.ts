import { crc32, emptyRecovered, encodeText, packPayloads, placeEntries } from '@quorate/interface';
import type { CoreStatus, Effects, EntryBatch, JournalBatch, RoleChange } from '@quorate/interface';
import { Ledger } from '@quorate/simulator';
import type { MemberRecord, Observer } from '@quorate/simulator';
import { expect, test } from 'vitest';
import { acknowledged } from '../../src/invariants/zab/acknowledged.ts';
import { activationBarrier } from '../../src/invariants/zab/activation-barrier.ts';
import { majorityHolds } from '../../src/invariants/majority-holds.ts';
import { countedOnce } from '../../src/invariants/zab/counted-once.ts';
import { epochsOnDisk } from '../../src/invariants/zab/epochs-on-disk.ts';
import { illegalMessages } from '../../src/invariants/zab/illegal-messages.ts';
import { initialHistory } from '../../src/invariants/zab/initial-history.ts';
import { leadership } from '../../src/invariants/zab/leadership.ts';
import { prefixConsistency } from '../../src/invariants/zab/prefix-consistency.ts';
import { primaryOrder } from '../../src/invariants/zab/primary-order.ts';

/** A ledger of three members with one invariant on it. */
class Harness {
  readonly ledger = new Ledger(() => 0);
  readonly one: MemberRecord;
  readonly two: MemberRecord;
  detail: object = {};
  private writes = 0;

  constructor(build: (ledger: Ledger) => Observer) {
    this.ledger.add(build(this.ledger));
    [this.one, this.two] = [1, 2, 3].map((id) => this.ledger.member(id)) as [MemberRecord, MemberRecord];
    for (const member of this.ledger.members.values()) {
      this.ledger.born(member);
      this.ledger.recovered(member, emptyRecovered);
    }
  }

  write(member: MemberRecord, batch: Partial<JournalBatch>): void {
    const whole = { entries: [], commit: 0, ...batch };
    this.drain(member, { write: whole });
    this.ledger.appended(member, whole, ++this.writes);
    this.ledger.durable(member, this.writes);
  }

  drain(member: MemberRecord, effects: Partial<Effects<unknown>>): void {
    const whole = { commit: { index: member.commit, gate: 0 }, sends: [], ...effects } as unknown as Effects<unknown>;
    this.ledger.drained(member, whole, () => ({ detail: this.detail }) as CoreStatus);
  }

  lead(member: MemberRecord, round: number): void {
    const role = { role: 'leader', epoch: { round, owner: 0 }, leader: member.id, ready: true, settled: false } as RoleChange;
    this.drain(member, { role });
  }

  say(member: MemberRecord, message: object, gate = 1): void {
    this.drain(member, { sends: [{ links: [1], lane: 'log', gate, message, entries: [] }] });
  }

  commit(member: MemberRecord, index: number): void {
    this.drain(member, { commit: { index, gate: 0 } });
  }

  get broken(): string[] {
    return this.ledger.violations.map(({ invariant }) => invariant);
  }
}

const txn = (index: number, round: number, text = 'a'): EntryBatch =>
  placeEntries(
    packPayloads([encodeText(text)], (bytes) => crc32(bytes, 0)),
    index,
    { round, owner: 0 },
    'command',
  );

test('one-leader detects two established leaders of one epoch', () => {
  const it = new Harness(leadership);
  it.lead(it.one, 1);
  it.lead(it.two, 2);
  expect(it.broken).toEqual([]);
  it.lead(it.two, 1);
  expect(it.broken).toEqual(['one-leader']);
});

test('one-history detects equal zxids behind unequal histories', () => {
  const it = new Harness(prefixConsistency);
  it.write(it.one, { entries: [txn(1, 1), txn(2, 2)] });
  it.write(it.two, { entries: [txn(1, 1), txn(2, 2)] });
  expect(it.broken).toEqual([]);
  it.write(it.two, { truncateFrom: 2, entries: [txn(2, 2, 'b')] });
  expect(it.broken).toEqual(['one-history']);
});

test('committed-kept detects a leader that lacks what is committed', () => {
  const it = new Harness(initialHistory);
  it.write(it.one, { entries: [txn(1, 1)] });
  it.commit(it.one, 1);
  it.lead(it.one, 2);
  expect(it.broken).toEqual([]);
  it.lead(it.two, 3);
  expect(it.broken).toEqual(['committed-kept']);
});

test('a commit that is on no quorum of disks is detected', () => {
  const it = new Harness((ledger) => majorityHolds(ledger, { votersAt: () => [1, 2, 3] }));
  it.write(it.one, { entries: [txn(1, 1), txn(2, 1)] });
  it.write(it.two, { entries: [txn(1, 1)] });
  it.commit(it.one, 1);
  expect(it.broken).toEqual([]);
  it.commit(it.one, 2);
  expect(it.broken).toEqual(['committed-durably']);
});

test('epochs that fall, that contradict the disk, and an acknowledgement ahead of its epoch are detected', () => {
  const it = new Harness(epochsOnDisk);
  const epochs = (acceptedEpoch: number, currentEpoch: number, epoch = 0): void => {
    it.detail = { acceptedEpoch, currentEpoch, lastZxid: { epoch, counter: 1 } };
  };
  epochs(3, 1, 2);
  // A last transaction above the current epoch is legal as long as the member acknowledges nothing.
  it.write(it.one, { entries: [txn(1, 2)], hardState: new Uint8Array(1) });
  expect(it.broken).toEqual([]);
  it.say(it.one, { kind: 'ack-leader', epoch: 3 });
  expect(it.broken).toEqual(['promises-kept']);
  epochs(2, 1, 2);
  it.write(it.one, { hardState: new Uint8Array(1) });
  expect(it.broken).toEqual(['promises-kept', 'promises-kept']);
  epochs(1, 1, 2);
  it.write(it.two, { entries: [txn(1, 2)], hardState: new Uint8Array(1) });
  expect(it.broken).toEqual(['promises-kept', 'promises-kept', 'promises-kept']);
});

test('an ACK-E that counts twice, or leaves before it is durable, is detected', () => {
  const it = new Harness(countedOnce);
  const ack = { kind: 'ack-epoch', epoch: 4, counts: true };
  it.say(it.one, ack);
  it.say(it.one, { ...ack, counts: false });
  expect(it.broken).toEqual([]);
  it.say(it.one, ack);
  it.ledger.appended(it.two, { entries: [], commit: 0 }, 1);
  it.say(it.two, ack, 0);
  expect(it.broken).toEqual(['promises-kept', 'promises-kept']);
});

test('a txn before a quorum has acknowledged NEWLEADER is detected', () => {
  const it = new Harness((ledger) => activationBarrier(ledger, { votersAt: () => [1, 2, 3] }));
  it.lead(it.one, 5);
  it.write(it.one, { entries: [txn(1, 5)] });
  expect(it.broken).toEqual(['history-first']);
  it.say(it.two, { kind: 'ack-leader', epoch: 5 });
  it.write(it.one, { entries: [txn(2, 5)] });
  expect(it.broken).toHaveLength(1);
});

test('a committed txn that its leader never proposed, or whose predecessor was left out, is detected', () => {
  const it = new Harness(primaryOrder);
  it.lead(it.one, 1);
  it.write(it.one, { entries: [txn(1, 1)] });
  it.commit(it.one, 1);
  expect(it.broken).toEqual([]);
  it.write(it.two, { entries: [txn(1, 1), txn(2, 1, 'stray')] });
  it.commit(it.two, 2);
  expect(it.broken).toEqual(['primary-order']);
});

test('a txn counts as proposed if its leader steps down in the same turn', () => {
  const it = new Harness(primaryOrder);
  it.lead(it.one, 1);
  it.write(it.one, { entries: [txn(1, 1)] });
  it.drain(it.one, { role: { ...it.one.role, role: 'follower' } as RoleChange });
  it.write(it.one, { entries: [txn(2, 1)] });
  it.commit(it.one, 2);
  expect(it.broken).toEqual([]);
});

test('a message that is illegal where it comes is detected', () => {
  const it = new Harness(illegalMessages);
  it.ledger.event(it.one, { type: 'trace', events: [{ event: 'looking' }] });
  expect(it.broken).toEqual([]);
  it.ledger.event(it.one, { type: 'trace', events: [{ event: 'illegal', from: 2, reason: 'ACK outside of broadcast' }] });
  expect(it.broken).toEqual(['legal-messages']);
});

test('a follower that is counted for more than its disk holds is detected', () => {
  const it = new Harness(acknowledged);
  it.lead(it.one, 1);
  it.write(it.two, { entries: [txn(1, 1)] });
  it.detail = { currentEpoch: 1, peers: [{ id: 2, acked: 1 }] };
  for (let i = 0; i < 64; i++) it.drain(it.one, {});
  expect(it.broken).toEqual([]);
  it.detail = { currentEpoch: 1, peers: [{ id: 2, acked: 2 }] };
  for (let i = 0; i < 64; i++) it.drain(it.one, {});
  expect(it.broken).toEqual(['committed-durably']);
});
