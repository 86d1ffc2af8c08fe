import type { ConsensusError, Tenure } from '@quorate/interface';
import { checkBytes, checkCallback, checkMilliseconds } from '@quorate/runtime/internal';
import type { AppliedState } from '../apply/applied-state.ts';
import { envelopeKinds } from '../apply/envelope.ts';
import { tenureBody } from '../apply/fencing-tokens.ts';
import type { Uses } from '../components.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { CancelSignal } from '../abort-listeners.ts';
import type { TenureListener } from '../replica-hooks.ts';
import type { Done } from '../replica.ts';
import type { Proposals } from './proposals.ts';
import type { ReplySink } from './waiters.ts';

/** Discards the replies to commands of leader tasks. The state machine sees those commands when it applies them. */
const ignoreReplies: ReplySink = { answer: () => {} };

/** With these errors the member is about to lose its leadership. */
const endsTenure: ReadonlySet<string> = new Set(['E_NO_LEADER', 'E_NOT_LEADER', 'E_STOPPED']);

/** The tenure in which this leader is currently running leader tasks. */
interface RunningTenure {
  readonly number: number;
  /** The number that leader tasks see. It is above `number` after a recovery. */
  readonly token: number;
  /** True once a leader task has stopped waiting for a command that may still take effect. */
  hasCommandInDoubt: boolean;
  /** Ends the tenure, so that its `propose` and its timers do nothing from now on. */
  stop(): void;
}

/**
 * Starts the state machine's leader tasks once this member is a settled leader, and stops them when it loses leadership.
 *
 * A tenure begins with a `beginTenure` command, whose ordinal becomes the tenure's number in the replicated state. Apply skips
 * the commands of any other tenure. This fencing matters for Multi-Paxos, which may later choose a deposed leader's command that
 * only one acceptor had accepted.
 */
export class TenureManager<M> implements ReplySink {
  private readonly member: ReplicaContext<M>;
  private readonly apply: AppliedState;
  private readonly proposals: Uses<Proposals<M>, 'submit'>;
  private readonly listeners = new Set<TenureListener>();
  /** The number of the tenure to which the commands with each signal belong. */
  private fences: WeakMap<CancelSignal, number> | undefined;
  private isSettled = false;
  /** True while this member is a settled leader, from the time that anything needs a tenure. */
  private wanted = false;
  /** Numbers the attempts to begin a tenure, so that replies to earlier attempts can be ignored. */
  private attempt = 0;
  private retry: { cancel(): void } | undefined;
  private running: RunningTenure | undefined;

  constructor(member: ReplicaContext<M>, apply: AppliedState, proposals: Uses<Proposals<M>, 'submit'>) {
    this.member = member;
    this.apply = apply;
    this.proposals = proposals;
  }

  /** Proposes a new tenure, if there are leader tasks. Called when this member becomes a settled leader. */
  begin(): void {
    this.isSettled = true;
    if (this.member.options.stateMachine.duties === undefined && this.listeners.size === 0) return;
    this.wanted = true;
    this.propose();
  }

  /** Adds a leader task besides those of the state machine (see `ReplicaHooks.onTenure`). */
  listen(listener: TenureListener): () => void {
    this.listeners.add(listener);
    // The command in doubt is applied before the next tenure begins or never, so the new task cannot act on a state that it will change.
    if (this.running?.hasCommandInDoubt === true) this.begun();
    else if (this.running !== undefined) this.announce(listener, this.running);
    else if (this.isSettled && !this.wanted) this.begin();
    return () => void this.listeners.delete(listener);
  }

  private announce(listener: TenureListener, { number, token }: RunningTenure): void {
    listener(token, (signal) => void (this.fences ??= new WeakMap()).set(signal, number));
  }

  /** Returns the number of the tenure in which a leader task was given this signal. */
  tenureOf(signal: CancelSignal): number | undefined {
    return this.fences?.get(signal);
  }

  isRunning(number: number): boolean {
    return this.running?.number === number;
  }

  /**
   * Wraps the receiver of a leader task's command, so that the task's signal is aborted before an error of leadership arrives, and the task
   * runs again in the next tenure. The default timeout counts as such an error, because a paused leader notices it before its successor. A
   * timeout that the caller has chosen does not, because a command that always exceeds it would be repeated for ever.
   */
  watched(number: number, hasOwnTimeout: boolean, done: Done): Done {
    return (error, result) => {
      if (error !== undefined && this.isRunning(number)) {
        const isTimeout = error.code === 'E_TIMEOUT';
        if (isTimeout && !hasOwnTimeout)
          this.member.log('warn', `the leader tasks restart, because a command has failed with ${error.message}`);
        if (isTimeout ? !hasOwnTimeout : endsTenure.has(error.code)) this.begun();
        else if (isTimeout) this.abandoned(number);
      }
      done(error, result);
    };
  }

