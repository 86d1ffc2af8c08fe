import { isChanged, invariant, isFailure } from '@quorate/interface';
import type { CoreLimits, Failure, Index, SnapshotMeta, SnapshotWriter, WriteNumber } from '@quorate/interface';
import type { Apply } from '../apply/apply.ts';
import type { GuardedReader } from '../apply/guarded-machine.ts';
import { Checkpoints } from '../checkpoints/checkpoints.ts';
import type { JournalWriter } from '../journal-writer.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { DiskGuard } from './disk-guard.ts';
import { recordBytes } from '../apply/id-segment.ts';
import { replicaStateOf } from './replica-state-of.ts';
import { SnapshotCalls } from './snapshot-calls.ts';
import { snapshotResidue, splitReplicaState } from './snapshot-format.ts';
import { SnapshotRestore } from './snapshot-restore.ts';
import { keepServedMs, SnapshotSchedule } from './snapshot-schedule.ts';
import { SnapshotSlices } from './snapshot-slices.ts';

/** While commands are being applied, taking a snapshot uses at most 1 / `timeShareDivisor` of the time. */
const timeShareDivisor = 4;
/** If no command was applied for this long, a snapshot is taken at full speed. */
const idleMs = 100;

interface SnapshotWiring<M> {
  readonly writer: Pick<JournalWriter<M>, 'markForCore' | 'markAgain'>;
  /** Returns the id of the snapshot that is being downloaded, if any. */
  arriving(): string | undefined;
  /** Called after the state was replaced. */
  restored(): void;
}

/** The state of a snapshot that is being written. */
interface Taking {
  readonly meta: SnapshotMeta;
  readonly reader: GuardedReader;
  readonly slices: SnapshotSlices;
  writer: SnapshotWriter | undefined;
  bytes: number;
  /** True while the store is opening, writing or finishing the snapshot. */
  busy: boolean;
  /** Throttles the snapshot: the next slice is not read before this time. */
  pausedUntilMs: number;
  /** The applied index when the last slice was read. `appliedAtMs` is when it was last seen to change. */
  applied: Index;
  appliedAtMs: number;
  /** The bytes to write next. */
  ready: Uint8Array | undefined;
}

/**
 * Takes snapshots when they are due, and installs received ones. A snapshot counts only once the core has marked it in the
 * journal, so the state is not replaced before the batch with that mark is durable.
 */
export class Snapshots<M> {
  /** The newest snapshot whose mark is durable. */
  current: SnapshotMeta | undefined;
  /** Finished snapshots that peers may fetch, by id. */
  readonly known: Map<string, SnapshotMeta> = new Map();
  private readonly servedAtMs = new Map<string, number>();
  /** The limits that the core is given. It reads them at each use, so the entries kept before a snapshot can follow the free space. */
  readonly coreLimits: CoreLimits & { tailBytes: number };
  readonly guard: DiskGuard<M>;
  readonly calls: SnapshotCalls<M>;
  /** Defined if the state is on disk. It then takes the place of the snapshots that this class would write. */
  readonly checkpoints: Checkpoints<M> | undefined;
  private readonly member: ReplicaContext<M>;
  private readonly apply: Readonly<Apply<M>>;
  private readonly wiring: SnapshotWiring<M>;
  private readonly schedule: SnapshotSchedule;
  private marks: { meta: SnapshotMeta; gate: WriteNumber }[] = [];
  private taking: Taking | undefined;
  private restore: SnapshotRestore<M> | undefined;
  private restoring: SnapshotMeta | undefined;
  /** The index at which the last snapshot was begun. `triedBytes` is the journal's growth at that time. */
  private lastIndex: Index = 0;
  private triedBytes = 0;
  /** On a node: the estimated size of the entries after the last snapshot that were written before its mark, and so are no growth. */
  private carriedBytes = 0;
  private count = 0;
  /** The first index of the last journal read that failed, or 0 once a snapshot was begun to cover it. */
  private unreadable: Index = 0;

