import { invariant } from '@quorate/interface';
import type { Replica } from '@quorate/replica';
import { userTimeOf } from '@quorate/replica/internal';
import { LeaderTasks } from '../leader-task/while-leader.ts';
import type { PlainMachine } from '../state/plain-machine.ts';
import { machineEvents, plainEvents } from './event-formats.ts';
import { MemberChanges } from './member-changes.ts';
import { PollServer } from './poll-server.ts';
import { TimeSlices } from './time-slices.ts';
import type { Clock } from './waiting.ts';

/** What serves `watch`, `events` and `whileLeader` of one member. */
export interface Observers {
  readonly changes: MemberChanges;
  readonly tasks: LeaderTasks;
  /** Runs the functions of reads. */
  readonly reads: TimeSlices;
}

/** Attaches the observers to a replica that has not started yet. `machine` is undefined unless the state is plain data. */
export function observeReplica(
  replica: Replica,
  machine: PlainMachine<object> | undefined,
  clock: Clock,
  { clientBytes, electionTimeoutMs }: { readonly clientBytes?: number | undefined; readonly electionTimeoutMs?: number } = {},
): Observers {
  const { hooks } = replica;
  const budget = userTimeOf(replica)?.budget;
  invariant(budget !== undefined, 'a member has a replica from createReplica');
  const slices = new TimeSlices(budget, 'watchers');
  const tasks = new LeaderTasks(hooks);
  const format = machine === undefined ? machineEvents : plainEvents;
  const onStopped = (): void => {
    tasks.close();
    slices.release();
  };
  const probe = (timeoutMs: number): Promise<unknown> => replica.read(new Uint8Array(0), { timeoutMs });
  const changes = new MemberChanges({ hooks, clock, format, slices, onStopped, electionTimeoutMs, probe });
  changes.keepsEvents = machine !== undefined;
  if (machine !== undefined) hooks.servePolls(new PollServer({ replica, hooks, changes, machine, clock, clientBytes }));
  return { changes, tasks, reads: new TimeSlices(budget, 'reads') };
}
