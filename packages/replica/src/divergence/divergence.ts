import type { ConsensusError, MemberId } from '@quorate/interface';
import type { StateCheck, StateRepair } from '@quorate/runtime';
import { Difference } from './difference.ts';
import type { DivergenceParts } from './divergence-parts.ts';
import { type Comparison, sourceOfHealing } from './healing.ts';
import { RepairCall } from './repair-call.ts';
import { repairSteps, RepairTarget, type SendRepair } from './repair-target.ts';
import { ReplayCheck } from './replay-check.ts';
import { StateChecks } from './state-checks.ts';
import { Verdicts } from './verdicts.ts';

const healingMs = 60_000;
/** A quiescent group has no other cause for the turns in which its leader looks for a successor. */
const handOverRetryMs = 100;
const imposeAdvice = 'Start all members. If that does not help, call imposeState on the member whose state is to be kept.';

/** Finds and ends differences between the members' states. Both stop the applying of entries, so a repair suspends the comparisons. */
export class Divergence<M> {
  readonly difference: Difference<M>;
  readonly verdicts: Verdicts<M>;
  private readonly parts: DivergenceParts<M>;
  private readonly checks: StateChecks<M> | undefined;
  private call: RepairCall<M> | undefined;
  private target: RepairTarget<M> | undefined;
  private replay: ReplayCheck<M> | undefined;
  private token = 0;
  private handOverAtMs = Number.POSITIVE_INFINITY;
  /** Why this member could not heal itself, as last logged. */
  private obstacle: string | undefined;

  constructor(parts: DivergenceParts<M>) {
    this.parts = parts;
    this.difference = new Difference(parts.member);
    this.verdicts = new Verdicts(parts);
    if (parts.member.options.stateMachine.compareStates === true)
      this.checks = new StateChecks(parts, this, (comparison) => this.heal(comparison));
  }

  /** Called when a start knows the entries that it will replay. */
  beginReplay(): void {
    const { writer, apply } = this.parts;
    if (this.checks !== undefined) this.replay = new ReplayCheck(this.parts, writer.checked ?? {}, apply.committed);
  }

  /** Called after each slice of that replay. Returns false while the start must wait for a hash. */
  checkReplay(): boolean {
    return this.replay?.proceed() ?? true;
  }

  /** Called after that replay, before the member serves anything. */
  endReplay(): void {
    this.verdicts.begin(this.parts.writer.checked ?? {}, this.replay?.isReproduced);
    this.replay = undefined;
  }

  impose(
    isCanceled: () => boolean,
    deadlineMs: number,
    done: (error: ConsensusError | undefined) => void,
    only?: readonly MemberId[],
  ): void {
    const { member } = this.parts;
    const refusal = member.notRunning('') ?? this.refusal();
    if (refusal !== undefined) return done(refusal);
    const finish = (error: ConsensusError | undefined): void => {
      this.call = undefined;
      member.deliver(done, 0, error, undefined);
    };
    const request = { only, deadlineMs, isCanceled, send: this.sender(), nextToken: () => ++this.token, done: finish };
    this.call = new RepairCall(this.parts, request);
    member.schedule();
  }

  /** Called once per turn, after entries were applied. */
  proceed(now: number): void {
    if (this.parts.member.state !== 'running') return this.giveUpAll();
    this.call?.proceed(now);
    this.verdicts.followConfig();
    this.handOver(now);
    if (this.target?.isOver(now) === true) this.release();
    if (this.target === undefined) this.checks?.proceed(now);
    else this.target.proceed();
  }

  nextDeadlineMs(): number {
    return Math.min((this.target ?? this.checks)?.deadlineMs ?? Infinity, this.call?.deadlineMs ?? Infinity, this.handOverAtMs);
  }

  receive(from: MemberId, message: StateCheck | StateRepair, raw: Uint8Array): void {
    if (message.kind === 'state-check') return this.target === undefined ? this.checks?.receive(from, message) : undefined;
    const { step, token, value } = message;
    if (step >= repairSteps.done) return this.call?.answered(from, message);
    if (step === repairSteps.end) return this.target?.source === from ? this.release() : undefined;
    if (step === repairSteps.hold && this.target === undefined) {
      this.checks?.reset();
      this.target = new RepairTarget({ ...this.parts, verdicts: this.verdicts }, this.sender(), {
        source: from,
        timeoutMs: value,
      });
    }
    if (this.target?.source !== from) return this.sender()(from, { step: repairSteps.refused, token, value: 0 });
    this.target.take(message, raw);
    if (step !== repairSteps.store) return;
    // All members have replaced their states.
    this.obstacle = undefined;
    this.difference.forget();
    this.parts.comparison.forget();
  }

  giveUpAll(): void {
    this.checks?.reset();
    this.handOverAtMs = Number.POSITIVE_INFINITY;
    this.release();
    this.call?.fail('E_STOPPED', 'this member has stopped. Start it, and repeat the call.');
  }

  /** A leader whose state is wrong makes way for a healthy voter, unless it is about to heal itself. */
  private handOver(now: number): void {
    const { member, transfers, links } = this.parts;
    this.handOverAtMs = Number.POSITIVE_INFINITY;
    if (member.wrongState === undefined || !member.leading || this.target !== undefined) return;
    const cannotHeal = member.patches?.failure === undefined || this.obstacle !== undefined;
    if (!cannotHeal || !member.standing.healthy.some((id) => links.linkOf(id) !== undefined)) return;
    transfers.start(0, now);
    this.handOverAtMs = now + handOverRetryMs;
  }

  /** Every member gets the same comparison, and does its own part. */
  private heal(comparison: Comparison): void {
    const { member } = this.parts;
    const { failed } = comparison;
    const { self } = member.options;
    const source = sourceOfHealing(comparison, member.roster.config);
    const warn = (error?: ConsensusError): void =>
      error && member.log('warn', `this member's state was not passed to those that could not apply a patch: ${error.message}`);
    if (source === self && this.call === undefined) this.impose(() => false, member.now() + healingMs, warn, failed);
    if (!failed.includes(self) || typeof source !== 'string') return;
    if (source !== this.obstacle)
      member.log('error', `E_STATE_MACHINE: this member cannot replace its state by itself, because ${source}. ${imposeAdvice}`);
    this.obstacle = source;
  }

  private refusal(): ConsensusError | undefined {
    const { member } = this.parts;
    if (this.call === undefined) return undefined;
    return member.error('E_CHANGE_IN_PROGRESS', 'this member is imposing its state already. Wait for that call.', 'not-applied');
  }

  private release(): void {
    if (this.target !== undefined) this.parts.apply.stopAt(Number.POSITIVE_INFINITY);
    this.target = undefined;
    this.parts.apply.listeners.throwUnhandled();
  }

  private sender(): SendRepair {
    const { member, links } = this.parts;
    return (to, fields, raw = new Uint8Array(0)) => {
      const message: StateRepair = { kind: 'state-repair', ...fields };
      // Some answers arise after a turn has flushed its links, so all messages wait for the next turn.
      member.post(() => {
        const link = links.linkOf(to);
        if (to === member.options.self) this.receive(to, message, raw);
        else if (link !== undefined && this.parts.features.has(to, 'stateRepairs'))
          links.sendRuntime(link, 'bulk', message, [raw]);
      });
    };
  }
}
