import { at } from '@quorate/interface';
import type { ConsensusError, ConsensusErrorCode, LinkId, RejectReason } from '@quorate/interface';
import type { PrepareFailed } from '@quorate/runtime';
import { receivedError, splitCode, textOf } from '@quorate/runtime/internal';
import type { AppliedState } from '../apply/applied-state.ts';
import { needsNumber } from '../apply/envelope.ts';
import type { Uses } from '../components.ts';
import type { Backlog } from '../intake/backlog.ts';
import type { JournalWriter } from '../journal-writer.ts';
import type { Links } from '../peers/links.ts';
import type { InDoubtCommands } from './in-doubt-commands.ts';
import type { Forwarding } from './forwarding.ts';
import { LoadLimit } from './load-limit.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { DiskGuard } from '../snapshots/disk-guard.ts';
import { commandOverheadBytes } from '../sharing/replica-share.ts';
import { keepsCode } from './prepare-command.ts';
import { waiterFlags } from './waiters.ts';
import type { Waiters } from './waiters.ts';

/** The components of the member that `Refusals` uses. */
export interface RefusalParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: AppliedState;
  readonly forwarding: Uses<
    Forwarding<M>,
    'leaderLink' | 'hasRoom' | 'send' | 'forget' | 'dropReader' | 'trim' | 'eachPrepareFailure'
  >;
  readonly disk: DiskGuard<M>;
  readonly waiters: Waiters;
  readonly writer: Uses<JournalWriter<M>, 'isBehind'>;
  readonly links: Uses<Links<M>, 'causes'>;
  readonly inDoubt: InDoubtCommands<M>;
  readonly backlog: Uses<Backlog<M>, 'exists' | 'lateError' | 'lateness'>;
}

/**
 * No command is shed while fewer bytes than this are in flight. That is a few hundred small commands, which even a slow disk
 * writes in one sync.
 */
const minInFlightBytes = 131_072;
/**
 * No command is shed while fewer commands than this are in flight, and their average size is at most `ordinaryCommandBytes`.
 * Clients that wait for each reply slow down with the member, so a thousand of them are not an overload. Larger commands cost
 * more each, and are subject to the load limit.
 */
const minInFlightCommands = 1024;
/** The commands that the leader tasks of a service may have in flight, such as expiries. The other half is left to clients. */
export const maxPendingLeaderCommands: number = minInFlightCommands / 2;
const ordinaryCommandBytes = 2048;
/** Nor is a command shed beside a few larger ones. One slow moment would otherwise refuse the third of three callers with values of 100 kB. */
const fewCommands = { count: 16, bytes: 1_048_576 } as const;

/** The error code for each reason with which a core rejects a proposal. */
export const refusalCodes: Record<RejectReason, ConsensusErrorCode> = {
  'not-leader': 'E_NOT_LEADER',
  'not-ready': 'E_NOT_READY',
  overloaded: 'E_OVERLOADED',
  transferring: 'E_TRANSFERRING',
};

/** Fails commands and creates their errors. That covers load shedding, refusals by the leader, timeouts and shutdown. */
export class Refusals<M> {
  private readonly parts: RefusalParts<M>;
  private readonly load: LoadLimit;

  constructor(parts: RefusalParts<M>) {
    this.parts = parts;
    this.load = new LoadLimit(parts.member.options.limits.waitMs, minInFlightBytes);
  }

  /** False if another command would queue for too long behind those in flight, and must be shed. */
  get hasCapacity(): boolean {
    const { bytes, pending } = this.parts.waiters;
    if (bytes < this.load.limit || (pending < fewCommands.count && bytes < fewCommands.bytes)) return true;
    return pending < minInFlightCommands && bytes <= pending * ordinaryCommandBytes;
  }

  /** Feeds the load limit with the progress of commands. Called once per turn. */
  observe(now: number): void {
    const { load } = this;
    const { member, apply, forwarding, waiters } = this.parts;
    const canGo = member.leading || forwarding.leaderLink() !== undefined;
    if (canGo) load.observe(now, waiters.bytesTaken, waiters.bytes, apply.applied);
    else load.suspend(now, waiters.bytesTaken, waiters.bytes);
  }

