import { crc32 } from '@quorate/interface';
import type { Disk, Host } from '@quorate/interface';
import { expect, it } from 'vitest';
import { createRandomSource, SimMedium, VirtualTime } from '../../src/index.ts';
import { referencePlan } from '../../src/plan/draw-plan.ts';
import { platformRules, withoutWindows, withWindows } from '../../src/internal.ts';

const denied = { code: 'E_DISK_ACCESS' };

function machine(heldFiles = 0) {
  const time = new VirtualTime();
  const plan = referencePlan(1, 1000);
  const medium = new SimMedium({ scheduler: time, chance: createRandomSource(1), member: 1, crc32 });
  const host = { monotonicMs: () => time.nowMs, at: (ms: number, run: () => void) => time.at(ms, run) } as Host;
  const disk = platformRules({ ...plan, disk: { ...plan.disk, windows: { heldFiles } } }, time)(
    medium.disk({ alive: true }),
    host,
  );
  const ask = (call: (done: (result?: unknown) => void) => void): unknown => {
    const results: unknown[] = [];
    call((result) => void results.push(result));
    while (results.length === 0) expect(time.step(Infinity)).toBe(true);
    return results[0];
  };
  const open = (path: string, mode: Parameters<Disk['open']>[1]) => ask((done) => disk.open(path, mode, done)) as number;
  return { time, disk, ask, open };
}

it('renames an open file, but replaces it only once its last reader has closed it', () => {
  const { time, disk, ask, open } = machine();
  for (const path of ['old', 'new']) disk.close(open(path, 'create'));
  const reader = open('old', 'read');
  expect(ask((done) => disk.rename('old', 'file', done))).toBeUndefined();
  expect(ask((done) => disk.rename('new', 'file', done))).toMatchObject(denied);
  time.at(time.nowMs + 300, () => disk.close(reader));
  expect(ask((done) => disk.rename('new', 'file', done))).toBeUndefined();
});

it('keeps the name of a removed file until the file is closed', () => {
  const { disk, ask, open } = machine();
  const file = open('file', 'create');
  expect(ask((done) => disk.remove('file', done))).toBeUndefined();
  expect(open('file', 'create')).toMatchObject(denied);
  disk.close(file);
  expect(open('file', 'create')).toBeTypeOf('number');
});

it('syncs only with write access, and fails at once', () => {
  const { time, disk, ask, open } = machine();
  const files = (['create', 'write', 'read'] as const).map((mode) => open('file', mode));
  expect(files.map((file) => ask((done) => disk.sync(file, done)))).toMatchObject([undefined, undefined, denied]);
  expect(time.nowMs).toBe(0);
});

it.each([
  ['during', 0, true],
  ['after', 1000, false],
])('holds a created or renamed file only in the fault phase: %s', (_when, atMs, isHeld) => {
  const { time, disk, ask, open } = machine(1);
  ask((done) => time.at(atMs, done));
  disk.close(open('new', 'create'));
  expect(ask((done) => disk.rename('new', 'file', done))).toBeUndefined();
  const renamedMs = time.nowMs;
  expect(ask((done) => disk.remove('file', done))).toBeUndefined();
  expect([renamedMs > atMs, time.nowMs > renamedMs]).toEqual([isHeld, isHeld]);
});

it('is drawn for some seeds, with and without a program that holds files', () => {
  const plans = Array.from({ length: 40 }, (_, seed) => referencePlan(seed, 1000));
  const drawn = plans.map((plan) => withWindows(plan));
  expect(new Set(drawn.map(({ disk }) => disk.windows?.heldFiles))).toEqual(new Set([undefined, 0, 0.1]));
  expect(drawn.map(withoutWindows)).toEqual(plans);
});
