import { failure } from '@quorate/interface';
import type { Failure, MemberId } from '@quorate/interface';
import { splitCode } from '@quorate/runtime/internal';
import type { Advice } from '@quorate/runtime/internal';
import type { Uses } from '../components.ts';
import type { PeerAdmission } from './admission.ts';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { LinkListener } from './member-link.ts';
import type { LinkRefusal } from './refusal-fields.ts';

/** The reason with which a member closes its links after learning that its disk was wiped. */
export const wipedReason = 'E_MEMBER_WIPED: the data directory of this member was replaced; it cannot join';

function wipedFailure<M>({ advice, options }: ReplicaContext<M>): Failure {
  if (options.storage.isVolatile === true) return restartedEmpty(advice, options.repairs?.replacesWiped === true);
  const fact =
    'this is not the data directory that the other members know. It was emptied or replaced, so the votes and entries that this ' +
    'member acknowledged are gone, and the others refuse it.';
  const again = 'If you restored this directory from the same backup a second time, restore the other members again too.';
  return failure('E_MEMBER_WIPED', { fact, advice: `${advice.ownPreviousDirectory} ${advice.noData} ${again}` }, 65);
}

function restartedEmpty(advice: Advice, hasAsked: boolean): Failure {
  const fact = 'this member keeps its data in memory, so it has restarted empty, and the others refuse it.';
  const toRejoin = hasAsked
    ? `Start it again while a majority of them runs, and give those that keep their data ${advice.repairWiped}.`
    : 'To rejoin by itself, it needs a state in memory, self-repair left on, and a second transport: give "transport" as a name or a function, or pass a function as "joinTransport".';
  const byHand = `Or replace it: ${advice.replaceMember}, then ${advice.startEmpty}.`;
  return failure(
    'E_MEMBER_WIPED',
    { fact, advice: `${toRejoin} ${byHand} If a majority has lost its data, ${advice.restartAll}.` },
    65,
  );
}

/**
 * Handles the handshake refusals that tell this member that it cannot take part in the cluster: its disk was wiped, it was
 * removed, or its program is too old.
 */
export class Exclusion<M> {
  private readonly parts: {
    readonly member: ReplicaContext<M>;
    readonly admission: Uses<PeerAdmission<M>, 'isExcluded' | 'config' | 'exclude'>;
    listener(): Pick<LinkListener, 'removed'>;
  };
  private readonly endLinks: () => void;
  private hasLoggedWiped = false;

  constructor(parts: Exclusion<M>['parts'], endLinks: () => void) {
    this.parts = parts;
    this.endLinks = endLinks;
  }

  namesOwnDisk({ code, fields }: LinkRefusal): boolean {
    const { identity } = this.parts.member;
    return code === 'E_MEMBER_WIPED' && identity !== undefined && fields.diskId === identity.diskId;
  }

  /** Returns the text of a refusal for the errors of calls, which is this member's own if the peer's advice does not fit it. */
  causeOf(refusal: LinkRefusal): string {
    const { member } = this.parts;
    const isVolatile = this.namesOwnDisk(refusal) && member.options.storage.isVolatile === true;
    return isVolatile ? `E_MEMBER_WIPED: ${wipedFailure(member).text}` : refusal.text;
  }

  /** Logs a warning from the transport, and excludes or stops this member if the warning is such a refusal. */
  onWarning(peer: MemberId | undefined, refusal: LinkRefusal): void {
    const { admission, member } = this.parts;
    const { code, text, fields } = refusal;
    const isOtherHistory = code === 'E_OTHER_HISTORY';
    const namesOwnHistory = isOtherHistory && member.history !== undefined && fields.history === member.history;
    const wiped = this.namesOwnDisk(refusal) || (this.hasFoundedAlone && namesOwnHistory);
    // A member in memory has no earlier directory, which the peer advises. One that asks for repairs ends with its own text at once.
    const isVolatile = wiped && member.options.storage.isVolatile === true;
    if (wiped && !this.hasLoggedWiped && !(isVolatile && this.replacesWiped)) {
      this.hasLoggedWiped = true;
      member.log('error', `E_MEMBER_WIPED: ${wipedFailure(member).text}`);
    }
    if (!isVolatile) member.log(wiped || isOtherHistory ? 'error' : 'warn', text, peer);
    if (code === 'E_CLUSTER_ID' && fields.clusterId === member.options.clusterId)
      member.post(() => this.stopFounding(fields.owner ?? ''));
    const namesSelf = fields.member === member.options.self;
    const isRemoved = code === 'E_REMOVED' && namesSelf && (fields.configId ?? 0) > admission.config.id;
    // An empty directory takes the id of the first start, which an earlier repair has removed.
    const isEmptied = isRemoved && this.replacesWiped && admission.config.id === 0 && member.identity?.peerDisks.size === 0;
    if (isRemoved && !isEmptied) member.post(() => this.parts.listener().removed());
    if (wiped || isEmptied) member.post(() => this.withdraw());
    if (code === 'E_VERSION' && namesSelf)
      member.post(() => {
        throw new MemberStop(failure('E_VERSION', splitCode(text).text, 70));
      });
  }

  /** Keeps a new member from founding a second cluster with the other new ones, beside a listed member that has data. */
  private stopFounding(owner: string): void {
    const { member } = this.parts;
    if (member.hasCommitted || member.history !== undefined) return;
    const text = `this member would found a new cluster, but the listed member ${owner} has the data of a cluster with other members or another token. ${member.advice.joinInstead}. If that data is not needed, start ${owner} with an empty directory. ${member.advice.sameCluster}.`;
    throw new MemberStop(failure('E_CLUSTER_STATE', text, 78));
  }

  private get hasFoundedAlone(): boolean {
    const { options, identity } = this.parts.member;
    return options.genesis.members.length === 1 && identity?.peerDisks.size === 0;
  }

  private get replacesWiped(): boolean {
    return this.parts.member.options.repairs?.replacesWiped === true;
  }

  /**
   * Withdraws this member from the cluster because its disk was wiped. Otherwise it could form a majority with members that never
   * knew its old disk or were wiped too, and that majority would have forgotten earlier votes and entries. A member with
   * committed entries is past that danger and keeps running, so that a single peer cannot stop it.
   */
  private withdraw(): void {
    const { admission, member } = this.parts;
    // A single-member genesis commits without any peer. So with an empty directory this member has just created a second cluster,
    // and must stop.
    if (this.hasFoundedAlone) throw new MemberStop(wipedFailure(member));
    if (admission.isExcluded || member.hasCommitted) return;
    if (this.replacesWiped) throw new MemberStop(wipedFailure(member));
    admission.exclude();
    this.endLinks();
  }
}
