import { compareEpochs } from '@quorate/interface';
import type { Index, Recovered, SharedStorage } from '@quorate/interface';
import { PartitionMachine, SpaceSalvage } from '@quorate/shards/internal';
import type { Salvaged } from '@quorate/shards/internal';
import { VirtualTime } from '@quorate/simulator';
import { drawKinds } from '@quorate/simulator/internal';
import type { CommittedEntry } from '@quorate/simulator';
import type { NodeCluster } from '../../cluster/node-cluster.ts';
import { pick } from '../../../../workloads/pick.ts';
import type { NodeStores } from '../node-stores.ts';
import { decodeList, listRecords } from '../list-records.ts';
import { salvageProblem } from './salvage-problem.ts';
import type { Holdings, Truth } from './salvage-problem.ts';
import { SurvivorCopy } from './survivor-copy.ts';

/** Decorators that inject known bugs into a salvage. They change their argument. */
export interface SalvageBugs {
  readonly storage?: (storage: SharedStorage) => void;
  readonly salvage?: (salvage: SpaceSalvage) => void;
}

/** Now and then salvages copies of some nodes' disks, as if all others were lost at that moment. The run itself does not notice. */
export class SalvageTrials {
  private readonly nodes: NodeCluster;
  private readonly stores: NodeStores;
  private readonly truth: Truth;
  private readonly bugs: SalvageBugs | undefined;
  private readonly rate: number;
  private readonly next: () => number;

  constructor(nodes: NodeCluster, truth: Truth, bugs: { readonly salvage?: SalvageBugs }, stores: NodeStores) {
    this.stores = stores;
    this.nodes = nodes;
    this.truth = truth;
    this.bugs = bugs.salvage;
    // Trials are rare unless one is to find a bug, and they leave any other bug to the check that it is meant for.
    this.rate = Object.keys(bugs).length === 0 ? 0.1 : Number(bugs.salvage !== undefined);
    this.next = nodes.scene.world.chance.stream(drawKinds.nodes, 20);
  }

  maybeRun(): void {
    const { nodes, next } = this;
    const { scene } = nodes;
    if (next() >= this.rate || (nodes.directory?.spaces.size ?? 0) === 0) return;
    const sound = nodes.running.filter(({ machine, context }) => !machine.record.damaged && context.directory.spaces.size > 0);
    if (sound.length === 0) return;
    const machines = new Set(Array.from({ length: pick([1, 1, 2, 3], next()) }, () => pick(sound, next()).machine));
    const time = new VirtualTime();
    const hasHoles = sound[0]?.context.options.core.abilities.outOfOrderChoice === true;
    const faults = { next, share: pick([0, 0.3, 0.7], next()), hasHoles };
    const copies = [...machines].map((machine) => new SurvivorCopy(scene, machine, time, faults, this.stores));
    const adopted = new Set<string>();
    const result = this.salvage(copies, time, adopted);
    const what = `a salvage of node ${[...machines].map(({ id }) => id).join(' and ')}`;
    const problem =
      typeof result === 'string' ? result : salvageProblem(result, this.truth, { ...this.compare(copies, hasHoles), adopted });
    if (problem !== undefined) scene.world.ledger.violate('true-salvage', `${what} ${problem}`);
    if (typeof result === 'string') return;
    if (result.report.inDoubt.length > 0) nodes.count('salvage reported a transaction in doubt');
    if (result.report.possiblyTorn.length > 0) nodes.count('salvage reported a torn transaction');
  }

  private salvage(copies: readonly SurvivorCopy[], time: VirtualTime, adopted: Set<string>): Salvaged | string {
    const createMachine = (): PartitionMachine => {
      const machine = new PartitionMachine({ ...listRecords, version: 1000 });
      machine.listener = (command) => {
        for (const [key, { bytes }] of command?.do === 'adopt' ? command.entries : [])
          for (const value of decodeList(bytes)) adopted.add(`${key}=${value}`);
      };
      return machine;
    };
    const cores = this.nodes.running.map(({ context }) => context.options.core);
    const salvage = new SpaceSalvage(createMachine, (bytes) => () => bytes, cores);
    this.bugs?.salvage?.(salvage);
    for (const { storage } of copies) this.bugs?.storage?.(storage);
    let result: Salvaged | string | undefined;
    const survivors = copies.map(({ storage, store }, i) => ({ path: `data${i}`, storage, store }));
    salvage.run(survivors, (error, salvaged) => (result = salvaged ?? `failed: ${(error as Error).stack}`));
    while (time.step(60_000)) if (result !== undefined) break;
    return result ?? 'did not end';
  }

  /** Compares the survivors' logs with what the groups have committed. */
  private compare(copies: readonly SurvivorCopy[], isPaxos: boolean): Omit<Holdings, 'adopted'> {
    const { groups, directory, scene } = this.nodes;
    const logs = copies.flatMap((copy) => copy.logs);
    const ledgers = [...groups].flatMap(([id, { ledger }]) => (directory?.groups.has(id) === true ? { id, ledger } : []));
    const incomplete = new Set<number>();
    let hasStaleEntries = false;
    for (const { id, ledger } of [{ id: 0, ledger: scene.world.ledger }, ...ledgers])
      for (let index = 1; index <= ledger.committedTo; index++) {
        const own = logs.filter(({ group }) => group === id);
        const found = new Set(own.map(({ recovered }) => entryIn(recovered, index, ledger.committed[index], isPaxos)));
        if (!found.has('committed')) incomplete.add(id);
        hasStaleEntries ||= found.has('stale');
      }
    const isComplete = incomplete.size === 0;
    if (isComplete) this.nodes.count('salvage had every committed entry');
    const isCompacted = logs.some(({ group, recovered }) => group !== 0 && recovered.snapshot !== undefined);
    const isHeld = (space: number, key: string): boolean => {
      const below = directory?.partitionsOf(space).filter(({ partition }) => partition.start <= key) ?? [];
      const [owner] = below.toSorted((a, b) => (a.partition.start < b.partition.start ? 1 : -1));
      const isMoving = (owner?.partition.splitFrom ?? owner?.partition.mergeInto) !== undefined;
      return owner !== undefined && !isMoving && !incomplete.has(owner.id) && !incomplete.has(0);
    };
    return { isComplete, isCompacted, hasStaleEntries, isHeld };
  }
}

/** In Multi-Paxos every later ballot repeats a chosen value. */
function entryIn({ commit, runs }: Recovered, index: Index, entry: CommittedEntry | undefined, isPaxos: boolean): string {
  if (index <= commit) return 'committed';
  const run = runs.find(({ from, to }) => from <= index && index <= to);
  if (run === undefined) return 'none';
  const order = entry === undefined ? -1 : compareEpochs(run.epoch, entry.epoch);
  return order === 0 || (isPaxos && order > 0) ? 'committed' : 'stale';
}
