import type { GroupId, ReplicaDescription } from '@quorate/groups/assembly';
import { decodeText, isFailure } from '@quorate/interface';
import type { EpochRun, Host, Index, Journal, MemberId, Recovered, SharedStorage } from '@quorate/interface';
import type { RecordStore } from '@quorate/shards/internal';
import { createRandomSource, SimMedium } from '@quorate/simulator';
import type { SimMember, SimulationContext, VirtualTime } from '@quorate/simulator';
import { fileSharedStorage } from '@quorate/storage-file';
import { pick } from '../../../../workloads/pick.ts';
import type { NodeStores } from '../node-stores.ts';

/** How a copy differs from the disk of its node. */
export interface CopyFaults {
  readonly next: () => number;
  /** The share of the replicas that lag, have a hole or are missing. */
  readonly share: number;
  readonly hasHoles: boolean;
}

/**
 * A copy of a node's disk at this moment, as after a crash, on a clock of its own. Real replicas rarely lag for long in a short run, so it can
 * hide the entries that a slower replica would lack.
 */
export class SurvivorCopy {
  readonly storage: SharedStorage;
  readonly store: RecordStore | undefined;
  /** What the journals have shown, with the directory as group 0. */
  readonly logs: { readonly group: GroupId; readonly recovered: Recovered }[] = [];
  private readonly faults: CopyFaults;

  constructor({ world, plan }: SimulationContext, machine: SimMember, time: VirtualTime, faults: CopyFaults, stores: NodeStores) {
    this.faults = faults;
    const chance = createRandomSource(Math.floor(faults.next() * 2 ** 32));
    const medium = new SimMedium({
      scheduler: time,
      chance,
      member: machine.id,
      crc32: world.crc32,
      sectorBytes: plan.disk.sectorBytes,
      completions: plan.disk.writeMs === 0 ? 'inline' : 'event',
      // As on the nodes' own disks: recovery cannot tell a corrupt last batch from a torn write.
      sparesTail: () => true,
    });
    medium.restore(machine.medium.image());
    if (faults.next() < 0.5) medium.powerLoss();
    const host: Pick<Host, 'endOfTurn' | 'at' | 'monotonicMs'> = {
      endOfTurn: (run) => void time.at(time.nowMs, run),
      at: (atMs, run) => time.at(atMs, run),
      monotonicMs: () => time.nowMs,
    };
    const disk = medium.disk({ alive: true });
    this.storage = fileSharedStorage({ directory: 'data', disk, host, reserve: false, segmentBytes: plan.segmentBytes });
    this.store = stores.copyOf(machine, host);
    this.decorate(this.storage);
  }

  private decorate(storage: SharedStorage): void {
    const { next, share } = this.faults;
    const [open, replicas, storageOf] = [
      storage.open.bind(storage),
      storage.replicas.bind(storage),
      storage.storageOf.bind(storage),
    ];
    const groups = new Map<MemberId, GroupId>();
    storage.open = (expected, done) =>
      open(expected, (identity) => {
        if (!isFailure(identity)) this.watch(0, storage.journal, false);
        done(identity);
      });
    storage.replicas = () => {
      for (const { member, description } of replicas())
        groups.set(member, (JSON.parse(decodeText(description) ?? '') as ReplicaDescription).group);
      return replicas().filter(() => next() >= share / 8);
    };
    storage.storageOf = (member) => {
      const parts = storageOf(member);
      // A log cannot lag behind its engine.
      this.watch(groups.get(member) ?? 0, parts.journal, next() < share && this.store === undefined);
      return parts;
    };
  }

  private watch(group: GroupId, journal: Journal, lags: boolean): void {
    const { next, hasHoles } = this.faults;
    changeLog(journal, (whole) => {
      const last = whole.runs.at(-1)?.to ?? 0;
      const from = Math.max((whole.snapshot?.index ?? 0) + 1, last - Math.floor(next() * pick([3, 10, last], next())));
      const recovered = lags ? without(whole, from, hasHoles && next() < 0.5 ? from : last) : whole;
      this.logs.push({ group, recovered });
      return recovered;
    });
  }
}

/** Changes what a journal recovers. */
export function changeLog(journal: Journal, change: (recovered: Recovered) => Recovered): void {
  const open = journal.open.bind(journal);
  journal.open = (done) => open((recovered) => done(isFailure(recovered) ? recovered : change(recovered)));
}

/** Returns a log that has never received the entries from `from` to `to`. */
export function without(recovered: Recovered, from: Index, to: Index): Recovered {
  if (from > to) return recovered;
  const cut = (run: EpochRun): EpochRun[] => [
    { ...run, to: Math.min(run.to, from - 1) },
    { ...run, from: Math.max(run.from, to + 1) },
  ];
  const runs = recovered.runs.flatMap(cut).filter((run) => run.from <= run.to);
  return { ...recovered, runs, commit: Math.min(recovered.commit, from - 1) };
}
