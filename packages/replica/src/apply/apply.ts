import { ConsensusError, invariant, isFailure, lastOf } from '@quorate/interface';
import type { EntryBatch, Index, Stamp, WriteNumber } from '@quorate/interface';
import { ApplyCost } from './apply-cost.ts';
import type { CommandIdTable } from './command-id-table.ts';
import { EntryCursor } from './entry-cursor.ts';
import { Listeners } from './listeners.ts';
import { EntryFetcher, fetchBytes } from './entry-fetcher.ts';
import { EnvelopeReader, timePosition } from './envelope.ts';
import type { TokenState } from './fencing-tokens.ts';
import { Interpreter } from './interpreter.ts';
import type { Verdict } from './interpreter.ts';
import { activationText, compactedEntry, damagedEntry, logMalformed, newerEntry, newerVersion } from './entry-problems.ts';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { RestoredState } from '../snapshots/snapshot-format.ts';
import { type Repeat, replyToRepeat } from './repeated-commands.ts';
import { invalidReply, unconfirmed } from './reply-problems.ts';
import { ReplyCollector } from './reply-collector.ts';
import { encodeSessionId } from './session-id.ts';
import type { SessionTable } from './session-table.ts';
import type { Waiters } from '../commands/waiters.ts';
import { baseAfter, entriesBetween, sealedEra } from '../eras/era.ts';
import type { Era } from '../eras/era.ts';

/**
 * The maximum number of steps of a long-running command per time slice. The time limit allows about as many; this one matters if
 * the clock stands still within a turn, as in the simulator.
 */
const maxSteps = 32;
const noReply = new Uint8Array(0);
const tenureIsOver = 'the command of a leader task was skipped, because a later tenure has begun.';

interface ApplyEvents {
  /** Called with the ordinal of each command that the state machine has applied. Undefined if nobody needs that. */
  readonly applied: ((ordinal: number) => void) | undefined;
  /** Called for each applied `beginTenure` command, before its proposer gets the reply. */
  tenureBegun(): void;
  /** Called for a command whose patch was skipped, so that it must be sent again. `sequence` is 0 if no caller waits here. */
  stale(sequence: number, envelope: EnvelopeReader): void;
  /** Called after the first command that this process applies. */
  firstCommand(stamp: Stamp): void;
  /** Called for each entry that activates a version, unless it is the first entry of a new cluster. */
  activated(index: Index): void;
}

/**
 * Applies committed entries to the state machine in time slices, and delivers replies and events in log order. An entry is
 * applied only after the journal write that gates its commit is durable on this member.
 */
export class Apply<M> {
  applied: Index = 0;
  readonly sessions: SessionTable;
  readonly commandIds: CommandIdTable;
  readonly listeners: Listeners<M>;
  readonly cost: ApplyCost = new ApplyCost();
  /** True while the state machine's engine has too many changes to take more, and during the snapshot of a stop. */
  isHeld = false;
  /** True while the trial of an upgrade copies the state. */
  isCopied = false;
  /**
   * The next era, while the next entry is its seal. `applied` stays below the seal, so no snapshot or checkpoint of the old era covers the
   * seal, and no read of the old era that has begun after its commit is served.
   */
  seal: Era | undefined;
  /** The index of the newest snapshot that is to replace the state. */
  private awaitedIndex: Index = 0;
  private stopIndex: Index = Number.POSITIVE_INFINITY;
  private readonly member: ReplicaContext<M>;
  private readonly waiters: Waiters;
  private readonly events: ApplyEvents;
  private readonly fetcher: EntryFetcher<M>;
  private cursor: EntryCursor;
  private readonly interpreter: Interpreter;
  /** The end of the current time slice. */
  private untilMs = 0;
  /** The reply to the current command, while not all listeners have been told of it. */
  private heldReply: Uint8Array | undefined;
  private readonly collector = new ReplyCollector();
  /**
   * The stamp and sequence number of the current command, which may take many turns. `sequence` is 0 if no caller on this member
   * waits for it.
   */
  private stamp: Stamp | undefined;
  private sequence = 0;
  private activatedAt: Index = 0;
  committed: Index = 0;
  /** The highest index that is committed and durable here, so that it may be applied. */
  open: Index = 0;
  private gated: { index: Index; gate: WriteNumber }[] = [];
  private fetched: readonly EntryBatch[] = [];
  /** True if the journal has already verified the checksums of the current batch. */
  private isChecked = false;
  private fetching = false;
  /** The number of malformed entries that were skipped in this time slice. */
  private malformedCount = 0;
  /** Incremented with each restored snapshot, so that entries requested before the restore are discarded. */
  private generation = 0;

