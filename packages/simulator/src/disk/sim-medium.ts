import { invariant } from '@quorate/interface';
import type { Disk } from '@quorate/interface';
import type { DiskCounts } from './disk-events.ts';
import type { DiskFaults } from './disk-faults.ts';
import { MediumCore } from './medium-core.ts';
import type { ProcessHandle, SimMediumOptions } from './medium-core.ts';
import { SimDisk } from './sim-disk.ts';
import { SimFile } from './sim-file.ts';
import { SimTree } from './sim-tree.ts';

/** The complete content of a simulated disk at one moment, including the page cache. */
export interface MediumImage {
  readonly tree: SimTree;
}

/** A bit that was flipped. */
export interface BitFlip {
  readonly path: string;
  readonly offset: number;
  readonly bit: number;
}

/** The disk faults that took effect during a run, and the settings that limited them. */
export interface DiskReport {
  readonly sectorBytes: number;
  /** True if the faults were milder than those of a real disk: see `SimMediumOptions.sparesTail`. */
  readonly sparesTail: boolean;
  readonly counts: Readonly<DiskCounts>;
}

const rotAttempts = 64;

/**
 * The storage device of one machine, including its page cache and directories. It survives restarts of the process. Its behaviour
 * depends only on the seed, the member id and the order of calls.
 *
 * @example
 * ```ts
 * import { crc32 } from '@quorate/interface';
 *
 * const scheduler = new VirtualTime();
 * const medium = new SimMedium({ scheduler, chance: createRandomSource(1), member: 1, crc32 });
 * const process = { alive: true };
 * medium.disk(process).open('log', 'create', (file) => console.log(file));
 * scheduler.runUntil(10);
 * process.alive = false;
 * medium.powerLoss(); // The directory was not synced, so the file may be gone.
 * ```
 */
export class SimMedium {
  readonly faults: DiskFaults;
  private readonly core: MediumCore;

  constructor(options: SimMediumOptions) {
    this.core = new MediumCore(options);
    this.faults = this.core.faults;
  }

  /** Returns the `Disk` through which one process uses this device. */
  disk(process: ProcessHandle): Disk {
    this.core.processes.push(process);
    return new SimDisk(this.core, process);
  }

  /** Ends a `stuck` fault, and completes the calls that were held back. */
  release(): void {
    this.core.release();
  }

  /**
   * Simulates the effect of a killed process, whose `alive` must already be false. The page cache keeps all writes, and the locks
   * become stale.
   */
  kill(): void {
    this.core.event('kill', '');
    this.core.forgetDeadProcesses();
  }

  /**
   * Simulates a power loss: a random part of the unsynced data survives. Throws if a process that uses the disk is still alive.
   */
  powerLoss(): void {
    const { core } = this;
    core.forgetDeadProcesses();
    invariant(core.processes.length === 0, 'all processes must be dead before a power loss');
    core.event('powerLoss', '');
    const before = core.tree.usedBytes();
    for (const path of core.tree.lose(core.directoryLossStream())) core.event('entryLost', path);
    for (const file of core.tree.files()) {
      if (file.pending.length > 0 || file.size !== file.durableSize) core.flushSome(file);
      file.revert();
    }
    core.locks.clear();
    this.adjustFreeSpace(before);
  }

  /** Drops clean pages from the cache, so that later reads show the content of the disk. */
  dropCaches(): void {
    for (const file of this.core.tree.files()) file.dropCache();
  }

  /** Replaces the disk with an empty one. Throws if a process that uses the disk is still alive. */
  wipe(): void {
    this.replaceTree('wipe', undefined);
  }

  /** Copies the whole disk, to restore it later. */
  image(): MediumImage {
    return { tree: this.core.tree.copy() };
  }

  /** Rolls the disk back to an image taken earlier. Throws if a process that uses the disk is still alive. */
  restore(image: MediumImage): void {
    this.replaceTree('restore', image.tree.copy());
  }