  /** Returns the error with which to refuse a new command of this size, or undefined if it is accepted. */
  refuseNew(bytes: number, urgent: boolean, isReserved: boolean): ConsensusError | undefined {
    const { member, apply, waiters } = this.parts;
    const { limits } = member.options;
    const notRunning = member.notRunning() ?? (urgent ? undefined : member.stateProblem());
    if (notRunning !== undefined) return this.refuse(notRunning.code, textOf(notRunning));
    const { refusal } = member.diskHealth;
    if (refusal !== undefined) return this.refuse('E_NO_LEADER', refusal);
    if (bytes > limits.commandBytes)
      return this.refuse('E_TOO_LARGE', `the command has ${bytes} bytes, but the limit is ${limits.commandBytes}. Split it.`);
    // A leader asks later, when the state machine can tell it what the command does.
    const noRoom = member.leading ? undefined : this.parts.disk.refusal(bytes, urgent ? false : undefined);
    if (noRoom !== undefined) return noRoom;
    const full =
      (waiters.full && !isReserved) ||
      waiters.bytes + bytes > limits.inFlightBytes ||
      (member.leading && this.parts.writer.isBehind);
    const fits = !full && (urgent || isReserved || this.hasCapacity) && apply.unapplied <= limits.unappliedEntries;
    if (fits && member.share?.commands.take(bytes + commandOverheadBytes, urgent || isReserved) !== false) return undefined;
    member.counters.overloaded += 1;
    const what = fits ? "this group has its share of the node's limits.inFlightBytes" : 'this member has too many commands';
    return this.refuse('E_OVERLOADED', `${what} in flight. Try again later.${this.parts.links.causes.saturated()}`);
  }

  private refuse(code: ConsensusErrorCode, text: string): ConsensusError {
    const { member } = this.parts;
    member.counters.refused += 1;
    return member.error(code, text, 'not-applied');
  }

  /** Handles a command that the leader refused. Returns true if the command has failed, and false if it may be retried. */
  answerRefused(sequence: number, code: ConsensusErrorCode): boolean {
    const { member, waiters } = this.parts;
    const flags = at(waiters.flags, sequence & waiters.mask);
    const isInTenure = (flags & waiterFlags.fenced) !== 0 && member.leading && member.role?.settled === true;
    if ((flags & waiterFlags.leaderOnly) !== 0 && !isInTenure) {
      this.failLeaderTask(sequence);
      return true;
    }
    if (code !== 'E_OVERLOADED' || (flags & waiterFlags.unknown) !== 0) return false;
    member.counters.overloaded += 1;
    const error = member.error(code, 'the leader has too many commands in flight. Try again later.', 'not-applied');
    this.end(sequence, error);
    return true;
  }

  /**
   * Fails a command for which `prepare` failed, here or on the leader. This attempt enters no log, but an earlier one may have.
   */
  unprepared(sequence: number, error: ConsensusError): void {
    const { member, waiters } = this.parts;
    const reported = waiters.isUnknown(sequence) ? member.error(error.code, textOf(error), 'unknown') : error;
    this.end(sequence, error.cause === undefined ? reported : Object.assign(reported, { cause: error.cause }));
  }

  /** Handles the leader's report that `prepare` failed for some forwarded commands. Returns false if the message is malformed. */
  unpreparedByLeader(link: LinkId, message: PrepareFailed, raw: Uint8Array): boolean {
    const { member, forwarding, waiters } = this.parts;
    return forwarding.eachPrepareFailure({ link, message, raw }, (sequence, why) => {
      if (!waiters.isDispatched(sequence)) return;
      const { code, text } = splitCode(why);
      this.unprepared(
        sequence,
        keepsCode(code)
          ? member.error(code, text, 'not-applied')
          : receivedError(why, (own) => member.error('E_STATE_MACHINE', own, 'not-applied')),
      );
    });
  }