  constructor(member: ReplicaContext<M>, waiters: Waiters, events: ApplyEvents) {
    this.member = member;
    this.waiters = waiters;
    this.events = events;
    this.interpreter = new Interpreter(member, member.options.stateMachine);
    this.sessions = this.interpreter.sessions;
    this.commandIds = this.interpreter.commandIds;
    this.fetcher = new EntryFetcher(member);
    this.cursor = new EntryCursor(member.options.host.crc32);
    this.listeners = new Listeners(member);
  }

  get ordinal(): number {
    return this.interpreter.ordinal;
  }

  get clusterMs(): number {
    return this.interpreter.clusterMs;
  }

  get wallMs(): number {
    return this.interpreter.wallMs;
  }

  get tenure(): number {
    return this.interpreter.tenure;
  }

  get marks(): Interpreter['marks'] {
    return this.interpreter.marks;
  }

  get tokens(): TokenState {
    return this.interpreter.tokens;
  }

  /** Lets go of the entries that were applied last. */
  trim(): void {
    if (this.isBehind) return;
    this.cursor = new EntryCursor(this.member.options.host.crc32);
    this.interpreter.reader = new EnvelopeReader();
    this.fetched = [];
    this.fetcher.forget();
  }

  /** True if entries that may be applied have not been yet. */
  get isBehind(): boolean {
    return this.applied < this.open;
  }

  get unapplied(): number {
    return Math.max(this.committed - this.applied, 0);
  }

  /** The index of the last entry for which this process has run the state machine's code. */
  get changedAt(): Index {
    return Math.max(this.stamp?.index ?? 0, this.activatedAt);
  }

  /**
   * True while a long-running command has begun but not finished. The ordinal already counts it, but the state does not show it
   * yet. It is also true while listeners are still to be told of a command.
   */
  get midCommand(): boolean {
    return this.collector.step !== undefined || this.heldReply !== undefined;
  }

  /**
   * True until the cluster's first command is applied. The ordinal cannot be used for this, because a restored cluster continues
   * with the ordinal of its backup. The patch that stores the new fields of such a cluster does not count.
   */
  get isBeforeFirstCommand(): boolean {
    return this.wallMs === 0 || this.ordinal === this.interpreter.restoredOrdinal;
  }

  get due(): boolean {
    // A hold waits for a snapshot, which in turn waits for the listeners of the current command.
    const isHeld = (this.isHeld || this.isCopied) && this.heldReply === undefined;
    return !this.paused && !isHeld && !this.fetching && this.applied < this.open && this.applied < this.stopIndex;
  }

  /** True while a snapshot is about to replace the state, so that no entries may be applied. */
  get paused(): boolean {
    return this.awaitedIndex > this.applied;
  }

  /** Pauses until a snapshot at `index` is restored, unless the state has reached that index. */
  awaitSnapshot(index: Index): void {
    this.awaitedIndex = Math.max(this.awaitedIndex, index);
  }

  /** Applies no entry after `index`, until it is called again. */
  stopAt(index: Index): void {
    this.stopIndex = index;
  }

  /** The index of the last entry that is applied, at least in part. */
  get begun(): Index {
    return this.midCommand ? this.applied + 1 : this.applied;
  }

  hold(isHeld: boolean): void {
    this.isHeld = isHeld;
  }

  commit(index: Index, gate: WriteNumber, durable: WriteNumber): void {
    if (index <= this.committed || this.seal !== undefined) return;
    this.committed = index;
    if (gate <= durable) this.open = index;
    else this.gated.push({ index, gate });
  }

  release(durable: WriteNumber): void {
    let done = 0;
    for (const { index, gate } of this.gated) {
      if (gate > durable) break;
      this.open = Math.max(this.open, index);
      done += 1;
    }
    if (done > 0) this.gated.splice(0, done);
  }

  /** Applies entries until the given time, and at least one. Returns true if it has finished any. */
  slice(until: number): boolean {
    const before = this.applied;
    this.untilMs = until;
    let hasTimeLeft = !this.midCommand || (this.due && this.goOn(until));
    while (hasTimeLeft && this.due) {
      const batch = this.batchAt(this.applied + 1);
      if (batch === undefined) {
        this.fetch();
        break;
      }
      hasTimeLeft = this.applyBatch(batch, until);
    }
    invariant(this.applied <= this.open, 'an entry is applied only once its commit is durable here');
    invariant(this.open <= this.committed, 'only committed entries may be applied');
    this.member.counters.applied += entriesBetween(before, this.applied);
    if (this.malformedCount > 0) logMalformed(this.member, this.malformedCount, this.applied + 1);
    this.malformedCount = 0;
    return this.applied > before;
  }

  private batchAt(index: Index): EntryBatch | undefined {
    for (const batch of this.fetched) if (batch.first <= index && index <= lastOf(batch)) return batch;
    this.fetched = [];
    this.isChecked = false;
    const cached = this.member.core?.cached(index, fetchBytes);
    if (cached !== undefined) this.fetcher.forget();
    return cached;
  }

