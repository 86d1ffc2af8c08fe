import { failure, isFailure } from '@quorate/interface';
import type { Config, Failure } from '@quorate/interface';
import { adviceFor } from '@quorate/runtime/internal';
import type { IdentityRequest } from './member-identity.ts';
import { readStored } from './stored-member.ts';

/** The configuration with which a cluster starts has at most this id. */
const firstConfigId = 1;

/**
 * Returns a check of the configuration that a member finds in its log. It refuses a restored member whose settings list members that
 * the restore did not: it would accept writes as a second cluster beside them. Once the members have changed, the list may be outdated.
 */
export async function restoredMembersCheck({
  storage,
  cluster,
  audience,
}: IdentityRequest): Promise<(config: Config) => Failure | undefined> {
  const stored = await readStored(storage);
  return (config) => {
    // The start itself reports a storage that cannot be read.
    if (isFailure(stored) || !stored.marks.includes('restored')) return undefined;
    const restored = stored.genesis?.members.map(({ name }) => name) ?? [];
    const others = cluster.map(({ name }) => name).filter((name) => !restored.includes(name));
    if (others.length === 0 || config.id > firstConfigId || config.members.length !== restored.length) return undefined;
    const advice = adviceFor(audience);
    const text =
      `${stored.directory ?? 'the storage'} was restored as a new cluster of ${restored.join(', ')}, ${advice.alsoLists} ` +
      `${others.join(', ')}. If their cluster still runs, remove this member there, add it again, and ` +
      `${advice.startWithoutData}. If not, restore every member with the whole list, or list only ${restored.join(', ')} and add the others afterwards.`;
    return failure('E_CLUSTER_STATE', text, 78);
  };
}
