import { expect, it } from 'vitest';
import { infoCommand } from '../../src/agent/redis/server-info.ts';
import { at, ScriptedMonitor } from './scripted-monitor.ts';

it('monitors Redis 6 with one warning for each server, and promotes a replica that has had a link', () => {
  const world = new ScriptedMonitor();
  for (const port of [1, 2, 3]) world.server(port).replies.set(infoCommand.join(' '), { error: 'ERR syntax error' });
  world.run(3000);
  expect(world.events.join()).not.toContain('sdown');
  expect(world.warnings.filter((text) => text.includes('older than Redis 7'))).toHaveLength(3);
  world.set(2, { master_link_status: 'down', master_link_down_since_seconds: 1_700_000_000 });
  world.server(1).state = 'dead';
  world.run(1200);
  expect(world.group.primary).toEqual(at(3));
});
