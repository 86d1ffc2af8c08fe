import {
  LockMode,
  type Acquire,
  type Cancel,
  type Checked,
  type CheckToken,
  type EndDelay,
  type ForceRelease,
  type Granted,
  type LockReply,
  type Proclaim,
  type Release,
  type WaitRecord,
} from '@quorate/codec-protobuf/lock';
import { at, type ApplySink, type Stamp } from '@quorate/interface';
import type { ForceReleasedEvent } from '../lock-event.ts';
import { limitsSessions, lockLimits } from '../lock-limits.ts';
import { memoryCosts, type MemoryBudget } from '../memory-budget.ts';
import type { RefusalCode } from '../refusal.ts';
import type { SessionRegistry, SessionEnd, SessionOwner } from '../sessions/session-registry.ts';
import type { LockTable } from './lock-table.ts';
import { isExclusive, LockUse, sequenceVersion, useOf, type Hold, type Lock } from './lock.ts';

/** The reply to a command, or the code with which it was refused. A refused command changes nothing. */
export type Outcome = LockReply | RefusalCode;

const done: LockReply = { kind: 'done' };

/** Executes the commands about locks. Each command is atomic: it is refused before it changes anything, or it completes all its changes. */
export class LockCommandHandler implements SessionOwner {
  readonly table: LockTable;
  private readonly sessions: SessionRegistry;
  private readonly budget: MemoryBudget;
  /** The stamp of the command that is being applied. */
  private stamp: Stamp = { clusterMs: 0, wallMs: 0, ordinal: 0, index: 0 };

  constructor(table: LockTable, sessions: SessionRegistry, budget: MemoryBudget) {
    this.budget = budget;
    this.table = table;
    this.sessions = sessions;
    sessions.addOwner(this);
  }

  /** Must be called before each command. */
  begin(stamp: Stamp): void {
    this.stamp = stamp;
  }

  acquire(command: Acquire, out: ApplySink): Outcome {
    const problem = this.problemOf(command);
    if (problem !== undefined) return problem;
    const { table, stamp } = this;
    const { session, request, mode } = command;
    const lock = table.get(command.lock);
    const sessionLocks = table.sessionLocks(session);
    if (lock !== undefined && sessionLocks?.locks.has(lock) === true) {
      const known = this.known(lock, session, request);
      if (known !== undefined) return known;
    }
    if (sessionLocks?.isOver(request) === true) return 'E_REQUEST_OVER';
    if (table.claims >= lockLimits.claims) return 'E_TOO_MANY_CLAIMS';
    if (lock !== undefined && lock.use !== LockUse.semaphore && sessionLocks?.locks.has(lock) === true) {
      const hold = lock.holdOf(session);
      return hold === undefined ? 'E_ALREADY_WAITING' : this.reenter(lock, hold, command, out);
    }
    if ((sessionLocks?.claims ?? 0) >= lockLimits.sessionClaims && limitsSessions(stamp)) return 'E_TOO_MANY_CLAIMS';
    if (lock === undefined && table.size >= lockLimits.locks) return 'E_TOO_MANY_LOCKS';
    const free = lock === undefined || (lock.waits.length === 0 && lock.admits(mode));
    if (!free && !command.wait) return 'E_LOCK_HELD';
    if (!free && lock.waits.length >= lockLimits.waiters) return 'E_TOO_MANY_WAITERS';
    const nameBytes = lock === undefined ? memoryCosts.lock + memoryCosts.unit * command.lock.length : 0;
    if (!this.budget.admits(nameBytes + memoryCosts.claim + command.metadata.length)) return 'E_MEMORY';
    const changed = table.changeOrAdd(command.lock, useOf(mode) ?? LockUse.lock, command.permits);
    const { delayMs } = command;
    // Copied, because the command's bytes are shared and valid only during the command.
    const wait: WaitRecord = {
      session,
      request,
      mode,
      delayMs,
      sinceMs: stamp.clusterMs,
      metadata: command.metadata.slice(),
    };
    if (!free) {
      table.enqueue(changed, wait);
      return { kind: 'queued', ahead: changed.waits.length - 1 };
    }
    const hold = table.grant(changed, wait, { waited: false, stamp }, out);
    table.settle(changed, stamp, out);
    return granted(hold);
  }

  /** Returns what `acquire` would, if the command repeats a request that holds or waits, and so changes nothing. */
  repeated(command: Acquire): LockReply | undefined {
    const lock = this.problemOf(command) === undefined ? this.table.get(command.lock) : undefined;
    if (lock === undefined || this.table.sessionLocks(command.session)?.locks.has(lock) !== true) return undefined;
    return this.known(lock, command.session, command.request);
  }