  constructor(member: ReplicaContext<M>, apply: Readonly<Apply<M>>, wiring: SnapshotWiring<M>) {
    this.member = member;
    this.apply = apply;
    this.wiring = wiring;
    this.coreLimits = member.share?.coreLimits ?? { ...member.options.limits.core };
    this.guard = new DiskGuard(member, this);
    this.calls = new SnapshotCalls(member);
    const { host, snapshotCount, limits, stateMachine } = member.options;
    this.checkpoints = stateMachine.durable && new Checkpoints(member, apply, this, stateMachine.durable);
    const { snapshotGrowthBytes } = limits;
    this.schedule = new SnapshotSchedule({ snapshotCount, snapshotGrowthBytes, random: () => host.random() });
  }

  get doing(): 'nothing' | 'taking' | 'restoring' {
    if (this.restoring !== undefined) return 'restoring';
    return this.taking !== undefined || this.checkpoints?.isTaking === true ? 'taking' : 'nothing';
  }

  /** True if the state machine may be asked about its state. */
  get isBetweenCommands(): boolean {
    return !this.apply.midCommand && this.restoring === undefined;
  }

  get doneBytes(): number {
    return this.restore?.doneBytes ?? this.taking?.bytes ?? 0;
  }

  /** True if this run of the member applies no further entry. */
  private get isFinal(): boolean {
    return this.member.state === 'stopping' && this.apply.isHeld && this.checkpoints === undefined;
  }

  /** Adopts the snapshot that the journal recovered at startup. */
  begin(meta: SnapshotMeta | undefined): void {
    this.current = meta;
    this.lastIndex = meta?.index ?? 0;
    if (meta !== undefined) this.known.set(meta.id, meta);
  }

  /** Forgets the marked snapshot, whose file is gone, so that a stopping member takes another even if no entry has followed it. */
  forgetDeleted(): void {
    invariant(this.isFinal, 'a member that goes on needs a mark that its core knows');
    this.current = undefined;
    this.calls.writtenIndex = 0;
  }

  /** Keeps a downloaded snapshot until the core has marked it. */
  received(meta: SnapshotMeta): void {
    this.known.set(meta.id, meta);
  }

  /** Keeps a snapshot for a while, because a peer is downloading it. */
  served(id: string): void {
    this.servedAtMs.set(id, this.member.now());
  }

  /** Starts a snapshot that is due, or continues one. Called once per turn. */
  work(pulling: boolean): void {
    this.calls.proceed(this.current);
    if (this.checkpoints !== undefined) return this.checkpoints.work();
    if (this.taking !== undefined) return this.pull(this.taking);
    const slots = this.member.share?.pool.taking;
    if (!pulling && this.isDue()) {
      if (slots?.acquire(this.member) === false) return;
      this.take();
    }
    if (this.doing !== 'taking') slots?.release(this.member);
  }

  /**
   * Requests a snapshot that covers an entry which the journal cannot read. A peer that needs the entry then gets that snapshot
   * instead.
   */
  cover(index: Index): void {
    this.unreadable = index;
    this.checkpoints?.peerCatchesUp(false);
  }

  /** Returns the time at which the next slice of the snapshot in progress may be read, or an early snapshot may begin. */
  nextDeadlineMs(now: number): number {
    const { taking } = this;
    if (taking !== undefined) return wantsSlice(taking) ? taking.pausedUntilMs : Number.POSITIVE_INFINITY;
    // If that time has passed, the snapshot waits for something that causes a turn anyway.
    const atMs = this.guard.earlySnapshotAtMs(this.apply.applied > this.lastIndex);
    const later = this.checkpoints?.nextDeadlineMs(now) ?? Number.POSITIVE_INFINITY;
    return atMs > now ? Math.min(atMs, later) : later;
  }

