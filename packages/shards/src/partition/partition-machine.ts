import { crc32, invariant } from '@quorate/interface';
import type { ApplySink, SnapshotReader, SnapshotSink, Stamp, StateMachine } from '@quorate/interface';
import type { NodeId } from '@quorate/groups/assembly';
import { decodeLogEntry } from '../format/commands.ts';
import type { Command, LogEntry, Slice, Work } from '../format/commands.ts';
import { isUpTo, nameOf } from '../format/fields.ts';
import type { Handover, TransactionId } from '../format/fields.ts';
import { decodeQuery } from '../format/queries.ts';
import type { Query } from '../format/queries.ts';
import { encodeReply } from '../format/replies.ts';
import type { Reply } from '../format/replies.ts';
import type { Key } from '../keys.ts';
import { answerQuery } from './answer-query.ts';
import { evaluateSteps } from './evaluate-steps.ts';
import { readSnapshot, restoreSnapshot } from './partition-snapshot.ts';
import { PartitionState } from './partition-state.ts';
import type { RecordFunction } from './record-function.ts';

/**
 * Is told of each command once it has been applied, and must not throw. `freed` are the keys whose lock or reservation it has ended. The command is undefined
 * if a snapshot has replaced the state.
 */
export type PartitionListener = (command: Command | undefined, freed: readonly Key[]) => void;

const ok: Reply = { is: 'ok' };
const none: readonly Key[] = [];

/** The state machine of a partition: its records, its part in transactions, and the handover of its keys. */
export class PartitionMachine implements StateMachine {
  readonly name: string;
  readonly version: number;
  readonly compareStates: boolean = true;
  state: PartitionState = new PartitionState();
  /** The version of the record function that all replicas support. */
  activeVersion = 1;
  listener: PartitionListener | undefined;
  /** By how much commands have shrunk the partition below its largest size. It is not replicated, and `DiskReclaimer` resets it. */
  deletedBytes = 0;
  readonly kind: RecordFunction;
  private freed = none;

  constructor(kind: RecordFunction) {
    this.kind = kind;
    this.name = kind.name;
    this.version = kind.version;
  }

  apply(entry: Uint8Array, stamp: Stamp, out: ApplySink): void {
    this.applyEntry(decodeLogEntry(entry), stamp, out);
  }

  protected applyEntry({ command, forget }: LogEntry, stamp: Stamp, out: ApplySink): void {
    this.state.ordinal = stamp.ordinal;
    this.freed = none;
    for (const id of forget) this.forget(id);
    const { state } = this;
    const { start, end, lastVersion, lastDeletion, generation, bytes } = state;
    const reply = this.execute(command, stamp);
    invariant(state.start <= start && state.end <= end, "a partition's bounds must never rise");
    invariant(state.lastVersion >= lastVersion && state.lastDeletion >= lastDeletion, "a partition's versions must never fall");
    invariant(state.generation >= generation, "a partition's generation must never fall");
    if (command.do === 'run' || command.do === 'commit') this.deletedBytes = Math.max(0, this.deletedBytes + bytes - state.bytes);
    if (out.awaited) out.reply(encodeReply(reply));
    this.listener?.(command, this.freed);
  }

  query(request: Uint8Array): Uint8Array {
    return encodeReply(this.answer(decodeQuery(request)));
  }

  answer(query: Query): Reply {
    return answerQuery(this.state, query, this.activeVersion);
  }

  /** Like `answer`, but returns undefined instead of waiting long for the disk. */
  answerSoon(query: Query): Reply | undefined {
    return this.answer(query);
  }

  /**
   * Returns true if the highest records, down to `lowest` or until they reach `maxBytes`, can be read without waiting for the disk.
   * Otherwise it has loaded some more of them.
   */
  loadTop(_lowest: Key, _maxBytes: number): boolean {
    return true;
  }

  versionActivated(version: number): void {
    this.activeVersion = version;
  }

  snapshot(): SnapshotReader {
    return { ...readSnapshot(this.state), version: this.activeVersion };
  }

  snapshotBytes(): number {
    return this.state.storedBytes;
  }

  restore(): SnapshotSink {
    return restoreSnapshot((state) => this.replaceState(state));
  }

  stateHash(): number {
    const reader = readSnapshot(this.state);
    let hash = 0;
    for (let chunk = reader.next(65_536); chunk !== undefined; chunk = reader.next(65_536)) hash = crc32(chunk, hash);
    return hash;
  }

  /** The writes of a prepared transaction count once it commits. */
  stateHashInSteps(): (() => number) | undefined {
    const { sum, records, lastVersion } = this.state;
    return sum.complete(records) ? () => (sum.value ^ lastVersion) >>> 0 : undefined;
  }

  protected replaceState(state: PartitionState): void {
    this.state = state;
    this.listener?.(undefined, none);
  }

  private execute(command: Command, stamp: Stamp): Reply {
    switch (command.do) {
      case 'run':
        return this.run(command, stamp);
      case 'prepare':
        return this.vote(command, stamp);
      case 'ask':
        return this.ask(command.id);
      case 'commit':
      case 'abort':
        return this.finish(command.id, command.do === 'commit');
      case 'forget':
        if (this.forget(command.id)) raise(this.state.forgotten, command.id);
        return ok;
      case 'withdraw':
        return this.withdraw(command.id, ok);
      case 'close':
        return this.close(command);
      case 'adopt':
        return this.adopt(command);
      case 'release':
        return this.release(command.start, command.to);
      default:
        this.state.isShut ||= command.do === 'shut';
        return ok;
    }
  }

