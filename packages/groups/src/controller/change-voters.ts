import type { Config, ConsensusError, MemberId } from '@quorate/interface';
import type { NewMember, Replica } from '@quorate/replica';

/** A change of voters, as the leader `self` has planned it for the configuration `config`. */
export interface VoterChange {
  readonly self: MemberId;
  readonly config: Config;
  readonly voters: readonly (MemberId | NewMember)[];
  /** The members that stay without a vote, unless they are among the voters. All others are removed. */
  readonly learners: readonly MemberId[];
  /** The voter that should take over if the leader is to lose its vote. */
  readonly successor: MemberId | undefined;
}

/**
 * Takes the next step towards a set of voters; the caller looks at the result and repeats. A leader never takes its own vote away, because
 * calls in flight would fail. It transfers leadership first, or stays a voter until there is a successor.
 */
export function changeVoters(
  replica: Replica,
  { self, config, voters, learners, successor }: VoterChange,
  deadlineMs: number,
  done: (error: ConsensusError | undefined) => void,
): void {
  const stays = voters.includes(self);
  if (!stays && successor !== undefined) return replica.moveLeader({ to: successor }, deadlineMs, done);
  const next = stays ? voters : [...voters, self];
  const change = { voters: next, learners: learners.filter((id) => !next.includes(id)), expectedConfigId: config.id };
  return replica.changeMembers({ do: 'reconfigure', ...change }, deadlineMs, done);
}

/** Returns the voters that a configuration will have when its change in progress is complete. */
export function futureVoters({ members, voters }: Config): MemberId[] {
  return members.filter(({ id, becomes }) => becomes?.votes ?? voters.includes(id)).map(({ id }) => id);
}

/** True until the last step of a membership change is committed. */
export function isChanging({ members, next }: Config): boolean {
  return next !== undefined || members.some(({ becomes }) => becomes !== undefined);
}

/** True if two lists without duplicates hold the same ids. */
export function sameMembers(a: readonly MemberId[], b: readonly MemberId[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}
