import type { ClientCommands, ClientQueries } from '@quorate/runtime';
import type { CommandRun } from './command-window.ts';
import type { Operation } from './operation.ts';
import type { QueryRun } from './query-window.ts';

// The largest deadline that fits into the 32 bits on the wire.
const maxDeadlineMs = 0x7fffffff;
// The calls of one frame usually have the same timeout, and began within this time.
const negligibleSlackMs = 10;

/** Builds the message for a batch of commands. Its deadline is at least `minMs` away, even if the callers have given up. */
export function commandsMessage(
  run: CommandRun,
  session: { readonly id: number; readonly lowestUnanswered: number },
  time: { readonly nowMs: number; readonly minMs: number },
): ClientCommands {
  const message: ClientCommands = {
    kind: 'client-commands',
    session: session.id,
    first: run.first,
    lowestUnanswered: session.lowestUnanswered,
    deadlineMs: timeLeft(run.operations, time),
    lengths: run.operations.map(({ body }) => body.length),
  };
  const slacksMs = slacksOf(run.operations, time.nowMs + message.deadlineMs, time.nowMs);
  return slacksMs === undefined ? message : { ...message, slacksMs };
}

/** Builds the message for a batch of reads. */
export function queriesMessage(run: QueryRun, time: { readonly nowMs: number; readonly minMs: number }): ClientQueries {
  const { after, wantsReports } = run;
  const message: ClientQueries = {
    kind: 'client-queries',
    consistency: run.consistency,
    first: run.first,
    deadlineMs: timeLeft(run.operations, time),
    lengths: run.operations.map(({ body }) => body.length),
  };
  const slacksMs = slacksOf(run.operations, time.nowMs + message.deadlineMs, time.nowMs);
  const timed = slacksMs === undefined ? message : { ...message, slacksMs };
  return wantsReports ? { ...timed, wantsReports, ...(after !== undefined && { after: { index: after } }) } : timed;
}

/** Returns how long before a frame's deadline each caller gives up, or undefined if all of them wait about that long. */
function slacksOf(operations: readonly Operation[], untilMs: number, nowMs: number): readonly number[] | undefined {
  const slackOf = ({ done, deadlineMs }: Operation): number =>
    Math.max(0, Math.floor(untilMs - (done === undefined ? nowMs : Math.max(deadlineMs, nowMs))));
  return operations.some((operation) => slackOf(operation) > negligibleSlackMs) ? operations.map(slackOf) : undefined;
}

/** Returns the raw bytes that follow the message. */
export function bodiesOf(operations: readonly Operation[]): readonly Uint8Array[] {
  return operations.map(({ body }) => body).filter((body) => body.length > 0);
}

// A frame has a single deadline, which is the latest of its operations. The client enforces each caller's own deadline itself.
function timeLeft(
  operations: readonly Operation[],
  { nowMs, minMs }: { readonly nowMs: number; readonly minMs: number },
): number {
  let latest = nowMs + minMs;
  for (const { deadlineMs } of operations) if (deadlineMs > latest) latest = deadlineMs;
  return Math.min(Math.ceil(latest - nowMs), maxDeadlineMs);
}
