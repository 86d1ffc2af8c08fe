import type { PartitionMachine, Shards } from '@quorate/shards/internal';
import type { ShardBugs } from '../shards/shards-workload.ts';
import type { Pinning } from '../shards/snapshot-faults.ts';
import type { KnownBug } from '../../../injected-bugs/injected-bug.ts';
import { only, shardBug } from './shard-bugs.ts';

type Answered = (error: unknown, reply?: unknown) => void;

/** The private parts with which a node asks for pins and judges them. */
interface Rounds {
  pin(group: number, round: { readonly snapshot: string; readonly round: number }, done: Answered, tries?: number): void;
  agree(): boolean;
  coversAll(): boolean;
}

const roundsOf = ({ snapshots }: Shards): Rounds => (snapshots as unknown as { readonly rounds: Rounds }).rounds;
const storeOf = ({ snapshots }: Shards): Pinning => snapshots.pins as unknown as Pinning;

/** Asks each partition again as soon as it has answered, and keeps that answer for the next round. */
const overlapping: ShardBugs = {
  shards(shards) {
    const rounds = roundsOf(shards);
    const pin = rounds.pin.bind(rounds);
    const early = new Map<string, Parameters<Answered>>();
    rounds.pin = (group, round, done, tries) => {
      const nameIn = (number: number): string => `${round.snapshot}/${group}/${number}`;
      const answer = early.get(nameIn(round.round));
      if (answer !== undefined) return done(...answer);
      if (tries !== undefined) return pin(group, round, done, tries);
      const next = { ...round, round: round.round + 1 };
      const again: Answered = (...first) =>
        pin(group, next, (...second) => {
          early.set(nameIn(next.round), second);
          // The second pin has replaced the first, so pages must be read from it.
          const [error, reply] = first;
          done(error, typeof reply === 'object' ? { ...reply, round: next.round } : reply);
        });
      return pin(group, round, again);
    };
  },
};

const withoutRange: ShardBugs = {
  shards(shards) {
    const store = storeOf(shards);
    const pin = store.pin.bind(store);
    const replies = new Map<string, ReturnType<Pinning['pin']>>();
    store.pin = (id, machine) => {
      const name = `${id.snapshot}/${id.group}`;
      const last = replies.get(name);
      const reply = last?.mark.lastVersion === machine.state.lastVersion ? last : pin(id, machine);
      replies.set(name, reply);
      return reply;
    };
  },
};

const ownedForServed: ShardBugs = {
  shards(shards) {
    const store = storeOf(shards);
    const pin = store.pin.bind(store);
    store.pin = (id, machine) => {
      const state: unknown = Object.create(machine.state, { servedEnd: { value: machine.state.end } });
      return pin(id, Object.create(machine, { state: { value: state } }) as PartitionMachine);
    };
  },
};

const duringHandovers = only(['delay-reads', 'delay-handovers'], { keys: 12 });

/** Bugs in snapshots of spaces. */
export const spaceSnapshotBugs: readonly KnownBug[] = [
  shardBug('one-round', 'a snapshot does not compare its pins with those of an earlier round', only(['delay-reads']), {
    shards: (shards) => void (roundsOf(shards).agree = () => true),
  }),
  shardBug('overlapping-rounds', 'a partition is pinned again before all have answered', only(['delay-reads']), overlapping),
  shardBug('pin-past-lock', 'a pin ignores the lock of a prepared transaction', only(['delay-reads', 'delay-outcomes']), {
    shards: (shards) => void (storeOf(shards).writeLockIn = () => undefined),
  }),
  shardBug('mark-without-range', 'a pin counts as current although its range has changed', duringHandovers, withoutRange),
  shardBug('owned-for-served', 'a pin includes a slice that its partition has closed', duringHandovers, ownedForServed),
  shardBug('no-tiling', 'a snapshot does not check that its ranges cover all keys', duringHandovers, {
    shards: (shards) => void (roundsOf(shards).coversAll = () => true),
  }),
];
