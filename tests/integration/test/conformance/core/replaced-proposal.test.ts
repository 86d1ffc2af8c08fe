import { Group } from '@quorate/conformance/core';
import { textRun } from '@quorate/conformance/internal';
import { multiPaxos } from '@quorate/multi-paxos';
import { expect, test } from 'vitest';
import { brokenSubject } from './broken-core.ts';

test('the rules accept that a higher ballot overwrites a proposal in the turn that appended it', () => {
  const group = new Group({ kind: multiPaxos({ electionTimeoutMs: 100, heartbeatMs: 10 }), settleMs: 500 }, { voters: 3 });
  const leader = group.elect();
  const slot = leader.status.last + 1;
  const from = (leader.id % 3) + 1;
  const ballot = { round: leader.status.role.epoch.round + 1, owner: from };
  const id = leader.propose('old');
  leader.input({
    type: 'message',
    from,
    link: group.linkOf(leader.id, from) ?? 0,
    message: { kind: 'accept', ballot, chosen: [] },
    entries: [{ ...textRun(1, ['new']), first: slot, epoch: ballot, kind: 'command' }],
  });
  leader.turn();
  expect(leader.accepted).toContain(id);
  expect(leader.textAt(slot)).toBe('command new');
});

test('the rules refuse a leader that reports its own entry with an older epoch', () => {
  const subject = brokenSubject({
    what: 'reports an older epoch',
    mustFail: [],
    effects:
      () =>
      ({ appended }) => ({ appended: appended.map((run) => ({ ...run, epoch: { round: 0, owner: 0 } })) }),
  });
  expect(() => new Group(subject, { voters: 3 }).commit()).toThrow('with the reported epoch');
});
