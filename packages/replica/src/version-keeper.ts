import { failure } from '@quorate/interface';
import type { MemberId } from '@quorate/interface';
import type { AdmissionDesk } from './admission.ts';
import { envelopeKinds } from './envelope.ts';
import type { Links } from './links.ts';
import { olderProgram } from './machine-problems.ts';
import { MemberStop } from './member-stop.ts';
import type { Member } from './member.ts';
import { memberName } from './member-name.ts';
import type { Proposals } from './proposals.ts';
import type { ReplicaStatus } from './replica-status.ts';
import type { ReplySink } from './waiters.ts';

/** The parts of the member that versions depend on. */
export interface VersionParts<M> {
  readonly member: Member<M>;
  readonly desk: AdmissionDesk<M>;
  readonly links: Links<M>;
  readonly proposals: Proposals<M>;
}

/**
 * Brings the newest version of the state machine that all members know into force: the leader proposes it once it is linked to each of
 * them. Programs that cannot read such an entry do not name their state machine in the hello, so that none is written while one of them is
 * a member.
 */
export class VersionKeeper<M> implements ReplySink {
  private readonly parts: VersionParts<M>;
  private underWay = false;
  private readonly told = new Map<MemberId, number>();

  constructor(parts: VersionParts<M>) {
    this.parts = parts;
  }

  /** Called when the link to a member is up. */
  met(peer: MemberId): void {
    const { member, desk } = this.parts;
    const { name, version } = member.options.stateMachine;
    const theirs = desk.machineOf(peer);
    const who = memberName(desk.config, peer);
    if (theirs !== undefined && theirs.versionInForce > version) {
      const what = `version ${theirs.versionInForce} of the state machine ${name} is in force at ${who}`;
      throw new MemberStop(failure('E_VERSION', `${what}${olderProgram(member.options.stateMachine)}`, 70));
    }
    // A member that does not name its version matters only where there is more than one version.
    const known = theirs?.version ?? (version > 1 ? 0 : version);
    if (known === version || this.told.get(peer) === known) return;
    this.told.set(peer, known);
    const has = known === 0 ? 'does not say which version' : `has version ${known}`;
    member.log(
      'info',
      `${who} ${has} of the state machine ${name}, this member ${version}: in force is what all members have agreed on`,
    );
  }

  /** Called once per turn. */
  proceed(): void {
    const { member, proposals } = this.parts;
    const { version } = member.options.stateMachine;
    if (version <= member.versionInForce || this.underWay || !member.leading || member.role?.settled !== true) return;
    const common = this.commonVersion();
    if (common <= member.versionInForce) return;
    this.underWay = true;
    proposals.submit({
      kind: envelopeKinds.useVersion,
      command: new Uint8Array(0),
      place: undefined,
      number: common,
      deadlineMs: member.now() + member.options.limits.requestTimeoutMs,
      receiver: this,
      token: 0,
    });
  }

  /** The next turn checks again, regardless of the result of the proposal. */
  answer(): void {
    this.underWay = false;
  }

  status(): Pick<ReplicaStatus, 'behind'> {
    const { member, desk, links } = this.parts;
    const { version } = member.options.stateMachine;
    if (version <= member.versionInForce) return {};
    const older: string[] = [];
    const unlinked: string[] = [];
    for (const { id } of desk.config.members) {
      if (id === member.options.self) continue;
      // Then nobody holds the version back: this member has yet to apply the entry.
      if ((desk.machineOf(id)?.versionInForce ?? 0) >= version) return {};
      if (links.linkOf(id) === undefined) unlinked.push(memberName(desk.config, id));
      else if ((desk.machineOf(id)?.version ?? 0) < version) older.push(memberName(desk.config, id));
    }
    return { behind: { older, unlinked } };
  }

  /** The newest version that all members know; 0 while one of them is not linked, or runs an older program. */
  private commonVersion(): number {
    const { member, desk, links } = this.parts;
    let common = member.options.stateMachine.version;
    for (const { id } of [...desk.config.members, ...(desk.config.next?.members ?? [])]) {
      if (id === member.options.self) continue;
      const version = links.linkOf(id) === undefined ? 0 : (desk.machineOf(id)?.version ?? 0);
      common = Math.min(common, version);
    }
    return common;
  }
}
