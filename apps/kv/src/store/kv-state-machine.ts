import { DeleteRangeRequest, UserRequest } from '@quorate/codec-protobuf/etcd';
import { lockCommandCodec } from '@quorate/codec-protobuf/lock';
import {
  crc32,
  type AnswerReader,
  type ApplySink,
  type SnapshotReader,
  type SnapshotSink,
  type Stamp,
  type StateMachine,
} from '@quorate/interface';
import type { Recovery, RecoveryCommand, Tenure } from '@quorate/interface';
import { authorize } from './auth/authorize.ts';
import { decodeTxn } from './encoding/decode-txn.ts';
import { PutDecoder } from './encoding/put-decoder.ts';
import { RangeDecoder } from './encoding/range-decoder.ts';
import { ReplySlab } from './encoding/reply-slab.ts';
import { encodeReply, wholeReply } from './encoding/reply.ts';
import { deleteLeasedKeys, leaseToEnd, timeToLive } from './leases/lease-commands.ts';
import { LeaseExpiry } from './leases/lease-expiry.ts';
import { storeLimits, type StoreLimits } from './limits.ts';
import { Method, needsVersion2 } from './method.ts';
import { MvccStore } from './mvcc/mvcc-store.ts';
import { decodeJump, RevisionJump } from './mvcc/revision-jump.ts';
import { checkAlarms, takesSpace } from './operations/alarms.ts';
import type { OpResult } from './operations/op-result.ts';
import { encodeOutcome, isOutcome } from './operations/operation.ts';
import type { Outcome } from './operations/operation.ts';
import { checkRevision, range, rangeOfKey } from './operations/range.ts';
import { StreamedReply, type QuerySteps } from './operations/streamed-reply.ts';
import { tableCommands, tableQueries } from './operations/table-operations.ts';
import { checkTxn, isReadOnly, maxTxnOperations } from './operations/txn-check.ts';
import { checkPutState, put, runDeletion, runTxn } from './operations/txn.ts';
import { isWide } from './operations/wide-txn.ts';
import { snapshotSource } from './snapshot/snapshot-source.ts';
import { snapshotTarget } from './snapshot/snapshot-target.ts';
import { Status } from './status.ts';
import { defaultStepSize, finish, type Steps, type StepSize } from './step-size.ts';

/** The commands that may take a new revision. */
const writeMethods: ReadonlySet<number> = new Set([
  Method.put,
  Method.deleteRange,
  Method.txn,
  Method.leaseRevoke,
  Method.leaseExpire,
]);
const otherMethods: ReadonlySet<number> = new Set([...writeMethods, Method.asUser, Method.recover, Method.leaseTimeToLive]);
const recoveryVersion = 4;
const limitsVersion = 4;

// The number of steps that run synchronously, which is enough for most commands and queries. Longer ones continue in later turns.
const synchronousSteps = 4;

/**
 * The store as a state machine. Each command or query is a {@link Method} byte followed by a protobuf request, usually etcd's
 * own.
 */
export interface KvStateMachine extends StateMachine {
  /**
   * Returns the CRC-32 of the whole state, which is equal on all members that applied the same commands. It reads everything, so
   * use it only in tests and tools.
   */
  stateHash(): number;
}

/**
 * Creates etcd's multi-version store as a state machine.
 *
 * A reply is a {@link Status} byte, an eight-byte revision, and etcd's response without its header. A command emits one {@link
 * KvEvent} per changed key, in order. Commands and queries never throw: invalid ones get an error status. Restoring an invalid
 * snapshot throws `E_SNAPSHOT_MALFORMED`.
 *
 * @param stepSize - The work per step of a long command or query. Default: 256 keys and 64 KiB.
 *
 * @example
 * ```ts
 * import { PutRequest } from '@quorate/codec-protobuf/etcd';
 * import { kvStateMachine, Method, replyRevision, withMethod } from '@quorate/kv/state-machine';
 * import { openMember } from '@quorate/server';
 *
 * const members = { n1: 'tcp://127.0.0.1:2380' };
 * const replica = await openMember({ name: 'n1', members, directory: 'n1', stateMachine: kvStateMachine() });
 * const put = PutRequest.create({ key: Buffer.from('greeting'), value: Buffer.from('hello') });
 * console.log(replyRevision(await replica.execute(withMethod(Method.put, PutRequest.encode(put)))));
 * await replica.close();
 * ```
 */
