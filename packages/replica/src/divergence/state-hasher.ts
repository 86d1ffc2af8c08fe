import type { Index } from '@quorate/interface';
import { applicationOf, type FrozenHash, type Patches } from '../deploys/application.ts';
import type { DivergenceParts } from './divergence-parts.ts';

/** The pause after a hash, as a multiple of its cost. That keeps comparisons below 1 % of the time. */
const pauseFactor = 125;
/** What the messages and turns of a comparison are taken to cost. */
const overheadMs = 0.2;
/** A stall of the process looks like an expensive hash, so a cost counts only up to twice the previous one, plus this. */
const maxRiseMs = 40;
/** The maximum number of steps per turn. It matters if the clock stands still within a turn, as in the simulator. */
const maxSteps = 32;

/** Until when each node has used up its time for hashes. Its replicas share that time, and so take turns. */
const spentUntilMs = new WeakMap<object, number>();

interface Job {
  readonly index: Index;
  readonly isUrgent: boolean;
  readonly done: (hash: number | undefined, pauseMs: number, version: number) => void;
  /** The version that was active at the first step. */
  version?: number;
  frozen?: FrozenHash | undefined;
  step: (() => number | undefined) | undefined;
  costMs: number;
  longestMs: number;
}

/** Blank states differ with the programs, until the first patch replaces them all, so they are not compared. */
export function isBlank({ patches }: { readonly patches: Pick<Patches, 'areMade' | 'history'> | undefined }): boolean {
  return patches?.areMade === true && patches.history === 'empty';
}

/** Hashes the state at a given index, in time slices. Messages, heartbeats and patches go on meanwhile, but commands wait. */
export class StateHasher<M> {
  /** True once the state machine has failed, or has proved too slow. */
  isDisabled = false;
  private readonly parts: DivergenceParts<M>;
  private job: Job | undefined;
  private lastCostMs = 0;
  private lastLongestMs = 0;

  constructor(parts: DivergenceParts<M>) {
    this.parts = parts;
  }

  /** Replaces the job in progress. `done` gets no hash if the state has passed `index`. */
  begin(index: Index, isUrgent: boolean, done: Job['done']): void {
    this.cancel();
    this.job = { index, isUrgent, done, step: undefined, costMs: 0, longestMs: 0 };
    this.parts.apply.stopAt(index);
  }

  cancel(): void {
    if (this.job !== undefined) this.parts.apply.stopAt(Number.POSITIVE_INFINITY);
    this.job?.frozen?.close();
    this.job = undefined;
  }

  proceed(): void {
    const { job } = this;
    if (job === undefined) return;
    const { member, apply } = this.parts;
    if (this.isDisabled || apply.paused || (job.frozen?.isLost ?? apply.begun > job.index)) return this.end(job, undefined);
    if (apply.applied < job.index) return;
    if (isBlank(member)) return this.end(job, undefined);
    const startMs = member.now();
    let hash: number | 'none' | undefined;
    this.isDisabled = !member.machine.contain('stateHash', () => (hash = this.slice(job, startMs)));
    const spentMs = member.now() - startMs;
    job.costMs += spentMs;
    job.longestMs = Math.max(job.longestMs, spentMs);
    if (hash === undefined) return member.schedule();
    this.checkBlocking(job);
    this.end(job, hash === 'none' ? undefined : hash);
  }

  private slice(job: Job, startMs: number): number | 'none' | undefined {
    const { member } = this.parts;
    const { limits } = member.options;
    job.step ??= this.open(job);
    if (job.step === undefined) return 'none';
    let hash = job.step();
    for (let i = 1; hash === undefined && i < maxSteps && member.now() < startMs + limits.sliceMs; i++) hash = job.step();
    if (hash === undefined || (Number.isSafeInteger(hash) && hash >= 0)) return hash;
    throw new TypeError('it must return a non-negative safe integer');
  }

  private open(job: Job): Job['step'] {
    const { member, apply } = this.parts;
    const { stateMachine } = member.options;
    job.version = member.versionInForce;
    job.frozen = applicationOf(stateMachine)?.patches.hash();
    if (job.frozen !== undefined) apply.stopAt(Number.POSITIVE_INFINITY);
    if (stateMachine.stateHashInSteps === undefined) return () => stateMachine.stateHash?.() ?? Number.NaN;
    return job.frozen?.step ?? stateMachine.stateHashInSteps();
  }

  private checkBlocking({ longestMs }: Job): void {
    const { member } = this.parts;
    // Nobody can depose a lone member, and only its hash shows that a replay went wrong.
    if (member.roster.config.members.length === 1) return;
    const limitMs = (member.protocols.core.electionTimeoutMs ?? Number.POSITIVE_INFINITY) / 2;
    // A single long step may have been a stall of the process.
    this.isDisabled = Math.min(longestMs, this.lastLongestMs) > limitMs;
    this.lastLongestMs = longestMs;
    if (!this.isDisabled) return;
    const what = `hashing the state blocks for ${Math.round(longestMs)} ms, which could cause an election`;
    const advice = 'Raise the election timeout, split the widest object of a plain state, or implement stateHashInSteps.';
    member.log('warn', `${what}, so this member is not compared until it restarts. ${advice}`);
  }

  private end(job: Job, hash: number | undefined): void {
    const { member } = this.parts;
    this.cancel();
    let pauseMs = pauseFactor * (Math.min(job.costMs, 2 * this.lastCostMs + maxRiseMs) + overheadMs);
    if (job.costMs > 0) this.lastCostMs = job.costMs;
    if (member.share !== undefined && !job.isUrgent) {
      pauseMs += Math.max(0, (spentUntilMs.get(member.share.pool) ?? 0) - member.now());
      spentUntilMs.set(member.share.pool, member.now() + pauseMs);
    }
    job.done(hash, Math.ceil(pauseMs), job.version ?? member.versionInForce);
  }
}
