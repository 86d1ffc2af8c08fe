import { failure, lostData } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import type { RecordEngine } from '@quorate/shards';
import type { SimMedium } from '@quorate/simulator';
import { readCommit, writeCommit } from '../engines/engine-files.ts';
import type { EngineSetting } from '../engines/model-engine.ts';
import { ModelDisk } from '../engines/model-disk.ts';

/** A disk that can be mounted on any machine. */
export interface Volume {
  readonly medium: SimMedium;
  /** The database of a node's partitions. */
  records?: { readonly owner: string; readonly disk: ModelDisk; isCorrupt?: boolean } | undefined;
  /** True once a bit has been flipped, or the volume has recorded such damage to its engine. */
  wasDamaged?: boolean;
  /** True while an operator has taken files away that will come back, and has turned self-repair off. */
  isIncomplete?: boolean;
  /** The id with which a member of the original cluster has last linked to another on this volume. */
  lastId?: number;
  /** The last new id that the volume was given, even if no peer has met that member. */
  newId?: number;
}

/** The data directory and the engines are on separate volumes, so that either can be wrong alone. */
export interface Volumes {
  readonly data: Volume;
  readonly engine: Volume;
}

/** What the engines of one process run on. */
export interface EngineMachine {
  readonly volume: Volume;
  readonly host: Host;
  readonly next: () => number;
  readonly delayMs: number;
  readonly capacity: number;
  /** Is called before each change, and returns false if the process is dead. */
  readonly mayChange: () => boolean;
  readonly violate: (text: string) => void;
}

const pollMs = 100;

/** Returns the setting of the model engines that keep a state on a volume. */
export function engineSetting({ volume: { medium }, host, mayChange, ...rest }: EngineMachine): EngineSetting {
  return {
    ...rest,
    host: heldHost(host, () => medium.faults.stuck),
    openKeys: new Set(),
    read: (key) => readCommit(medium, key, host.crc32),
    write: (key, commit) => void (mayChange() && writeCommit(medium, key, commit, host.crc32)),
    fault: () =>
      isFull(medium) ? failure('E_DISK_FULL', 'the disk of the engine is full. Free space, then restart.', 74) : undefined,
  };
}

/** Returns an engine for the partitions of a node, which refuses and waits as RocksDB does. */
export function recordEngine({ volume, host, next, delayMs, mayChange }: EngineMachine): RecordEngine {
  const { medium } = volume;
  const held = heldHost(host, () => medium.faults.stuck || isFull(medium));
  return {
    name: 'model',
    directory: 'engine',
    open({ owner, mode }) {
      if (mode === 'create') volume.records ??= { owner, disk: new ModelDisk() };
      const { records } = volume;
      if (records === undefined) return lostData('E_DATA_OLD', 'the database does not exist.');
      if (records.isCorrupt === true) return lostData('E_DATA_DAMAGED', 'the database is corrupt.');
      if (records.owner !== owner)
        return { ...lostData('E_MEMBER_ID', 'the database belongs to another data directory.'), exit: 78 };
      const roomBytes = (): number => (isFull(medium) ? 0 : Number.POSITIVE_INFINITY);
      return { ...records.disk.open(held, next, delayMs / 4), roomBytes, reclaim() {}, stopWaiting() {} };
    },
    setAside: () => void (mayChange() && (volume.records = undefined)),
  };
}

/** Copies a volume that is not in use onto an empty one. */
export function copyVolume({ medium, records, ...flags }: Volume, empty: Volume): Volume {
  empty.medium.restore(medium.image());
  const disk = Object.assign(new ModelDisk(), { synced: records?.disk.synced });
  return { ...flags, medium: empty.medium, records: records && { ...records, disk } };
}

/** True if the volume hangs or is full. */
export function isTroubled({ medium }: Volume): boolean {
  return medium.faults.stuck || isFull(medium);
}

export function endTrouble({ medium }: Volume): void {
  medium.release();
  medium.faults.freeBytes = Number.POSITIVE_INFINITY;
}

/** Deleting files frees a little, which other programs would soon take. */
function isFull({ faults }: SimMedium): boolean {
  return Number.isFinite(faults.freeBytes);
}

function heldHost(host: Host, isHeld: () => boolean): Pick<Host, 'at' | 'monotonicMs'> {
  const at: Host['at'] = (deadlineMs, run) =>
    host.at(deadlineMs, () => (isHeld() ? at(host.monotonicMs() + pollMs, run) : run()));
  return { at, monotonicMs: () => host.monotonicMs() };
}