  /** Called when a leader task stops waiting for a command that a leader has accepted. */
  abandoned(number: number): void {
    if (this.running?.number === number) this.running.hasCommandInDoubt = true;
  }

  /** Ends the tenure. Called when this member loses leadership or stops. */
  stop(): void {
    this.isSettled = false;
    if (!this.wanted) return;
    this.wanted = false;
    this.attempt += 1;
    this.retry?.cancel();
    this.retry = undefined;
    this.stopTasks();
  }

  /** Called when any `beginTenure` command is applied. If this member proposed it, a call of `answer` follows. */
  begun(): void {
    if (this.running === undefined) return;
    // A `beginTenure` that we proposed and gave up on was applied after all. It supersedes the running tenure, so begin a new
    // one.
    this.stopTasks();
    this.propose();
  }

  /** Called after a snapshot has replaced the state. If the snapshot includes a later tenure, the running one is over. */
  restored(): void {
    if (this.running !== undefined && this.running.number !== this.apply.tenure) this.begun();
  }

  private propose(): void {
    const { member, proposals } = this;
    this.attempt += 1;
    proposals.submit({
      kind: envelopeKinds.beginTenure,
      command: tenureBody(this.apply.tokens),
      position: undefined,
      deadlineMs: member.now() + member.options.limits.requestTimeoutMs,
      receiver: this,
      token: this.attempt,
    });
  }

  /** Called when this member's `beginTenure` command was applied or has failed. */
  answer(attempt: number, error: ConsensusError | undefined): void {
    if (!this.wanted || attempt !== this.attempt) return;
    if (error === undefined) this.start();
    else this.proposeLater();
  }

  private proposeLater(): void {
    const { member } = this;
    const { host, limits } = member.options;
    this.retry?.cancel();
    const { attempt } = this;
    this.retry = host.at(member.now() + limits.retryMs, () =>
      member.post(() => {
        if (this.wanted && attempt === this.attempt) this.propose();
      }),
    );
  }

  /**
   * Starts the leader tasks. This runs inside apply, directly after the `beginTenure` command, so that they see every later
   * command.
   */
  private start(): void {
    const { member, proposals } = this;
    const { host, limits } = member.options;
    const { tenure: number, tokens } = this.apply;
    const token = number + tokens.offset;
    const timers = new Set<{ cancel(): void }>();
    let over = false;
    const tenure: Tenure = {
      number: token,
      now: () => member.now(),
      clusterMs: () => this.apply.clusterMs,
      ageMs: (ordinal) => this.apply.marks.ageMs(ordinal, this.apply.clusterMs),
      propose(command) {
        checkBytes(command, 'command');
        if (over) return;
        proposals.submit({
          kind: envelopeKinds.tenureCommand,
          command,
          position: undefined,
          number,
          // The command of a state with mutations is one of its timers, and must become a patch like a caller's.
          isFenced: member.patches?.areMade === true,
          deadlineMs: member.now() + limits.requestTimeoutMs,
          receiver: ignoreReplies,
          token: 0,
        });
      },
      at(deadlineMs, run) {
        checkMilliseconds(deadlineMs, 'deadlineMs');
        checkCallback(run, 'run');
        if (over) return { cancel() {} };
        const armed = host.at(deadlineMs, () =>
          member.callbacks.add(() => {
            if (timers.delete(timer)) member.machine.contain('a Tenure.at callback', run);
          }),
        );
        const timer = {
          cancel(): void {
            if (timers.delete(timer)) armed.cancel();
          },
        };
        timers.add(timer);
        return timer;
      },
    };
    const stop = (): void => {
      over = true;
      for (const timer of timers) timer.cancel();
    };
    const running = (this.running = { number, token, hasCommandInDoubt: false, stop });
    for (const listener of this.listeners) this.announce(listener, running);
    if (!member.machine.duties(tenure)) stop();
  }

  private stopTasks(): void {
    const { running } = this;
    if (running === undefined) return;
    this.running = undefined;
    running.stop();
    for (const listener of this.listeners) listener(undefined);
    this.member.machine.duties(undefined);
  }
}
