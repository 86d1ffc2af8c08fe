import { decodeText, failure, invariant, isFailure, lastOf, lostDataAdvice } from '@quorate/interface';
import type { EntryBatch, Failure, Index, Stamp, WriteNumber } from '@quorate/interface';
import { CommandIdTable } from './command-id-table.ts';
import { EntryCursor } from './entry-cursor.ts';
import { EntryFetcher, fetchBytes } from './entry-fetcher.ts';
import { envelopeKinds, EnvelopeReader } from './envelope.ts';
import { initialTokens, tokensAfter } from './fencing-tokens.ts';
import type { TokenState } from './fencing-tokens.ts';
import { upgradeAdvice } from './machine-problems.ts';
import { MemberStop } from '../member-stop.ts';
import type { Member } from '../member.ts';
import type { RestoredState } from '../snapshots/snapshot-format.ts';
import type { EventListener } from '../replica.ts';
import { ReplyCollector } from './reply-collector.ts';
import { SessionTable } from './session-table.ts';
import type { Waiters } from '../commands/waiters.ts';

/**
 * The clock is checked once per this many applied commands, which is a power of two. On a node it is checked after each, because
 * other groups wait for a slow state machine.
 */
const clockStride = 16;
/**
 * The maximum number of steps of a long-running command per time slice. The time limit allows about as many; this one matters if
 * the clock stands still within a turn, as in the simulator.
 */
const maxSteps = 32;
const noReply = new Uint8Array(0);
const tenureIsOver = 'the command of a leader task was skipped, because a later tenure has begun.';
const malformedAdvice = 'An earlier release wrote such entries when a command was not a Uint8Array. No action is needed.';

/**
 * Applies committed entries to the state machine in time slices, and delivers replies and events in log order. An entry is
 * applied only after the journal write that gates its commit is durable on this member. The sessions, the command ids, the
 * ordinal and cluster time change only here, and depend only on the log.
 */
export class Apply<M> {
  applied: Index = 0;
  ordinal = 0;
  clusterMs = 0;
  wallMs = 0;
  /** The ordinal of the latest `beginTenure` command, or 0 if there was none. */
  tenure = 0;
  tokens: TokenState = initialTokens;
  readonly sessions: SessionTable = new SessionTable();
  readonly commandIds: CommandIdTable = new CommandIdTable();
  readonly listeners: Set<EventListener> = new Set();
  /** True while a snapshot is about to replace the state, so that no entries may be applied. */
  paused = false;
  /** True while the state machine's engine has too many changes to take more. */
  isHeld = false;
  /** The callers that wait for replies. `MemberRuntime` sets this before the first entry is applied. */
  waiters: Waiters | undefined;
  /** Called with the ordinal of each command that the state machine has applied. */
  onApplied: (ordinal: number) => void = () => {};
  /** Called for each applied `beginTenure` command, before its proposer gets the reply. */
  onTenure: () => void = () => {};
  private readonly member: Member<M>;
  private readonly fetcher: EntryFetcher<M>;
  private cursor: EntryCursor;
  private reader = new EnvelopeReader();
  private readonly clockMask: number;
  private readonly collector = new ReplyCollector();
  /**
   * The stamp and sequence number of the current command, which may take many turns. `sequence` is 0 if no caller on this member
   * waits for it.
   */
  private stamp: Stamp | undefined;
  private sequence = 0;
  private committed: Index = 0;
  /** The highest index that is committed and durable here, so that it may be applied. */
  private open: Index = 0;
  private gated: { index: Index; gate: WriteNumber }[] = [];
  private fetched: readonly EntryBatch[] = [];
  /** True if the journal has already verified the checksums of the current batch. */
  private isChecked = false;
  private fetching = false;
  /** The number of malformed entries that were skipped in this time slice. */
  private malformedCount = 0;
  /** Incremented with each restored snapshot, so that entries requested before the restore are discarded. */
  private generation = 0;

  constructor(member: Member<M>) {
    this.member = member;
    this.fetcher = new EntryFetcher(member);
    this.cursor = new EntryCursor(member.options.host.crc32);
    this.clockMask = member.share === undefined ? clockStride - 1 : 0;
  }

