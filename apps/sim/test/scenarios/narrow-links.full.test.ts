import type { BugInjectors, Plan } from '@quorate/simulator';
import { expect, test } from 'vitest';
import { decorateSend } from '../../src/injected-bugs/decorate.ts';
import { nodeCrc32 } from '../../src/node-crc32.ts';
import { protocolNamed, protocolNames } from '../../src/protocols.ts';
import { planOf, runSeed } from '../../src/run-seed.ts';
import { narrowUnderTest as service } from '../../src/services.ts';
import { plansWith } from '../fixtures/plans-with.ts';

function run(name: string, hasFaults: boolean, plants: BugInjectors = {}) {
  const protocol = protocolNamed(name) ?? expect.unreachable();
  const isWanted = ({ voters, actions, wipesMajority }: Plan): boolean =>
    voters > 2 && !wipesMajority && actions.length > 0 === hasFaults;
  const [plan = expect.unreachable()] = plansWith((seed) => planOf(protocol, seed, 20, service), isWanted, 1);
  return runSeed({ protocol, service, plan, plants, crc32: nodeCrc32 });
}

test.each(protocolNames)('under %s large values cross narrow links, with and without other faults', (name) => {
  for (const hasFaults of [false, true]) {
    const { violations, ending, network } = run(name, hasFaults);
    expect({ violations, ending }).toEqual({ violations: [], ending: 'live' });
    expect(network.bytes).toBeGreaterThan(500_000);
  }
});

test('the check reports a leader that large values depose', () => {
  const plants: BugInjectors = {
    transport: (transport) =>
      decorateSend(transport, (link, lane, chunks) => {
        if (chunks.some(({ length }) => length > 2048)) transport.closeLink(link, 'the frame takes too long');
        return transport.send(link, lane, chunks);
      }),
  };
  expect(run('zab', false, plants).violations[0]?.text).toContain('narrow links alone');
});