  isDue(): boolean {
    const { member, apply } = this;
    const entries = apply.applied - this.lastIndex;
    if (this.restoring !== undefined || this.marks.length > 0 || apply.midCommand || member.wrongState !== undefined)
      return false;
    if (member.state !== 'running') return this.isFinal && this.calls.isDue;
    const earlyAtMs = this.guard.earlySnapshotAtMs(entries > 0);
    if (Number.isFinite(earlyAtMs) && member.now() >= earlyAtMs) return true;
    if (this.calls.isDue) return true;
    if (entries <= 0) return false;
    if (this.unreadable > (this.current?.index ?? 0) && this.unreadable <= apply.applied) return true;
    const { storage, stateMachine } = member.options;
    const journalBytes = storage.journal.grownBytes();
    // Of a checkpoint, only the replica's section is written whole each time.
    const snapshotBytes =
      this.checkpoints === undefined
        ? Math.min(this.current?.bytes ?? 0, (stateMachine.snapshotBytes?.() ?? Infinity) + apply.commandIds.size * recordBytes)
        : (this.checkpoints.last?.section.length ?? 0);
    const growth = { entries, bytes: journalBytes - this.triedBytes, journalBytes, snapshotBytes };
    const { share } = member;
    if (share === undefined) return this.schedule.isDue(growth);
    const bytes = growth.bytes + (this.triedBytes === 0 ? this.carriedBytes : 0);
    return (
      share.pool.journal.report(share.journal, this.schedule.excessBytes({ ...growth, bytes })) || this.schedule.isDue(growth)
    );
  }

  /** Describes a snapshot of the state as it is now, under the id that the next one gets. Returns undefined if none can be taken. */
  nextMeta(prefix: string): SnapshotMeta | undefined {
    const { member, apply } = this;
    const { core, identity } = member;
    if (core === undefined || identity === undefined) return undefined;
    const { stateMachine, self } = member.options;
    const { index, epoch, configs, core: data } = core.metaAt(apply.applied);
    // A member that joined later does not know the cluster's initial configuration until it has applied the entry that records
    // it. It cannot take a snapshot before that.
    if (configs[0]?.id === 0 && isChanged(member.options.genesis)) return undefined;
    const id = `${prefix}${index}-m${self}-i${identity.incarnation}-n${this.count + 1}`;
    const { name, version } = stateMachine;
    return { id, index, epoch, ordinal: apply.ordinal, configs, core: data, stateMachine: name, version, bytes: 0 };
  }

  /** Starts the schedule anew, because a snapshot at `index` was begun. */
  begun(index: Index): void {
    const { member } = this;
    invariant(index <= this.apply.applied, 'a snapshot covers only applied entries');
    this.count += 1;
    this.guard.snapshotBegun();
    this.lastIndex = index;
    this.unreadable = 0;
    this.triedBytes = member.options.storage.journal.grownBytes();
    this.schedule.draw();
    member.share?.pool.journal.reset(member.share.journal);
  }

  private take(): void {
    const { member, apply } = this;
    invariant(this.doing === 'nothing', 'a snapshot begins only while no other is taken or restored');
    invariant(!apply.midCommand, 'a snapshot is taken between two commands');
    const next = this.nextMeta(this.isFinal ? 'sf' : 's');
    if (next === undefined) return;
    const { storage } = member.options;
    this.begun(next.index);
    const reader = member.machine.snapshot();
    const meta = { ...next, version: reader?.version ?? next.version };
    const { head, ids } = splitReplicaState(replicaStateOf(apply, member.versionInForce));
    if (reader === undefined) {
      this.guard.snapshotEnded();
      member.emit({ type: 'snapshot', stage: 'failed', meta });
      this.calls.failed(meta.index);
      return;
    }
    const taking: Taking = {
      meta,
      reader,
      slices: new SnapshotSlices(reader, head, member.options.host, ids),
      writer: undefined,
      bytes: 0,
      busy: true,
      pausedUntilMs: 0,
      applied: apply.applied,
      appliedAtMs: member.now(),
      ready: head,
    };
    this.taking = taking;
    storage.snapshots.writer(meta, false, (writer) =>
      member.post(() => {
        if (isFailure(writer)) this.giveUp(taking, writer);
        else if (this.taking !== taking) writer.abort();
        else {
          taking.writer = writer;
          taking.busy = false;
        }
      }),
    );
  }

