import { at, noops } from '@quorate/interface';
import type { Journal } from '@quorate/interface';
import { shardsUnderTest } from '../node-services.ts';
import type { SalvageBugs } from '../shards/salvage/salvage-trials.ts';
import { changeLog, without } from '../shards/salvage/survivor-copy.ts';
import { baselinePlan } from '../../../injected-bugs/baseline-plan.ts';
import type { KnownBug } from '../../../injected-bugs/injected-bug.ts';

/** The private method that decides a transaction. */
interface Deciding {
  outcomeOf(evidence: { readonly participants: readonly number[]; readonly prepared: ReadonlyMap<number, unknown> }): string;
}

/** The private method that chooses among partitions with the same keys. */
interface Choosing {
  newestOf(claimants: readonly unknown[]): unknown;
}

/** Three nodes without faults or snapshots, whose partitions split early. */
const change: KnownBug['change'] = (plan) =>
  baselinePlan(plan, {
    distancesMs: [],
    snapshotCount: 1000,
    nodes: { regions: 3, healAfterMs: 10_000, quiesceAfterMs: 300 },
    workload: { clients: 1, operationsPerSecond: 30, keys: 24 },
    nodeActions: [],
  });

function salvageBug(name: string, text: string, salvage: SalvageBugs): KnownBug {
  return { name, text, seconds: 2, change, workload: 'shards', service: shardsUnderTest({ salvage }), plants: () => ({}) };
}

function eachJournal(decorate: (journal: Journal) => void): SalvageBugs {
  return {
    storage(storage) {
      const storageOf = storage.storageOf.bind(storage);
      storage.storageOf = (member) => {
        const parts = storageOf(member);
        decorate(parts.journal);
        return parts;
      };
    },
  };
}

function fillHoles(journal: Journal): void {
  const holes = new Map<number, ReturnType<typeof noops>>();
  changeLog(journal, (recovered) => {
    const runs = recovered.runs.flatMap((run, i) => {
      const from = i === 0 ? run.from : at(recovered.runs, i - 1).to + 1;
      if (from === run.from) return run;
      const epoch = { round: 0, owner: 0 };
      holes.set(from, noops(from, run.from - from, epoch));
      return [{ from, to: run.from - 1, epoch }, run];
    });
    return { ...recovered, runs };
  });
  const read = journal.read.bind(journal);
  journal.read = (range, maxBytes, done) => {
    const hole = holes.get(range.from);
    return hole === undefined ? read(range, maxBytes, done) : done([hole]);
  };
}

/** Bugs in the salvage of spaces. */
export const salvageBugs: readonly KnownBug[] = [
  salvageBug(
    'tail-ignored',
    'a salvage leaves out the entries that no survivor knows to be committed',
    eachJournal((journal) => changeLog(journal, (recovered) => without(recovered, recovered.commit + 1, Infinity))),
  ),
  {
    ...salvageBug('replay-past-hole', 'a salvage applies the entries after a hole in a log', eachJournal(fillHoles)),
    harmlessUnder: ['raft', 'zab'],
  },
  salvageBug('never-means-abort', 'a salvage takes a participant that does not hold a transaction for proof of its abort', {
    salvage({ evidence }) {
      (evidence as unknown as Deciding).outcomeOf = ({ participants, prepared }) =>
        participants.every((group) => prepared.has(group)) ? 'commit' : 'abort';
    },
  }),
  salvageBug('source-wins', 'a salvage takes a slice from the partition that has handed it over', {
    salvage(salvage) {
      (salvage as unknown as Choosing).newestOf = (claimants) => claimants[0];
    },
  }),
];
