import { ConsensusError } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import type { Done, ReplicaHooks } from '@quorate/replica';
import { plainEvents } from './event-formats.ts';
import { MemberChanges } from './member-changes.ts';
import { decodeQueryPoll, encodePollReply, maxWaitMs } from './poll-messages.ts';
import type { TimeSlices } from './time-slices.ts';
import type { Clock } from './waiting.ts';
import { WatchedAnswers } from './watched-answers.ts';

/** A replica is observed only from its first watch on, because a node has thousands. */
const observed = new WeakMap<ReplicaHooks, { readonly changes: MemberChanges; readonly answers: WatchedAnswers }>();

interface WatchedReplica {
  readonly hooks: ReplicaHooks;
  readonly machine: StateMachine;
  readonly clock: Clock;
  /** Those of the whole node. */
  readonly slices: TimeSlices;
}

/** Holds the poll of a `watch` at the replica of a group, without waking the group. Returns false if the request is no such poll. */
export function holdWatch({ hooks, machine, clock, slices }: WatchedReplica, request: Uint8Array, done: Done): boolean {
  const poll = 'readKind' in machine ? decodeQueryPoll(request) : undefined;
  if (poll === undefined) return false;
  const known = observed.get(hooks);
  const changes = known?.changes ?? new MemberChanges({ hooks, clock, slices, format: plainEvents, onStopped: () => undefined });
  const answers = known?.answers ?? new WatchedAnswers({ changes, machine, clock });
  observed.set(hooks, { changes, answers });
  const hold = async (): Promise<void> => {
    const differs = await answers.differs(poll.query, poll.hash, clock.monotonicMs() + Math.min(poll.waitMs, maxWaitMs));
    // A replica without a leader may miss changes, so the watcher is made to read.
    const isChanged = differs || !hooks.progress().hasLeader;
    if (changes.isStopped) done(new ConsensusError('E_STOPPED', 'its replica has stopped.', 'not-applied'), undefined);
    else done(undefined, encodePollReply(JSON.stringify({ isChanged })));
  };
  void hold();
  return true;
}
