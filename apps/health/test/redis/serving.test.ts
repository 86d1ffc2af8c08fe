import { expect, it } from 'vitest';
import { at, ScriptedMonitor } from './scripted-monitor.ts';

it.each([
  ['MISCONF Errors writing to the AOF file', 1],
  ['LOADING the dataset', 0],
  ['NOPERM no permissions', 0],
  ["ERR unknown command 'PING'", 0],
])('a primary that answers INFO, and PING with %s, leads to epoch %i', (error, epoch) => {
  const world = new ScriptedMonitor();
  world.server(1).replies.set('PING', { error });
  world.run(3000);
  expect(world.group.epoch).toBe(epoch);
});

it.each([
  ['MISCONF cannot save', 3],
  ['MASTERDOWN no link', 2],
])('if the best replica answers PING with %s, server %i is promoted', (error, port) => {
  const world = new ScriptedMonitor();
  world.server(1).state = 'dead';
  world.run(700);
  world.server(2).replies.set('PING', { error });
  world.run(600);
  expect(world.group.primary).toEqual(at(port));
});

it.each([
  [0, 0],
  [5000, 0],
  [500, 1],
])('with master-reboot-down-after-period %i, a primary that loads for 3 s leads to epoch %i', (rebootDownAfterMs, epoch) => {
  const world = new ScriptedMonitor({ rebootDownAfterMs });
  world.set(1, { run_id: 'again', loading: 1 });
  world.run(3000);
  expect(world.group.epoch).toBe(epoch);
});

it.each([
  [900, 0],
  [3000, 1],
])('a primary that holds writes for %i ms leads to epoch %i', (ms, epoch) => {
  const world = new ScriptedMonitor();
  world.server(1).state = 'paused';
  world.run(ms);
  world.server(1).state = 'up';
  world.run(3000);
  expect(world.group.epoch).toBe(epoch);
});

it.each(['SCRIPT KILL', 'FUNCTION KILL'])('a busy server gets %s only once it is down', (kill) => {
  const world = new ScriptedMonitor();
  for (const command of ['PING', 'INFO']) world.server(1).replies.set(command, { error: `BUSY try ${kill}` });
  world.run(800);
  expect(world.sent(1)).not.toContain(kill);
  world.run(800);
  expect(world.sent(1).filter((line) => line === kill)).toHaveLength(1);
});

it('repeats a change of role without a transaction if the server has aborted that', () => {
  const world = new ScriptedMonitor();
  world.server(2).replies.set('REPLICAOF', 'QUEUED').set('EXEC', { error: 'EXECABORT' });
  world.server(1).state = 'dead';
  world.run(1300);
  expect(world.sent(2).filter((line) => /^(?:MULTI|REPLICAOF)/u.test(line))).toEqual([
    'MULTI',
    'REPLICAOF NO ONE',
    'REPLICAOF NO ONE',
  ]);
});
