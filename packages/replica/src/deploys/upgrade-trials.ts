import type { Index, MemberId, RoleChange } from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';
import type { Apply } from '../apply/apply.ts';
import type { Uses } from '../components.ts';
import type { PeerFeatures } from '../features/features.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { memberName } from '../membership/member-name.ts';
import type { PeerLinks } from '../peers/links.ts';
import type { ReplicaStatus } from '../replica-status.ts';
import type { Application, TrialResult } from './application.ts';
import { SlowTrials, tooSlow } from './slow-trials.ts';
import { decodeHashes, encodeHashes, TrialResults } from './trial-results.ts';

export interface TrialParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: Uses<Apply<M>, 'applied' | 'changedAt' | 'isBeforeFirstCommand'> & Pick<Apply<M>, 'isCopied'>;
  readonly features: PeerFeatures;
  readonly links: PeerLinks;
}

type TrialMessage = Extract<RuntimeMessage, { kind: 'upgrade-trial' }>;

/** A leader's attempt to get a version approved. */
interface Attempt {
  readonly version: number;
  readonly role: RoleChange | undefined;
  index: Index;
  readonly begunMs: number;
  /** The peers that have yet to answer. The leader's own trial begins when there are none. */
  readonly awaited: Set<MemberId>;
  /** When to ask the peers again, or after a failure, when to begin anew. */
  dueMs: number;
  outcome: 'open' | 'passed' | 'failed';
  readonly results: TrialResults;
  /** Set once the leader holds commands back, so that all states are equal. `awaited` then holds the peers that try again. */
  heldAtMs?: number;
}

/** A trial on this member. Its steps begin once the state has reached `index`. */
interface Trial {
  readonly asker: MemberId;
  readonly version: number;
  readonly index: Index;
  readonly steps: ReturnType<Application['tryUpgrade']>;
}

/** A request or its answer may be lost. */
const askAgainMs = 2000;
/** A command may repair what a trial has failed on. The pause before the next trial is a multiple of the time that the last one took. */
const pause = { factor: 100, minMs: 5000, maxMs: 300_000 };
const clockTickMs = 2;
const maxProblemLength = 1000;

/**
 * Tries `upgrade` on a copy of the state before its version is activated. Every member tries its own code, because a repaired `upgrade` is
 * rolled out under the same version. The leader comes last and holds commands back, so its copy is the very state that will be upgraded.
 */
export class UpgradeTrials<M> {
  private readonly parts: TrialParts<M>;
  private readonly application: Application;
  private readonly slow: SlowTrials<M>;
  private attempt: Attempt | undefined;
  private trial: Trial | undefined;
  private failed: ReplicaStatus['failedUpgrade'];

  constructor(parts: TrialParts<M>, application: Application) {
    this.parts = parts;
    this.application = application;
    this.slow = new SlowTrials(parts.member);
  }

  get controlDeadlineMs(): number {
    const { attempt } = this;
    if (attempt === undefined) return Number.POSITIVE_INFINITY;
    const hasWork =
      attempt.outcome === 'failed'
        ? this.parts.apply.changedAt > attempt.index
        : attempt.awaited.size > 0 || (attempt.results.ownRuns > 0 && this.trial === undefined);
    return hasWork ? attempt.dueMs : Number.POSITIVE_INFINITY;
  }

  get isWaiting(): boolean {
    return this.trial !== undefined;
  }

  get holdsCommands(): boolean {
    const { attempt } = this;
    return (attempt?.awaited.size === 0 || attempt?.heldAtMs !== undefined) && !this.hasFailed;
  }

  get hasFailed(): boolean {
    return this.attempt?.outcome === 'failed';
  }

  status(): Pick<ReplicaStatus, 'failedUpgrade'> {
    const { failed } = this;
    return failed !== undefined && failed.version > this.parts.member.versionInForce ? { failedUpgrade: failed } : {};
  }

  /** The peer may run other code now. */
  linkChanged(): void {
    this.slow.linkChanged();
    this.cancel();
  }