export function kvStateMachine(stepSize: StepSize = defaultStepSize): KvStateMachine {
  return new StoreMachine(stepSize);
}

/** The implementation of {@link kvStateMachine}. Servers in the same process read its `store` directly between commands. */
export class StoreMachine implements KvStateMachine {
  readonly name = 'kv';
  /**
   * Version 2 added leases, alarms and users. Version 3 added txns of more than 128 operations, and keeps the snapshot format of
   * version 2. Version 4 added the jump of the revision after a recovery, and the limits of limits.ts.
   */
  readonly version = 4;
  /** Listeners that are called after each write command, and when a snapshot has replaced the store. */
  readonly onChange: Set<() => void> = new Set();
  /** The current state. Installing a snapshot replaces the object. */
  store: MvccStore;
  /** Only tests lower these. */
  limits: StoreLimits = storeLimits;
  private tenure: Tenure | undefined;
  private expiry: LeaseExpiry | undefined;
  private readonly stepSize: StepSize;

  private readonly putRequest = new PutDecoder();
  private readonly slab = new ReplySlab();
  private rangeRequest = new RangeDecoder();

  constructor(stepSize: StepSize) {
    this.stepSize = stepSize;
    this.store = new MvccStore(stepSize);
  }

  apply(bytes: Uint8Array, stamp: Stamp, out: ApplySink): void {
    const { store } = this;
    if ((stamp.version ?? 1) > 1) store.version = 2;
    store.limits = (stamp.version ?? 1) >= limitsVersion ? this.limits : undefined;
    store.revisionTimes.advance(store.revision, stamp.clusterMs);
    const jump =
      bytes[0] === Method.recover && (stamp.version ?? 1) >= recoveryVersion ? decodeJump(bytes.subarray(1)) : undefined;
    if (jump !== undefined) {
      store.scheduledJump = jump;
      return this.reply(out, Status.ok);
    }
    const command = store.version === 1 && needsVersion2(bytes) ? Status.unknownMethod : authorize(store, bytes);
    if (typeof command === 'number') return this.reply(out, command);
    if (store.scheduledJump !== RevisionJump.none) this.jumpIfDue(command, stamp);
    const status = checkAlarms(store, command);
    if (status !== Status.ok) return this.reply(out, status);
    switch (command[0]) {
      case Method.put:
        return this.put(command, out);
      case Method.deleteRange:
        return this.deleteRange(command.subarray(1), out);
      case Method.txn:
        return this.txn(command.subarray(1), stamp, out);
      case Method.leaseRevoke:
      case Method.leaseExpire:
        return runSteps(this.endLease(command, out), out);
      case Method.leaseTimeToLive:
        return out.awaited ? runSteps(this.change(timeToLive(store, command.subarray(1), stamp.clusterMs), out), out) : undefined;
      default:
        return this.reply(out, tableCommands[command[0] ?? 0]?.(store, command.subarray(1), stamp) ?? Status.unknownMethod);
    }
  }

  recognizes(command: Uint8Array): boolean {
    return isOwnCommand(command);
  }

  query(request: Uint8Array): Uint8Array {
    const { store } = this;
    const found = this.find(request);
    if (found instanceof Uint8Array) return found;
    const result = finish(found);
    if (isOutcome(result)) return encodeOutcome(store.revision, result);
    return finish(wholeReply(store.pace, store.revision, result));
  }

  read(request: Uint8Array): Uint8Array | AnswerReader {
    const { store } = this;
    const found = this.find(request);
    if (found instanceof Uint8Array) return found;
    for (let i = 0; i < synchronousSteps; i++) {
      const step = found.next();
      if (step.done !== true) continue;
      const { value } = step;
      if (isOutcome(value)) return encodeOutcome(store.revision, value);
      return value.bytes <= store.pace.bytes
        ? encodeReply(Status.ok, store.revision, value)
        : new StreamedReply(store, asSteps(value));
    }
    return new StreamedReply(store, found);
  }

