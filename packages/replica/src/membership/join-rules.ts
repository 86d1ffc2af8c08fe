import type { Config, LinkKind, MemberId, MemberInfo } from '@quorate/interface';
import type { Hello, Presence } from '@quorate/runtime';
import type { Advice } from '@quorate/runtime/internal';
import type { ReplicaContext } from '../replica-context.ts';
import type { MemberRequest } from './member-calls.ts';
import { memberName } from './member-name.ts';
import type { Refusal } from './plan-change.ts';
import type { Contacts } from './repair-handler.ts';
import { isNewMember } from './request-check.ts';
import { predecessorOf } from './same-address.ts';
import { demotedVoters, roleOf } from './steps.ts';

/** How many members may be waiting for their vote before no further process can add itself. Each costs the leader a catch-up. */
const maxJoiners = 8;

/** Returns the refusal of a hello that asks to join, or undefined if it is acceptable. Its certificate is checked separately. */
export function joinProblem<M>(
  { role, member, protocol, presence, join }: Hello,
  listener: LinkKind,
  { options: { name, allowJoin, repairs }, protocols: { core, era }, advice }: ReplicaContext<M>,
): string | undefined {
  if (listener === 'client')
    return 'E_PROTOCOL: this address is for native clients. Set the option "join" to the peer URL of a member.';
  const rules = join?.repair === undefined ? allowJoin : repairs && { token: repairs.token, urlProblem: undefined };
  if (rules === undefined && join?.repair !== undefined)
    return `E_PERMISSION: ${name} does not replace damaged members. ${advice.allowRepair}.`;
  if (rules === undefined)
    return `E_PERMISSION: ${name} does not let members join by themselves. Open it with { allowJoin: true }${advice.orAddMember}.`;
  if (join?.token !== rules.token)
    return `E_CLUSTER_ID: ${name} has another cluster token. Check the address, and give both members the same option "token".`;
  // After a change, the asker itself checks that the protocol is among its own.
  if (protocol !== core.protocol && era === undefined)
    return `E_PROTOCOL: this cluster runs ${core.protocol} (got=${protocol}). Set the option "core" to that protocol.`;
  const { name: newName = '', peerUrls = [] } = presence ?? {};
  if (role !== 'client' || member !== 0 || newName === '' || !isNewMember({ name: newName, peerUrls }))
    return 'E_USAGE: a new member needs a name and 1 to 16 peer URLs, each of at most 512 characters.';
  const problem = peerUrls.map((url) => rules.urlProblem?.(url)).find((text) => text !== undefined);
  return problem === undefined ? undefined : `E_USAGE: ${name} does not accept the new member’s URL: ${problem}`;
}

/**
 * Decides what to do next for a process with an empty storage that asks to join: a membership change, a refusal, or nothing if the
 * configuration has a place for it. Asking twice therefore adds one member.
 */
export function nextJoinStep(
  config: Config,
  { name, peerUrls, joinsAsLearner = false }: Presence,
  contacts: Contacts,
  advice: Advice,
): MemberRequest | Refusal | undefined {
  const clashes = config.members.filter((info) => info.name === name || info.peerUrls.some((url) => peerUrls.includes(url)));
  // An empty storage must never take a voter's place, because the votes and promises that the voter had stored are lost.
  const voter = clashes.find(({ id }) => roleOf(config, id) === 'voter' || config.next?.voters.includes(id) === true);
  if (voter !== undefined) return taken(config, voter, 'voter', advice);
  const [own, other] = clashes.filter(({ becomes }) => becomes?.leaves !== true);
  if (own === undefined)
    return crowded(config, contacts, advice) ?? { do: 'add', name, peerUrls, ...(joinsAsLearner && { learner: true }) };
  if (other !== undefined || (own.name !== name && own.name !== '') || own.peerUrls.join() !== peerUrls.join())
    return taken(config, own, 'learner', advice);
  if (own.diskId === '' && !contacts.hasRun(own.id))
    return joinsAsLearner && own.becomes?.votes === true ? addedAsVoter(name, own.id, advice) : undefined;
  if (own.becomes?.votes !== true) return taken(config, own, 'learner', advice);
  if (contacts.isLinked(own.id))
    return {
      code: 'E_CHANGE_IN_PROGRESS',
      text: `another process is joining as ${name}. Stop it, or choose another name and URL.`,
    };
  // An earlier attempt has lost its storage before it got a vote. Members refuse its id with any other storage, so it gets a new one.
  return { do: 'remove', id: own.id };
}

function taken(config: Config, { id, peerUrls }: MemberInfo, role: string, advice: Advice): Refusal {
  return {
    code: 'E_MEMBER_EXISTS',
    text: `the name or URL belongs to the ${role} ${memberName(config, id)} at ${peerUrls.join(',')}, and an empty storage cannot take its place. Open that member with its own storage, or choose another name and URL. If its data is lost, ${advice.removeFirst(id)}.`,
  };
}

function addedAsVoter(name: string, id: MemberId, advice: Advice): Refusal {
  return {
    code: 'E_MEMBER_EXISTS',
    text: `${name} was already added to become a voter. Open it without the option "joinAsLearner", or ${advice.removeFirst(id)}.`,
  };
}

/** Makes room by removing a joiner that has died, or else refuses. */
function crowded(config: Config, contacts: Contacts, advice: Advice): MemberRequest | Refusal | undefined {
  const ids = config.members.filter(({ becomes }) => becomes?.votes === true).map(({ id }) => id);
  if (ids.length < maxJoiners) return undefined;
  const dead = ids.find((id) => contacts.isOverdue(id) && !contacts.isLinked(id) && predecessorOf(config, id) === undefined);
  // The removal would cancel an operator's replacement of voters.
  if (dead !== undefined && demotedVoters(config).length === 0) return { do: 'remove', id: dead };
  const waiting = ids.map((id) => memberName(config, id));
  return {
    code: 'E_OVERLOADED',
    text: `${waiting.length} members are still joining: ${waiting.join(', ')}. Wait until they have caught up, or ${advice.removeJoiners} that will not start.`,
  };
}