  /** Drops the attempt. */
  cancel(): void {
    this.attempt = undefined;
    if (this.trial?.asker === this.parts.member.options.self) this.setTrial(undefined);
  }

  /** Returns true if the leader may propose the version, which it must then do at once. Called in each turn while a version is due. */
  approves(version: number, now: number): boolean {
    const { member } = this.parts;
    const isDue = now >= this.controlDeadlineMs;
    if (this.attempt?.version !== version || this.attempt.role !== member.role || (this.hasFailed && isDue)) this.cancel();
    const slowness = this.attempt === undefined ? this.slow.problem(version) : undefined;
    const attempt = (this.attempt ??= this.begin(version, now));
    if (slowness !== undefined) this.fail(member.options.self, version, slowness);
    if (attempt.outcome === 'open' && this.trial?.asker !== member.options.self) this.advance(attempt, now);
    if (attempt.outcome !== 'passed') return false;
    this.failed = undefined;
    this.cancel();
    return true;
  }

  receive(from: MemberId, { version, index, problem }: TrialMessage, raw: Uint8Array): void {
    const { attempt, trial } = this;
    if (problem === undefined) {
      if (trial?.asker !== from || trial.index !== index || trial.version !== version) this.prepare(from, version, index);
    } else if (attempt?.version === version && attempt.index === index && attempt.awaited.delete(from)) {
      if (problem === '') attempt.results.add(from, decodeHashes(raw));
      else this.fail(from, version, problem);
    }
  }

  /** Runs a step of this member's trial. Called once per turn, after entries were applied. */
  work(): void {
    const { member, apply } = this.parts;
    const { trial, attempt } = this;
    if (trial === undefined) return;
    const { asker, version, index, steps } = trial;
    const isOwn = asker === member.options.self;
    // The leader's copy must include the commands that it had proposed before it began to hold commands back.
    const isDraining = isOwn && (member.needsDrain || apply.applied < (member.core?.status().last ?? 0));
    // A copy that has begun holds all entries back, so it must not wait for one, such as the leader's record of the time.
    if (!apply.isCopied && (isDraining || apply.applied < index)) return;
    // A node has room for the copies of one trial, and each must know what the earlier ones have reserved.
    if (member.share?.pool.upgrading.acquire(member) === false) return;
    if (isOwn && attempt !== undefined && attempt.heldAtMs === undefined) this.hold(attempt);
    const startMs = member.now();
    const step = steps.next();
    this.slow.stepped(version, member.now() - startMs);
    apply.isCopied = step.value === 'copying';
    member.request();
    if (step.done !== true) return;
    this.setTrial(undefined);
    const problem = step.value.problem?.slice(0, maxProblemLength);
    if (problem !== undefined) this.fail(member.options.self, version, problem);
    else if (!isOwn) this.failed = undefined;
    if (!isOwn) this.send(asker, { kind: 'upgrade-trial', version, index, problem: problem ?? '' }, step.value);
    else if (attempt?.outcome === 'open') this.ran(attempt, step.value);
  }

  /** Has the peers try again if commands have changed the state since their trials. */
  private hold(attempt: Attempt): void {
    const { member, apply } = this.parts;
    attempt.heldAtMs = member.now();
    attempt.dueMs = Number.POSITIVE_INFINITY;
    if (apply.changedAt <= attempt.index) return;
    attempt.index = apply.applied;
    for (const peer of attempt.results.peers) attempt.awaited.add(peer);
    this.ask(attempt);
  }

  private ran(attempt: Attempt, { hashes }: TrialResult): void {
    const { member } = this.parts;
    const now = member.now();
    const tookMs = now - (attempt.heldAtMs ?? now);
    attempt.results.addOwn(hashes, tookMs);
    if (hashes === undefined) attempt.outcome = 'passed';
    // Commands wait, so a peer that lags by more than a run is left out. A second run begins later than the first, so that it reads another time.
    const waitMs =
      attempt.awaited.size > 0 ? Math.max(tookMs, (member.protocols.core.electionTimeoutMs ?? 1000) / 2) : clockTickMs;
    attempt.dueMs = now + (attempt.results.ownRuns === 1 ? waitMs : 0);
  }

