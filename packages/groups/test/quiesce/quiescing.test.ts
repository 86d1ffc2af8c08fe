import { Group } from '@quorate/conformance/core';
import { configOf } from '@quorate/conformance/internal';
import type { CoreMember, Flight, GroupSetup } from '@quorate/conformance/core';
import type { LeaseOptions } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { afterMs, electionTimeoutMs, heartbeatMs, protocols, wrapped } from './subjects.ts';

const anHourMs = 3_600_000;

function kindOf({ message }: Flight<unknown>): string {
  return (message as { readonly kind: string }).kind;
}

function isQuiescent(members: readonly CoreMember<unknown>[]): boolean {
  return members.every(({ status, deadline }) => status.quiescent === true && deadline === Number.POSITIVE_INFINITY);
}

function quiesce(group: Group<unknown>): void {
  group.until(() => isQuiescent(group.up), 'every running member is quiescent');
}

describe.each(protocols)('an idle group of %s', (protocol) => {
  function quiescentGroup(setup: Partial<GroupSetup<unknown>> = {}, lease?: LeaseOptions) {
    const group = new Group({ kind: wrapped(protocol, lease).core, settleMs: 500 }, { voters: 3, audit: false, ...setup });
    const leader = group.elect();
    group.commit();
    quiesce(group);
    return { group, leader, followers: group.others(leader.id) as [CoreMember<unknown>, CoreMember<unknown>] };
  }

  test.each([{ voters: 1 }, { voters: 3, learners: 1 }])('keeps its leader through pauses of any length: %o', (setup) => {
    const { group, leader } = quiescentGroup(setup);
    const { epoch } = leader.status.role;
    for (const [i, pauseMs] of [0, 1, 7.3, 60, 95.1, 104, 130, 199.9, 450, anHourMs].entries()) {
      group.advance(pauseMs);
      const [reader, before] = [group.member((i % group.members.length) + 1), group.now];
      const context = reader.read();
      group.settle();
      expect(reader.resultOf(context)?.index).toBe(leader.status.commit);
      group.commit();
      expect(group.now).toBe(before);
      quiesce(group);
    }
    expect(leader.status.role).toMatchObject({ settled: true, epoch });
  });

  test('quiesces without a dead follower, and catches it up when it returns', () => {
    const { group, leader, followers } = quiescentGroup();
    group.crash(followers[0].id);
    group.commit(3);
    quiesce(group);
    group.advance(anHourMs);
    group.restart(followers[0].id);
    quiesce(group);
    expect(followers[0].appliedIndex).toBe(leader.appliedIndex);
  });

  test('elects a leader at once when its followers lose theirs', () => {
    const { group, leader, followers } = quiescentGroup();
    group.advance(anHourMs);
    group.crash(leader.id);
    for (const follower of followers) follower.input({ type: 'suspect', peer: leader.id, lost: true });
    group.advance(heartbeatMs);
    expect(followers).toContain(group.leader);
  });

  test('has a leader that steps down within two election timeouts of losing its links', () => {
    const { group, leader } = quiescentGroup();
    group.advance(anHourMs);
    group.isolate(leader.id);
    group.advance(2 * electionTimeoutMs);
    expect(leader.status.role.settled).toBe(false);
  });

  test('has a leader that steps down if its request to quiesce is never answered', () => {
    const { group, leader } = quiescentGroup();
    group.commit();
    let hasAsked = false;
    group.advance(2 * afterMs + 3 * electionTimeoutMs, (flight) => !(hasAsked ||= kindOf(flight) === 'quiesce'));
    expect([hasAsked, leader.status.role.settled]).toEqual([true, false]);
  });

  test('quiesces although replies to heartbeats arrive after the request', () => {
    const { group, leader } = quiescentGroup();
    group.commit();
    group.advance(afterMs + heartbeatMs, ({ to }) => to !== leader.id);
    expect(group.flights.map(kindOf)).toContain('quiesced');
    expect(isQuiescent([leader])).toBe(false);
    group.settle();
    expect(isQuiescent(group.up)).toBe(true);
  });

  test('stays awake for a follower that lags, until it has caught up', () => {
    const { group, leader, followers } = quiescentGroup();
    followers[0].syncs = false;
    group.propose(leader);
    group.advance(10 * afterMs);
    expect(group.up.filter(({ status }) => status.quiescent)).toEqual([]);
    followers[0].syncs = true;
    followers[0].sync();
    quiesce(group);
    expect(followers[0].appliedIndex).toBe(leader.appliedIndex);
  });

  test('changes its members, and quiesces again', () => {
    const { group, leader } = quiescentGroup({ learners: 1 });
    leader.input({ type: 'reconfigure', change: configOf([1, 2, 3, 4]), expectedId: leader.status.config.id });
    quiesce(group);
    expect(group.up.map(({ status }) => status.config.voters.length)).toEqual([4, 4, 4, 4]);
  });

  test('lets the lease of its leader expire, and renews it on waking', () => {
    const { group, leader } = quiescentGroup({}, { durationMs: electionTimeoutMs, maxDrift: 0 });
    const isLeased = (): boolean => {
      const context = leader.read();
      group.settle(() => false);
      return leader.resultOf(context) !== undefined;
    };
    group.advance(electionTimeoutMs);
    expect(isLeased()).toBe(false);
    group.settle();
    expect(isLeased()).toBe(true);
  });
});
