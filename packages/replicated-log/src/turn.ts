import type { Effects, Index, JournalBatch, Lane, LinkId, MemberId, RoleChange, WriteNumber } from '@quorate/interface';
import { gateOfThisTurn, noEntries, nothing, queueSend } from './outbox.ts';
import type { Outbox, PendingSend } from './outbox.ts';

/** The state that all three cores share. A turn is a series of inputs followed by one drain, which returns their effects. */
export interface TurnState<M> {
  /** The monotonic time of the current input, in milliseconds. Never decreases. */
  now: number;
  /** Links that are up, by member. */
  readonly links: Map<MemberId, LinkId>;
  /** The number of the newest write handed to the journal, and of the newest durable one. Neither ever decreases. */
  writeNumber: WriteNumber;
  persisted: WriteNumber;
  /** The time at which `persisted` last advanced. */
  persistedAt: number;
  /** The highest index known to be committed. Never decreases; after a restart it begins at the value stored in the journal. */
  commitIndex: Index;
  /** The commit index last reported to the replica, and the write that must be durable before it is applied. */
  lastCommit: { readonly index: Index; readonly gate: WriteNumber };
  /** The role last reported to the replica. */
  lastRole: RoleChange;
  /** The wake-up time that the last drain requested. A call long after it means that this process stalled. */
  announcedDeadline: number;
  /** True if timers were postponed for a stall and no message has arrived since. */
  stallCompensated: boolean;
  readonly tracing: boolean;
  /** Counters for operators. The protocol does not read them. */
  readonly counters: { lateWakes: number; malformed: number };
  /** The messages and other effects that the next drain returns. */
  readonly out: Outbox<M>;
  /**
   * The reason why this member has halted, or undefined. A halted member takes no further part, and every drain reports the
   * reason.
   */
  halted: string | undefined;
}

/**
 * Queues a message to one member, or drops it if the link is down. If `gated` is true, the message depends on state that is being
 * written, and is held until this turn's write is durable.
 */
export function send<M>(state: TurnState<M>, to: MemberId, lane: Lane, message: NoInfer<M>, gated: boolean): void {
  const link = state.links.get(to);
  if (link === undefined) return;
  queueSend(state.out, { links: [link], lane, gate: gated ? gateOfThisTurn : 0, message, entries: noEntries });
}

/** Closes the link of a peer that sent a message which no correct member would send. */
export function rejectMessage<M>(state: TurnState<M>, link: LinkId, reason: string): void {
  state.counters.malformed++;
  state.out.closes.push({ link, reason });
  if (state.tracing) state.out.trace.push({ event: 'malformed', reason });
}

/** Halts this member permanently. Used when a safety violation is detected or the journal has lost data. */
export function halt<M>(state: TurnState<M>, text: string): void {
  state.halted ??= text;
}

/**
 * Updates the commit index that is reported to the replica, which applies up to it once write `gate` is durable. A new object is
 * allocated only if a value changed.
 */
export function reportCommit<M>(state: TurnState<M>, gate: WriteNumber): void {
  const { commitIndex: index, lastCommit } = state;
  if (lastCommit.index !== index || lastCommit.gate !== gate) state.lastCommit = { index, gate };
}

/** A role that differs from every real one, so that the first drain always reports the initial role. */
export const unreportedRole: RoleChange = {
  role: 'follower',
  epoch: { round: -1, owner: 0 },
  leader: undefined,
  ready: false,
  settled: false,
  suspectedAt: 0,
  electedAt: 0,
  readyAt: 0,
};

/**
 * Returns the effects collected during the turn and empties the outbox. `deadline` is the protocol's next timer; it is replaced
 * by the current time if more output is pending.
 */
export function takeEffects<M>(
  state: TurnState<M>,
  write: JournalBatch | undefined,
  role: RoleChange | undefined,
  deadline: number,
): Effects<M> {
  const { out, halted } = state;
  const { chosen, appended } = out;
  out.chosen = nothing;
  out.appended = nothing;
  const effects: Effects<M> = {
    write,
    sends: takeSends(state),
    closes: out.closes.length > 0 ? take(out, 'closes') : nothing,
    commit: state.lastCommit,
    chosen,
    fetches: out.fetches.length > 0 ? take(out, 'fetches') : nothing,
    appended,
    rejected: out.rejected.length > 0 ? take(out, 'rejected') : nothing,
    reads: out.reads.length > 0 ? take(out, 'reads') : nothing,
    snapshots: out.snapshots.length > 0 ? take(out, 'snapshots') : nothing,
    config: out.configs.shift(),
    role,
    diverged: halted,
    nextDeadline: nextDeadline(state, deadline),
    trace: out.trace.length > 0 ? take(out, 'trace') : nothing,
  };
  out.moreToSend = false;
  state.announcedDeadline = effects.nextDeadline;
  return effects;
}

// Hands an array to the caller and puts a new one in its place. Reusing it would be slower, and the caller could not keep it.
// Callers skip this for empty arrays, because V8 is slow to read a property by a variable key.
function take<M, K extends 'closes' | 'fetches' | 'rejected' | 'reads' | 'snapshots' | 'trace'>(
  out: Outbox<M>,
  key: K,
): Outbox<M>[K] {
  const taken = out[key];
  out[key] = [] as never;
  return taken;
}

// Resolves the gates of the queued messages. A gated message waits for all writes up to this turn, which include the state that
// it depends on. A halted member sends nothing.
function takeSends<M>({ out, halted, writeNumber, persisted }: TurnState<M>): PendingSend<M>[] {
  const { sends } = out;
  out.sends = nothing;
  if (halted !== undefined) return nothing;
  const gate = writeNumber > persisted ? writeNumber : 0;
  for (const pending of sends) if (pending.gate === gateOfThisTurn) pending.gate = gate;
  return sends;
}

/** Returns when the core needs its next turn. Infinity means not before the next input. */
function nextDeadline<M>({ halted, out, now }: TurnState<M>, deadline: number): number {
  if (halted !== undefined) return Number.POSITIVE_INFINITY;
  return out.moreToSend || out.configs.length > 0 ? now : deadline;
}
