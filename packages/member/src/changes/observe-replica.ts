import { invariant } from '@quorate/interface';
import type { Replica } from '@quorate/replica';
import { LeaderTasks } from '../leader-task/while-leader.ts';
import type { PlainMachine } from '../state/plain-machine.ts';
import { machineEvents, plainEvents } from './event-formats.ts';
import { MemberChanges } from './member-changes.ts';
import { PollServer } from './poll-server.ts';
import type { Clock } from './waiting.ts';

/** What serves `watch`, `events` and `whileLeader` of one member. */
export interface Observers {
  readonly changes: MemberChanges;
  readonly tasks: LeaderTasks;
}

/** Attaches the observers to a replica that has not started yet. `machine` is undefined unless the state is plain data. */
export function observeReplica(replica: Replica, machine: PlainMachine<object> | undefined, clock: Clock): Observers {
  const { hooks } = replica;
  invariant(hooks !== undefined, 'createReplica must supply the hooks');
  const tasks = new LeaderTasks(hooks);
  const format = machine === undefined ? machineEvents : plainEvents;
  const changes = new MemberChanges({ hooks, clock, format, onStopped: () => tasks.close() });
  if (machine !== undefined) changes.keepsEvents = hooks.servePolls(new PollServer({ replica, hooks, changes, machine, clock }));
  return { changes, tasks };
}
