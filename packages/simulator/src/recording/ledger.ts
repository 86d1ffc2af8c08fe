import type {
  CoreStatus,
  Effects,
  Epoch,
  IncarnationHistory,
  IncarnationProgress,
  Index,
  JournalBatch,
  MemberId,
  Recovered,
  RoleChange,
  Stamp,
  WriteNumber,
} from '@quorate/interface';
import type { ReplicaEvent } from '@quorate/replica';
import type { InvariantName } from '../invariants/descriptions.ts';
import type { Action } from '../plan/action.ts';
import type { Observer, ProcessEnd } from './observer.ts';
import { ShadowLog } from './shadow-log.ts';

/** A violation of an invariant, with the virtual time at which it was detected. */
export interface Violation {
  readonly invariant: InvariantName;
  readonly text: string;
  readonly atMs: number;
}

/** The ledger's record of one member, which outlives its processes. */
export interface MemberRecord {
  readonly id: MemberId;
  /** The number of times that the member has started, which is also the number of its current incarnation. */
  lives: number;
  alive: boolean;
  /** `latest` includes every append so far. `durable` includes only those that the journal has reported as durable. */
  latest: ShadowLog;
  durable: ShadowLog;
  /** Batches that were appended and not reported as durable. */
  readonly pending: { readonly write: WriteNumber; readonly batch: JournalBatch }[];
  /** The commit index of the current incarnation. */
  commit: Index;
  /** A commit index that is recorded only once the write of the same turn has been appended. */
  due: Index;
  /** The index of the last applied command, or -1 if no command has been applied since a snapshot was restored. */
  applied: Index;
  ordinal: number;
  role: RoleChange | undefined;
  /** True while the state machine runs its leader tasks. */
  hasDuties?: boolean;
  /** The error code with which a fault may end the current incarnation. */
  expectedCode?: string | undefined;
  /** True if a fault corrupted (`damaged`) or emptied (`wiped`) the disk, so that it may not hold what was written. */
  damaged: boolean;
  wiped: boolean;
  /** True if the member runs on a stale data directory. It may then contradict what it did after the backup was taken. */
  isCopy: boolean;
  /** The incarnation histories stored on the disk. */
  lists: readonly IncarnationHistory[];
  /** The journal's count of durable batches, over all incarnations. */
  sequence: number;
  /** Returns the progress that the open journal has recorded for the incarnations of members. */
  met: () => readonly IncarnationProgress[];
  status: (() => CoreStatus) | undefined;
}

/** A committed log entry, as recorded when the first member committed it. */
export interface CommittedEntry {
  readonly epoch: Epoch;
  readonly sum: number;
  /** The member that committed the entry first. */
  readonly member: MemberId;
  /**
   * The round (in Raft, the term) in which the entry was committed, taken from the member that committed it first, which is the
   * leader. It may be later than the entry's own epoch.
   */
  readonly inRound: number;
}

/**
 * Records what all members store, commit and apply, and passes each event on to the observers. The invariants are observers; the
 * ledger checks nothing itself.
 */
export class Ledger {
  readonly members: Map<MemberId, MemberRecord> = new Map();
  /** The committed entries by index. Index 0 is unused. */
  readonly committed: (CommittedEntry | undefined)[] = [undefined];
  readonly violations: Violation[] = [];
  /** The observers by event type. Most observers need only a few types, and some events occur thousands of times per second. */
  private readonly observersByEvent: Readonly<Record<keyof Observer, Observer[]>> = noObservers();
  private readonly nowMs: () => number;
  private onlyInvariant: InvariantName | undefined;
  private parent: { readonly ledger: Ledger; readonly name: string } | undefined;

  constructor(nowMs: () => number) {
    this.nowMs = nowMs;
  }

  /** The highest index that any member knows to be committed. */
  get committedTo(): Index {
    return this.committed.length - 1;
  }

  add(observer: Observer): void {
    for (const [what, list] of Object.entries(this.observersByEvent))
      if (observer[what as keyof Observer] !== undefined) list.push(observer);
  }

  /**
   * Ignores violations of all other invariants from now on. They assume a single history, which no longer exists once an
   * undetectable stale data directory has joined the cluster.
   */
  excuseAllBut(invariant: InvariantName): void {
    this.onlyInvariant = invariant;
  }

  violate(invariant: InvariantName, text: string): void {
    if (this.onlyInvariant !== undefined && this.onlyInvariant !== invariant) return;
    if (this.parent === undefined) this.violations.push({ invariant, text, atMs: this.nowMs() });
    else this.parent.ledger.violate(invariant, `${this.parent.name}: ${text}`);
  }

  /** Creates the ledger of a further group, whose violations are reported to this one. */
  addGroup(name: string): Ledger {
    const ledger = new Ledger(this.nowMs);
    ledger.parent = { ledger: this, name };
    for (const observer of this.observersByEvent.groupAdded) observer.groupAdded?.(ledger, name);
    return ledger;
  }

  member(id: MemberId): MemberRecord {
    let record = this.members.get(id);
    if (record === undefined) this.members.set(id, (record = newRecord(id)));
    return record;
  }

  /** Records that a process has started. */
  born(record: MemberRecord): void {
    record.lives += 1;
    record.alive = true;
    record.commit = 0;
    record.due = 0;
    record.applied = 0;
    record.ordinal = 0;
    record.role = undefined;
    record.hasDuties = false;
    record.expectedCode = undefined;
  }

