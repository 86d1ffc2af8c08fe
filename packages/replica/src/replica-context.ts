import { ConsensusError, invariant, InvariantViolation } from '@quorate/interface';
import type {
  ConsensusErrorCode,
  Core,
  CoreInput,
  Effects,
  Identity,
  LinkProgress,
  MemberId,
  Outcome,
  RoleChange,
} from '@quorate/interface';
import { adviceFor } from '@quorate/runtime/internal';
import type { Advice } from '@quorate/runtime/internal';
import { GuardedMachine } from './apply/guarded-machine.ts';
import { DiskHealth, type DiskPeers } from './disk-health/disk-health.ts';
import { newStanding, type Standing } from './divergence/standing.ts';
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
import { applicationOf, type Patches } from './deploys/application.ts';
import { MemoryGate } from './memory/memory-gate.ts';
import { reportedEpoch } from './eras/era.ts';
import { Protocols } from './eras/protocols.ts';
import { Meter } from './slowness/meter.ts';
import { Callbacks } from './user-code/callbacks.ts';
import { createUserTime, type UserTime } from './user-code/user-time.ts';

/** What the shared state needs from the components that are built on it. */
export interface MemberWiring extends DiskPeers {
  /** Schedules a turn at the end of the current event loop iteration, for commands and reads only. */
  readonly schedule: () => void;
  /** Queues a task in the inbox. It runs at the start of the next turn, after all earlier inputs. */
  readonly post: (task: () => void) => void;
  /** Called when the configuration or a member's address changes. */
  readonly rosterChanged: () => void;
}

/** How components see the shared state: only its own methods can change it. */
export type ReplicaContext<M> = Readonly<SharedState<M>>;

const nextStates: Readonly<Record<ReplicaState, readonly ReplicaState[]>> = {
  created: ['starting', 'stopped', 'failed'],
  starting: ['running', 'stopping', 'failed'],
  running: ['stopping', 'failed'],
  stopping: ['stopped', 'failed'],
  stopped: ['stopped'],
  failed: ['failed'],
};

/** The state and functions that all components of one member share. */
export class SharedState<M> {
  /** The core and its codec can change, so they are in `protocols`. */
  readonly options: Omit<ResolvedOptions<M>, 'core' | 'codec'>;
  readonly advice: Advice;
  readonly counters: Required<ReplicaCounters> = newCounters();
  readonly protocols: Readonly<Protocols<M>>;
  readonly machine: Readonly<GuardedMachine<M>>;
  /** Defined for a plain state. */
  readonly patches: Patches | undefined;
  /** The members that could not apply a patch, as of the last comparison of states. */
  readonly failedMembers: Set<MemberId> = new Set();
  readonly standing: Standing = newStanding();
  readonly memory: MemoryGate<M> = new MemoryGate(this);
  readonly roster: Readonly<Roster<M>>;
  readonly diskHealth: Readonly<DiskHealth<M>>;
  readonly replay: Readonly<ReplayBoundary> = new ReplayBoundary();
  /** Defined if this is one of many replicas on a node. */
  readonly share: ReplicaShare | undefined;
  readonly userTime: UserTime;
  readonly meter: Meter;
  readonly callbacks: Callbacks;
  readonly schedule: MemberWiring['schedule'];
  readonly post: MemberWiring['post'];
  state: ReplicaState = 'created';
  /** True while this member would take forwarded commands as the leader. That lasts into a stop, until a successor is chosen. */
  servesFollowers = false;
  identity: Identity | undefined;
  /** The agreed id of the cluster's history. It is set before `identity` shows that it is durable. */
  history: string | undefined;
  core: Core<M> | undefined;
  /** True while `core` is that of an era which this member has left. It gets no input then. */
  isBetweenCores = false;
  role: RoleChange | undefined;
  /** True if the core has received an input since its last drain. */
  needsDrain = false;
  /** True if something has happened that the `ControlPlane` may have to react to. */
  isControlDue = true;
  /** The active state machine version. It is part of the replicated state, so only the `Interpreter` writes it. */
  versionInForce = 1;
  observer: ReplicaObserver | undefined;
  private isClosing = false;

  constructor(options: ResolvedOptions<M>, wiring: MemberWiring) {
    this.options = options;
    this.advice = adviceFor(options.audience);
    this.schedule = wiring.schedule;
    this.post = wiring.post;
    this.protocols = new Protocols(this, options);
    this.machine = new GuardedMachine(this);
    this.patches = applicationOf(options.stateMachine)?.patches;
    this.roster = new Roster(this, wiring.rosterChanged);
    this.diskHealth = new DiskHealth(this, wiring);
    this.share = options.shared instanceof ResourcePool ? new ReplicaShare(this, options.shared) : undefined;
    const { host, limits } = options;
    this.userTime = this.share?.pool.userTime(host) ?? createUserTime(host, limits.sliceMs, wiring.schedule);
    this.meter = this.share?.pool.meter ?? new Meter();
    this.meter.budgets.add(this.userTime.budget);
    this.callbacks = new Callbacks(this.userTime.budget, wiring.schedule);
  }

