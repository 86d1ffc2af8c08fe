import type { LinkProblem, Replica, ReplicaStatus } from '@quorate/replica';
import { expect, test } from 'vitest';
import { healthOf } from '../../src/observability/health.ts';

test.each([
  ['running', 7, { healthy: true, reason: '' }],
  ['running', undefined, { healthy: false, reason: 'RAFT NO LEADER' }],
  ['starting', undefined, { healthy: false, reason: 'MEMBER STARTING' }],
  ['failed', 7, { healthy: false, reason: 'MEMBER FAILED' }],
] as const)('a member that is %s and knows leader %s', (state, leader, expected) => {
  expect(healthOf(replica({ state, leader, troubles: [] }), nameOf)).toEqual(expected);
});

test.each([
  [[unreachable(3), unreachable(2)], 'RAFT NO LEADER: no link to n2 (E_UNREACHABLE), n3 (E_UNREACHABLE)'],
  [[{ peer: 3, code: undefined, wiped: false }], 'RAFT NO LEADER: no link to n3'],
  [[wiped(1), wiped(2)], 'RAFT NO LEADER: its data directory was replaced, refused by n1, n2'],
  [[unreachable(2), wiped(1)], 'RAFT NO LEADER: its data directory was replaced, refused by n1; no link to n2 (E_UNREACHABLE)'],
])('without a leader, the reason lists the problems with the links to other members', (troubles, reason) => {
  expect(healthOf(replica({ state: 'running', leader: undefined, troubles }), nameOf)).toEqual({ healthy: false, reason });
  expect(healthOf(replica({ state: 'running', leader: 2, troubles }), nameOf)).toEqual({ healthy: true, reason: '' });
});

test('a joiner is not healthy before its vote counts', () => {
  expect(healthOf(replica({ state: 'running', leader: 2, joining: true }), nameOf)).toEqual({
    healthy: false,
    reason: 'MEMBER JOINING',
  });
});

test.each([
  ['MEMBER CATCHING UP', { caughtUp: false }, {}],
  ['STATE WRONG', { stateProblem: 'the states differ.' }, {}],
  ['MEMBER STARTING', {}, { listeners: 'starting' }],
  ['MEMBER STOPPING', {}, { listeners: 'stopping' }],
  ['TOKENS', {}, { notReadyReason: () => 'TOKENS' }],
  ['VERSION 2 NOT IN FORCE', {}, { minVersionInForce: 2 }],
  ['VERSION 2 NOT IN FORCE: start or remove n3', { behind: { older: [], unlinked: ['n3'] } }, { minVersionInForce: 2 }],
  // A rolling upgrade could not go on otherwise.
  ['', { behind: { older: [], unlinked: ['n3'], upgrading: true } }, { minVersionInForce: 2 }],
] as const)('a member with a leader has the reason %j', (reason, status, conditions) => {
  const machine = { service: '', name: 'kv', version: 2, versionInForce: 1 };
  const member = replica({ state: 'running', leader: 2, caughtUp: true, machine, ...status });
  expect(healthOf(member, nameOf, conditions)).toEqual({ healthy: reason === '', reason });
});

function replica(status: Partial<ReplicaStatus>): Pick<Replica, 'status'> {
  return { status: () => status as ReplicaStatus };
}

function nameOf(id: number): string {
  return `n${id}`;
}

function unreachable(peer: number): LinkProblem {
  return { peer, code: 'E_UNREACHABLE', wiped: false };
}

function wiped(peer: number): LinkProblem {
  return { peer, code: 'E_MEMBER_WIPED', wiped: true };
}
