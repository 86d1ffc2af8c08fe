import { expect, test } from 'vitest';
import { ChangeLeader } from '../../src/membership/change-leader.ts';
import { configOf } from '../fixtures/sample-era.ts';

test.each([
  ['keeps the voters', undefined, [1, 2, 3]],
  ['replaces the dead voter', undefined, [1, 2, 4]],
  ['removes the dead voter', 'E_NO_QUORUM', [1, 2]],
  ['replaces the leader', 'E_NO_QUORUM', [2, 3, 4]],
])('while one voter is dead and another applies nothing, a step that %s is refused with %s', (_title, code, voters) => {
  const member = {
    state: 'running',
    leading: true,
    role: { settled: true },
    options: { self: 1, graceMs: 1000 },
    protocols: { core: { abilities: {} } },
    now: () => 0,
    step() {},
  };
  const leader = new ChangeLeader({
    member,
    roster: { config: configOf(1, 2, 3) },
    isSealing: () => false,
  } as never);
  Object.assign(leader.poll, { ask() {}, isAlive: (id: number) => id !== 3, hasCaughtUp: (id: number) => id === 1 || id === 4 });
  expect(leader.propose(configOf(...voters))?.code).toBe(code);
});
