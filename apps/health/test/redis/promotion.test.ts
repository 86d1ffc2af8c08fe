import { ConsensusError } from '@quorate/interface';
import { expect, it } from 'vitest';
import { forgetRoles } from '../../src/machine/redis/forget-roles.ts';
import { at, ScriptedMonitor } from './scripted-monitor.ts';

it('promotes nobody until a quorum has confirmed the plan', () => {
  const world = new ScriptedMonitor();
  const held = (world.heldReads = [] as ((error?: ConsensusError) => void)[]);
  world.server(1).state = 'dead';
  world.run(1200);
  held.shift()?.(new ConsensusError('E_TIMEOUT', 'scripted.', 'not-applied'));
  world.run(500);
  expect(world.orders(2)).toEqual([]);
  held.shift()?.();
  world.run(100);
  expect(world.orders(2)).toEqual(['REPLICAOF NO ONE']);
});

it('does not carry out a plan from a restored backup, which the lost cluster may have dropped', () => {
  const world = new ScriptedMonitor();
  const held = (world.heldReads = [] as (() => void)[]);
  const plan = { candidate: at(2), runId: 'run2', reason: 'restarted' } as const;
  expect(world.apply({ op: 'planFailover', name: 'g', revision: world.group.revision, plan })).toBeUndefined();
  forgetRoles({ state: world.machine.state, emit() {} } as never);
  world.apply({ op: 'configureGroup', name: 'g', settings: {} });
  world.heldReads = undefined;
  for (const release of held) release();
  world.run(2000);
  expect([world.group.primary, world.orders(2)]).toEqual([at(1), []]);
});

it('does not give the role back to a former primary that still reaches its successor', () => {
  const world = new ScriptedMonitor();
  world.set(1, { role: 'slave', master_host: 'h', master_port: 2, master_link_status: 'up' });
  world.server(2).state = world.server(3).state = 'dead';
  world.run(3000);
  expect([world.group.verdicts, world.orders(1)]).toEqual([['n1'], []]);
});