  /** Runs the checks of an acquire that do not depend on the lock's holders or waiters. */
  private problemOf({ session, lock: name, request, mode, permits, delayMs, metadata }: Acquire): RefusalCode | undefined {
    const use = useOf(mode);
    if (use === undefined) return 'E_MALFORMED';
    if (request < 1) return 'E_REQUEST';
    if (name.length === 0 || name.length > lockLimits.nameLength) return 'E_NAME';
    if (metadata.length > lockLimits.metadataBytes) return 'E_METADATA';
    if (delayMs > lockLimits.maxDelayMs) return 'E_DELAY';
    if (use === LockUse.semaphore ? permits < 1 || permits > lockLimits.holders : permits !== 0) return 'E_PERMITS';
    if (this.sessions.get(session) === undefined) return 'E_NO_SESSION';
    const lock = this.table.get(name);
    if (lock === undefined) return undefined;
    if (lock.use !== use) return 'E_LOCK_USE';
    return lock.permits === permits ? undefined : 'E_PERMITS_DIFFER';
  }

  /** Deduplicates a retry: returns the current state of a request that already holds or waits, or else undefined. */
  private known(lock: Lock, session: number, request: number): LockReply | undefined {
    const hold = lock.holdOfRequest(session, request);
    if (hold !== undefined) return granted(hold);
    const ahead = lock.positionOf(session, request);
    return ahead < 0 ? undefined : { kind: 'queued', ahead };
  }

  /**
   * Handles a re-entrant acquire by a session that already holds the lock. It never waits, because the session would wait for
   * itself.
   */
  private reenter(lock: Lock, hold: Hold, command: Acquire, out: ApplySink): Outcome {
    if (hold.shares.length >= lockLimits.shares) return 'E_TOO_MANY_SHARES';
    const upgrade = command.mode === LockMode.EXCLUSIVE && !isExclusive(hold, lock.use);
    // Two readers that both wait to upgrade would deadlock, so only a sole reader may upgrade.
    if (upgrade && lock.holds.length > 1) return 'E_UPGRADE';
    if (!this.budget.admits(memoryCosts.claim)) return 'E_MEMORY';
    this.table.change(lock.name);
    this.table.share(lock, hold, command, upgrade ? this.stamp : undefined, out);
    return granted(hold);
  }

  cancel({ session, lock: name, request }: Cancel, out: ApplySink): Outcome {
    if (this.sessions.get(session) === undefined) return 'E_NO_SESSION';
    if (request < 1) return 'E_REQUEST';
    const { table } = this;
    const hold = table.get(name)?.holdOfRequest(session, request);
    if (hold !== undefined) return granted(hold);
    // Record the request as finished even if it was never seen, so that a delayed acquire cannot take effect after its
    // cancellation.
    if (table.sessionLocks(session)?.isOver(request) !== true) table.finish(session, [request], false);
    const lock = table.change(name);
    const position = lock?.positionOf(session, request) ?? -1;
    if (lock === undefined || position < 0) return done;
    table.endWait(lock, at(lock.waits, position), 'cancelled', out);
    table.settle(lock, this.stamp, out);
    return done;
  }

  release({ session, lock: name, token, request }: Release, out: ApplySink): Outcome {
    if (this.sessions.get(session) === undefined) return 'E_NO_SESSION';
    const { table } = this;
    const found = table.get(name)?.holds.find((one) => !one.dead && one.session === session && releases(one, token, request));
    if (found === undefined) {
      // This may be a retry of a successful release.
      const again = request > 0 && table.sessionLocks(session)?.endOf(request)?.released === true;
      if (!again) return 'E_NOT_HELD';
      return { kind: 'released', remaining: table.get(name)?.holdOf(session)?.shares.length ?? 0 };
    }
    const lock = table.change(name) as Lock;
    const gone = found.shares.filter((share) => request === 0 || share.request === request);
    table.finish(
      session,
      gone.map((share) => share.request),
      true,
    );
    const left = found.shares.filter((share) => !gone.includes(share));
    if (left.length > 0) table.keepShares(found, left);
    else table.endHold(lock, found, { cause: 'released', delayed: false }, out);
    table.settle(lock, this.stamp, out);
    return { kind: 'released', remaining: left.length };
  }

