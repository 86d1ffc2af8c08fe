import type { AnswerReader, StateMachine } from '@quorate/interface';
import type { Plan } from '@quorate/simulator';
import { baselinePlan } from './baseline-plan.ts';
import { decorateMachine } from './decorate-machine.ts';
import type { KnownBug } from './injected-bug.ts';

/** Clients read the whole state while others write. */
const largeReads = (plan: Plan): Plan =>
  baselinePlan(plan, {
    electionTimeoutMs: 1000,
    heartbeatMs: 100,
    limits: { longReads: 8 },
    actions: [{ atMs: 3000, kind: 'large-reads', member: 0, peer: 1, forMs: 1000, amount: 0 }],
  });

/** Reads each chunk from the current state, so that the response mixes data from before and after a concurrent write. */
function driftingAnswer(machine: StateMachine, request: Uint8Array): Uint8Array | AnswerReader {
  const first = wholeOf(machine, request);
  let position = 0;
  return {
    bytes: first.length,
    next: () => {
      const piece = (position === 0 ? first : wholeOf(machine, request)).slice(position, position + 100);
      position += piece.length;
      return position > first.length || piece.length === 0 ? undefined : piece;
    },
    close: () => undefined,
  };
}

function wholeOf(machine: StateMachine, request: Uint8Array): Uint8Array {
  const answer = machine.read?.(request) ?? new Uint8Array(0);
  if (answer instanceof Uint8Array) return answer;
  const bytes: number[] = [];
  for (let piece = answer.next(65_536); piece !== undefined; piece = answer.next(65_536)) bytes.push(...piece);
  return Uint8Array.from(bytes);
}

/** Bugs in streamed responses. */
export const readBugs: readonly KnownBug[] = [
  {
    name: 'read-in-one-turn',
    text: 'a member reads the whole state in one turn, and sends no heartbeats meanwhile',
    // The wrapper drops `read`, so the replica has to use `query`.
    plants: () => ({ machine: (machine) => decorateMachine(machine, {}) }),
    seconds: 8,
    change: largeReads,
  },
  {
    name: 'drifting-answer',
    text: 'the chunks of a streamed response reflect different points in time',
    plants: () => ({ machine: (machine) => decorateMachine(machine, { read: (request) => driftingAnswer(machine, request) }) }),
    seconds: 8,
    change: largeReads,
  },
];

/**
 * Members never shed load. Requests soon queue for longer than their timeout, and the members work for clients that have given
 * up.
 */
export const workInVain: KnownBug = {
  name: 'work-in-vain',
  text: 'members shed no load, and work on requests whose clients have timed out',
  plants: () => ({ limits: (limits) => ({ ...limits, waitMs: 3_600_000 }) }),
  seconds: 15,
  change: (plan) =>
    baselinePlan(plan, {
      electionTimeoutMs: 1000,
      heartbeatMs: 100,
      queueBytes: 33_554_432,
      workload: { clients: 2, operationsPerSecond: 20, keys: 5 },
      actions: [{ atMs: 4000, kind: 'overload', member: 0, peer: 1, forMs: 2500, amount: 4 }],
    }),
};
