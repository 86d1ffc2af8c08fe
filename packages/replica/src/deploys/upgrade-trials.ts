import type { Index, MemberId, RoleChange, RuntimeMessage } from '@quorate/interface';
import type { Apply } from '../apply/apply.ts';
import type { Uses } from '../components.ts';
import type { PeerFeatures } from '../features/features.ts';
import type { Member } from '../member.ts';
import { memberName } from '../membership/member-name.ts';
import type { PeerLinks } from '../peers/links.ts';
import type { ReplicaStatus } from '../replica-status.ts';
import type { Application } from './application.ts';

export interface TrialParts<M> {
  readonly member: Member<M>;
  readonly apply: Uses<Apply<M>, 'applied' | 'changedAt' | 'isBeforeFirstCommand'>;
  readonly features: PeerFeatures;
  readonly links: PeerLinks;
}

type TrialMessage = Extract<RuntimeMessage, { kind: 'upgrade-trial' }>;

/** A leader's attempt to get a version approved. */
interface Attempt {
  readonly version: number;
  readonly role: RoleChange | undefined;
  readonly index: Index;
  readonly begunMs: number;
  /** The peers that have yet to answer. The leader's own trial begins when there are none. */
  readonly awaited: Set<MemberId>;
  /** When to ask the peers again, or after a failure, when to begin anew. */
  dueMs: number;
  outcome: 'open' | 'passed' | 'failed';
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
const maxProblemLength = 1000;

/**
 * Tries `upgrade` on a copy of the state before its version is activated. Every member tries its own code, because a repaired `upgrade` is
 * rolled out under the same version. The leader comes last and holds commands back, so its copy is the very state that will be upgraded.
 */
export class UpgradeTrials<M> {
  private readonly parts: TrialParts<M>;
  private readonly application: Application;
  private attempt: Attempt | undefined;
  private trial: Trial | undefined;
  private failed: ReplicaStatus['failedUpgrade'];

  constructor(parts: TrialParts<M>, application: Application) {
    this.parts = parts;
    this.application = application;
  }

  get controlDeadlineMs(): number {
    const { attempt } = this;
    if (attempt === undefined) return Number.POSITIVE_INFINITY;
    const hasWork = attempt.outcome === 'failed' ? this.parts.apply.changedAt > attempt.index : attempt.awaited.size > 0;
    return hasWork ? attempt.dueMs : Number.POSITIVE_INFINITY;
  }

  get isWaiting(): boolean {
    return this.trial !== undefined;
  }

  get holdsCommands(): boolean {
    return this.attempt?.awaited.size === 0 && !this.hasFailed;
  }

  get hasFailed(): boolean {
    return this.attempt?.outcome === 'failed';
  }

  status(): Pick<ReplicaStatus, 'failedUpgrade'> {
    const { failed } = this;
    return failed !== undefined && failed.version > this.parts.member.versionInForce ? { failedUpgrade: failed } : {};
  }

  /** Drops the attempt, because no version is due, or because a peer may run other code now. */
  cancel(): void {
    this.attempt = undefined;
    if (this.trial?.asker === this.parts.member.options.self) this.trial = undefined;
  }

  /** Returns true if the leader may propose the version, which it must then do at once. Called in each turn while a version is due. */
  approves(version: number, now: number): boolean {
    const { member } = this.parts;
    const isDue = now >= this.controlDeadlineMs;
    if (this.attempt?.version !== version || this.attempt.role !== member.role || (this.hasFailed && isDue)) this.cancel();
    const attempt = (this.attempt ??= this.begin(version, now));
    if (now >= this.controlDeadlineMs) {
      attempt.dueMs = now + askAgainMs;
      for (const peer of attempt.awaited) this.send(peer, { kind: 'upgrade-trial', version, index: attempt.index });
    }
    if (attempt.outcome === 'open' && this.holdsCommands && this.trial?.asker !== member.options.self)
      this.prepare(member.options.self, version, attempt.index);
    if (attempt.outcome !== 'passed') return false;
    this.cancel();
    return true;
  }

  receive(from: MemberId, { version, index, problem }: TrialMessage): void {
    const { attempt, trial } = this;
    if (problem === undefined) {
      if (trial?.asker !== from || trial.index !== index || trial.version !== version) this.prepare(from, version, index);
    } else if (attempt?.version === version && attempt.index === index && attempt.awaited.delete(from) && problem !== '')
      this.fail(from, version, problem);
  }

  /** Runs a step of this member's trial. Called once per turn, after entries were applied. */
  work(): void {
    const { member, apply } = this.parts;
    const { trial, attempt } = this;
    if (trial === undefined) return;
    const { asker, version, index, steps } = trial;
    // The leader's copy must include the commands that it had proposed before it began to hold commands back.
    const isDraining = asker === member.options.self && (member.needsDrain || apply.applied < (member.core?.status().last ?? 0));
    if (isDraining || apply.applied < index) return;
    const { done, value } = steps.next();
    if (done !== true) return member.request();
    this.trial = undefined;
    const problem = value?.slice(0, maxProblemLength);
    if (problem === undefined) this.failed = undefined;
    else this.fail(member.options.self, version, problem);
    if (asker !== member.options.self) this.send(asker, { kind: 'upgrade-trial', version, index, problem: problem ?? '' });
    else if (attempt?.outcome === 'open') attempt.outcome = 'passed';
    member.request();
  }

  private begin(version: number, now: number): Attempt {
    const { member, apply, features, links } = this.parts;
    // A new cluster holds its first commands back until it has a version, so it must not wait for a slow peer.
    const peers = apply.isBeforeFirstCommand && this.failed === undefined ? [] : links.peers();
    const awaited = new Set(
      peers.filter((peer) => features.has(peer, 'upgradeTrials') && member.roster.info(peer) !== undefined),
    );
    return { version, role: member.role, index: apply.applied, begunMs: now, awaited, dueMs: now, outcome: 'open' };
  }

  private prepare(asker: MemberId, version: number, index: Index): void {
    this.trial = { asker, version, index, steps: this.application.tryUpgrade(version) };
  }

  private send(peer: MemberId, message: TrialMessage): void {
    const link = this.parts.links.linkOf(peer);
    if (link !== undefined) this.parts.links.sendRuntime(link, 'control', message, []);
  }

  private fail(on: MemberId, version: number, problem: string): void {
    const { member } = this.parts;
    const { attempt, failed } = this;
    if (attempt !== undefined) {
      const pauseMs = pause.factor * (member.now() - attempt.begunMs);
      attempt.dueMs = member.now() + Math.min(Math.max(pauseMs, pause.minMs), pause.maxMs);
      attempt.outcome = 'failed';
    }
    this.failed = { version, member: memberName(member.roster.config, on), problem };
    if (failed?.problem === problem) return;
    member.log(
      'error',
      `E_STATE_MACHINE: version ${version} of ${this.application.name} is not activated, because its trial on a copy of the state of ${this.failed.member} has failed: ${problem} ` +
        `The cluster keeps serving with version ${member.versionInForce}. Deploy a repaired upgrade or the previous code, or repair the state with a command.`,
    );
  }
}