  /** Reads one slice from the state machine, while the previous one is being written. */
  private pull(taking: Taking): void {
    this.write(taking);
    const nowMs = this.member.now();
    if (!wantsSlice(taking) || nowMs < taking.pausedUntilMs) return;
    const slice = taking.slices.next(nowMs + this.member.options.limits.sliceMs);
    if (isFailure(slice)) return this.giveUp(taking, slice);
    const spentMs = this.member.now() - nowMs;
    if (taking.applied !== this.apply.applied) taking.appliedAtMs = nowMs;
    taking.applied = this.apply.applied;
    taking.pausedUntilMs = nowMs - taking.appliedAtMs < idleMs ? nowMs + spentMs * timeShareDivisor : nowMs;
    taking.ready = slice;
    this.write(taking);
    // Request the next turn directly, because a timer would wait at least a millisecond.
    if (wantsSlice(taking) && taking.pausedUntilMs === nowMs) this.member.request();
  }

  private write(taking: Taking): void {
    const { member } = this;
    const { ready: chunk, slices } = taking;
    if (taking.busy || chunk === undefined) return;
    const last = slices.isEnded;
    taking.ready = undefined;
    taking.busy = true;
    taking.bytes += chunk.length;
    taking.writer?.write(chunk, (problem) =>
      member.post(() => {
        if (this.taking !== taking) return;
        taking.busy = false;
        if (problem !== undefined) this.giveUp(taking, problem);
        else if (last) this.finish(taking);
      }),
    );
  }

  private finish(taking: Taking): void {
    const { member } = this;
    taking.busy = true;
    taking.writer?.finish(snapshotResidue, (result) =>
      member.post(() => {
        if (this.taking !== taking) return;
        if (isFailure(result)) {
          this.giveUp(taking, result);
          return;
        }
        this.taking = undefined;
        this.taken(result);
      }),
    );
  }

  /** Tells the core of a durable snapshot, which it then marks. */
  taken(meta: SnapshotMeta): void {
    const { member } = this;
    this.guard.snapshotEnded(meta.bytes);
    this.coreLimits.tailBytes = member.options.limits.core.tailBytes;
    this.settleShare(meta.index);
    if (this.calls.written(meta.index) || this.guard.isTight) this.coreLimits.tailBytes = 0;
    this.known.set(meta.id, meta);
    member.counters.snapshotsTaken += 1;
    member.emit({ type: 'snapshot', stage: 'taken', meta });
    const adopt = (): void => this.adopt(meta);
    if (this.isFinal && this.wiring.writer.markAgain(meta, adopt)) return;
    if (!this.wiring.writer.markForCore(meta, adopt)) member.step({ type: 'snapshotTaken', meta });
  }

  /** On a node: frees the slot, and accounts for the entries that stay in the journal besides a new snapshot at `index`. */
  private settleShare(index: Index): void {
    const { member } = this;
    if (member.share === undefined || member.core === undefined) return;
    const { last } = member.core.status();
    const bytes = this.carriedBytes + member.options.storage.journal.grownBytes();
    this.carriedBytes = Math.round((bytes * (last - index)) / Math.max(1, last - (this.current?.index ?? 0)));
    member.share.pool.taking.release(member);
    member.share.grantTail();
  }

  /**
   * Handles a failed snapshot. The member keeps running, because its log still has all entries, and it tries again when the next
   * snapshot is due.
   */
  private giveUp(taking: Taking, problem: Failure): void {
    if (this.taking !== taking) return;
    this.abandon();
    this.guard.snapshotEnded();
    this.member.emit({ type: 'snapshot', stage: 'failed', meta: taking.meta });
    this.member.log('error', `${problem.code}: snapshot ${taking.meta.id} was abandoned: ${problem.text}`);
    this.calls.failed(taking.meta.index, problem);
  }

