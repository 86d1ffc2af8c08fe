import type { Host } from '@quorate/interface';
import { RecordStore } from '@quorate/shards/internal';
import { drawKinds } from '@quorate/simulator/internal';
import type { SimMember, SimulationContext } from '@quorate/simulator';
import type { RunningNode } from '../cluster/node-cluster.ts';
import { pick } from '../../../workloads/pick.ts';
import { ModelDisk } from '../../../engines/model-disk.ts';

/** A file on the machine's disk, whose absence shows a wipe. */
const marker = 'records';
/** About the memory of one changed record. */
const recordBytes = 320;

/** The databases of the nodes that `Plan.engines` gives one. */
export class NodeStores {
  private readonly scene: SimulationContext;
  private readonly next: () => number;
  private readonly disks = new Map<SimMember, ModelDisk>();
  private readonly stores = new WeakMap<object, RecordStore>();

  constructor(scene: SimulationContext) {
    this.scene = scene;
    this.next = scene.world.chance.stream(drawKinds.engine, 2);
  }

  /** Returns the store of a machine's process, if it has one. */
  of(machine: SimMember): RecordStore | undefined {
    const { engines } = this.scene.plan;
    const { process, medium } = machine;
    const from = engines?.fromIncarnation[machine.id - 1] ?? 0;
    if (engines === undefined || from === 0 || machine.record.lives < from || process === undefined) return undefined;
    if (this.stores.has(process)) return this.stores.get(process);
    const disk = (medium.content(marker) && this.disks.get(machine)) ?? new ModelDisk();
    medium.replace(marker, Uint8Array.of(1));
    // Only the store's clock sees the time of a read, which is enough to end its time slices.
    const readMs = pick([0, 0.5, 3], this.next());
    let spentMs = 0;
    disk.onAccess = () => void (spentMs += readMs);
    const host = { monotonicMs: () => spentMs, endOfTurn: (run: () => void) => process.host.endOfTurn(run) };
    const store = new RecordStore(
      disk.open(process.host, this.next, engines.delayMs / 4),
      host,
      2 * engines.capacity * recordBytes,
    );
    this.disks.set(machine, disk);
    this.stores.set(process, store);
    return store;
  }

  /** Opens a copy of a machine's database, as after a crash. */
  copyOf(machine: SimMember, host: Pick<Host, 'at' | 'monotonicMs' | 'endOfTurn'>): RecordStore | undefined {
    const disk = this.disks.get(machine);
    if (disk === undefined || this.of(machine) === undefined) return undefined;
    const copy = Object.assign(new ModelDisk(), { synced: disk.synced, unsynced: disk.unsynced });
    return new RecordStore(copy.open(host, this.next, 0), host, undefined, { isReadOnly: true });
  }

  /** Returns the first thing that a database should no longer have. */
  leftover(running: readonly RunningNode[]): string | undefined {
    for (const { machine, context } of running) {
      const keys = (this.of(machine) && this.disks.get(machine)?.synced.keysArray()) ?? [];
      const held = new Set(context.storage.replicas().map(({ member }) => `r${member}`));
      const generations = new Map<string, string | undefined>();
      for (const key of keys) {
        const [, kind, replica = '', generation] = /^([ghr])(r\d+)(?:\/(\w{8}))?/u.exec(key) ?? [];
        const isSecond = kind === 'r' && (generations.get(replica) ?? generation) !== generation;
        if (kind === 'g' || isSecond || (kind !== undefined && !held.has(replica)))
          return `node ${machine.id} has not swept ${key}`;
        if (kind === 'r') generations.set(replica, generation);
      }
    }
    return undefined;
  }
}