  keepServing(isServing: boolean): void {
    invariant(this.state === 'stopping', 'only a stop decides whether followers are still served');
    this.servesFollowers = isServing;
  }

  become(state: ReplicaState): void {
    invariant(nextStates[this.state].includes(state), 'the lifecycle of a member only moves forward');
    this.servesFollowers = state === 'running';
    this.state = state;
  }

  /** Accepts no more input, during the last steps of a shutdown. */
  close(): void {
    this.isClosing = true;
  }

  /** Adopts the identity of the storage that has just been opened. */
  opened(identity: Identity): void {
    invariant(this.identity === undefined, 'a member opens its storage once');
    this.identity = identity;
    if (this.keepsHistory) this.history = identity.history ?? this.options.history?.known;
  }

  /** Replaces the identity instead of changing it, because earlier status objects refer to it. */
  amendIdentity(fields: Partial<Identity>): void {
    invariant(this.identity !== undefined, 'only an open storage has an identity');
    this.identity = { ...this.identity, ...fields };
  }

  /** Only the first id counts, because a member never moves to another history. */
  agreeOnHistory(id: string | undefined): void {
    this.history ??= id;
  }

  installCore(core: Core<M>): Core<M> {
    invariant(this.core === undefined || this.isBetweenCores, 'a member runs one core at a time');
    this.isBetweenCores = false;
    return (this.core = core);
  }

  retireCore(): void {
    this.isBetweenCores = true;
  }

  /** Takes a role from the core, and returns it with the epoch that clients see. */
  adoptRole(role: RoleChange): RoleChange {
    return (this.role = { ...role, epoch: reportedEpoch(this.protocols.era, role.epoch) });
  }

  /** A member that still replays its log has no core. No drain would clear the request, so each turn would ask for the next. */
  requestDrain(): void {
    this.needsDrain = this.core !== undefined;
  }

  /** Returns the core's effects, unless it has had no input. */
  drain(): Effects<M> | undefined {
    if (!this.needsDrain || this.core === undefined) return undefined;
    this.needsDrain = false;
    return this.core.drain(this.now());
  }

  /** Makes the rest of this turn and the next one visit the control plane. */
  wakeControl(): void {
    this.isControlDue = true;
  }

  controlVisited(): void {
    this.isControlDue = false;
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

  progress(peer: MemberId, progress: LinkProgress): void {
    if (this.core?.progress === undefined || !this.alive || this.isBetweenCores) return;
    this.needsDrain = true;
    this.core.progress(peer, progress, this.now());
  }

  /** False once the member has failed or stopped, so that late completions are ignored. */
  get alive(): boolean {
    return this.state !== 'failed' && this.state !== 'stopped' && !this.isClosing;
  }

  /** True if this member takes part in agreeing on the id of the history. */
  get keepsHistory(): boolean {
    return this.options.history !== undefined && this.options.storage.rememberHistory !== undefined;
  }

  /** True if this member knows of a committed entry. Until then it has acknowledged nothing. */
  get hasCommitted(): boolean {
    return (this.core?.status().commit ?? 0) > 0;
  }

  /** Returns the error for a call that arrives while the member is not running, or undefined if it runs. */
  notRunning(advice = ' Ask another member.'): ConsensusError | undefined {
    const { state } = this;
    if (state === 'running') return undefined;
    const code = state === 'created' || state === 'starting' ? 'E_NOT_READY' : 'E_STOPPED';
    return this.error(code, `this member is ${state}.${advice}`, 'not-applied');
  }

  /** Says why this member's state is wrong, if that is known. */
  get wrongState(): string | undefined {
    return this.patches?.failure ?? this.standing.problem;
  }

  /** Returns the error for callers while this member's state is known to be wrong. */
  stateProblem(): ConsensusError | undefined {
    const text = this.wrongState;
    return text === undefined ? undefined : this.error('E_NOT_READY', text, 'not-applied');
  }

  /** True if this member is the leader and accepts proposals. */
  get leading(): boolean {
    const role = this.role;
    return role !== undefined && role.role === 'leader' && role.ready;
  }

  /** The leader, while it is known to be working. */
  get leader(): MemberId | undefined {
    return this.core?.status().isCutOff === true ? undefined : this.role?.leader;
  }

  emit(event: ReplicaEvent): void {
    if (event.type === 'fatal' || event.type === 'stopped') {
      this.memory.replaced(0);
      this.diskHealth.end();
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
