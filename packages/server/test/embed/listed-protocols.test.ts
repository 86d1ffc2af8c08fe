import { multiPaxos } from '@quorate/multi-paxos';
import { expect, test } from 'vitest';
import { resolveServerOptions } from '../../src/embed/member-options.ts';
import { coreOf, partsMemberOf } from '../../src/embed/member-parts.ts';
import { protocolOf } from '../../src/parts/own-parts.ts';

const listed = multiPaxos({ q1Size: 3, q2Size: 1 });

test('the name of a listed protocol selects the listed core, in a service and in a program', async () => {
  const found = await protocolOf({ protocols: [listed] }, { protocol: 'multi-paxos' } as never);
  expect('core' in found && found.core).toBe(listed);
  const state = { name: 'none', initial: {}, apply() {} };
  const options = resolveServerOptions({
    name: 'n1',
    members: { n1: 'tcp://127.0.0.1:1' },
    state,
    core: 'multi-paxos',
    protocols: [listed],
  });
  expect(await coreOf(options, partsMemberOf(options))).toBe(listed);
});
