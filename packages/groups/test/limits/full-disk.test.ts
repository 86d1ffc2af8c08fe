// @module-tag large
import { crc32 } from 'node:zlib';
import { failure, isFailure } from '@quorate/interface';
import type { CoreKind, Disk, Failure } from '@quorate/interface';
import { openMember } from '@quorate/member';
import { createMachines } from '@quorate/simulator';
import type { SimBoot } from '@quorate/simulator';
import { TimeDriver } from '@quorate/simulator/internal';
import { fileSharedStorage, fileStorage } from '@quorate/storage-file';
import { describe, expect, test } from 'vitest';
import { openNode } from '../../src/index.ts';
import { protocols } from '../support/cluster.ts';

const value = 'x'.repeat(50_000);
const notes = {
  name: 'notes',
  initial: { all: [] as string[] },
  apply(state: { all: string[] }, note: string): number {
    if (note === 'clear') state.all = [];
    else if (note !== 'count') state.all.push(note);
    return state.all.length;
  },
};

/** A machine in virtual time whose disk holds 5 MB. */
class SmallMachine {
  capacity = 5_000_000;
  readonly failures: unknown[] = [];
  private readonly world: ReturnType<typeof createMachines>;
  private readonly id: number;
  private readonly members: Record<string, string>;
  private readonly files = new Map<string, { bytes: number }>();
  private boot: SimBoot | undefined;

  constructor(world = createMachines(1, crc32), id = 1, ids = [id]) {
    this.world = world;
    this.id = id;
    this.members = Object.fromEntries(ids.map((one) => [`n${one}`, `sim://n${one}`]));
  }

  get usedBytes(): number {
    return [...this.files.values()].reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** Cuts the power if it is on, starts a member or a node, and returns a function that executes a command there. */
  async start(kind: string, core: CoreKind<unknown>, tellsSpace: boolean): Promise<(note: string) => Promise<number>> {
    this.boot?.powerOff();
    const boot = (this.boot = this.world.boot(this.id, (error) => this.failures.push(error)));
    const disk = { ...this.limited(boot.disk), ...(tellsSpace && { freeBytes: () => this.capacity - this.usedBytes }) };
    const files = { directory: 'data', disk, host: boot.host, segmentBytes: 262_144 };
    const name = `n${this.id}`;
    const parts = { name, members: this.members, core, host: boot.host, transport: boot.transport(`sim://${name}`) };
    const options = { ...parts, onEvent: () => {}, onFailure: (failed: Failure) => void this.failures.push(failed) };
    const openGroup = async () => {
      const node = await openNode({ ...options, storage: fileSharedStorage(files), machines: { notes } });
      return node.createGroup('g', { machine: 'notes' });
    };
    const target = await this.run<{ execute(note: string): Promise<number> }>(
      kind === 'node' ? openGroup() : openMember({ ...options, storage: fileStorage(files), state: notes }),
    );
    return (note) => this.run(target.execute(note));
  }

  pass(ms: number): void {
    this.world.time.runUntil(this.world.time.nowMs + ms);
  }

  private run<T>(promise: Promise<T>): Promise<T> {
    return new TimeDriver(this.world.time, { step: () => (this.pass(20), true) }).run(promise);
  }

  private limited(disk: Disk): Disk {
    const { files } = this;
    const handles = new Map<number, { bytes: number }>();
    return {
      ...disk,
      open: (path, mode, done) =>
        disk.open(path, mode, (handle) => {
          if (isFailure(handle)) return done(handle);
          const file = files.get(path) ?? { bytes: 0 };
          files.set(path, file);
          handles.set(handle, file);
          return done(handle);
        }),
      write: (handle, offset, chunks, done) => {
        const file = handles.get(handle) ?? expect.unreachable();
        const growth = Math.max(0, chunks.reduce((end, { length }) => end + length, offset) - file.bytes);
        if (growth > this.capacity - this.usedBytes) return done(failure('E_DISK_FULL', 'no space.', 74));
        file.bytes += growth;
        return disk.write(handle, offset, chunks, done);
      },
      rename(from, to, done) {
        files.set(to, files.get(from) ?? { bytes: 0 }).delete(from);
        disk.rename(from, to, done);
      },
      remove(path, done) {
        files.delete(path);
        disk.remove(path, done);
      },
    };
  }
}

describe.each(protocols)('a full disk under %s', (_, protocol) => {
  test.each([
    ['member', true],
    ['member', false],
    ['node', true],
    ['node', false],
  ])('makes a %s refuse writes, restart and delete (free space is known: %s)', async (kind, tellsSpace) => {
    const machine = new SmallMachine();
    let execute = await machine.start(kind, protocol(), tellsSpace);
    let count = 0;
    const fill = async (): Promise<void> => {
      while (count < 200) count = await execute(value);
    };
    for (let round = 0; round < 3; round++) {
      await expect(fill()).rejects.toMatchObject({ code: 'E_QUOTA', outcome: 'not-applied' });
      machine.pass(3000);
    }
    expect(count).toBeGreaterThan(15);

    // Another program takes whatever is left.
    machine.capacity = machine.usedBytes;
    execute = await machine.start(kind, protocol(), tellsSpace);
    expect(await execute('count')).toBe(count);
    await expect(execute(value)).rejects.toMatchObject({ code: 'E_QUOTA' });
    expect(await execute('clear')).toBe(0);
    machine.pass(12_000);
    expect(await execute(value)).toBe(1);
    expect(machine.failures).toEqual([]);
  });

  test('lets a follower that has used up its reserve catch up once it has space', async () => {
    const world = createMachines(1, crc32);
    const machine = (id: number): SmallMachine => new SmallMachine(world, id, [1, 2, 3]);
    const start = (one: SmallMachine) => one.start('member', protocol(), true);
    const [first, second, small] = [machine(1), machine(2), machine(3)];
    first.capacity = second.capacity = 2e9;
    small.capacity = 3_000_000;
    const [execute] = await Promise.all([start(first), start(second)]);
    let count = await execute(value);
    // The second start uses up the part of the reserve that was kept for it.
    for (let round = 0; round < 2; round++) {
      await start(small);
      while (small.failures.length === 0 && count < 200) {
        count = await execute(value);
        small.pass(200);
      }
      expect(small.failures.splice(0)).toMatchObject([{ code: 'E_DISK_FULL', exit: 74 }]);
    }
    small.capacity = 50_000_000;
    const executeAtSmall = await start(small);
    expect(await executeAtSmall(value)).toBe(count + 1);
    expect([first, second, small].flatMap(({ failures }) => failures)).toEqual([]);
  });
});
