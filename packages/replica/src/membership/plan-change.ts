import type { Config, ConsensusErrorCode, MemberId } from '@quorate/interface';
import { memberName } from './member-name.ts';
import type { MemberRequest, NewMember } from './member-calls.ts';
import { predecessorOf } from './same-address.ts';
import { conflictIn, demotedVoters, targetRoleOf, isChanging, moved, roleOf, withAddress } from './steps.ts';
import type { Role } from './steps.ts';

/** The reason why a membership change is refused. */
export interface Refusal {
  readonly code: ConsensusErrorCode;
  readonly text: string;
}

/** The plan for getting from the current configuration to the requested one. */
export interface ChangePlan {
  /**
   * The first step, which carries the id of the configuration that it replaces. Any leader can derive the remaining steps from
   * it.
   */
  readonly first: Config;
  readonly goals: ReadonlyMap<MemberId, Role>;
}

/** The maximum size of a cluster. Members form a full mesh, and a configuration must fit into one message. */
export const maxMembers = 64;

/** Turns a request into a plan, or refuses it. `newId` returns an unused member id. */
export function planChange(config: Config, request: MemberRequest, newId: (member: NewMember) => MemberId): ChangePlan | Refusal {
  const refusal = requestRefusal(config, request);
  if (refusal !== undefined) return refusal;
  const goals = new Map<MemberId, Role>(request.do === 'reconfigure' ? config.members.map(({ id }) => [id, 'gone']) : []);
  let grown = request.do === 'update' ? withAddress(config, request.id, { peerUrls: request.peerUrls }) : config;
  for (const [who, goal] of targetsOf(config, request)) {
    const id = typeof who === 'number' ? who : newId(who);
    goals.set(id, goal);
    if (typeof who === 'number') continue;
    if (roleOf(grown, id) !== 'gone') return { code: 'E_MEMBER_EXISTS', text: `the id ${id.toString(16)} is taken. Try again.` };
    const info = { id, name: who.name ?? '', peerUrls: who.peerUrls, diskId: '' };
    grown = { ...grown, learners: [...grown.learners, id], members: [...grown.members, info] };
  }
  const old = request.do === 'remove' || request.do === 'promote' ? predecessorOf(config, request.id) : undefined;
  // Removing a pending voter cancels the replacement that it was part of, so the old voters stay.
  if (request.do === 'remove' && roleOf(config, request.id) === 'learner' && targetRoleOf(config, request.id) === 'voter')
    grown = moved(grown, new Map((old === undefined ? demotedVoters(config) : [old]).map((id) => [id, 'voter'])), []);
  if (request.do === 'promote' && old !== undefined) grown = moved(grown, new Map(), [old]);
  const waits = request.do === 'update' || grown.members.length > config.members.length;
  const first = moved(grown, goals, waits ? [] : [...goals.keys()]);
  return resultRefusal(first) ?? { first, goals };
}

function targetsOf(config: Config, request: MemberRequest): readonly (readonly [MemberId | NewMember, Role])[] {
  switch (request.do) {
    case 'list':
      return [];
    case 'add':
      return [[request, request.learner === true ? 'learner' : 'voter']];
    case 'update':
      return [[request.id, targetRoleOf(config, request.id)]];
    case 'reconfigure':
      return [
        ...request.voters.map((who) => [who, 'voter'] as const),
        ...(request.learners ?? []).map((who) => [who, 'learner'] as const),
      ];
    default:
      return [[request.id, request.do === 'remove' ? 'gone' : 'voter']];
  }
}

function requestRefusal(config: Config, request: MemberRequest): Refusal | undefined {
  if (request.do === 'reconfigure') {
    const { expectedConfigId } = request;
    const changing = new Set(config.members.flatMap(({ id, becomes }) => (becomes === undefined ? [] : memberName(config, id))));
    if (expectedConfigId === undefined && isChanging(config))
      return {
        code: 'E_CHANGE_IN_PROGRESS',
        text: `another membership change is in progress, for ${[...changing].join(', ')}. Wait for it, or replace it by passing expectedConfigId ${config.id}.`,
      };
    if (expectedConfigId !== undefined && expectedConfigId !== config.id)
      return {
        code: 'E_CONFIG_ID',
        text: `the current configuration is ${config.id}, not ${expectedConfigId}. List the members, and check whether the change is still needed.`,
      };
  }
  const ids = targetsOf(config, request).flatMap(([who]) => (typeof who === 'number' ? [who] : []));
  if (new Set(ids).size < ids.length) return { code: 'E_USAGE', text: 'a member is listed twice. List each member once.' };
  const nonMember = ids.find((id) => roleOf(config, id) === 'gone');
  if (nonMember !== undefined)
    return { code: 'E_NOT_MEMBER', text: `there is no member ${nonMember.toString(16)}. List the members to find its id.` };
  if (request.do === 'promote' && roleOf(config, request.id) === 'voter')
    return { code: 'E_NOT_LEARNER', text: `${memberName(config, request.id)} is already a voter.` };
  return undefined;
}

function resultRefusal(first: Config): Refusal | undefined {
  const { voters, members } = first;
  if (voters.length === 0 || members.every(({ id }) => targetRoleOf(first, id) !== 'voter'))
    return { code: 'E_NO_QUORUM', text: 'no voter would be left. Add another one first.' };
  if (members.length > maxMembers) return { code: 'E_TOO_LARGE', text: `a cluster has at most ${maxMembers} members.` };
  const conflict = conflictIn(first);
  return conflict === undefined ? undefined : { code: 'E_MEMBER_EXISTS', text: `${conflict}. Remove that member first.` };
}
