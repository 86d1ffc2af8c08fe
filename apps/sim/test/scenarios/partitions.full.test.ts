import type { BugInjectors } from '@quorate/simulator';
import { expect, test } from 'vitest';
import { decorateCore } from '../../src/injected-bugs/decorate.ts';
import { nodeCrc32 } from '../../src/node-crc32.ts';
import { protocolNamed, protocolNames } from '../../src/protocols.ts';
import { planOf, runSeed } from '../../src/run-seed.ts';
import { partitionsUnderTest as service } from '../../src/services.ts';

function violationsOf(name: string, seed: number, plants: BugInjectors = {}): string[] {
  const protocol = protocolNamed(name) ?? expect.unreachable();
  const plan = planOf(protocol, seed, 15, service);
  return runSeed({ protocol, service, plan, plants, crc32: nodeCrc32 }).violations.map(({ text }) => text);
}

// In seeds 7 and 18, the member with the newest history reaches only one member of the majority.
test.each(protocolNames)('under %s a connected majority keeps writing in a partition that does not heal', (name) => {
  expect([7, 18, 1].flatMap((seed) => violationsOf(name, seed))).toEqual([]);
});

test('the check reports a majority that elects no leader', () => {
  const plants: BugInjectors = {
    core: (kind) =>
      decorateCore(kind, (core) => ({
        step: (input, now) => (now > 4000 && input.type === 'message' ? undefined : core.step(input, now)),
      })),
  };
  expect(violationsOf('raft', 18, plants)).toEqual([expect.stringContaining('no write succeeded for 10 election timeouts')]);
});