  duties(tenure: Tenure | undefined): void {
    this.expiry?.stop();
    this.tenure = tenure;
    this.expiry = tenure === undefined ? undefined : new LeaseExpiry(tenure, this.store.leases);
  }

  tidy(): boolean {
    return this.store.tidy();
  }

  snapshot(): SnapshotReader {
    return snapshotSource(this.store, this.store.revisionTimes.encode());
  }

  snapshotBytes(): number {
    return this.store.bytes;
  }

  grows(bytes: Uint8Array): boolean {
    const command = bytes[0] === Method.asUser ? UserRequest.decode(bytes.subarray(1))?.request : bytes;
    return command !== undefined && takesSpace(command);
  }

  restore(): SnapshotSink {
    return snapshotTarget(this.stepSize, (store) => {
      store.histories.arena.memory.replace(this.store.histories.arena.memory);
      this.store = store;
      this.duties(this.tenure);
      for (const listener of this.onChange) listener();
    });
  }

  recoveryCommand({ cause }: Recovery): RecoveryCommand {
    const jump = cause === 'restore' ? RevisionJump.atNextCommand : RevisionJump.atNextWrite;
    return { command: Uint8Array.of(Method.recover, jump), version: recoveryVersion };
  }

  stateHash(): number {
    const reader = snapshotSource(this.store);
    let hash = 0;
    for (let chunk = reader.next(65_536); chunk !== undefined; chunk = reader.next(65_536)) hash = crc32(chunk, hash);
    reader.close();
    return hash;
  }

  private jumpIfDue(command: Uint8Array, { wallMs }: Stamp): void {
    if (this.store.scheduledJump === RevisionJump.atNextWrite && !writeMethods.has(command[0] ?? 0)) return;
    this.store.jump(wallMs);
    for (const listener of this.onChange) listener();
  }

  private put(command: Uint8Array, out: ApplySink): void {
    const { store, putRequest } = this;
    let status = putRequest.decode(command, 1);
    // As in etcd, a missing lease is reported before a missing key.
    if (status === Status.ok)
      status = store.leases.allows(putRequest.lease) ? checkPutState(store, putRequest) : Status.leaseNotFound;
    if (status !== Status.ok) return this.reply(out, status);
    store.begin();
    const result = put(store, putRequest);
    out.emit(store.changes.last());
    this.commit();
    if (out.awaited) out.reply(encodeReply(Status.ok, store.revision, result));
    return undefined;
  }

  private deleteRange(bytes: Uint8Array, out: ApplySink): void {
    const request = DeleteRangeRequest.decode(bytes);
    if (request === undefined) return this.reply(out, Status.malformed);
    if (request.key.length === 0) return this.reply(out, Status.keyEmpty);
    return runSteps(this.change(runDeletion(this.store, request), out), out);
  }

  private txn(bytes: Uint8Array, { version = 1 }: Stamp, out: ApplySink): void {
    const request = decodeTxn(bytes);
    const maxOperations = version >= 3 && isWide(bytes) ? Infinity : maxTxnOperations;
    const status = request === undefined ? Status.malformed : checkTxn(request, this.store.version, maxOperations);
    if (request === undefined || status !== Status.ok) return this.reply(out, status);
    return runSteps(this.change(runTxn(this.store, request, { revision: undefined, isWanted: () => out.awaited }), out), out);
  }

  private *endLease(command: Uint8Array, out: ApplySink): Steps<void> {
    const { store } = this;
    const id = leaseToEnd(store, command);
    if (typeof id === 'number') return this.reply(out, id);
    store.begin();
    yield* deleteLeasedKeys(store, id);
    yield* this.emitEvents(out);
    store.leases.remove(id);
    this.commit();
    return this.reply(out, Status.ok);
  }

