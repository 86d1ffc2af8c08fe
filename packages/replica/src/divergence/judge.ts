import type { MemberId } from '@quorate/interface';
import { majority } from '@quorate/runtime/internal';

/** The hashes of the members' states at one point of the log. A member that has not answered has none. */
export interface Hashes {
  readonly hashes: ReadonlyMap<MemberId, number>;
  /** The members that know without a comparison that their state is wrong. Their agreement proves nothing. */
  readonly discredited: readonly MemberId[];
}

/** A member that is in neither list keeps the verdict that it had. */
export interface Judgement {
  /** The hashes that may be the right one: that of a quorum, or else all that no discredited member has. */
  readonly plausible: readonly number[];
  readonly right: readonly MemberId[];
  readonly wrong: readonly MemberId[];
}

/** Decides whose state is wrong. Only hashes that differ count: a voter without a hash may yet agree with anybody. */
export function judge({ hashes, discredited }: Hashes, voters: readonly MemberId[], members: readonly MemberId[]): Judgement {
  const quorum = majority(voters.length);
  const holders = (hash: number | undefined): MemberId[] => voters.filter((id) => hashes.get(id) === hash);
  const agreed = [...hashes.values()].find((hash) => holders(hash).filter((id) => !discredited.includes(id)).length >= quorum);
  if (agreed !== undefined) {
    const right = members.filter((id) => hashes.get(id) === agreed);
    return {
      plausible: [agreed],
      right,
      wrong: members.filter((id) => !right.includes(id) && (hashes.has(id) || discredited.includes(id))),
    };
  }
  // A member that joins or catches up has no stored hash, and repeats the mistake of those that have noticed it.
  const refuted = new Set(discredited.flatMap((id) => hashes.get(id) ?? []));
  const plausible = [...new Set(hashes.values())].filter((hash) => !refuted.has(hash));
  const most = Math.max(0, ...[...hashes.values()].map((hash) => holders(hash).length));
  if (most + holders(undefined).length < quorum) return { plausible, right: [], wrong: members };
  return { plausible, right: [], wrong: members.filter((id) => discredited.includes(id) || refuted.has(hashes.get(id) ?? -1)) };
}
