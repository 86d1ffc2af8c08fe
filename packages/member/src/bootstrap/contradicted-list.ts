import type { Config } from '@quorate/interface';
import { adviceFor } from '@quorate/runtime/internal';
import type { IdentityRequest, MemberIdentity } from './member-identity.ts';

/**
 * Returns a warning if the settings list a member that the stored cluster does not have. A member that was there at the first start, and was
 * removed since, may stay in the list.
 */
export function contradictedList(
  { cluster, audience }: IdentityRequest,
  { genesis }: Pick<MemberIdentity, 'genesis'>,
  config: Config,
): string | undefined {
  const known = [...config.members, ...genesis.members];
  const others = cluster.filter(
    ({ name, peerUrls }) => !known.some((info) => info.name === name || info.peerUrls.some((url) => peerUrls.includes(url))),
  );
  if (others.length === 0) return undefined;
  const advice = adviceFor(audience);
  const names = (members: readonly { readonly name: string }[]): string =>
    members
      .map(({ name }) => name)
      .toSorted()
      .join(', ');
  return `the stored cluster consists of ${names(config.members)}, ${advice.alsoLists} ${names(others)}. Listing a member does not add it. ${advice.addAndStart}`;
}