  /**
   * Makes sure that a command whose caller has stopped waiting is not passed to a leader from now on. Returns true if a leader has it
   * already, so that it may still take effect.
   */
  withdraw(sequence: number): boolean {
    const { member, waiters } = this.parts;
    if (waiters.isWaiting(sequence)) this.end(sequence, member.error('E_ABORTED', 'the caller stopped waiting.', 'unknown'));
    // The command stays in the ring, so that its bytes count as in flight.
    if (waiters.isDispatched(sequence)) {
      const slot = sequence & waiters.mask;
      waiters.flags[slot] = (at(waiters.flags, slot) & ~(waiterFlags.session | waiterFlags.fenced)) | waiterFlags.leaderOnly;
    }
    return waiters.has(sequence);
  }

  /** Fails the queued commands of a tenure that has ended. They must not be forwarded to another leader. */
  failLeaderTasks(): void {
    const { waiters } = this.parts;
    waiters.eachWaiting((sequence) => {
      if ((at(waiters.flags, sequence & waiters.mask) & waiterFlags.leaderOnly) !== 0) this.failLeaderTask(sequence);
    });
  }

  /** Fails a leader task's command without retrying it. The next leader decides whether it is still needed. */
  private failLeaderTask(sequence: number): void {
    const text = 'the command of a leader task was not accepted. Propose it again in the next tenure.';
    this.end(sequence, this.parts.member.error('E_NOT_LEADER', text, 'not-applied'));
  }

  /** Fails the commands whose deadlines have passed. */
  expire(now: number): void {
    const { waiters } = this.parts;
    if (now < waiters.earliestDeadlineMs) return;
    const endedBytes = waiters.bytesTaken - waiters.bytes;
    waiters.expire(now, (sequence) => this.giveUp(sequence, 'the deadline passed'));
    this.load.abandon(waiters.bytesTaken - waiters.bytes - endedBytes);
  }

  /** Handles a waiting command that the leader could not answer by its deadline. Returns false if it must be proposed all the same. */
  dropLate(sequence: number): boolean {
    const { member, waiters, backlog } = this.parts;
    if (this.markLate(sequence)) return false;
    member.counters.timedOut += 1;
    this.load.abandon(at(waiters.lengths, sequence & waiters.mask));
    this.unprepared(sequence, backlog.lateError());
    return true;
  }

  private markLate(sequence: number): boolean {
    const { member, waiters } = this.parts;
    const slot = sequence & waiters.mask;
    if (!needsNumber(waiters.chunks[slot] as Uint8Array, at(waiters.starts, slot))) return false;
    waiters.flags[slot] = at(waiters.flags, slot) | waiterFlags.late;
    // The deadline now only ends the wait if the answer never comes.
    waiters.postpone(slot, member.now() + member.options.limits.requestTimeoutMs);
    return true;
  }

  /** Fails all commands, because the member is stopping. */
  giveUpAll(why: string): void {
    for (const sequence of this.parts.waiters.all()) this.giveUp(sequence, why);
  }

  /** Fails the commands that no leader has received yet. */
  giveUpWaiting(why: string): void {
    this.parts.waiters.eachWaiting((sequence) => this.giveUp(sequence, why));
  }

  private giveUp(sequence: number, why: string): void {
    const { member, waiters, backlog } = this.parts;
    const stopped = member.state !== 'running';
    member.counters.timedOut += 1;
    if (waiters.isWaiting(sequence) && !waiters.isUnknown(sequence)) {
      if (!stopped && member.leading && backlog.exists) {
        if (!this.markLate(sequence)) this.end(sequence, backlog.lateError());
        return;
      }
      const code = stopped ? 'E_STOPPED' : member.role?.leader === undefined ? 'E_NO_LEADER' : 'E_TIMEOUT';
      const text = `${why} before a leader accepted the command. ${stopped ? 'Try again.' : this.parts.links.causes.advice()}`;
      this.end(sequence, member.error(code, text, 'not-applied'));
      return;
    }
    const text = `${why} before the command was known to be applied. It may have taken effect, or still may.${this.parts.links.causes.saturated()}`;
    this.end(sequence, member.error(stopped ? 'E_STOPPED' : 'E_TIMEOUT', text, 'unknown'));
  }

  private end(sequence: number, error: ConsensusError): void {
    const { waiters, inDoubt } = this.parts;
    inDoubt.ended(sequence);
    waiters.answer(sequence, error, undefined);
  }
}
