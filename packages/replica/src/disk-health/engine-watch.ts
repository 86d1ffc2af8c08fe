import type { DurableState } from '@quorate/interface';
import { type PoolProbe, poolProbeKey } from '@quorate/runtime/internal';
import type { ReplicaContext } from '../replica-context.ts';
import type { EngineStatus } from '../replica-status.ts';
import { checksUntilHang, checksUntilStall } from './disk-health.ts';

type Subject = NonNullable<EngineStatus['waitsFor']>;

/** Something that a member waits for. Checks are counted instead of time, so that a pause of the process does not look like a stall. */
interface Wait {
  readonly subject: Subject;
  checks: number;
  progress: number | undefined;
  /** True while a trivial job of the previous check still waits in the thread pool. */
  isProbing: boolean;
  queuedChecks: number;
  timer?: { cancel(): void };
}

/**
 * Notices that a state machine's engine hangs, and tells `DiskHealth`. The size of a checkpoint does not
 * matter: what counts is that commands wait for an engine that makes no progress.
 */
export class EngineWatch<M> {
  private readonly member: ReplicaContext<M>;
  private readonly durable: DurableState;
  private readonly disk: { readonly isFull: boolean };
  private readonly waits = new Map<'call' | 'pressure' | 'preload', Wait>();
  /** The commands whose preload is unfinished: a leader loads for one of its own, and for one that was forwarded. */
  private loading: Uint8Array[] = [];
  private hasLoadedSinceCheck = false;
  /** Commands may wait twice as long as the last checkpoint took, because some engines write their whole state each time. */
  private holdChecks = checksUntilStall;

  constructor(member: ReplicaContext<M>, durable: DurableState, disk: { readonly isFull: boolean }) {
    this.member = member;
    this.durable = durable;
    this.disk = disk;
  }

  /** Called when a method of the engine is called, and without one when that has called back. */
  calling(method?: Subject): void {
    if (method !== undefined) return this.begin('call', method);
    const call = this.waits.get('call');
    if (call?.subject === 'checkpoint')
      this.holdChecks = Math.min(checksUntilHang, Math.max(checksUntilStall, 2 * (call.checks + 1)));
    this.end('call');
    return this.end('pressure');
  }

  /** Called once per turn, with true if the pressure holds back committed entries or a restore. */
  holding(isHolding: boolean): void {
    if (isHolding) this.begin('pressure', 'pressure');
    else this.end('pressure');
  }

  /** Called with each result of `DurableState.preload`. */
  preloaded(command: Uint8Array, isDone: boolean): void {
    if (isDone && this.loading.length === 0) return;
    const others = this.loading.filter(
      ({ buffer, byteOffset }) => buffer !== command.buffer || byteOffset !== command.byteOffset,
    );
    if (isDone && others.length < this.loading.length) this.end('preload');
    this.loading = isDone ? others : [...others.slice(-1), command];
    if (isDone) return;
    this.hasLoadedSinceCheck = true;
    this.begin('preload', 'preload');
  }

  status(): Pick<EngineStatus, 'waitsFor' | 'waitedMs'> {
    const [longest] = [...this.waits.values()].toSorted((a, b) => b.checks - a.checks);
    if (longest === undefined) return { waitedMs: 0 };
    return { waitsFor: longest.subject, waitedMs: longest.checks * this.member.diskHealth.checkMs };
  }

  private begin(kind: 'call' | 'pressure' | 'preload', subject: Subject): void {
    if (this.waits.has(kind)) return;
    const { member } = this;
    const wait: Wait = { subject, checks: 0, progress: this.progress(), isProbing: false, queuedChecks: 0 };
    const arm = (): void => {
      wait.timer = member.options.host.at(member.now() + member.diskHealth.checkMs, () => {
        // Only a leader preloads, and only a call can outlast its member. That is reported once.
        const isOver =
          kind === 'preload' ? !this.hasLoadedSinceCheck : !member.alive && (kind !== 'call' || wait.checks >= checksUntilStall);
        if (isOver) return this.end(kind);
        if (kind === 'preload') this.hasLoadedSinceCheck = false;
        arm();
        return this.check(wait, kind === 'call');
      });
    };
    this.waits.set(kind, wait);
    arm();
  }

  private check(wait: Wait, isCall: boolean): void {
    const { member } = this;
    const progress = this.progress();
    const isStuck = Object.is(progress, wait.progress);
    if (isStuck && this.waitsForPool(wait)) return member.diskHealth.noteQueued(member.now());
    wait.checks = isStuck ? wait.checks + 1 : 0;
    if (!isStuck) wait.queuedChecks = 0;
    wait.progress = progress;
    if (wait.checks === 0) return member.diskHealth.note(wait, undefined);
    const what = wait.subject === 'pressure' ? 'has held back commands' : `has not finished its ${wait.subject}`;
    const cause = `the engine of ${member.options.stateMachine.name} ${what}, and has shown no progress for ${wait.checks * member.diskHealth.checkMs} ms`;
    if (isCall && wait.checks === checksUntilStall) member.log('warn', `${cause}. Check the engine's disk.`);
    // A call may wait for space. The member then refuses growth, and must stay available for deletions. An export matters only once it
    // keeps a checkpoint from relieving the pressure.
    if (!member.alive || (isCall && (this.disk.isFull || wait.subject === 'export'))) return undefined;
    const holdLimit = wait.subject === 'pressure' ? this.holdChecks : checksUntilStall;
    const lateChecks = wait.checks - (isCall ? checksUntilHang : holdLimit);
    // A leader that is needed for the quorum cannot withdraw. It can still vote as a follower, while a working member serves the reads.
    if (!isCall && member.leading && wait.checks % checksUntilHang === 0)
      member.post(() => member.diskHealth.handOverUnsettled(cause));
    return member.diskHealth.engineWaited(wait, lateChecks, cause);
  }

  /** An engine's calls may wait behind the application's jobs. The excuse is limited, because calls to a hung disk also fill the pool. */
  private waitsForPool(wait: Wait): boolean {
    if (wait.isProbing) return ++wait.queuedChecks <= checksUntilHang;
    const probe = (this.member.options.host as PoolProbe)[poolProbeKey];
    wait.isProbing = probe !== undefined;
    probe?.(() => (wait.isProbing = false));
    return false;
  }

  private end(kind: 'call' | 'pressure' | 'preload'): void {
    const wait = this.waits.get(kind);
    if (wait === undefined) return;
    this.waits.delete(kind);
    wait.timer?.cancel();
    this.member.diskHealth.note(wait, undefined);
  }

  private progress(): number | undefined {
    let progress: number | undefined;
    if (this.durable.progress !== undefined)
      this.member.machine.contain('durable.progress', () => (progress = this.durable.progress?.()));
    return progress;
  }
}