  private commit(): void {
    this.store.commit();
    for (const listener of this.onChange) listener();
  }

  // The changes become visible only with the last step, which commits them.
  private *change(steps: QuerySteps, out: ApplySink): Steps<void> {
    const { store } = this;
    store.begin();
    const result = yield* steps;
    if (isOutcome(result)) return this.reply(out, result);
    const { pace, visible } = store;
    const isSmall = result.bytes <= pace.bytes;
    const reply = !out.awaited
      ? undefined
      : isSmall
        ? encodeReply(Status.ok, visible, result)
        : yield* wholeReply(pace, visible, result);
    yield* this.emitEvents(out);
    this.commit();
    if (reply !== undefined) out.reply(reply);
    return undefined;
  }

  // Emits the events of the running command. They precede the reply, so that a subscriber has seen a change by the time its
  // writer learns of it.
  private *emitEvents(out: ApplySink): Steps<void> {
    const { changes, pace, pending } = this.store;
    for (let left = pending; left > 0; left -= pace.keys) {
      if (left < pending) yield;
      changes.newest(left, pace.keys, (change) => out.emit(change));
    }
  }

  private reply(out: ApplySink, outcome: Outcome): void {
    if (out.awaited) out.reply(encodeOutcome(this.store.revision, outcome));
  }

  /** Starts a query. Returns either the finished reply or the steps that compute it. */
  private find(bytes: Uint8Array): Uint8Array | QuerySteps {
    const { store } = this;
    const request = authorize(store, bytes);
    if (typeof request === 'number') return encodeReply(request, store.revision);
    switch (request[0]) {
      case Method.rangeQuery:
        return this.findRange(request);
      case Method.txnQuery:
        return this.findByTxn(request.subarray(1));
      default: {
        const found = tableQueries[request[0] ?? 0]?.(store, request.subarray(1)) ?? Status.unknownMethod;
        return isOutcome(found) ? encodeOutcome(store.revision, found) : found;
      }
    }
  }

  private findRange(bytes: Uint8Array): Uint8Array | QuerySteps {
    const { store, rangeRequest: request } = this;
    const { revision } = store;
    let status = request.decode(bytes, 1);
    if (status === Status.ok) status = checkRevision(store, request.revision, revision);
    if (status !== Status.ok) return encodeReply(status, revision);
    if (request.rangeEnd.length > 0) {
      // The steps keep reading from this decoder, so later queries need a new one.
      this.rangeRequest = new RangeDecoder();
      return range(store, request, revision);
    }
    const result = rangeOfKey(store, request, revision);
    return result.bytes <= store.pace.bytes ? encodeReply(Status.ok, revision, result, this.slab) : asSteps(result);
  }

  private findByTxn(bytes: Uint8Array): Uint8Array | QuerySteps {
    const { store } = this;
    const request = decodeTxn(bytes);
    const known = request === undefined || isReadOnly(request);
    const maxOperations = isWide(bytes) ? Infinity : maxTxnOperations;
    const status = request === undefined ? Status.malformed : known ? checkTxn(request, 2, maxOperations) : Status.unknownMethod;
    if (request === undefined || status !== Status.ok) return encodeReply(status, store.revision);
    return runTxn(store, request, { revision: store.revision, isWanted: () => true });
  }
}

function* asSteps(result: OpResult): QuerySteps {
  yield;
  return result;
}

// Runs the first steps synchronously, and the rest in later turns if the sink supports that.
function runSteps(steps: Steps<void>, out: ApplySink): void {
  for (let i = 0; i < synchronousSteps; i++) if (steps.next().done === true) return;
  if (out.goOn === undefined) finish(steps);
  else out.goOn(() => steps.next().done === true);
}

/**
 * True if the bytes are a command of this store. Three commands of the lock service start with a valid method byte, so those are
 * excluded explicitly.
 */
function isOwnCommand(command: Uint8Array): boolean {
  const method = command[0] ?? 0;
  return (method in tableCommands || otherMethods.has(method)) && lockCommandCodec.decode(command) === undefined;
}