  /**
   * Flips one bit on the disk, in a random file whose path starts with `path`, at `offset` or at a random position. Half of the
   * calls prefer a non-zero byte. Later reads see the flip unless the cache holds newer bytes. Returns undefined if no
   * unprotected byte was found.
   */
  rot(path?: string, offset?: number): BitFlip | undefined {
    const { core } = this;
    const next = core.corruptionStream();
    const files = [...core.tree.files()].filter((file) => file.durableSize > 0 && file.path.startsWith(path ?? ''));
    const total = files.reduce((sum, { durableSize }) => sum + durableSize, 0);
    if (total === 0) return undefined;
    const wantsContent = next() < 0.5;
    for (let attempt = 0; attempt < rotAttempts; attempt++) {
      let position = Math.floor(next() * total);
      const file = files.find(({ durableSize }) => {
        if (position < durableSize) return true;
        position -= durableSize;
        return false;
      });
      if (file === undefined) continue;
      const at = offset ?? position;
      const seeks = wantsContent && offset === undefined && attempt < rotAttempts / 2;
      if (at >= file.durableSize || (seeks && file.durable[at] === 0) || !this.mayRot(file, at)) continue;
      const bit = Math.floor(next() * 8);
      flip(file, at, bit);
      core.event('rot', file.path, at, at + 1);
      return { path: file.path, offset: at, bit };
    }
    return undefined;
  }

  /**
   * True if corruption makes a read of this range return bytes other than those that were written. Tests use it to tell disk
   * faults from bugs.
   */
  damaged(path: string, from: number, to: number): boolean {
    return this.core.tree.file(path)?.isDamaged(from, to) ?? false;
  }

  /** The range of a file from the first to the last byte that its newest sync wrote. */
  newestSync(path: string): { readonly from: number; readonly to: number } | undefined {
    return this.core.tree.file(path)?.newest;
  }

  /** The paths of all files, sorted. */
  paths(): readonly string[] {
    return this.core.tree.paths();
  }

  /** Returns the contents of a file as a process would read them, or undefined if the file does not exist. */
  content(path: string): Uint8Array | undefined {
    const file = this.core.tree.file(path);
    return file?.read(0, file.size);
  }

  /** Creates or replaces a file durably, or removes it, as an operator could. */
  replace(path: string, bytes: Uint8Array | undefined): void {
    const { core } = this;
    const before = core.tree.usedBytes();
    const file = bytes === undefined ? undefined : new SimFile(path, core.sectorBytes);
    if (file !== undefined && bytes !== undefined) {
      file.write(0, [bytes], bytes.length);
      file.flush(file.syncPoint());
      file.newest = undefined;
    }
    core.tree.replace(path, file);
    this.adjustFreeSpace(before);
  }

  report(): DiskReport {
    const { sectorBytes, counts, options } = this.core;
    return { sectorBytes, sparesTail: options.sparesTail !== undefined, counts: { ...counts } };
  }

  private replaceTree(how: 'wipe' | 'restore', tree: SimTree | undefined): void {
    const { core } = this;
    core.forgetDeadProcesses();
    invariant(core.processes.length === 0, 'all processes must be dead before the disk is replaced');
    const before = core.tree.usedBytes();
    core.tree = tree ?? new SimTree();
    core.locks.clear();
    this.adjustFreeSpace(before);
    core.event(how, '');
  }

  private adjustFreeSpace(before: number): void {
    this.faults.freeBytes += before - this.core.tree.usedBytes();
  }

  private mayRot(file: SimFile, at: number): boolean {
    const { path, newest } = file;
    if (this.core.sparesTail(path) && newest !== undefined && at >= newest.from && at < newest.to) return false;
    return this.core.mayDamage(path, at, at + 1);
  }
}

function flip(file: SimFile, at: number, bit: number): void {
  const cachedIsDisk = !file.pending.some((write) => at >= file.firstOf(write) && at < file.endOf(write));
  const flipped = Uint8Array.of((file.durable[at] ?? 0) ^ (1 << bit));
  file.damageAt(at, flipped);
  if (cachedIsDisk && at < file.size) file.cache.set(flipped, at);
}
