import { ConsensusError, InvariantViolation } from '@quorate/interface';
import type { ConsensusErrorCode, Core, CoreInput, Identity, MemberId, Outcome, RoleChange } from '@quorate/interface';
import { GuardedMachine } from './apply/guarded-machine.ts';
import { DiskStall } from './disk-stall.ts';
import { Roster } from './membership/roster.ts';
import type { ReplicaEvent } from './replica-event.ts';
import type { ReplicaObserver } from './replica-hooks.ts';
import { ReplayBoundary } from './reads/replay-boundary.ts';
import type { ResolvedOptions } from './replica-options.ts';
import { MemberStop } from './member-stop.ts';
import { newCounters } from './replica-status.ts';
import type { ReplicaCounters, ReplicaState } from './replica-status.ts';
import { ReplicaShare } from './sharing/replica-share.ts';
import { ResourcePool } from './sharing/shared-resources.ts';
import type { Deliver } from './commands/waiters.ts';
import { MemoryGate } from './memory/memory-gate.ts';
import type { Era } from './eras/era.ts';
import { Protocols } from './eras/protocols.ts';
import type { Protocol } from './eras/protocols.ts';

/** The state and functions that all components of one member share. `Turn` installs `schedule` and `post`. */
export class Member<M> {
  readonly options: ResolvedOptions<M>;
  readonly counters: Required<ReplicaCounters> = newCounters();
  state: ReplicaState = 'created';
  identity: Identity | undefined;
  /** The agreed id of the cluster's history. It is set before `identity` shows that it is durable. */
  history: string | undefined;
  core: Core<M> | undefined;
  /** Undefined until the cluster has changed its protocol. `options.core` and `options.codec` are always those of the current era. */
  era: Era | undefined;
  eraNumber = 0;
  /** Holds the call that changes the protocol. Undefined for a replica of a node's group. */
  eras: { giveUpAll(): void } | undefined;
  readonly protocols: Protocols<M>;
  /** True while this leader holds back new work, in order to end its era. */
  isSealing = false;
  /** True while `core` is that of an era which this member has left. It gets no input then. */
  isBetweenCores = false;
  /** The active state machine version, which is part of the replicated state. */
  versionInForce = 1;
  role: RoleChange | undefined;
  /** True if the core has received an input since its last drain. */
  needsDrain = false;
  /** True during the last steps of a shutdown, when no more input is accepted. */
  closing = false;
  readonly machine: GuardedMachine<M>;
  readonly memory: MemoryGate<M> = new MemoryGate(this);
  readonly roster: Roster<M>;
  /** Defined if this is one of many replicas on a node. */
  readonly share: ReplicaShare | undefined;
  /**
   * True once the startup check for a stale data directory is over, because all peers have reported or `graceMs` has passed. Only
   * then does the member take part.
   */
  staleCheckDone = false;
  /** True while this member was added as a voter but cannot be relied on for a quorum yet. It serves no reads meanwhile. */
  joining = false;
  /** Returns a sentence, after a space, on what a joining member waits for, or nothing. */
  joiningAdvice: () => string = () => '';
  /** True once this member has applied everything that was committed when it last (re)connected to the leader. */
  caughtUp = false;
  /** From this time on, this member has had no link to a leader for longer than an election takes. Infinity while it has one. */
  cutOffAtMs: number = Number.POSITIVE_INFINITY;
  readonly diskStall: DiskStall<M>;
  /** The size of the entries that the journal has been given, but has not made durable yet. */
  unwrittenBytes = 0;
  /** Defined if the state is on disk. */
  engineWatch: { preloaded(command: Uint8Array, isDone: boolean): void } | undefined;
  readonly replay: ReplayBoundary = new ReplayBoundary();
  observer: ReplicaObserver | undefined;
  /** True if something has happened that the `ControlPlane` may have to react to. */
  isControlDue = true;
  /** Schedules a turn at the end of the current event loop iteration, for commands and reads only. */
  schedule: () => void = () => {};
  /** Queues a task in the inbox. It runs at the start of the next turn, after all earlier inputs. */
  post: (task: () => void) => void = () => {};
  /** Returns the advice for a call that has found no leader, with the reason why each peer is not connected. */
  noLeaderAdvice: () => string = () => 'Try again.';

