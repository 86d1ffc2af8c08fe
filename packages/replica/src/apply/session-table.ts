import { invariant } from '@quorate/interface';

/**
 * The limits of the session table. They affect how commands are applied, so they are part of the log format and cannot be
 * configured: members with different limits would diverge.
 */
export const sessionLimits = {
  sessions: 16_384,
  /** The maximum size of one session's stored results. Beyond it, the oldest results are evicted. */
  resultBytes: 1_048_576,
  /** The maximum size of all stored results. Beyond it, the results of the least recently used sessions are evicted. */
  totalBytes: 16_777_216,
  /** No other session's result evicts this much of a session's newest results. All sessions together keep half of the total. */
  keptBytes: 512,
  /** A session expires after it has been idle for this long, in cluster time. */
  idleMs: 3_600_000,
  /** The number of bytes that each stored result is charged in addition to its length. */
  overheadBytes: 64,
} as const;

/** The session of one client: which of its commands were applied, and their results. */
export interface Session {
  readonly id: number;
  /** The highest sequence number that was applied. */
  last: number;
  usedMs: number;
  bytes: number;
  /** The stored results by sequence number. The numbers are consecutive and end at `last`. */
  readonly results: Map<number, Uint8Array>;
  /**
   * The identity that opened the session, or empty if authentication was off. Only `ClientSessions` reads it: it is not in
   * snapshots, and apply does not depend on it.
   */
  readonly owner?: string | undefined;
}

/**
 * The result of checking a command against its session. A `fresh` command must be applied, and its result stored. A `duplicate`
 * has a stored result, and a `stale` one was applied but its result is gone. `expired` means that the session is unknown, and
 * `ahead` that earlier commands are missing.
 */
export type SessionCheck = 'fresh' | 'duplicate' | 'stale' | 'expired' | 'ahead';

/**
 * Applies each command of a session at most once (Raft thesis §6.3). The table is part of the replicated state, so it changes only in log
 * order and depends on nothing else.
 */
export class SessionTable {
  /** Sessions, the least recently used first: `Map` keeps the order of insertion, and each use inserts the session again. */
  private readonly sessions = new Map<number, Session>();
  /**
   * The most recently used session, if known. It saves reinserting the session for each of a busy client's consecutive commands.
   */
  private newest: number | undefined;
  private bytes = 0;
  /** No session can expire before this cluster time, so the table need not be checked until then. */
  private noneIdleUntilMs = 0;

  get size(): number {
    return this.sessions.size;
  }

  /** Opens a session. `id` is the ordinal of the command that opened it. */
  open(id: number, clusterMs: number, owner?: string): void {
    invariant(!this.sessions.has(id), 'a session id must not be opened twice');
    this.dropIdle(clusterMs);
    this.newest = id;
    this.sessions.set(id, { id, last: 0, usedMs: clusterMs, bytes: 0, results: new Map(), owner });
    if (this.sessions.size > sessionLimits.sessions) this.dropOldest();
  }

  /** Checks a command against its session, and marks the session as used. */
  check(id: number, sequence: number, clusterMs: number): SessionCheck {
    this.dropIdle(clusterMs);
    const session = this.sessions.get(id);
    if (session === undefined) return 'expired';
    session.usedMs = clusterMs;
    if (this.newest !== id) {
      this.sessions.delete(id);
      this.sessions.set(id, session);
      this.newest = id;
    }
    if (sequence > session.last + 1) return 'ahead';
    if (sequence === session.last + 1) return 'fresh';
    return session.results.has(sequence) ? 'duplicate' : 'stale';
  }

  /** Returns the session's owner. Returns undefined if there is no such session, or it was restored from a snapshot. */
  ownerOf(id: number): string | undefined {
    return this.sessions.get(id)?.owner;
  }

  /** Returns the number of the session's last command, without marking the session as used. */
  lastOf(id: number): number | undefined {
    return this.sessions.get(id)?.last;
  }

  result(id: number, sequence: number): Uint8Array | undefined {
    return this.sessions.get(id)?.results.get(sequence);
  }

  /** Stores the result of a fresh command. `keepsSessions` is false for the entries of a leader that ends whole sessions to make room. */
  store(id: number, sequence: number, result: Uint8Array, keepsSessions: boolean): void {
    const session = this.sessions.get(id);
    invariant(session !== undefined, 'a result can be stored only in an open session');
    invariant(sequence === session.last + 1, 'the commands of a session must be applied in sequence');
    session.last = sequence;
    session.results.set(sequence, result);
    this.grow(session, result.length + sessionLimits.overheadBytes);
    while (session.bytes > sessionLimits.resultBytes && session.results.size > 1) this.forgetFirst(session);
    if (keepsSessions && this.bytes > sessionLimits.totalBytes) this.evictResults(session);
    while (this.bytes > sessionLimits.totalBytes && this.sessions.size > 1) this.dropOldest();
  }

  /** Drops the results below `lowestUnanswered`, which the client has received. */
  trim(id: number, lowestUnanswered: number): void {
    const session = this.sessions.get(id);
    if (session === undefined) return;
    while (session.results.size > 0 && firstKept(session) < lowestUnanswered) this.forgetFirst(session);
  }

  /** Returns all sessions, the least recently used first. That order decides evictions, so it is part of the replicated state. */
  list(): Iterable<Session> {
    return this.sessions.values();
  }

  /** Replaces all sessions; `sessions` are in the order of `list`. */
  replace(sessions: readonly Session[]): void {
    this.sessions.clear();
    this.newest = undefined;
    this.bytes = 0;
    this.noneIdleUntilMs = 0;
    for (const session of sessions) {
      this.sessions.set(session.id, session);
      this.bytes += session.bytes;
    }
  }

  private grow(session: Session, bytes: number): void {
    session.bytes += bytes;
    this.bytes += bytes;
    invariant(session.bytes >= 0 && this.bytes >= 0, 'the size of the stored results must not be negative');
  }

  private forgetFirst(session: Session): void {
    const sequence = firstKept(session);
    const result = session.results.get(sequence);
    invariant(result !== undefined, 'the stored results of a session must be consecutive');
    session.results.delete(sequence);
    this.grow(session, -(result.length + sessionLimits.overheadBytes));
  }

  /** Frees a quarter of the table if it can, so that few commands pay for a walk through all sessions. */
  private evictResults(current: Session): void {
    const { totalBytes, keptBytes } = sessionLimits;
    // Such a result might not fit beside what the others keep.
    if (current.bytes > totalBytes / 2) this.forgetFirst(current);
    for (const session of this.sessions.values()) {
      if (this.bytes <= 0.75 * totalBytes || session === current) break;
      while (session.bytes > keptBytes) this.forgetFirst(session);
    }
    invariant(this.bytes <= totalBytes, 'evicting results must make enough room');
  }

  private dropIdle(clusterMs: number): void {
    if (clusterMs < this.noneIdleUntilMs) return;
    for (const session of this.sessions.values()) {
      this.noneIdleUntilMs = session.usedMs + sessionLimits.idleMs;
      if (this.noneIdleUntilMs > clusterMs) return;
      this.drop(session);
    }
  }

  private dropOldest(): void {
    for (const session of this.sessions.values()) {
      this.drop(session);
      return;
    }
  }

  private drop(session: Session): void {
    this.sessions.delete(session.id);
    this.bytes -= session.bytes;
  }
}

// Computes the lowest stored sequence number. Asking the map's iterator would be slow, because it must skip the slots of recently
// deleted results.
function firstKept({ last, results }: Session): number {
  return last - results.size + 1;
}