  /** Lets go of the entries that were applied last. */
  trim(): void {
    if (this.isBehind) return;
    this.cursor = new EntryCursor(this.member.options.host.crc32);
    this.reader = new EnvelopeReader();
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

  /**
   * True while a long-running command has begun but not finished. The ordinal already counts it, but the state does not show it
   * yet.
   */
  get midCommand(): boolean {
    return this.collector.step !== undefined;
  }

  /**
   * True until the cluster's first command is applied. The ordinal cannot be used for this, because a restored cluster continues
   * with the ordinal of its backup.
   */
  get isBeforeFirstCommand(): boolean {
    return this.wallMs === 0;
  }

  get due(): boolean {
    return !this.paused && !this.isHeld && !this.fetching && this.applied < this.open;
  }

  commit(index: Index, gate: WriteNumber, durable: WriteNumber): void {
    if (index <= this.committed) return;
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

  /** Applies entries for at most `sliceMs`. Returns true if it applied any. */
  slice(sliceMs: number = this.member.options.limits.sliceMs): boolean {
    const before = this.applied;
    const until = this.member.now() + sliceMs;
    let hasTimeLeft = !this.midCommand || (this.due && this.goOn(until));
    while (hasTimeLeft && this.due) {
      const batch = this.batchAt(this.applied + 1);
      if (batch === undefined) {
        this.fetch();
        break;
      }
      hasTimeLeft = this.applyBatch(batch, until);
    }
    this.member.counters.applied += this.applied - before;
    if (this.malformedCount > 0) this.logMalformed();
    return this.applied > before;
  }

  private logMalformed(): void {
    const { member, malformedCount } = this;
    this.malformedCount = 0;
    member.counters.voided += malformedCount;
    const what =
      malformedCount === 1
        ? 'an entry that is not a valid command was'
        : `${malformedCount} entries that are not valid commands were`;
    member.log(
      'error',
      `E_ENVELOPE: ${what} skipped before entry ${this.applied + 1}, as on every other member. ${malformedAdvice}`,
    );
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
      if (entries === 'compacted')
        throw new MemberStop(this.failed('E_COMPACTED', `was compacted before it was applied. ${lostDataAdvice}`));
      this.fetched = entries;
      this.isChecked = isChecked;
      invariant(this.batchAt(this.applied + 1) !== undefined, 'the journal must contain every committed entry');
      return true;
    });
  }

