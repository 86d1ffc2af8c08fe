import {
  lockCommandCodec,
  lockQueryCodec,
  lockReplyCodec,
  type LockCommand,
  type LockQuery,
  type LockReply,
} from '@quorate/codec-protobuf/lock';
import {
  crc32,
  type ApplySink,
  type Recovery,
  type RecoveryCommand,
  type SnapshotReader,
  type SnapshotSink,
  type Stamp,
  type StateMachine,
  type Tenure,
} from '@quorate/interface';
import { ExpiryTasks } from './leader/expiry.ts';
import { defaultReapMs, startReaper } from './leader/reaper.ts';
import { sessionLimitsVersion } from './lock-limits.ts';
import { LockState } from './lock-state.ts';
import { describeLeader, describeLock, describeSession, listLocks, pageOf } from './locks/describe-locks.ts';
import type { Outcome } from './locks/lock-command-handler.ts';
import { waitGraph } from './locks/wait-graph.ts';
import type { MemoryUsage } from './memory-budget.ts';
import type { Attachment } from './znodes/attachment.ts';
import type { ZnodeTree } from './znodes/znode-tree.ts';
import { isTreeCommand, treeVersion } from './znodes/tree-commands.ts';
import { refusalNumber, type RefusalCode } from './refusal.ts';
import type { ServerNumber } from './server-numbers.ts';
import type { SessionRegistry } from './sessions/session-registry.ts';
import { snapshotSink } from './snapshot-sink.ts';
import { restoreMargins } from './timeline.ts';
import { applyVersion3 } from './version-3-handler.ts';
import { isRecovery, isVersion3Command, recoveryVersion, version3Commands } from './version-3.ts';

/** The lock service as a state machine. Its commands, queries and replies are defined in `@quorate/codec-protobuf/lock`. */
export interface LockStateMachine extends StateMachine {
  /** The znode tree. Read it only between commands, and do not keep it: installing a snapshot replaces this object. */
  readonly tree: ZnodeTree;
  /** The current connection of each ZooKeeper session, by session id. */
  readonly attachments: ReadonlyMap<number, Attachment>;
  /** The open sessions. Read them only between commands, and do not keep this object: installing a snapshot replaces it. */
  readonly sessions: Pick<SessionRegistry, 'get' | 'all' | 'size'>;
  /** The number of named locks, semaphores and elections that are held, or in their lock delay. */
  readonly namedLockCount: number;
  /** The stored server number of each member: the N of `server.N` in ZooKeeper's tools. */
  readonly serverNumbers?: readonly ServerNumber[];
  /** The estimated memory use of the state, and its limit. Installing a snapshot replaces this object. */
  readonly memory?: MemoryUsage;
  /**
   * Returns the fraction of a session's TTL that has passed since its last renewal; at 1 its expiry is proposed. Returns
   * undefined unless this member is the leader.
   */
  suspicion(session: number): number | undefined;
  /**
   * Returns the reply to an acquire that repeats a request which holds or waits, and so would change nothing. Returns undefined for any other
   * command. Call it only between commands.
   */
  repeated(command: Uint8Array): LockReply | undefined;
  duties(tenure: Tenure | undefined): void;
  /**
   * CRC-32 of the whole state: equal on all members that applied the same commands. It reads the whole state, and is meant for tests and
   * tools.
   */
  stateHash(): number;
}

/** The options of the state machine. They do not change what a command does, so members may differ in them. */
export interface LockMachineOptions {
  /** The interval at which the leader deletes empty containers and expired TTL znodes, in milliseconds. Default 60 000. */
  readonly reapMs?: number;
  /**
   * The extra amount by which fencing tokens, zxids and session ids jump after a restore or a forced new cluster, on top of 1000
   * per millisecond of wall-clock time. 1 to 10¹⁴, default 1 000 000. The value is written to the log, so only the setting of the
   * member that performs the recovery matters.
   */
  readonly restoreMargin?: number;
}

/**
 * Creates the state machine for sessions, znodes and locks with fencing tokens. It emits their changes as events, and never
 * throws on a malformed command or query. This function throws a `RangeError` (`E_OPTIONS`) if `restoreMargin` is out of range.
 *
 * @example
 * ```ts
 * // `replica` is a running replica whose state machine is `lockStateMachine()`.
 * const reply = decodeLockReply(await replica.execute(lockCommands.openSession(10_000)));
 * if (reply.kind === 'session-opened') console.log(reply.session);
 * ```
 */
export function lockStateMachine(options: LockMachineOptions = {}): LockStateMachine {
  const { reapMs = defaultReapMs, restoreMargin = restoreMargins.default } = options;
  if (!Number.isInteger(restoreMargin) || restoreMargin < restoreMargins.min || restoreMargin > restoreMargins.max)
    throw new RangeError(
      `E_OPTIONS: restoreMargin must be an integer from ${restoreMargins.min} to ${restoreMargins.max}, but is ${restoreMargin}.`,
    );
  return new LockMachine(reapMs, restoreMargin);
}

class LockMachine implements LockStateMachine {
  readonly name = 'lock';
  readonly version = sessionLimitsVersion;
  private readonly reapMs: number;
  private readonly restoreMargin: number;
  private state = new LockState();
  private tenure: Tenure | undefined;
  private running: ExpiryTasks | undefined;
  private stopReaper: (() => void) | undefined;

  constructor(reapMs: number, restoreMargin: number) {
    this.restoreMargin = restoreMargin;
    this.reapMs = reapMs;
  }

  get tree(): ZnodeTree {
    return this.state.tree;
  }

  get namedLockCount(): number {
    return this.state.table.size;
  }

