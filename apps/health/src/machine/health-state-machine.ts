import type { ApplySink, Stamp, StateMachine, Tenure } from '@quorate/interface';
import type { Command } from './commands.ts';
import { addsData, memoryUseOf } from './growth.ts';
import { HealthState } from './health-state.ts';
import { decodeJson, encodeJson } from './json.ts';
import { runCommand } from './run-command.ts';
import { expireSessions } from './sessions/expire-sessions.ts';
import { runSlice, type Sliced } from './slices.ts';
import { readSnapshot, restoreSnapshot } from './snapshot.ts';
import type { HealthEvent } from './step.ts';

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

const nothing = new Uint8Array(0);

/** Creates the state machine of the health-check service, with an empty state. */
export function healthStateMachine(): HealthStateMachine {
  let state = new HealthState();
  let activeVersion = 1;
  let isMidCommand = false;
  let tenure: Tenure | undefined;
  const listeners = new Set<(events: readonly HealthEvent[]) => void>();
  const tasks = new Map<LeaderTask, (() => void) | undefined>();
  const publish = (events: readonly HealthEvent[]): void => listeners.forEach((listener) => listener(events));
  const settle = (events: readonly HealthEvent[] | undefined): void => {
    isMidCommand = false;
    for (const table of state.tables.values()) table.settle();
    if (events) publish(events);
  };
  function* run(bytes: Uint8Array, stamp: Stamp, out: ApplySink): Sliced {
    yield* runCommand(state, bytes, stamp, out, publish);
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
      restartTasks(tasks, tenure);
    },
    recoveryCommand: () => ({ command: encodeJson({ op: 'recover' }), version: 2 }),
    snapshot: (version = 3) => ({ ...readSnapshot(state), version }),
    snapshotBytes: () => state.budget.bytes,
    memoryUse: () => memoryUseOf(state),
    grows: (bytes) => addsData(state, decodeJson(bytes) as Command),
    restore: () =>
      restoreSnapshot((restored) => {
        state = restored;
        restartTasks(tasks, tenure);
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

function restartTasks(tasks: Map<LeaderTask, (() => void) | undefined>, tenure: Tenure | undefined): void {
  for (const [task, stop] of tasks) {
    stop?.();
    tasks.set(task, tenure && task(tenure));
  }
}
