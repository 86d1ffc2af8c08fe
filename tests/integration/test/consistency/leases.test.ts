import { Group } from '@quorate/conformance/core';
import { configOf } from '@quorate/conformance/internal';
import type { Flight } from '@quorate/conformance/core';
import type { CoreKind, LeaseOptions, MemberId, ReadResult } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { zab } from '@quorate/zab';
import { describe, expect, test } from 'vitest';

type Factory = (options: { electionTimeoutMs: number; heartbeatMs: number; lease?: LeaseOptions }) => CoreKind<unknown>;
type Members = Group<unknown>;

const times = { electionTimeoutMs: 200, heartbeatMs: 10 };
const lease = { durationMs: 100, maxDrift: 0.1 };
const factories: [string, Factory][] = Object.entries({ raft, multiPaxos, zab });

/** Starts three voters and a learner, with member 1 as the leader. */
function led(factory: Factory, leaseOf: (member: MemberId) => LeaseOptions | undefined = () => lease): Members {
  const create: CoreKind<unknown>['create'] = (setup) => {
    const own = leaseOf(setup.self);
    return factory({ ...times, ...(own && { lease: own }) }).create(setup);
  };
  const group = new Group({ kind: { ...factory(times), create }, settleMs: 400 }, { voters: 3, learners: 1, audit: false });
  group.elect().input({ type: 'transfer', to: 1 });
  group.advance(300);
  expect(group.elect().id).toBe(1);
  return group;
}

const nothing = (): boolean => false;
const withoutLeader = ({ from, to }: Flight<unknown>): boolean => from !== 1 && to !== 1;

/** Returns the method by which a read is served while the clock stands still. */
function methodAt(group: Members, id: MemberId, allow?: (flight: Flight<unknown>) => boolean): string | undefined {
  const context = group.member(id).read();
  group.settle(allow);
  const result = group.member(id).resultOf(context) as ReadResult | undefined;
  return result?.index === undefined ? undefined : result.method;
}

/** Makes the followers lose their links to the leader, without the leader noticing. */
function loseLeader(group: Members): void {
  for (const member of group.others(1)) {
    member.input({ type: 'linkDown', peer: 1, link: group.linkOf(member.id, 1) ?? 0 });
    member.input({ type: 'suspect', peer: 1, lost: true });
  }
}

/**
 * Expects that the old leader serves lease reads at first, that another member soon leads, and that the old leader has stopped
 * serving them by then.
 */
function expectSuccessorAfterLease(group: Members): void {
  const since = group.now;
  expect(methodAt(group, 1, withoutLeader)).toBe('lease');
  while (group.leader?.id === 1 && !group.others(1).some(({ status }) => status.role.ready)) {
    expect(group.now - since).toBeLessThanOrEqual(lease.durationMs);
    group.advance(1, withoutLeader);
  }
  expect(methodAt(group, 1, withoutLeader)).toBeUndefined();
}

