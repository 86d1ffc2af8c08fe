import type { Config, MemberId, RoleChange } from '@quorate/interface';
import { hasQuorum } from '@quorate/runtime/internal';
import { memberName } from './member-name.ts';
import type { MembershipParts } from './membership-parts.ts';
import { PendingChanges } from './pending-changes.ts';
import type { Refusal } from './plan-change.ts';
import { ProgressPoll } from './progress-poll.ts';
import { conflictIn, targetRoleOf, isChanging, nextStep, roleOf, withAddress } from './steps.ts';

/**
 * The leader's side of membership changes. It validates each step, proposes it to the core, and completes any unfinished change
 * that it finds in the log.
 */
export class ChangeLeader<M> {
  readonly poll: ProgressPoll<M>;
  readonly pending: PendingChanges<M>;
  private readonly parts: MembershipParts<M>;
  /** The id of the configuration that the core's latest proposal replaces, and this member's role at that time. */
  private proposed: { readonly after: number; readonly role: RoleChange | undefined } | undefined;

  constructor(parts: MembershipParts<M>) {
    this.parts = parts;
    this.poll = new ProgressPoll(parts);
    this.pending = new PendingChanges(parts, this.poll.timeoutMs);
  }

  get isSettledLeader(): boolean {
    const { member } = this.parts;
    return member.leading && member.role?.settled === true && member.state === 'running' && !this.parts.isSealing();
  }

  noteProposed({ id }: Config): void {
    this.proposed = { after: id - 1, role: this.parts.member.role };
  }

  /**
   * Proposes a step to the core, or returns the reason for refusing it. The step carries the id of the configuration that it
   * replaces.
   */
  propose(step: Config): Refusal | undefined {
    const { member, roster } = this.parts;
    const { config } = roster;
    if (!this.isSettledLeader) return { code: 'E_NOT_LEADER', text: 'the leader has changed. Try again.' };
    this.poll.ask(member.now());
    const isInFlight = this.proposed?.after === config.id && this.proposed.role === member.role;
    if (isInFlight || step.id !== config.id || config.id === 0 || config.next !== undefined)
      return { code: 'E_CHANGE_IN_PROGRESS', text: 'a change is not committed yet. Try again.' };
    const refusal = this.quorumRefusal(step);
    if (refusal === undefined) member.step({ type: 'reconfigure', change: this.withDisks(step), expectedId: step.id });
    return refusal;
  }

  /**
   * Proposes the next step of an unfinished change, or records a member's new name or address. Returns false if there is nothing
   * to do.
   */
  proceed(now: number): boolean {
    const { config, moves } = this.parts.roster;
    if (!isChanging(config) && moves.size === 0) return false;
    this.poll.ask(now);
    const confirmations = [...moves].filter(([id]) => roleOf(config, id) !== 'gone' && this.poll.isAlive(id));
    // Try recording all new addresses in one step first, because members may have swapped addresses.
    const together =
      confirmations.length > 1 ? [confirmations.reduce((all, [id, address]) => withAddress(all, id, address), config)] : [];
    const confirmed = [...together, ...confirmations.map(([id, address]) => withAddress(config, id, address))].find(
      (one) => conflictIn(one) === undefined,
    );
    const step = nextStep(confirmed ?? config, this.poll.hasCaughtUp, this.pending.mayPass) ?? confirmed;
    // The step is derived from the configuration or the roster, so the next call tries a refused one again.
    const refusal = step && this.propose(step);
    this.pending.refusal = refusal?.code === 'E_CHANGE_IN_PROGRESS' ? undefined : refusal?.text;
    this.pending.log();
    return true;
  }

  /**
   * Fills in the disk ids that this leader knows. A joining member has met nobody, and without them it would count the vote of a
   * member whose disk was wiped.
   */
  private withDisks(step: Config): Config {
    const { identity } = this.parts.member;
    const known = (id: MemberId): string => (id === identity?.member ? identity.diskId : identity?.peerDisks.get(id)) ?? '';
    return { ...step, members: step.members.map((info) => (info.diskId === '' ? { ...info, diskId: known(info.id) } : info)) };
  }

  private quorumRefusal(step: Config): Refusal | undefined {
    const { member, roster } = this.parts;
    const { config } = roster;
    const { isAlive, hasCaughtUp } = this.poll;
    const { votersProblem } = member.protocols.core;
    const problem =
      votersProblem?.(step.voters.length) ??
      votersProblem?.(step.members.filter(({ id }) => targetRoleOf(step, id) === 'voter').length);
    if (problem !== undefined) return { code: 'E_USAGE', text: `${problem}.` };
    const late = step.voters.find((id) => !config.voters.includes(id) && !hasCaughtUp(id));
    if (late !== undefined)
      return { code: 'E_NOT_CAUGHT_UP', text: `${memberName(config, late)} has not caught up. Start it, and try again.` };
    // A voter whose engine hangs still votes. It must not hold up a step that risks no quorum, such as the first one of a repair.
    const keepsVoters = step.voters.length === config.voters.length && step.voters.every((id) => config.voters.includes(id));
    for (const [voters, isThere] of [
      [config.voters, isAlive],
      [step.voters, keepsVoters ? isAlive : hasCaughtUp],
    ] as const) {
      const absent = voters.filter((id) => !isThere(id)).map((id) => memberName(config, id));
      if (!hasQuorum(member.protocols.core, voters, isThere, member.options.self))
        return {
          code: 'E_NO_QUORUM',
          text: `${voters.length} voters have no quorum without ${absent.join(', ')}. Start or remove the absent members first.`,
        };
    }
    return undefined;
  }
}
