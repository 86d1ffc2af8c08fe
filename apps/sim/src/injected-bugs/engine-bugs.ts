import { isFailure } from '@quorate/interface';
import type { Journal, Recovered, StateMachine } from '@quorate/interface';
import type { Action, EnginesPlan, Plan } from '@quorate/simulator';
import { ModelEngine } from '../engines/model-engine.ts';
import { slowTransferPlan } from '../engines/with-engines.ts';
import { baselinePlan } from './baseline-plan.ts';
import type { KnownBug } from './injected-bug.ts';

const slowEngines: EnginesPlan = { fromIncarnation: [1, 1, 1], delayMs: 40, capacity: 1, failureRate: 0, wrongDataRate: 0 };

/** Returns a plan in which the members are killed in turn, and take checkpoints nearly all the time. */
export function crashingEngines(plan: Plan, change: Partial<EnginesPlan> = {}): Plan {
  const kill = (i: number): Action => ({ atMs: 600 + 170 * i, kind: 'kill', member: 1 + (i % 3), peer: 1, forMs: 20, amount: 0 });
  return baselinePlan(plan, {
    actions: Array.from({ length: 8 }, (_, i) => kill(i)),
    engines: { ...slowEngines, ...change },
  });
}

function inEngines(change: (engine: ModelEngine, machine: StateMachine) => void): KnownBug['plants'] {
  return () => ({
    machine(machine) {
      if (machine.durable instanceof ModelEngine) change(machine.durable, machine);
      return machine;
    },
  });
}

function noteRecovery(journal: Journal, note: (recovered: Recovered) => void): void {
  const open = journal.open.bind(journal);
  journal.open = (done) =>
    open((recovered) => {
      if (!isFailure(recovered)) note(recovered);
      done(recovered);
    });
}

const crashes = { seconds: 2, change: crashingEngines };
const transfer = { seconds: 3, change: slowTransferPlan };

/** Bugs of a state on disk. */
export const engineBugs: readonly KnownBug[] = [
  {
    ...crashes,
    name: 'mark-before-sync',
    text: 'an engine reports a checkpoint before it is durable, so the journal marks one that a crash loses',
    plants: inEngines((engine) => {
      const write = engine.write.bind(engine);
      // A commit becomes durable only with the next one.
      let unsynced = engine.stored;
      engine.write = (commit) => {
        if (unsynced !== undefined) write(unsynced);
        unsynced = commit;
      };
    }),
  },
  {
    ...crashes,
    name: 'head-apart',
    text: 'an engine commits the state before the head, so a crash between them applies commands twice',
    plants: inEngines((engine) => {
      const [write, checkpoint] = [engine.write.bind(engine), engine.checkpoint.bind(engine)];
      engine.checkpoint = (head, done) => {
        if (engine.stored !== undefined) write({ head: engine.stored.head, state: engine.capture() });
        checkpoint(head, done);
      };
    }),
  },
  {
    ...crashes,
    name: 'commit-unraised',
    text: 'a core is not told that the entries of a checkpoint are committed, and takes applied entries for replaceable ones',
    // A commit that fails but takes effect ends the member before it has stored the commit index.
    change: (plan) => crashingEngines(plan, { delayMs: 1, failureRate: 0.03 }),
    plants() {
      const journals = new Map<number, Recovered>();
      return {
        storage(storage, member) {
          const open = storage.open.bind(storage);
          storage.open = (expected, opened) =>
            open(expected, (identity) => {
              if (!isFailure(identity)) noteRecovery(storage.journal, (recovered) => journals.set(member, recovered));
              opened(identity);
            });
          return storage;
        },
        core: (kind, member) => ({
          ...kind,
          create: (setup) => kind.create({ ...setup, recovered: journals.get(member) ?? setup.recovered }),
        }),
      };
    },
  },
  {
    ...transfer,
    name: 'live-export',
    text: 'an engine exports its current state in place of its last checkpoint',
    plants: inEngines((engine) => void (engine.pinned = () => engine.capture())),
  },
  {
    ...transfer,
    name: 'install-in-place',
    text: 'an engine installs a snapshot into its current state, so reads meanwhile miss what the member had applied',
    plants: inEngines((engine, machine) => {
      const restore = machine.restore.bind(machine);
      machine.restore = (version) => {
        engine.load(engine.pristine);
        // This part is harmless: after a crash the head is behind the mark, so the snapshot's file is restored again.
        if (engine.stored !== undefined) engine.write({ head: engine.stored.head, state: engine.pristine });
        return restore(version);
      };
    }),
  },
];
