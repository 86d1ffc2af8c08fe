import { DurablePartition, sortedMap } from '@quorate/shards/internal';
import type { SortedMap } from '@quorate/shards/internal';
import type { Action } from '@quorate/simulator';
import type { KnownBug } from '../../../injected-bugs/injected-bug.ts';
import { only, shardBug } from './shard-bugs.ts';

const overlaysOf = ({ state }: DurablePartition): SortedMap<unknown>[] => Reflect.get(state.records, 'overlays') as [];

/** All nodes have an engine and few log entries, and each is killed in turn. */
function diskBug(name: string, text: string, capacity: number, inject: (machine: DurablePartition) => void): KnownBug {
  const kills = [1, 2, 3].map((member): Action => ({ atMs: 500 * member, kind: 'kill', member, peer: 1, forMs: 450, amount: 0 }));
  const engines = { fromIncarnation: [1, 1, 1], delayMs: 80, capacity, failureRate: 0, wrongDataRate: 0 };
  const core = {
    uncommittedBytes: 65_536,
    windowBytes: 65_536,
    windowMessages: 4,
    memoryBytes: 0,
    messageBytes: 16_384,
    tailBytes: 0,
  };
  const limits = { core, snapshotGrowthBytes: 0 };
  return shardBug(
    name,
    text,
    (plan) => ({
      ...only([], { operationsPerSecond: 50 })(plan),
      engines,
      limits,
      snapshotCount: 5 * capacity,
      enabled: ['kill'],
      actions: kills,
    }),
    { machine: (machine) => (machine instanceof DurablePartition ? inject(machine) : undefined) },
  );
}

/** Bugs of partitions whose records are in a database. */
export const diskPartitionBugs: readonly KnownBug[] = [
  diskBug('dropped-overlay', 'a partition forgets its changes before the database shows them', 2, (machine) => {
    const checkpoint = machine.durable.checkpoint.bind(machine.durable);
    machine.durable.checkpoint = (...call) => {
      checkpoint(...call);
      overlaysOf(machine)[1] = sortedMap();
    };
  }),
  diskBug('reverse-tombstones', 'a reverse scan does not see the deletions that are not stored yet', 2, (machine) => {
    const answer = machine.answer.bind(machine);
    machine.answer = (query) => {
      if (query.ask !== 'page' || !query.isReverse) return answer(query);
      const overlays = overlaysOf(machine);
      const whole = overlays.splice(0, Infinity, ...overlays.map((overlay) => overlay.filter((_key, record) => record !== null)));
      const reply = answer(query);
      overlays.splice(0, Infinity, ...whole);
      return reply;
    };
  }),
  diskBug('shared-generation', 'a snapshot is installed over the records that the partition has', 1, ({ durable }) => {
    const engine = durable as unknown as { newPrefix(): string; fill(): void; readonly storedPrefix: string | undefined };
    const newPrefix = engine.newPrefix.bind(engine);
    engine.newPrefix = () => engine.storedPrefix ?? newPrefix();
    // Otherwise the generation would also be marked for the sweep.
    engine.fill = () => {};
  }),
  diskBug('unsaved-prepares', 'a checkpoint omits the prepared transactions', 1, (machine) => {
    const checkpoint = machine.durable.checkpoint.bind(machine.durable);
    machine.durable.checkpoint = (...call) => {
      const { transactions } = machine.state;
      const all = [...transactions];
      for (const [name, { writes }] of all) if (writes !== undefined) transactions.delete(name);
      checkpoint(...call);
      transactions.clear();
      for (const [name, held] of all) transactions.set(name, held);
    };
  }),
];
