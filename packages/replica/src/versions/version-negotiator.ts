import { failure } from '@quorate/interface';
import type { MemberId, RoleChange } from '@quorate/interface';
import type { Uses } from '../components.ts';
import { applicationOf } from '../deploys/application.ts';
import type { NewFields } from '../deploys/new-fields.ts';
import type { UpgradeTrials } from '../deploys/upgrade-trials.ts';
import type { PeerAdmission } from '../peers/admission.ts';
import type { Apply } from '../apply/apply.ts';
import { versionAtCreation } from './disk-version.ts';
import type { PeerLinks } from '../peers/links.ts';
import { upgradeAdvice } from '../apply/machine-problems.ts';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { memberName } from '../membership/member-name.ts';
import type { Staging } from '../intake/staging.ts';
import type { ReplicaStatus } from '../replica-status.ts';
import { envelopeKinds } from '../apply/envelope.ts';

/** The components of the member that `VersionNegotiator` uses. */
export interface VersionParts<M> {
  readonly member: ReplicaContext<M>;
  readonly admission: Uses<PeerAdmission<M>, 'config' | 'machineOf' | 'hasMet'>;
  readonly links: PeerLinks;
  readonly apply: Uses<Apply<M>, 'isBeforeFirstCommand'>;
  readonly staging: Uses<Staging<M>, 'proposeOwn'>;
  readonly trials: Uses<UpgradeTrials<M>, 'approves' | 'cancel' | 'holdsCommands' | 'hasFailed' | 'status'> | undefined;
  readonly newFields: Uses<NewFields<M>, 'holdsVersion'> | undefined;
}

/**
 * Activates the highest state machine version that all members support. The leader proposes it once it is connected to every
 * member. Releases that cannot read such an entry name no state machine in their hello, so nothing is activated while one of them
 * is a member.
 *
 * A new cluster does not wait for members that it has never met. Before its first command, it activates the lowest version with
 * which the known members' data directories were created. Those members include a quorum, because they have elected the leader.
 */
export class VersionNegotiator<M> {
  /** The time at which to retry a proposal that the core has rejected or that is undecided, or Infinity if there is none. */
  controlDeadlineMs: number = Number.POSITIVE_INFINITY;
  private readonly parts: VersionParts<M>;
  /** The proposal in flight. It is applied unless the core rejects it or the role changes. */
  private proposed: { readonly version: number; readonly role: RoleChange | undefined } | undefined;
  /** Until when this follower expects the leader to activate the version of a new cluster. */
  private expected: { readonly role: RoleChange | undefined; readonly untilMs: number } | undefined;
  private readonly loggedVersions = new Map<MemberId, number>();

  constructor(parts: VersionParts<M>) {
    this.parts = parts;
  }

  get isWaiting(): boolean {
    return this.parts.member.versionInForce < this.parts.member.options.stateMachine.version;
  }

  /**
   * Called when the link to a peer comes up. It logs differing versions, and stops this member if it does not support the peer's
   * active version.
   */
  linkUp(peer: MemberId): void {
    const { member, admission } = this.parts;
    const { name, version } = member.options.stateMachine;
    const theirs = admission.machineOf(peer);
    const who = memberName(admission.config, peer);
    if (theirs !== undefined && theirs.versionInForce > version) {
      const what = `version ${theirs.versionInForce} of the state machine ${name} is active on ${who}`;
      throw new MemberStop(failure('E_VERSION', `${what}${upgradeAdvice(member.options.stateMachine)}`, 70));
    }
    // A peer that names no version is worth a log line only if this state machine has more than one version.
    const known = theirs?.version ?? (version > 1 ? 0 : version);
    if (known === version || this.loggedVersions.get(peer) === known) return;
    this.loggedVersions.set(peer, known);
    const has = known === 0 ? 'does not report its version' : `has version ${known}`;
    member.log(
      'info',
      `${who} ${has} of the state machine ${name}, and this member has version ${version}: a version becomes active only when all members support it`,
    );
  }

  /** Proposes a version if one is due. Called once per turn, before commands are proposed. */
  proceed(now: number): void {
    const { member, staging, trials } = this.parts;
    if (now >= this.controlDeadlineMs) {
      this.controlDeadlineMs = Number.POSITIVE_INFINITY;
      this.proposed = undefined;
    }
    const version = this.dueVersion();
    if (version === 'undecided') this.controlDeadlineMs = Math.min(this.controlDeadlineMs, now + member.options.limits.retryMs);
    if (typeof version !== 'number' || member.role?.settled !== true || this.parts.newFields?.holdsVersion === true)
      return trials?.cancel();
    if (this.proposed?.role === member.role && this.proposed.version > member.versionInForce) return;
    if (trials?.approves(version, now) === false) return;
    this.proposed = { version, role: member.role };
    staging.proposeOwn(
      envelopeKinds.useVersion,
      version,
      () => (this.controlDeadlineMs = member.now() + member.options.limits.retryMs),
    );
  }