  private fetch(): void {
    const { generation } = this;
    this.fetching = true;
    this.fetcher.fetch(this.applied + 1, this.open, ({ entries, isChecked }) => {
      this.fetching = false;
      // A snapshot supersedes these entries. The read may even have failed, because the snapshot's mark allows the journal to
      // discard them.
      if (this.paused || generation !== this.generation) return false;
      if (isFailure(entries)) throw new MemberStop(entries);
      if (entries === 'compacted') throw compactedEntry(this.applied + 1);
      this.fetched = entries;
      this.isChecked = isChecked;
      invariant(this.batchAt(this.applied + 1) !== undefined, 'the journal must contain every committed entry');
      return true;
    });
  }

  /** Applies entries of one batch. Returns false when the time slice is over. */
  private applyBatch(batch: EntryBatch, until: number): boolean {
    const last = Math.min(lastOf(batch), this.open, this.stopIndex);
    invariant(batch.first <= this.applied + 1 && this.applied < last, 'the batch must contain the next entry to apply');
    if (batch.kind !== 'command') {
      this.applied = last;
      return true;
    }
    const { cursor } = this;
    // Log indexes are doubles, and `| 0` keeps this loop in integer arithmetic.
    const count = (last - batch.first + 1) | 0;
    let i = (this.applied + 1 - batch.first) | 0;
    for (cursor.open(batch, i, this.isChecked); i < count; i++) {
      if (!cursor.next()) throw damagedEntry(this.applied + 1);
      if (!this.applyCommand() || this.midCommand) return false;
      this.applied += 1;
      if (this.member.now() >= until) return false;
    }
    return true;
  }

  /** Returns false if the entry ends its era, or needs further turns before it can be applied. */
  private applyCommand(): boolean {
    const { interpreter, cursor, member } = this;
    if (!interpreter.prepare(cursor.chunk, cursor.start, cursor.end)) return false;
    const verdict = interpreter.begin(cursor.chunk, cursor.start, cursor.end, this.applied + 1);
    if (verdict === 'malformed') {
      this.malformedCount += 1;
      return true;
    }
    if (verdict === 'seal') return !this.meetSeal();
    const { reader } = interpreter;
    const own = reader.origin === member.options.self && reader.incarnation === member.identity?.incarnation;
    const sequence = own && this.waiters.has(reader.sequence) ? reader.sequence : 0;
    if (verdict === 'run') this.run(sequence);
    else {
      this.follow(verdict, sequence);
      this.events.applied?.(this.ordinal);
    }
    return true;
  }

  /** Returns false if the seal has no effect. The entries after a valid seal are void, even if they are committed. */
  private meetSeal(): boolean {
    const { member } = this;
    const era = sealedEra(this.interpreter.reader.command(), this.applied + 1);
    if (era === undefined) return false;
    member.request();
    // A start replays the seals that this member has passed since its last snapshot.
    if (era.number <= member.protocols.eraNumber) this.passSeal(era);
    else [this.seal, this.committed, this.open, this.gated] = [era, this.applied, this.applied, []];
    return true;
  }

  /** Continues at the base of the era whose seal is the next entry. */
  passSeal({ base }: Era): void {
    invariant(baseAfter(this.applied + 1) === base, 'an era begins with the state before its seal');
    this.moveTo(base);
  }

  private moveTo(index: Index): void {
    this.applied = index;
    this.committed = Math.max(this.committed, index);
    this.open = Math.max(this.open, index);
    this.seal = undefined;
    this.fetched = [];
    this.fetcher.forget();
    this.generation += 1;
  }

  /** Acts on an entry that the state machine does not apply. */
  private follow(verdict: Exclude<Verdict, 'run' | 'malformed' | 'seal'>, sequence: number): void {
    const { member } = this;
    switch (verdict) {
      case 'newer-release':
        throw newerEntry(this.applied + 1);
      case 'newer-machine':
        throw newerVersion(this.applied + 1, this.interpreter.reader.number, member.options.stateMachine);
      case 'version-activated':
        member.machine.versionActivated(member.versionInForce);
        member.memory.upgraded();
        member.observer?.upgraded();
        if (this.ordinal > 1) this.events.activated((this.activatedAt = this.applied + 1));
        return member.log('info', activationText(this.applied + 1, member.versionInForce, member.options.stateMachine));
      case 'stale-patch':
        member.counters.voided += 1;
        return this.events.stale(sequence, this.interpreter.reader);
      case 'old-version':
        return;
      case 'session-opened':
        if (sequence !== 0) this.answer(sequence, encodeSessionId(this.ordinal));
        return;
      case 'tenure-begun':
        this.events.tenureBegun();
        if (sequence !== 0) this.answer(sequence, noReply);
        return;
      case 'tenure-over':
        member.counters.voided += 1;
        if (sequence !== 0) this.waiters.answer(sequence, member.error('E_NOT_LEADER', tenureIsOver, 'not-applied'), undefined);
        return;
      default:
        if (this.interpreter.reader.isFiller) this.cost.filled();
        else if (this.interpreter.reader.session !== timePosition.session) member.counters.duplicates += 1;
        if (sequence === 0) return;
        return this.answerRepeat(verdict, sequence);
    }
  }