  /** Records the content that a journal found when it was opened. */
  recovered(record: MemberRecord, recovered: Recovered): void {
    for (const observer of this.observersByEvent.recovered) observer.recovered?.(record, recovered);
    record.pending.length = 0;
    record.commit = Math.max(recovered.commit, recovered.snapshot?.index ?? 0);
  }

  appended(record: MemberRecord, batch: JournalBatch, write: WriteNumber): void {
    record.latest.apply(batch);
    record.pending.push({ write, batch });
    for (const observer of this.observersByEvent.appended) observer.appended?.(record, batch, write);
    this.committedUpTo(record, record.due);
  }

  durable(record: MemberRecord, write: WriteNumber): void {
    const { pending } = record;
    while (pending[0] !== undefined && pending[0].write <= write)
      record.durable.apply((pending.shift() as { batch: JournalBatch }).batch);
    for (const observer of this.observersByEvent.durable) observer.durable?.(record, write);
  }

  drained(record: MemberRecord, effects: Effects<unknown>, status: () => CoreStatus): void {
    if (effects.role !== undefined) record.role = effects.role;
    for (const observer of this.observersByEvent.drained) observer.drained?.(record, effects, status);
    // A commit index that comes with a write may cover entries of that write, so `appended` records it.
    if (effects.write === undefined) this.committedUpTo(record, effects.commit.index);
    else record.due = effects.commit.index;
  }

  private committedUpTo(record: MemberRecord, index: Index): void {
    const from = record.commit + 1;
    if (index < from) return;
    record.commit = index;
    const { latest } = record;
    const inRound = record.role?.epoch.round ?? 0;
    for (let at = this.committed.length; at <= index; at++) {
      const epoch = { round: latest.rounds[at] ?? -1, owner: latest.owners[at] ?? -1 };
      const sum = latest.sums[at] as number;
      this.committed.push(latest.has(at) ? { epoch, sum, member: record.id, inRound } : undefined);
    }
    for (const observer of this.observersByEvent.committed) observer.committed?.(record, from, index);
  }

  applied(record: MemberRecord, command: Uint8Array, stamp: Stamp): void {
    for (const observer of this.observersByEvent.applied) observer.applied?.(record, command, stamp);
    record.applied = stamp.index;
    record.ordinal = stamp.ordinal;
  }

  /** Records that a snapshot was restored. The next command shows the new position. */
  restored(record: MemberRecord): void {
    record.applied = -1;
    for (const observer of this.observersByEvent.restored) observer.restored?.(record);
  }

  event(record: MemberRecord, event: ReplicaEvent): void {
    for (const observer of this.observersByEvent.event) observer.event?.(record, event);
  }

  transferring(record: MemberRecord, to: MemberId): void {
    for (const observer of this.observersByEvent.transferring) observer.transferring?.(record, to);
  }

  struck(action: Action, target: MemberId): void {
    for (const observer of this.observersByEvent.struck) observer.struck?.(action, target);
  }

  borne(action: Action): void {
    for (const observer of this.observersByEvent.borne) observer.borne?.(action);
  }

  ended(record: MemberRecord, end: ProcessEnd): void {
    record.alive = false;
    record.status = undefined;
    for (const observer of this.observersByEvent.ended) observer.ended?.(record, end);
  }

  /**
   * Creates the record for a stale data directory of a member. The original record stays unchanged, to be used again when the
   * up-to-date disk is put back.
   */
  copyOf(record: MemberRecord, disk: DiskRecords): MemberRecord {
    const copy = { ...newRecord(record.id), lives: record.lives, isCopy: true };
    return Object.assign(copy, copyDiskRecords(disk));
  }

  /** Records that the disk was emptied. */
  wiped(record: MemberRecord): void {
    record.wiped = true;
    record.latest = new ShadowLog();
    record.durable = new ShadowLog();
    record.pending.length = 0;
  }
}

function newRecord(id: MemberId): MemberRecord {
  return {
    id,
    lives: 0,
    alive: false,
    latest: new ShadowLog(),
    durable: new ShadowLog(),
    pending: [],
    commit: 0,
    due: 0,
    applied: 0,
    ordinal: 0,
    role: undefined,
    damaged: false,
    wiped: false,
    isCopy: false,
    lists: [],
    sequence: 0,
    met: () => [],
    status: undefined,
  };
}

function noObservers(): Record<keyof Observer, Observer[]> {
  return {
    recovered: [],
    appended: [],
    durable: [],
    drained: [],
    transferring: [],
    committed: [],
    applied: [],
    restored: [],
    event: [],
    struck: [],
    borne: [],
    groupAdded: [],
    ended: [],
  };
}

/** The part of a `MemberRecord` that describes the member's disk. */
export type DiskRecords = Pick<MemberRecord, 'latest' | 'durable' | 'lists' | 'sequence' | 'pending'>;

/** Copies the ledger's view of a disk. Call it whenever an image of the disk is taken. */
export function copyDiskRecords({ latest, durable, lists, sequence, pending }: DiskRecords): DiskRecords {
  return { latest: latest.clone(), durable: durable.clone(), lists, sequence, pending: [...pending] };
}
