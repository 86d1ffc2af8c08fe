import { expect, test } from 'vitest';
import { Sealing } from '../../src/eras/sealing.ts';

/** A leader that was asked to seal configuration 1, and holds back new work until it has applied its last entry. */
function waitingLeader() {
  const role = { role: 'leader', epoch: { round: 1, owner: 1 }, ready: true, settled: true };
  const config = { id: 1, voters: [1], learners: [], members: [] };
  const core = { status: () => ({ last: 5, config }) };
  const member = { role, core, state: 'running', roster: { config }, protocols: { eraNumber: 0 }, request() {} };
  const sealing = new Sealing({ member, apply: { applied: 4 } });
  sealing.begin({ era: 0, configId: 1 }, {}, 1000);
  expect(sealing.proceed(0)).toBe(true);
  return { sealing, role, roster: member.roster };
}

test('a leader that steps down within its epoch holds nothing back any more', () => {
  const { sealing, role } = waitingLeader();
  role.role = 'follower';
  expect(sealing.proceed(0)).toBe(false);
});

test.each([
  ['is not the one that the caller has checked', { id: 2 }],
  ['is a step of a membership change', { members: [{ id: 2, becomes: { leaves: true } }] }],
])('a leader gives up the seal if its configuration %s', (_, change) => {
  const { sealing, roster } = waitingLeader();
  roster.config = { ...roster.config, ...change };
  expect(sealing.proceed(0)).toBe(false);
});
