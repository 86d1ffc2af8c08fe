import type { Config, MemberId } from '@quorate/interface';
import { majority } from '@quorate/runtime/internal';
import type { Hashes } from './judge.ts';

/** The result of a comparison in which some members have failed to apply a patch. */
export interface Comparison extends Hashes {
  readonly failed: readonly MemberId[];
  readonly leader: MemberId;
}

/**
 * Chooses the member whose state replaces those that could not take a patch, or says why only the operator can choose. A leader's own state
 * may be the damaged one, so no state is given up that a quorum holds, or may hold together with the voters that were not compared.
 */
export function sourceOfHealing({ hashes, failed, discredited, leader }: Comparison, { voters }: Config): MemberId | string {
  const holders = (hash: number | undefined): number => voters.filter((id) => hashes.get(id) === hash).length;
  // The source applies nothing while it sends its state, so the leader comes last.
  const [source] = [...hashes.keys()]
    .filter((id) => !failed.includes(id) && !discredited.includes(id))
    .toSorted((a, b) => holders(hashes.get(b)) - holders(hashes.get(a)) || Number(a === leader) - Number(b === leader) || a - b);
  if (source === undefined) return 'no running member has applied every patch';
  const most = Math.max(0, ...[...hashes.values()].filter((hash) => hash !== hashes.get(source)).map((hash) => holders(hash)));
  if (most >= majority(voters.length)) return 'a quorum agrees on another state than the members that have applied every patch';
  return most + holders(undefined) >= majority(voters.length)
    ? 'too few voters are running to tell which state is right'
    : source;
}
