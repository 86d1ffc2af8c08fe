import { expect, it } from 'vitest';
import { at, ScriptedMonitor } from './scripted-monitor.ts';

const monitor = { op: 'monitorGroup', name: 'g', primary: at(1), replicas: [at(2)], settings: { quorum: 1 } } as const;
const plan = { candidate: at(2), runId: 'run2', reason: 'requested' } as const;

it('ignores what was meant for a removed group of the same name', () => {
  const world = new ScriptedMonitor();
  const { name, id, epoch, revision } = world.group;
  world.apply({ op: 'removeGroup', name });
  expect(world.apply(monitor)).toBeUndefined();
  const { group } = world;
  world.apply({ op: 'reportVerdict', name, id, epoch, node: 'n1', isDown: true });
  world.apply({ op: 'recordServers', name, revision, runId: 'old', replicas: [] });
  expect(world.apply({ op: 'planFailover', name, revision, plan })).toMatch(/^INPROG/u);
  expect(world.group).toBe(group);
});

it('does not let a seed bring a removed group back', () => {
  const world = new ScriptedMonitor();
  expect(world.apply({ ...monitor, seed: true })).toBe('ERR Duplicate master name');
  world.apply({ op: 'removeGroup', name: 'g' });
  expect(world.apply({ ...monitor, seed: true })).toMatch(/was removed/u);
});

it('switches once for a plan, and not for one that was dropped', () => {
  const world = new ScriptedMonitor();
  const basis = () => ({ name: 'g', revision: world.group.revision });
  world.apply({ op: 'planFailover', ...basis(), plan });
  const dropped = basis();
  world.apply({ op: 'dropPlan', ...dropped });
  world.apply({ op: 'planFailover', ...basis(), plan: { ...plan, candidate: at(3) } });
  world.apply({ op: 'switchPrimary', ...dropped });
  expect(world.group.epoch).toBe(0);
  expect(world.apply({ op: 'resetGroups', names: ['g'] })).toBe(0);
  const current = basis();
  world.apply({ op: 'switchPrimary', ...current });
  world.apply({ op: 'switchPrimary', ...current });
  expect(world.group).toMatchObject({ epoch: 1, primary: at(3), replicas: [at(2), { ...at(1), status: 'deposed' }] });
});

it('counts only verdicts of this epoch by living nodes, until they restart', () => {
  const world = new ScriptedMonitor();
  const { name, id, revision } = world.group;
  const verdict = { op: 'reportVerdict', name, id, epoch: 0, node: 'n1', isDown: true } as const;
  world.apply({ ...verdict, epoch: 1 });
  world.apply({ ...verdict, node: 'unknown' });
  expect(world.apply({ op: 'planFailover', name, revision, plan: { ...plan, reason: 'down' } })).toMatch(/^INPROG/u);
  world.apply(verdict);
  world.apply(verdict);
  expect(world.group.verdicts).toEqual(['n1']);
  world.announce('n1');
  expect(world.group.verdicts).toEqual([]);
});

it.each([
  [{ name: 'a b' }, /name/u],
  [{ primary: { host: 'a b', port: 1 } }, /address/u],
  [{ primary: at(65_536) }, /port/u],
  [{ replicas: Array.from({ length: 17 }, (_, i) => at(i + 2)) }, /at most 16 replicas/u],
  [{ settings: { quorum: 0 } }, /quorum/u],
  [{ settings: { quorum: 1, downAfterMs: 99 } }, /down-after-milliseconds/u],
  [{ settings: { quorum: 1, authPass: 'x'.repeat(1025) } }, /at most 1024/u],
])('refuses an invalid group (%#)', (fields, problem) => {
  const world = new ScriptedMonitor();
  expect(world.apply({ ...monitor, name: 'other', ...fields })).toMatch(problem);
  expect(world.machine.state.redis.size).toBe(1);
});

it('refuses the 257th group', () => {
  const world = new ScriptedMonitor();
  const replies = Array.from({ length: 256 }, (_, i) => world.apply({ ...monitor, name: `g${i}` }));
  expect(replies.slice(-2)).toEqual([undefined, expect.stringContaining('At most 256')]);
});

it('publishes a switch that it learns of from a snapshot, and never repeats a revision after it', () => {
  const [behind, ahead] = [new ScriptedMonitor(), new ScriptedMonitor()];
  ahead.server(1).state = 'dead';
  ahead.run(1200);
  const [reader, sink] = [ahead.machine.snapshot(), behind.machine.restore(1)];
  for (let chunk = reader.next(4096); chunk; chunk = reader.next(4096)) sink.write(chunk);
  sink.finish();
  expect(behind.events).toContain('+switch-master g h 1 h 2');
  behind.apply({ op: 'resetGroups', names: ['g'] });
  expect(behind.group.revision).toBe(ahead.group.revision + 1);
});