  /** Applies entries of one batch. Returns false when the time slice is over. */
  private applyBatch(batch: EntryBatch, until: number): boolean {
    const last = Math.min(lastOf(batch), this.open);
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
      if (!cursor.next()) throw new MemberStop(this.damaged());
      this.applyCommand();
      if (this.midCommand) return false;
      this.applied += 1;
      if ((i & this.clockMask) === 0 && this.member.now() >= until) return false;
    }
    return this.member.now() < until;
  }

  private applyCommand(): void {
    const { reader, cursor } = this;
    const check = reader.read(cursor.chunk, cursor.start, cursor.end);
    if (check === 'version') {
      const text = `entry ${this.applied + 1} was written by a newer release of this program. Upgrade this member and start it again. The data was not changed.`;
      throw new MemberStop(failure('E_VERSION', text, 70));
    }
    if (check === 'malformed') {
      this.malformedCount += 1;
      return;
    }
    this.ordinal += 1;
    if (reader.clusterMs > this.clusterMs) this.clusterMs = reader.clusterMs;
    this.wallMs = reader.wallMs;
    const { member, waiters } = this;
    const own = reader.origin === member.options.self && reader.incarnation === member.identity?.incarnation;
    const sequence = own && waiters?.has(reader.sequence) === true ? reader.sequence : 0;
    if (reader.kind === envelopeKinds.openSession) {
      this.sessions.open(this.ordinal, this.clusterMs, decodeText(reader.command()));
      if (sequence !== 0) this.answer(sequence, encodeSessionId(this.ordinal));
    } else if (reader.kind === envelopeKinds.sessionCommand) {
      this.applyInSession(sequence);
    } else if (reader.kind === envelopeKinds.beginTenure) {
      this.tenure = this.ordinal;
      const position = { index: this.applied + 1, ordinal: this.ordinal, wallMs: this.wallMs };
      this.tokens = tokensAfter(this.tokens, reader.command(), position);
      this.onTenure();
      if (sequence !== 0) this.answer(sequence, noReply);
    } else if (reader.kind === envelopeKinds.useVersion) {
      this.useVersion(reader.number);
    } else if ((reader.kind === envelopeKinds.tenureCommand || reader.number !== 0) && reader.number !== this.tenure) {
      // A deposed leader proposed this command, and a later leader committed it. The reason for it may no longer hold, so it is
      // skipped.
      member.counters.voided += 1;
      if (sequence !== 0) waiters?.answer(sequence, member.error('E_NOT_LEADER', tenureIsOver, 'not-applied'), undefined);
    } else if (reader.kind === envelopeKinds.idCommand) {
      this.applyOnce(sequence);
    } else this.run(sequence);
  }

  /**
   * Activates a state machine version. A version that is not higher than the active one is ignored, because two leaders may both
   * have proposed one.
   */
  private useVersion(version: number): void {
    const { member } = this;
    const { stateMachine } = member.options;
    const what = `activates version ${version} of the state machine ${stateMachine.name}`;
    if (version > stateMachine.version) throw new MemberStop(this.failed('E_VERSION', `${what}${upgradeAdvice(stateMachine)}`));
    if (version <= member.versionInForce) return;
    member.versionInForce = version;
    member.machine.versionActivated(version);
    member.observer?.upgraded();
    member.log('info', `entry ${this.applied + 1} ${what}`);
  }

  private applyInSession(sequence: number): void {
    const { session, sessionSequence, lowestUnanswered } = this.reader;
    const check = this.sessions.check(session, sessionSequence, this.clusterMs);
    if (check === 'fresh') {
      this.sessions.trim(session, lowestUnanswered);
      this.run(sequence);
      return;
    }
    this.member.counters.duplicates += 1;
    if (sequence === 0) return;
    if (check === 'duplicate') {
      this.answer(sequence, this.sessions.result(session, sessionSequence) ?? noReply);
    } else if (check === 'ahead') {
      const text = `session ${session} is missing commands before number ${sessionSequence}. Send the missing commands again.`;
      // This attempt is never applied, but an earlier attempt that is still in flight may be applied after the missing commands.
      const outcome = this.waiters?.isUnknown(sequence) === true ? 'unknown' : 'not-applied';
      this.waiters?.answer(sequence, this.member.error('E_OUT_OF_SEQUENCE', text, outcome), undefined);
    } else {
      // An earlier attempt may have been applied before the session or the stored reply was evicted, so the outcome is unknown.
      const text = `session ${session} has expired or no longer stores the reply to command ${sessionSequence}. Open a new session.`;
      this.waiters?.answer(sequence, this.member.error('E_SESSION_EXPIRED', text, 'unknown'), undefined);
    }
  }

  private applyOnce(sequence: number): void {
    const { member } = this;
    const { text, checksum } = this.reader.id();
    const first = this.commandIds.find(text, this.clusterMs);
    if (first === undefined) return this.run(sequence);
    member.counters.duplicates += 1;
    if (sequence === 0) return;
    const what = `the id ${JSON.stringify(text)}`;
    if (first.checksum !== checksum)
      member.log('warn', `a command was not applied, because a different one has used ${what}. Give each command its own id.`);
    if (first.reply !== undefined) return this.answer(sequence, first.reply.slice());
    const dropped = `the command with ${what} took effect earlier, but its reply is no longer stored. Read the state instead.`;
    this.waiters?.answer(sequence, member.error('E_SESSION_EXPIRED', dropped, 'unknown'), undefined);
  }

  private run(sequence: number): void {
    const { collector, member, reader } = this;
    const stamp: Stamp = {
      clusterMs: this.clusterMs,
      wallMs: this.wallMs,
      ordinal: this.ordinal,
      index: this.applied + 1,
      version: this.member.versionInForce,
    };
    this.stamp = stamp;
    this.sequence = sequence;
    collector.begin(sequence !== 0 || reader.kind === envelopeKinds.sessionCommand || reader.kind === envelopeKinds.idCommand);
    member.machine.apply(reader.command(), stamp, collector);
    if (!this.midCommand) this.finishCommand(stamp);
  }

  /** Runs more steps of the current long-running command. Returns false if it has not finished yet. */
  private goOn(until: number): boolean {
    const { collector, member, stamp } = this;
    invariant(collector.step !== undefined && stamp !== undefined, 'only a command that has begun can be continued');
    for (let steps = 1; !member.machine.goOn(collector.step, stamp); steps++) {
      if (steps === maxSteps || member.now() >= until) return false;
    }
    this.finishCommand(stamp);
    this.applied += 1;
    return true;
  }

  /** Finishes the current command after the state machine has applied it. `reader` still holds this command's envelope. */
  private finishCommand(stamp: Stamp): void {
    const { collector, member, reader, sequence } = this;
    collector.end();
    const { events, result = noReply } = collector;
    // Drop the references, so that a large reply is not kept alive until the next command.
    collector.events = undefined;
    collector.result = undefined;
    if (reader.kind === envelopeKinds.idCommand) {
      const { text: id, checksum } = reader.id();
      // The reply is copied, because its caller may modify it, and because it may be a small part of a large buffer.
      this.commandIds.add({ id, checksum, appliedMs: stamp.clusterMs, reply: new Uint8Array(result) });
    }
    member.observer?.applied(events, stamp, member.replay.isReplayed(stamp, sequence !== 0));
    if (events !== undefined) this.notifyListeners(events, stamp);
    if (reader.kind === envelopeKinds.sessionCommand) this.sessions.store(reader.session, reader.sessionSequence, result);
    if (sequence !== 0) this.answerRun(sequence, result);
    this.onApplied(stamp.ordinal);
  }

  private notifyListeners(events: readonly object[], stamp: Stamp): void {
    for (const listener of this.listeners) {
      try {
        listener(events, stamp);
      } catch (error) {
        this.member.callbackThrew(error);
      }
    }
  }

  private answer(sequence: number, result: Uint8Array): void {
    this.member.counters.answered += 1;
    this.waiters?.answer(sequence, undefined, result);
  }

  /** Delivers the state machine's reply to the caller, or an error if the reply was invalid. */
  private answerRun(sequence: number, result: Uint8Array): void {
    const { problem } = this.collector;
    if (problem === undefined) return this.answer(sequence, result);
    const text = `apply of the state machine ${this.member.options.stateMachine.name} ${problem}. The command took effect. Fix the state machine's reply.`;
    this.waiters?.answer(sequence, this.member.error('E_STATE_MACHINE', text, 'unknown'), undefined);
  }

  /**
   * The highest index whose effect a read can see. It can be one above `applied`, because listeners and callers are notified of a
   * command, and may read, just before `applied` advances.
   */
  get visible(): Index {
    return this.midCommand ? this.applied : Math.max(this.applied, this.stamp?.index ?? 0);
  }

  /** Adopts the replica's state from a restored snapshot at `index`. */
  restored(index: Index, state: RestoredState): void {
    invariant(index >= this.applied, 'a snapshot must not be older than the applied state');
    this.applied = index;
    this.committed = Math.max(this.committed, index);
    this.open = Math.max(this.open, index);
    this.ordinal = state.ordinal;
    this.clusterMs = state.clusterMs;
    this.wallMs = state.wallMs;
    this.tenure = state.tenure;
    this.tokens = state.tokens ?? initialTokens;
    this.member.versionInForce = state.version;
    this.sessions.replace(state.sessions);
    this.commandIds.replace(state.commandIds);
    this.fetched = [];
    this.fetcher.forget();
    this.generation += 1;
    // If a long-running command is in progress, the snapshot already contains its whole effect, so its remaining steps are
    // dropped.
    this.collector.end();
    this.member.machine.versionActivated(state.version);
    this.member.observer?.restored(index, !this.member.replay.isPassed);
  }

  private damaged(): Failure {
    return this.failed(
      'E_CHECKSUM',
      `does not match its checksum: the stored entry is corrupt, or this host has faulty hardware. ${lostDataAdvice}`,
    );
  }

  private failed(code: string, what: string): Failure {
    return failure(code, `entry ${this.applied + 1} ${what}`, 70);
  }
}

/** Encodes a session id as the reply to an `openSession` command. */
export function encodeSessionId(id: number): Uint8Array {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setFloat64(0, id, true);
  return bytes;
}

/** Decodes the session id from the reply to an `openSession` command. */
export function decodeSessionId(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength).getFloat64(0, true);
}