  get attachments(): ReadonlyMap<number, Attachment> {
    return this.state.treeHandler.attachments;
  }

  get sessions(): SessionRegistry {
    return this.state.sessions;
  }

  get serverNumbers(): readonly ServerNumber[] {
    return this.state.serverNumbers.all;
  }

  get memory(): MemoryUsage {
    return this.state.memory;
  }

  suspicion(session: number): number | undefined {
    return this.running?.suspicion(session);
  }

  apply(command: Uint8Array, stamp: Stamp, out: ApplySink): void {
    const { state } = this;
    state.tree.begin(stamp, out);
    state.lockHandler.begin(stamp);
    state.timeline.begin(stamp, isRecovery(command));
    const outcome = isVersion3Command(command)
      ? applyVersion3(command, { state, stamp, out, dispatch: this.dispatch })
      : this.dispatch(command, stamp, out);
    if (outcome !== undefined && out.awaited) out.reply(encodeOutcome(outcome));
  }

  /** Applies a command of state machine version 1 or 2. Returns undefined if the handler has already sent the reply. */
  private readonly dispatch = (command: Uint8Array, stamp: Stamp, out: ApplySink): Outcome | undefined => {
    const { treeHandler, nodeLocks } = this.state;
    // While version 1 is active, a znode command must be refused as malformed, because that is what version 1 members do.
    const isOfTree = isTreeCommand(command) && (stamp.version ?? treeVersion) >= treeVersion;
    if (!isOfTree) return this.run(lockCommandCodec.decode(command), stamp, out);
    return treeHandler.apply(command, out) ? undefined : nodeLocks.apply(command, out);
  };

  private run(command: LockCommand | undefined, stamp: Stamp, out: ApplySink): Outcome {
    if (command === undefined) return 'E_MALFORMED';
    const { sessions, lockHandler } = this.state;
    switch (command.kind) {
      case 'open-session': {
        const session = sessions.open(command, stamp, out);
        return typeof session === 'string' ? session : { kind: 'session-opened', session: session.id, ttlMs: session.ttlMs };
      }
      case 'keep-alive':
        return { kind: 'kept-alive', gone: sessions.renew(command.sessions, stamp) };
      case 'close-session':
        return sessions.close(command.session, out) ? { kind: 'done' } : 'E_NO_SESSION';
      case 'expire-session':
        return sessions.expire(command.session, command.renewal, out) ? { kind: 'done' } : 'E_NO_SESSION';
      case 'acquire':
        return lockHandler.acquire(command, out);
      case 'cancel':
        return lockHandler.cancel(command, out);
      case 'release':
        return lockHandler.release(command, out);
      case 'force-release':
        return lockHandler.forceRelease(command, out);
      case 'end-delay':
        return lockHandler.endDelay(command, out);
      case 'proclaim':
        return lockHandler.proclaim(command, out);
      default:
        return lockHandler.check(command);
    }
  }

  repeated(command: Uint8Array): LockReply | undefined {
    if (isTreeCommand(command)) return this.state.nodeLocks.repeated(command);
    const decoded = lockCommandCodec.decode(command);
    return decoded?.kind === 'acquire' ? this.state.lockHandler.repeated(decoded) : undefined;
  }

  recognizes(command: Uint8Array): boolean {
    return isTreeCommand(command) || isVersion3Command(command) || lockCommandCodec.decode(command) !== undefined;
  }

  query(request: Uint8Array): Uint8Array {
    const query = lockQueryCodec.decode(request);
    return encodeOutcome(query === undefined ? 'E_MALFORMED' : this.answer(query));
  }

  private answer(query: LockQuery): Outcome {
    const { sessions, table, lockHandler } = this.state;
    switch (query.kind) {
      case 'check':
        return lockHandler.check(query);
      case 'lock': {
        const max = pageOf(query.limit);
        return describeLock(query.lock, table.get(query.lock), { holders: max, waiters: max });
      }
      case 'session': {
        const session = sessions.get(query.session);
        return session === undefined ? 'E_NO_SESSION' : describeSession(session, table);
      }
      case 'list':
        return listLocks(table, query);
      case 'leader':
        return describeLeader(table.get(query.lock));
      case 'wait-graph':
        return waitGraph(table, pageOf(query.limit));
      default:
        return { kind: 'totals', sessions: sessions.size, locks: table.size, claims: table.claims, token: table.token };
    }
  }

  duties(tenure: Tenure | undefined): void {
    this.running?.stop();
    this.stopReaper?.();
    this.stopReaper = tenure && startReaper(tenure, this.state.tree, this.reapMs);
    this.tenure = tenure;
    this.running = tenure === undefined ? undefined : new ExpiryTasks(tenure, this.state);
  }

  snapshot(): SnapshotReader {
    return this.state.snapshot();
  }

  restore(): SnapshotSink {
    return snapshotSink((state) => {
      this.state = state;
      // Restart the leader tasks, which still refer to the old state.
      this.duties(this.tenure);
    });
  }

  recoveryCommand({ cause }: Recovery): RecoveryCommand {
    return { command: version3Commands.recover(this.restoreMargin, cause === 'force'), version: recoveryVersion };
  }

  stateHash(): number {
    const reader = this.snapshot();
    let hash = 0;
    for (let chunk = reader.next(65_536); chunk !== undefined; chunk = reader.next(65_536)) hash = crc32(chunk, hash);
    reader.close();
    return hash;
  }
}

function encodeOutcome(outcome: Outcome): Uint8Array {
  return lockReplyCodec.encode(typeof outcome === 'string' ? refused(outcome) : outcome);
}

function refused(code: RefusalCode): { readonly kind: 'refused'; readonly code: number } {
  return { kind: 'refused', code: refusalNumber(code) };
}
