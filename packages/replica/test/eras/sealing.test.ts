import { expect, test } from 'vitest';
import { Sealing } from '../../src/eras/sealing.ts';

test('a leader that steps down within its epoch holds nothing back any more', () => {
  const role = { role: 'leader', epoch: { round: 1, owner: 1 }, ready: true, settled: true };
  const config = { id: 1, voters: [1], learners: [], members: [] };
  const core = { status: () => ({ last: 5, config }) };
  const member = { role, core, state: 'running', roster: { config }, protocols: { eraNumber: 0 }, request() {} };
  const sealing = new Sealing({ member, apply: { applied: 4 } });
  sealing.begin({ era: 0, configId: 1 }, {}, 1000);
  expect(sealing.proceed(0)).toBe(true);
  role.role = 'follower';
  expect(sealing.proceed(0)).toBe(false);
});