  forceRelease({ lock: name, token, noDelay, by, reason }: ForceRelease, out: ApplySink): Outcome {
    const { table } = this;
    if (by.length > lockLimits.nameLength || reason.length > lockLimits.metadataBytes) return 'E_NAME';
    const matching = (hold: Hold): boolean => (token === 0 || hold.token === token) && (!hold.dead || noDelay);
    const targets = table.get(name)?.holds.filter(matching) ?? [];
    if (targets.length === 0) return 'E_NOT_HELD';
    const lock = table.change(name) as Lock;
    const holders = targets.map((hold) => ({ session: hold.session, token: hold.token }));
    out.emit({ type: 'force-released', lock: name, holders, by, reason } satisfies ForceReleasedEvent);
    for (const hold of targets) {
      if (hold.dead) {
        table.endDelay(lock, hold, out);
        continue;
      }
      table.finish(
        hold.session,
        hold.shares.map(({ request }) => request),
        false,
      );
      table.endHold(lock, hold, { cause: 'forced', delayed: !noDelay }, out);
    }
    table.settle(lock, this.stamp, out);
    return done;
  }

  endDelay({ lock: name, token }: EndDelay, out: ApplySink): Outcome {
    const { table } = this;
    const hold = table.get(name)?.holds.find((one) => one.dead && one.token === token);
    if (hold === undefined) return 'E_NOT_HELD';
    const lock = table.change(name) as Lock;
    table.endDelay(lock, hold, out);
    table.settle(lock, this.stamp, out);
    return done;
  }

  proclaim({ session, lock: name, token, value, sequence }: Proclaim, out: ApplySink): Outcome {
    if (this.sessions.get(session) === undefined) return 'E_NO_SESSION';
    if (value.length > lockLimits.metadataBytes) return 'E_METADATA';
    const { table } = this;
    const known = table.get(name);
    if (known !== undefined && known.use !== LockUse.election) return 'E_LOCK_USE';
    const leader = known?.leader();
    if (known === undefined || leader?.session !== session || leader.token !== token) return 'E_NOT_HELD';
    // Older members skip the number as an unknown field, so all members must ignore it until its version is active.
    const isNumbered = sequence !== undefined && (this.stamp.version ?? sequenceVersion) >= sequenceVersion;
    if (isNumbered && sequence.number <= (leader.sequence?.number ?? 0)) return done;
    if (!this.budget.admits(value.length - leader.metadata.length)) return 'E_MEMORY';
    table.change(name);
    if (isNumbered) leader.sequence = sequence;
    table.setMetadata(leader, value.slice());
    table.emitLeader(known, out);
    return done;
  }

  check({ lock, token }: CheckToken): Checked {
    const live = this.table.get(lock)?.holds.filter(({ dead }) => !dead) ?? [];
    const hold = live.find((one) => one.token === token);
    const newest = live.reduce((highest, one) => Math.max(highest, one.token), 0);
    return { kind: 'checked', valid: hold !== undefined, session: hold?.session ?? 0, newest };
  }

  sessionEnded(session: number, cause: SessionEnd, out: ApplySink): void {
    const { table } = this;
    const locks = [...(table.sessionLocks(session)?.locks.keys() ?? [])];
    table.dropSession(session);
    // Locks with waiting requests are handled in the order of their names, because the grants take new tokens, and the index of a restored
    // member may have another order.
    const wanted = locks.filter(({ waits }) => waits.length > 0).sort((a, b) => compareUtf16(a.name, b.name));
    for (const lock of locks) if (lock.waits.length === 0) this.endClaims(lock, session, cause, out);
    for (const lock of wanted) this.endClaims(lock, session, cause, out);
  }

  private endClaims(lock: Lock, session: number, cause: SessionEnd, out: ApplySink): void {
    const { table, stamp } = this;
    table.touch(lock);
    const waits = lock.waits.filter((wait) => wait.session === session);
    for (const wait of waits) table.endWait(lock, wait, cause, out);
    const holds = lock.holds.filter((hold) => hold.session === session && !hold.dead);
    for (const hold of holds) table.endHold(lock, hold, { cause, delayed: cause === 'expired' }, out);
    table.settle(lock, stamp, out);
  }
}

function granted({ token, shares }: Hold): Granted {
  return { kind: 'granted', token, count: shares.length };
}

/**
 * True if a release refers to this grant. It may give the grant's latest token or, together with a request number, the token that
 * this request received.
 */
function releases(hold: Hold, token: number, request: number): boolean {
  if (request === 0) return hold.token === token;
  return hold.shares.some((share) => share.request === request && (share.token === token || hold.token === token));
}

/** Compares strings by UTF-16 code units, which unlike locale order is the same on all members. */
export function compareUtf16(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