  /** Returns why steps cannot run now. A command with a claim keeps its reservation exactly as long as it is blocked. */
  private admit({ steps, claim, isBatch }: Work, isLocking: boolean): Reply | undefined {
    const { state } = this;
    const all = steps.map(({ key }) => key);
    const keys = isBatch === true ? [...new Set(all)] : all;
    const obstacle = state.commandObstacle(keys, isLocking, claim);
    if (claim === undefined) return obstacle;
    if (obstacle?.is !== 'blocked') return this.withdraw(claim, obstacle);
    state.reservations.add({ id: claim, keys, isLocking, renewed: state.ordinal });
    return obstacle;
  }

  private withdraw<Result>(claim: TransactionId, result: Result): Result {
    const { state } = this;
    // A key that stays locked is not freed. Its waiters would take that for progress, and never notice that it is stuck.
    this.freed = state.reservations.remove(claim).filter((key) => state.obstacle(key, 'lock') === undefined);
    return result;
  }

  private run(work: Work, stamp: Stamp): Reply {
    const evaluation = this.admit(work, false) ?? evaluateSteps(this.state, this.kind, work, stamp);
    if (evaluation.is !== 'evaluated') return evaluation;
    this.state.generation = evaluation.generation;
    this.state.write(evaluation.writes, evaluation.found);
    return { is: 'done', results: evaluation.results };
  }

  private vote(command: Extract<Command, { do: 'prepare' }>, stamp: Stamp): Reply {
    const { state } = this;
    const { id, participants } = command;
    if (isUpTo(id, state.fences.get(id.router))) return this.withdraw(id, { is: 'fenced' });
    const evaluation = this.admit(command, true) ?? evaluateSteps(state, this.kind, command, stamp);
    if (evaluation.is !== 'evaluated') return evaluation;
    const { writes, results } = evaluation;
    state.generation = evaluation.generation;
    state.hold({ id, participants, results, writes });
    return { is: 'prepared', results };
  }

  private ask(id: TransactionId): Reply {
    const { transactions, fences, forgotten } = this.state;
    const held = transactions.get(nameOf(id));
    if (held !== undefined) return { is: held.writes === undefined ? 'committed' : 'prepared', results: held.results };
    // The asker aborts the transaction now, so a prepare that is still on its way must fail.
    raise(fences, id);
    return { is: isUpTo(id, forgotten.get(id.router)) ? 'forgotten' : 'never' };
  }

  /** An abort of a committed transaction does nothing. It comes from somebody who has asked a participant that had forgotten the commit. */
  private finish(id: TransactionId, isCommit: boolean): Reply {
    const { state } = this;
    const name = nameOf(id);
    const held = state.transactions.get(name);
    if (held?.writes === undefined) return ok;
    for (const { key } of held.writes) {
      const wasLocked = state.locks.delete(key);
      invariant(wasLocked, 'a prepared transaction must keep its locks until it ends');
    }
    this.freed = held.writes.map(({ key }) => key);
    if (isCommit) {
      state.write(held.writes);
      // Other participants may still ask, and would take `never` for an abort.
      state.transactions.set(name, { ...held, writes: undefined });
    } else state.transactions.delete(name);
    return ok;
  }

  private forget(id: TransactionId): boolean {
    const { transactions } = this.state;
    const name = nameOf(id);
    return transactions.get(name)?.writes === undefined && transactions.delete(name);
  }

  private close({ start, end, to }: Handover): Reply {
    const { state } = this;
    if (state.closing === undefined && end === state.end && state.start <= start && start < end)
      state.closing = { start, end, to };
    return ok;
  }

  /** Replies with the partition's `start`, which tells the source how much it may release, whichever attempt has succeeded. */
  private adopt({ start, end, entries, lastVersion, lastDeletion, kindVersion, generation = 0 }: Slice): Reply {
    const { state } = this;
    if (state.isShut) return { is: 'shut' };
    // Records that a newer version of the function has written must not meet an older one.
    if ((!state.isOpen || end === state.start) && kindVersion <= this.activeVersion) {
      invariant(
        entries.every(([key]) => start <= key && key < end),
        'a slice must hold only records of its range',
      );
      if (!state.isOpen) state.end = end;
      state.start = start;
      state.lastVersion = Math.max(state.lastVersion, lastVersion);
      state.lastDeletion = Math.max(state.lastDeletion, lastDeletion);
      state.generation = Math.max(state.generation, generation);
      for (const [key, { version, bytes }] of entries) state.put(key, { version, bytes: new Uint8Array(bytes) });
    }
    return this.answer({ ask: 'status', isLocal: true });
  }

  private release(start: Key, to: number): Reply {
    const { closing } = this.state;
    if (closing?.to === to && closing.start <= start && start < closing.end) this.state.release(closing, start);
    return ok;
  }
}

function raise(marks: Map<NodeId, TransactionId>, id: TransactionId): void {
  if (!isUpTo(id, marks.get(id.router))) marks.set(id.router, id);
}