  /** True while the leader must hold back commands: for the trial of an upgrade, or until a new cluster has its initial version. */
  holdsCommands(): boolean {
    const { member, apply, trials } = this.parts;
    if (trials?.holdsCommands === true) return true;
    return apply.isBeforeFirstCommand && member.leading && trials?.hasFailed !== true && this.dueVersion() !== undefined;
  }

  /** True while a new cluster with a plain state is about to get its initial version, so that no query sees an older shape. */
  holdsReads(now: number): boolean {
    const { member, apply, trials } = this.parts;
    if (!apply.isBeforeFirstCommand || trials === undefined || !this.isWaiting) return false;
    if (member.leading) return this.holdsCommands();
    // A follower does not learn if the leader's trial fails, or if the leader knows of an older member.
    if (this.expected === undefined || this.expected.role !== member.role)
      this.expected = { role: member.role, untilMs: now + (member.protocols.core.electionTimeoutMs ?? 1000) };
    return now < this.expected.untilMs && this.initialVersion() > member.versionInForce;
  }

  /**
   * Returns the version that this member should activate. Returns undefined if there is none, or this member is not the leader.
   */
  private dueVersion(): number | 'undecided' | undefined {
    const { member, links } = this.parts;
    if (member.options.stateMachine.version <= member.versionInForce || !member.leading) return undefined;
    const shape = applicationOf(member.options.stateMachine)?.shape;
    // The new fields of `initial` are stored at its own version, because a later step of `upgrade` may need or remove them.
    const stop = shape?.isBlank === false && member.versionInForce < shape.initialVersion ? shape.initialVersion : Infinity;
    const version = Math.min(stop, Math.max(this.commonVersion(), this.initialVersion()));
    if (version <= member.versionInForce) return undefined;
    const { versionLimit } = member.options;
    const limit = versionLimit === undefined ? version : versionLimit((peer) => links.linkOf(peer) !== undefined);
    if (limit === undefined) return 'undecided';
    return limit > member.versionInForce ? Math.min(version, limit) : undefined;
  }

  status(): Pick<ReplicaStatus, 'behind'> {
    const { member, admission, links } = this.parts;
    const { version } = member.options.stateMachine;
    if (version <= member.versionInForce || this.initialVersion() >= version) return {};
    const older: string[] = [];
    const unlinked: string[] = [];
    for (const { id } of admission.config.members) {
      if (id === member.options.self) continue;
      // The version is already active on that peer, so nobody is blocking it. This member has just not applied the entry yet.
      if ((admission.machineOf(id)?.versionInForce ?? 0) >= version) return {};
      if (links.linkOf(id) === undefined) unlinked.push(memberName(admission.config, id));
      else if ((admission.machineOf(id)?.version ?? 0) < version) older.push(memberName(admission.config, id));
    }
    const upgrading = admission.config.members.some(
      ({ id }) => admission.hasMet(id) && (admission.machineOf(id)?.version ?? 0) < version,
    );
    return { behind: { older, unlinked, ...(upgrading && { upgrading }) } };
  }

  /** Says what the activation of this member's version waits for. */
  waitText(): string {
    const { failedUpgrade } = this.parts.trials?.status() ?? {};
    if (failedUpgrade !== undefined)
      return `its upgrade has failed on ${failedUpgrade.member}, as status().failedUpgrade explains`;
    const { older = [], unlinked = [] } = this.status().behind ?? {};
    const awaited = [...older.map((name) => `${name} to get the new code`), ...unlinked.map((name) => `${name} to connect`)];
    return awaited.length > 0 ? `the new version waits for ${awaited.join(', and for ')}` : 'the members are trying its upgrade';
  }

  /**
   * Returns the version that a new cluster may activate without the members that it has never met, or 0 once it has applied a
   * command.
   */
  private initialVersion(): number {
    const { member, admission, links, apply } = this.parts;
    const { identity, options } = member;
    if (!apply.isBeforeFirstCommand || identity === undefined) return 0;
    let lowest = Math.min(options.stateMachine.version, versionAtCreation(identity.diskId));
    for (const { id, diskId: listed } of [...admission.config.members, ...(admission.config.next?.members ?? [])]) {
      const diskId = identity.peerDisks.get(id) ?? listed;
      if (diskId !== '') lowest = Math.min(lowest, versionAtCreation(diskId));
      // The peer may have been downgraded since its data directory was created.
      if (links.linkOf(id) !== undefined) lowest = Math.min(lowest, admission.machineOf(id)?.version ?? 0);
    }
    return lowest;
  }

  /** Returns the highest version that all members support, or 0 while any of them is disconnected or reports no version. */
  private commonVersion(): number {
    const { member, admission, links } = this.parts;
    let common = member.options.stateMachine.version;
    for (const { id } of [...admission.config.members, ...(admission.config.next?.members ?? [])]) {
      if (id === member.options.self) continue;
      const version = links.linkOf(id) === undefined ? 0 : (admission.machineOf(id)?.version ?? 0);
      common = Math.min(common, version);
    }
    return common;
  }
}
