import type { CoreKind, MemberId } from '@quorate/interface';

/** The size of the smallest majority. */
export function majority(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** Returns how many voters a core needs to elect a leader and to commit. */
export function quorumSize(core: Pick<CoreKind<never>, 'votersNeeded'>, voters: number): number {
  return core.votersNeeded?.(voters) ?? majority(voters);
}

/** True if the core declares that no other member can take over from its leader. */
export function hasFixedLeader({ abilities }: Pick<CoreKind<never>, 'abilities'>): boolean {
  return abilities.failover === false;
}

/** True if a core can work with the available voters. A fixed leader must be among them, and may be any voter unless `leader` is given. */
export function hasQuorum(
  core: Pick<CoreKind<never>, 'abilities' | 'votersNeeded'>,
  voters: readonly MemberId[],
  isAvailable: (voter: MemberId) => boolean,
  leader?: MemberId,
): boolean {
  const absent = voters.filter((voter) => !isAvailable(voter));
  if (hasFixedLeader(core) && absent.some((voter) => voter === (leader ?? voter))) return false;
  return voters.length - absent.length >= quorumSize(core, voters.length);
}