  /** Stops taking a snapshot, if one is being taken. */
  abandon(): void {
    this.taking?.reader.close();
    this.taking?.writer?.abort();
    this.taking = undefined;
    this.member.share?.pool.taking.release(this.member);
  }

  /**
   * Called when the core has put a snapshot mark into the journal write `gate`. If the snapshot is ahead of the state, apply
   * pauses until it is installed.
   */
  marked(meta: SnapshotMeta, gate: WriteNumber): void {
    this.marks.push({ meta, gate });
    this.apply.awaitSnapshot(meta.index);
  }

  release(durable: WriteNumber): void {
    while (this.marks.length > 0 && (this.marks[0] as { gate: WriteNumber }).gate <= durable) {
      const { meta } = this.marks.shift() as { meta: SnapshotMeta };
      this.adopt(meta);
    }
  }

  /** Keeps the indexes that a change of protocol has skipped from counting as entries. */
  skip(indexes: number): void {
    this.lastIndex += indexes;
  }

  /** Called once the mark of a snapshot is durable. The core's marks and the replica's own may be reported out of order. */
  adopt(meta: SnapshotMeta): void {
    if (meta.index < (this.current?.index ?? 0)) return;
    if (meta.id !== this.current?.id) this.member.diskHealth.noteSnapshotLost(false);
    this.current = meta;
    this.lastIndex = Math.max(this.lastIndex, meta.index);
    this.triedBytes = 0;
    this.known.set(meta.id, meta);
    if (meta.index > this.apply.applied) this.install(meta);
    this.removeOld();
  }

  private install(meta: SnapshotMeta): void {
    const { share } = this.member;
    this.abandon();
    share?.pool.journal.reset(share.journal);
    this.carriedBytes = 0;
    this.guard.snapshotBegun();
    this.guard.snapshotEnded(meta.bytes);
    // Cancel any restore of an older snapshot, which could otherwise finish later and overwrite the newer state.
    this.restore?.cancel();
    this.restoring = meta;
    this.restore = new SnapshotRestore(this.member, meta, { origin: 'received', checkpoints: this.checkpoints }, (state) => {
      invariant(this.restoring === meta, 'a canceled restore never replaces the state');
      this.restoring = undefined;
      this.restore = undefined;
      this.apply.restored(meta.index, state);
      this.member.emit({ type: 'snapshot', stage: 'restored', meta });
      this.member.step({ type: 'applied', index: meta.index });
      this.wiring.restored();
    });
    this.restore.begin();
  }

  /** Deletes the snapshots that are not marked, in progress, or being downloaded by a peer. */
  private removeOld(): void {
    const { member } = this;
    const now = member.now();
    const keep = new Set<string>();
    if (this.current !== undefined) keep.add(this.current.id);
    for (const { meta } of this.marks) keep.add(meta.id);
    const arriving = this.wiring.arriving();
    if (arriving !== undefined) keep.add(arriving);
    // Keep finished snapshots that are newer than the current one, because the core may be about to mark them.
    for (const { id, index } of this.known.values()) if (index > (this.current?.index ?? 0)) keep.add(id);
    if (this.taking !== undefined) keep.add(this.taking.meta.id);
    for (const [id, servedAt] of this.servedAtMs) {
      if (now - servedAt < keepServedMs && this.known.has(id)) keep.add(id);
      else this.servedAtMs.delete(id);
    }
    for (const id of this.known.keys()) if (!keep.has(id)) this.known.delete(id);
    member.options.storage.snapshots.removeAllBut([...keep]);
  }
}

/** True if this is the snapshot with which a run of the member has ended. */
export function isFinalSnapshot(id: string | undefined, member: number, incarnation: number): boolean {
  return id?.startsWith('sf') === true && id.includes(`-m${member}-i${incarnation}-`);
}

function wantsSlice({ ready, slices }: Taking): boolean {
  return ready === undefined && !slices.isEnded;
}
