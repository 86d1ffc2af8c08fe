import type { Config, MemberId } from '@quorate/interface';
import type { Presence } from '@quorate/runtime';
import { memberName } from '../membership/member-name.ts';

/** The options of a replica that decide whom it prefers as the leader. */
export interface Preference {
  readonly name: string;
  readonly preferredLeader?: string | undefined;
  readonly preferredLeaders?: readonly string[] | undefined;
}

/** Returns the names of the preferred leaders, the best first. */
export function preferredNames({ preferredLeader, preferredLeaders }: Preference): readonly string[] {
  return preferredLeaders ?? (preferredLeader === undefined ? [] : [preferredLeader]);
}

/** Returns the position of a name in a list of preferred leaders. A name that is not listed comes after those of any list. */
export function rankIn(names: readonly string[] | undefined, name: string): number {
  const position = names?.indexOf(name) ?? -1;
  return position < 0 ? Number.MAX_SAFE_INTEGER : position;
}

/** Returns the position of a member among the preferred leaders. */
export function rankOf(options: Preference, config: Config, id: MemberId): number {
  return rankIn(preferredNames(options), memberName(config, id));
}

/** Returns what a member tells its peers about its preference, or undefined if it has none. */
export function announcedPreference(options: Preference): Presence['prefers'] {
  const names = preferredNames(options);
  const [leader] = names;
  const rank = names.indexOf(options.name);
  return leader === undefined ? undefined : { leader, ...(rank > 0 && { fallback: { rank } }) };
}

/** Returns the rank that a peer has in its own list. Without a list it passes leadership to nobody, like the first of a list. */
export function announcedRank(name: string, prefers: Presence['prefers']): number {
  return prefers === undefined ? 0 : (prefers.fallback?.rank ?? rankIn([prefers.leader], name));
}