  constructor(options: ResolvedOptions<M>) {
    this.options = options;
    this.protocols = new Protocols(this);
    this.machine = new GuardedMachine(this);
    this.roster = new Roster(this);
    this.diskStall = new DiskStall(this);
    this.share = options.shared instanceof ResourcePool ? new ReplicaShare(this, options.shared) : undefined;
  }

  /** Makes a protocol the one that all components see. */
  enter(era: Era | undefined, { core, codec }: Protocol<M>): void {
    this.era = era;
    this.eraNumber = era?.number ?? 0;
    Object.assign(this.options, { core, codec });
    if (this.identity !== undefined && era !== undefined) this.identity = { ...this.identity, protocol: core.protocol };
  }

  /** Schedules a turn that visits all components. */
  request(): void {
    this.isControlDue = true;
    this.schedule();
  }

  now(): number {
    return this.options.host.monotonicMs();
  }

  step(input: CoreInput<M>): void {
    if (this.core === undefined || !this.alive || this.isBetweenCores) return;
    this.needsDrain = true;
    this.core.step(input, this.now());
  }

  /** False once the member has failed or stopped, so that late completions are ignored. */
  get alive(): boolean {
    return this.state !== 'failed' && this.state !== 'stopped' && !this.closing;
  }

  /** True if this member takes part in agreeing on the id of the history. */
  get keepsHistory(): boolean {
    return this.options.history !== undefined && this.options.storage.rememberHistory !== undefined;
  }

  /** True if this member knows of a committed entry. Until then it has acknowledged nothing. */
  get hasCommitted(): boolean {
    return (this.core?.status().commit ?? 0) > 0;
  }

  /** The error code for requests that arrive while the member is not running. */
  get notRunningCode(): 'E_NOT_READY' | 'E_STOPPED' {
    return this.state === 'created' || this.state === 'starting' ? 'E_NOT_READY' : 'E_STOPPED';
  }

  /** True if this member is the leader and accepts proposals. */
  get leading(): boolean {
    const role = this.role;
    return role !== undefined && role.role === 'leader' && role.ready;
  }

  /** True if too much waits for the disk to accept commands. The core's limit misses the entries that the followers have committed. */
  get isJournalBehind(): boolean {
    return this.unwrittenBytes > this.options.limits.core.uncommittedBytes;
  }

  /** The leader, while it is known to be working. */
  get leader(): MemberId | undefined {
    return this.core?.status().isCutOff === true ? undefined : this.role?.leader;
  }

  emit(event: ReplicaEvent): void {
    if (event.type === 'fatal' || event.type === 'stopped') {
      this.memory.replaced(0);
      this.diskStall.end();
    }
    if (event.type === 'fatal') this.observer?.stopped(event.failure);
    else if (event.type === 'stopped') this.observer?.stopped(undefined);
    try {
      this.options.onEvent(event);
    } catch (error) {
      // If the handler throws on a log event, logging that would recurse, so the error is only counted.
      if (event.type === 'log') this.counters.callbacksThrew += 1;
      else this.callbackThrew(error);
    }
  }

  log(level: 'info' | 'warn' | 'error', text: string, peer?: MemberId): void {
    this.emit({ type: 'log', level, text, peer });
  }

  /**
   * Delivers a reply to its receiver. It catches exceptions from callbacks, so that the other callers still get their replies.
   */
  readonly deliver: Deliver = (receiver, token, error, result) => {
    if (typeof receiver !== 'function') return receiver.answer(token, error, result);
    try {
      receiver(error, result);
    } catch (thrown) {
      this.callbackThrew(thrown);
    }
  };

  /**
   * Logs an exception from a user's callback. The member keeps running, because its state is still consistent. The replica's own
   * errors are rethrown.
   */
  readonly callbackThrew = (error: unknown): void => {
    if (error instanceof InvariantViolation || error instanceof MemberStop) throw error;
    this.counters.callbacksThrew += 1;
    const what = error instanceof Error ? (error.stack ?? error.message) : String(error);
    this.log('error', `an application callback threw an exception: ${what}`);
  };

  error(code: ConsensusErrorCode, text: string, outcome: Outcome): ConsensusError {
    return new ConsensusError(code, text, outcome, this.role?.leader);
  }
}
