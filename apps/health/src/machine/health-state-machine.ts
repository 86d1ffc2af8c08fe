import type { ApplySink, Stamp, StateMachine, Tenure } from '@quorate/interface';
import { beginStep } from './begin-step.ts';
import { handlers, type Command } from './commands.ts';
import { addsData, memoryUseOf } from './growth.ts';
import { HealthState } from './health-state.ts';
import { decodeJson, encodeJson } from './json.ts';
import { expireSessions } from './sessions/expire-sessions.ts';
import { runSlice, type Sliced } from './slices.ts';
import { readSnapshot, restoreSnapshot } from './snapshot.ts';
import type { HealthEvent, Step } from './step.ts';

/** Starts work that only the leader does, and returns the function that stops it. A restore stops it and starts it again. */
export type LeaderTask = (tenure: Tenure) => () => void;

/** The state machine of the health-check service. Its member's listeners read `state` directly, after a read barrier. */
export interface HealthStateMachine extends StateMachine {
  readonly state: HealthState;
  /** True between the slices of a long command. `state` then shows a part of it, so readers must wait. */
  readonly isMidCommand: boolean;
  /** The version that all members support. Version 3 adds the verb `get-or-empty` and tagged addresses, and keeps a repaired member's services. */
  readonly activeVersion: number;
  /** Calls `listener` with the events of each command once it is applied, in batches. A long one ends with an empty batch. Returns a function that unsubscribes. */
  subscribe(listener: (events: readonly HealthEvent[]) => void): () => void;
  /** Runs `task` in each tenure of this member, including the current one. Returns a function that removes it. */
  whileLeader(task: LeaderTask): () => void;
}

type Handler = (step: Step, command: object) => unknown;

const handlerOf = new Map(Object.entries(handlers) as [string, Handler][]);
const nothing = new Uint8Array(0);
const eventsPerBatch = 256;

/** Creates the state machine of the health-check service, with an empty state. */
export function healthStateMachine(): HealthStateMachine {
  let state = new HealthState();
  let activeVersion = 1;
  let isMidCommand = false;
  let tenure: Tenure | undefined;
  const listeners = new Set<(events: readonly HealthEvent[]) => void>();
  const tasks = new Map<LeaderTask, (() => void) | undefined>();
  const restartTasks = (): void => {
    for (const [task, stop] of tasks) {
      stop?.();
      tasks.set(task, tenure && task(tenure));
    }
  };
  const settle = (events: readonly HealthEvent[] | undefined): void => {
    isMidCommand = false;
    for (const table of state.tables.values()) table.settle();
    if (events) for (const listener of listeners) listener(events);
  };
  function* run(bytes: Uint8Array, stamp: Stamp, out: ApplySink): Sliced {
    const command = decodeJson(bytes) as { readonly op?: string } | null | undefined;
    const events: HealthEvent[] = [];
    const step = yield* beginStep(state, stamp, (event) => events.push(event));
    const result = command && handlerOf.get(command.op ?? '')?.(step, command);
    const reply = result instanceof Iterator ? yield* result as Sliced<unknown> : result;
    if (out.awaited) out.reply(encodeJson(reply));
    for (let start = 0; start < events.length; start += eventsPerBatch) {
      const batch = events.slice(start, start + eventsPerBatch);
      for (const listener of listeners) listener(batch);
      yield batch.length;
    }
    settle(isMidCommand ? [] : undefined);
  }
  const machine: HealthStateMachine = {
    name: 'quorate-health',
    version: 3,
    get state() {
      return state;
    },
    get activeVersion() {
      return activeVersion;
    },
    get isMidCommand() {
      return isMidCommand;
    },
    versionActivated: (version) => void (activeVersion = version),
    apply(bytes, stamp, out) {
      const work = run(bytes, stamp, out);
      while (!runSlice(work)) {
        if (out.goOn === undefined) continue;
        isMidCommand = true;
        return out.goOn(() => runSlice(work));
      }
    },
    // A query serves only as a read barrier.
    query: () => nothing,
    duties(next) {
      tenure = next;
      restartTasks();
    },
    recoveryCommand: () => ({ command: encodeJson({ op: 'recover' }), version: 2 }),
    snapshot: (version = 3) => ({ ...readSnapshot(state), version }),
    snapshotBytes: () => state.budget.bytes,
    memoryUse: () => memoryUseOf(state),
    grows: (bytes) => addsData(state, decodeJson(bytes) as Command),
    restore: () =>
      restoreSnapshot((restored) => {
        state = restored;
        restartTasks();
        settle([{ kind: 'restored' }]);
      }),
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    whileLeader(task) {
      tasks.set(task, tenure && task(tenure));
      return () => {
        tasks.get(task)?.();
        tasks.delete(task);
      };
    },
  };
  machine.whileLeader((current) => expireSessions(machine, current));
  return machine;
}