  private advance(attempt: Attempt, now: number): void {
    const { member } = this.parts;
    const { results, awaited, version } = attempt;
    if (attempt.heldAtMs === undefined && awaited.size > 0) {
      if (now < attempt.dueMs) return;
      attempt.dueMs = now + askAgainMs;
      return this.ask(attempt);
    }
    if (results.ownRuns > 0 && awaited.size === 0) attempt.dueMs = Math.min(attempt.dueMs, now + clockTickMs);
    if (results.ownRuns > 0 && now < attempt.dueMs) return;
    awaited.clear();
    const { config } = member.roster;
    const problem = results.problem((id) => memberName(config, id));
    if (problem === undefined && results.needsOwnRun) return this.prepare(member.options.self, version, attempt.index);
    // Repeated trials of an upgrade that reads a clock would agree in the end, by chance.
    if (problem !== undefined) return this.fail(member.options.self, version, problem, true);
    attempt.outcome = 'passed';
  }

  private ask({ awaited, version, index }: Attempt): void {
    for (const peer of awaited) this.send(peer, { kind: 'upgrade-trial', version, index });
  }

  private begin(version: number, now: number): Attempt {
    const { member, apply, features, links } = this.parts;
    // A new cluster holds its first commands back until it has a version, so it must not wait for a slow peer. A restored one has data
    // to lose, and its members may be in the middle of the deploy that repairs `upgrade`.
    const isNew = apply.isBeforeFirstCommand && this.application.shape.isBlank;
    const peers = isNew && this.failed === undefined ? [] : links.peers();
    const awaited = new Set(
      peers.filter((peer) => features.has(peer, 'upgradeTrials') && member.roster.info(peer) !== undefined),
    );
    return {
      version,
      role: member.role,
      index: apply.applied,
      begunMs: now,
      awaited,
      dueMs: now,
      outcome: 'open',
      results: new TrialResults(),
    };
  }

  private prepare(asker: MemberId, version: number, index: Index): void {
    const isOwn = asker === this.parts.member.options.self;
    const problem = isOwn ? undefined : this.slow.problem(version);
    // The members' results are compared, so one watched run speaks for all.
    const isWatched = isOwn && this.attempt?.results.ownRuns === 0;
    const steps: Trial['steps'] =
      problem === undefined
        ? this.application.tryUpgrade(version, isWatched)
        : { next: () => ({ done: true, value: { problem } }) };
    this.setTrial({ asker, version, index, steps });
  }

  private setTrial(trial: Trial | undefined): void {
    this.trial = trial;
    this.parts.member.share?.pool.upgrading.release(this.parts.member);
    if (this.parts.apply.isCopied) this.parts.member.request();
    this.parts.apply.isCopied = false;
  }

  private send(peer: MemberId, message: TrialMessage, { hashes }: TrialResult = {}): void {
    const link = this.parts.links.linkOf(peer);
    if (link !== undefined) this.parts.links.sendRuntime(link, 'control', message, encodeHashes(hashes));
  }

  /** A failure that `isFinal` is not tried again after a command. */
  private fail(on: MemberId, version: number, problem: string, isFinal = problem.startsWith(tooSlow)): void {
    const { member } = this.parts;
    const { attempt, failed } = this;
    if (attempt !== undefined) {
      const pauseMs = pause.factor * (member.now() - attempt.begunMs);
      attempt.dueMs = isFinal ? Number.POSITIVE_INFINITY : member.now() + Math.min(Math.max(pauseMs, pause.minMs), pause.maxMs);
      attempt.outcome = 'failed';
    }
    this.failed = { version, member: memberName(member.roster.config, on), problem };
    if (failed?.problem === problem) return;
    member.log(
      'error',
      `E_STATE_MACHINE: version ${version} of ${this.application.name} is not activated, because its trial on a copy of the state of ${this.failed.member} has failed: ${problem} ` +
        `The cluster keeps serving with version ${member.versionInForce}. Deploy a repaired upgrade or the previous code${isFinal ? '' : ', or repair the state with a mutation or command'}.`,
    );
  }
}