describe.each(factories)('leases in %s', (_name, factory) => {
  test('let the leader read without messages, and followers and learners without a quorum round', () => {
    const group = led(factory);
    group.commit(2);
    expect(methodAt(group, 1, nothing)).toBe('lease');
    expect(group.flights).toEqual([]);
    for (const id of [2, 4]) {
      const sent = new Set<unknown>();
      for (let more = 0; more < 10; more++) group.member(id).read();
      expect(methodAt(group, id, (flight) => sent.add(flight).size > 0)).toBe('lease');
      expect(sent.size).toBe(2);
    }
  });

  test('need a quorum of voters with the option', () => {
    const group = led(factory, (id) => (id === 1 || id === 4 ? lease : undefined));
    expect(methodAt(group, 1)).toMatch(/^(read-index|sync)$/u);
  });

  test('last as long as the grantors say, minus the drift of both sides, from when the heartbeat was sent', () => {
    const group = led(factory, (id) => (id === 1 ? lease : { durationMs: 60, maxDrift: 0.2 }));
    group.advance(group.member(1).deadline - group.now, nothing);
    const heartbeats = group.take(() => true);
    group.advance(30, nothing);
    for (const flight of heartbeats) group.deliver(flight);
    group.advance(14, ({ to }) => to === 1);
    expect(methodAt(group, 1, nothing)).toBe('lease');
    group.advance(2, nothing);
    expect(methodAt(group, 1, nothing)).toBeUndefined();
  });

  // Member 3 becomes the candidate: the only grantor withholds its own vote in one case, and its answer in the other.
  test.each([2, 3])('delay a fast failover, even if member %i lacks the option', (lacking) => {
    const group = led(factory, (id) => (id === lacking ? undefined : lease));
    loseLeader(group);
    expectSuccessorAfterLease(group);
  });

  test('outlive the processes that granted them', () => {
    const group = led(factory);
    group.disconnect(2, 3);
    for (const id of [2, 3]) {
      group.member(id).crash();
      group.member(id).start();
    }
    group.connectAll();
    group.member(3).input({ type: 'campaign' });
    expectSuccessorAfterLease(group);
  });

  test('end with the links over which they were granted', () => {
    const group = led(factory);
    for (const id of [2, 3]) group.disconnect(1, id);
    expect(methodAt(group, 1, nothing)).toBeUndefined();
  });

  test('are released for a leadership transfer, which is not delayed', () => {
    const group = led(factory);
    group.member(1).input({ type: 'transfer', to: 2 });
    expect(methodAt(group, 1, nothing)).toBeUndefined();
    for (let dials = 0; dials < 4; dials++) group.settle();
    expect(methodAt(group, 2, nothing)).toBe('lease');
  });

  test('are granted again after an aborted leadership transfer', () => {
    const group = led(factory);
    group.crash(2);
    group.member(1).input({ type: 'transfer', to: 2 });
    group.advance(times.electionTimeoutMs + times.heartbeatMs);
    expect(methodAt(group, 1, nothing)).toBe('lease');
  });

  test('delay no membership change, even if the leader is removed', () => {
    const group = led(factory);
    group.member(1).input({ type: 'reconfigure', change: configOf([2, 3, 4], []), expectedId: 1 });
    group.advance(lease.durationMs / 2);
    expect(group.others(1).map(({ id }) => methodAt(group, id, nothing))).toContain('lease');
  });

  test('count only grants of the new voters after a change', () => {
    const group = led(factory, (id) => (id === 4 ? undefined : lease));
    group.member(1).input({ type: 'reconfigure', change: configOf([1, 4], [2, 3]), expectedId: 1 });
    group.advance(times.heartbeatMs);
    expect(group.leader?.status.config.voters).toEqual([1, 4]);
    expect(methodAt(group, 1)).toMatch(/^(read-index|sync)$/u);
  });

  test.each([
    [{ durationMs: 100 }, 'maxDrift from 0 up to 0.5'],
    [{ durationMs: 100, maxDrift: -0.1 }, 'maxDrift from 0 up to 0.5'],
    [{ durationMs: 19, maxDrift: 0 }, 'from twice heartbeatMs, 20'],
    [{ durationMs: 201, maxDrift: 0 }, 'up to electionTimeoutMs, 200'],
  ])('refuse %j', (bad, text) => {
    expect(() => factory({ ...times, lease: bad as LeaseOptions })).toThrow(text);
  });
});

test.each(factories.slice(0, 2))('in %s, a delayed duplicate of a heartbeat does not release a newer grant', (_name, factory) => {
  const group = led(factory);
  group.member(1).input({ type: 'transfer', to: 2 });
  const isHeartbeat = ({ message }: Flight<unknown>): boolean => (message as { kind: string }).kind.startsWith('heartbeat');
  group.settle(nothing);
  const late = group.flights.filter(isHeartbeat);
  group.advance(times.electionTimeoutMs + times.heartbeatMs, isHeartbeat);
  for (const flight of late) group.deliver(flight);
  loseLeader(group);
  expectSuccessorAfterLease(group);
});
