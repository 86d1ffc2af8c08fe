import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, expectTypeOf, onTestFinished, test } from 'vitest';
import { defineState, openNode } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

const room = defineState({
  name: 'room',
  initial: { guests: [] as string[] },
  mutations: { join: (state, { guest }: { guest: string }) => state.guests.push(guest) },
});

async function program(name: string, region: string, members: Record<string, string>, directory: string) {
  const node = await openNode({ name, members, region, directory, machines: { room } });
  const lobby = await node.createGroup('lobby', { machine: 'room', placement: { survive: 'region', leaderRegion: 'eu' } });
  await lobby.execute({ type: 'join', guest: name });
  const guests = await lobby.read((state) => state.guests);
  expectTypeOf(guests).toEqualTypeOf<string[]>();
  expectTypeOf(await lobby.execute({ type: 'join', guest: `${name} again` })).toEqualTypeOf<number>();
  expect(guests).toContain(name);
  return node;
}

test(
  "the guide's program runs at three nodes at once, and its group is backed up and restored",
  { timeout: 60_000 },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-groups-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const regions = ['eu', 'us', 'ap'];
    const ports = await freePorts(3);
    const members = Object.fromEntries(regions.map((region, i) => [`${region}-1`, `tcp://127.0.0.1:${ports[i]}`]));
    const nodes = await Promise.all(regions.map((region) => program(`${region}-1`, region, members, join(folder, region))));
    onTestFinished(async () => void (await Promise.all(nodes.map((one) => one.close()))));
    for (const node of nodes.slice(-1)) {
      const file = join(folder, 'lobby.backup');
      await node.backupGroup('lobby', file);
      await node.restoreGroup('lobby-copy', file, { machine: 'room' });
      expect(await node.group('lobby-copy', { machine: 'room' }).read(({ guests }) => guests.length)).toBe(6);
    }
  },
);
