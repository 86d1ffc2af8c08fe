import type { Config, MemberId, MemberInfo } from '@quorate/interface';
import { successorOf } from './same-address.ts';

// Every membership change follows the same steps: new members join as learners, then votes change among the existing members, and
// finally members leave as learners. So all members know a new voter before it counts, and the new voters have committed an entry
// before an old one stops.

/** The role of a member in a configuration. `gone` means that it is not a member. */
export type Role = 'voter' | 'learner' | 'gone';

/** Returns the role that a member has now. */
export function roleOf({ voters, learners }: Config, id: MemberId): Role {
  if (voters.includes(id)) return 'voter';
  return learners.includes(id) ? 'learner' : 'gone';
}

/** Returns the role that a member will have when the change in progress is complete. */
export function targetRoleOf(config: Config, id: MemberId): Role {
  const becomes = config.members.find((info) => info.id === id)?.becomes;
  if (becomes === undefined) return roleOf(config, id);
  if (becomes.leaves) return 'gone';
  return becomes.votes ? 'voter' : 'learner';
}

/** True until the last step of a change is committed. */
export function isChanging({ members, next }: Config): boolean {
  return next !== undefined || members.some(({ becomes }) => becomes !== undefined);
}

/**
 * Returns a configuration in which the members have these target roles, and those listed in `now` have moved one step towards
 * them.
 */
export function moved(config: Config, goals: ReadonlyMap<MemberId, Role>, now: readonly MemberId[]): Config {
  const result = { id: config.id, voters: [] as MemberId[], learners: [] as MemberId[], members: [] as MemberInfo[] };
  for (const { id, name, peerUrls, diskId } of config.members) {
    const goal = goals.get(id) ?? targetRoleOf(config, id);
    let role = roleOf(config, id);
    if (now.includes(id)) role = role === 'voter' && goal === 'gone' ? 'learner' : goal;
    if (role === 'gone') continue;
    (role === 'voter' ? result.voters : result.learners).push(id);
    const becomes = { votes: goal === 'voter', leaves: goal === 'gone' };
    result.members.push({ id, name, peerUrls, diskId, ...(role === goal ? {} : { becomes }) });
  }
  return result;
}

/** Returns the voters that are to lose their votes, except in a repair, which is a change of its own. */
export function demotedVoters(config: Config): MemberId[] {
  return config.voters.filter((id) => targetRoleOf(config, id) !== 'voter' && successorOf(config, id) === undefined);
}

/**
 * Returns the next step of an unfinished change. Returns undefined if there is none, or if it must wait for a learner to catch
 * up. `mayPass` tells whether a learner may get its vote before one that has not caught up.
 */
export function nextStep(
  config: Config,
  hasCaughtUp: (id: MemberId) => boolean,
  mayPass: (id: MemberId, blocker: MemberId) => boolean = () => false,
): Config | undefined {
  const step = (ids: readonly MemberId[]): Config | undefined => (ids.length === 0 ? undefined : moved(config, new Map(), ids));
  const leaving = config.learners.filter((id) => targetRoleOf(config, id) === 'gone');
  if (leaving.length > 0) return step(leaving);
  const promoted = config.learners.filter((id) => targetRoleOf(config, id) === 'voter');
  const ready = promoted.filter(hasCaughtUp);
  const late = promoted.filter((id) => !ready.includes(id));
  if (late.length === 0) return step([...ready, ...config.voters.filter((id) => targetRoleOf(config, id) !== 'voter')]);
  // A repair waits for nobody else, because its old voter is gone already.
  const repaired = ready.flatMap((id) => config.voters.flatMap((old) => (successorOf(config, old) === id ? [id, old] : [])));
  if (repaired.length > 0) return step(repaired);
  // No other voter is demoted until all new voters have caught up.
  const isFree = demotedVoters(config).length === 0;
  return step(ready.filter((id) => isFree || late.every((blocker) => mayPass(id, blocker))));
}

/** Returns the configuration with a different name or different URLs for one member. */
export function withAddress(config: Config, id: MemberId, address: Partial<Pick<MemberInfo, 'name' | 'peerUrls'>>): Config {
  return { ...config, members: config.members.map((info) => (info.id === id ? { ...info, ...address } : info)) };
}

/** Describes a name or URL that two remaining members share. Returns undefined if there is no such conflict. */
export function conflictIn(config: Config): string | undefined {
  const owners = new Map<string, MemberId>();
  for (const { id, name, peerUrls, becomes } of config.members) {
    if (becomes?.leaves === true) continue;
    for (const word of [name, ...peerUrls]) {
      const owner = owners.get(word) ?? id;
      if (word !== '' && owner !== id) return `${word} belongs to member ${owner.toString(16)}`;
      owners.set(word, id);
    }
  }
  return undefined;
}