  private answerRepeat(verdict: Repeat, sequence: number): void {
    const reply =
      unconfirmed(this.member) ?? replyToRepeat(this.member, this.interpreter, verdict, this.waiters.isUnknown(sequence));
    if (reply instanceof ConsensusError) this.waiters.answer(sequence, reply, undefined);
    else this.answer(sequence, reply);
  }

  private run(sequence: number): void {
    const { collector, member, interpreter } = this;
    const stamp = interpreter.stampAt(this.applied + 1);
    invariant(stamp.index > (this.stamp?.index ?? 0), 'each command runs once, in the order of the log');
    invariant(!this.midCommand, 'a command begins only after the one before it has finished');
    const isFirst = this.stamp === undefined;
    this.stamp = stamp;
    this.sequence = sequence;
    collector.begin(sequence !== 0 || interpreter.storesReply);
    member.machine.apply(interpreter.reader.command(), stamp, collector);
    if (isFirst) this.events.firstCommand(stamp);
    if (!this.midCommand) this.finishCommand(stamp);
  }

  /** Runs more steps of the current long-running command. Returns false if it has not finished yet, or the time is over. */
  private goOn(until: number): boolean {
    const { collector, member, stamp } = this;
    invariant(stamp !== undefined, 'only a command that has begun can be continued');
    if (collector.step !== undefined) {
      for (let steps = 1; !member.machine.goOn(collector.step, stamp); steps++) {
        if (steps === maxSteps || member.now() >= until) return false;
      }
      this.finishCommand(stamp);
    } else if (this.listeners.proceed(until)) this.reply(this.heldReply as Uint8Array, stamp);
    if (this.midCommand) return false;
    this.applied += 1;
    return member.now() < until;
  }

  /** Finishes the current command after the state machine has applied it. The interpreter still holds its envelope. */
  private finishCommand(stamp: Stamp): void {
    const { collector, member, sequence } = this;
    collector.end();
    const { events, result = noReply } = collector;
    // Drop the references, so that a large reply is not kept alive until the next command.
    collector.events = undefined;
    collector.result = undefined;
    this.interpreter.finish(result);
    const isReplayed = member.observer !== undefined && member.replay.isReplayed(stamp, sequence !== 0);
    if (this.listeners.begin(events, stamp, isReplayed) && !this.listeners.proceed(this.untilMs)) this.heldReply = result;
    else this.reply(result, stamp);
  }

  private reply(result: Uint8Array, stamp: Stamp): void {
    this.heldReply = undefined;
    if (this.sequence !== 0) this.answerRun(this.sequence, result);
    this.events.applied?.(stamp.ordinal);
  }

  private answer(sequence: number, result: Uint8Array): void {
    this.member.counters.answered += 1;
    this.waiters.answer(sequence, undefined, result);
  }

  /** Delivers the state machine's reply to the caller, or an error if the reply was invalid. */
  private answerRun(sequence: number, result: Uint8Array): void {
    const error = unconfirmed(this.member) ?? invalidReply(this.member, this.collector.problem);
    if (error === undefined) this.answer(sequence, result);
    else this.waiters.answer(sequence, error, undefined);
  }

  /**
   * The highest index whose effect a read can see. It can be one above `applied`, because listeners and callers are notified of a
   * command, and may read, just before `applied` advances.
   */
  get visible(): Index {
    return this.collector.step !== undefined ? this.applied : Math.max(this.applied, this.stamp?.index ?? 0);
  }

  /** The ordinal of the last command whose effect a read can see. */
  get visibleOrdinal(): number {
    return this.collector.step === undefined ? this.ordinal : this.ordinal - 1;
  }

  /** Adopts the replica's state from a restored snapshot at `index`. */
  restored(index: Index, state: RestoredState): void {
    invariant(index >= this.applied, 'a snapshot must not be older than the applied state');
    this.moveTo(index);
    this.interpreter.restore(state);
    // If a long-running command is in progress, the snapshot already contains its whole effect, so its remaining steps are
    // dropped.
    this.collector.end();
    this.heldReply = undefined;
    this.member.machine.versionActivated(state.version);
    const isReplayed = this.member.replay.isReplayed({ index, wallMs: state.wallMs }, false);
    this.member.observer?.restored(index, isReplayed);
    this.listeners.skipped(index, isReplayed);
  }
}
