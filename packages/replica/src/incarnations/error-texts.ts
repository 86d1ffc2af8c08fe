import { failure } from '@quorate/interface';
import type { Config, Failure, MemberId } from '@quorate/interface';
import type { Advice } from '@quorate/runtime/internal';
import type { HandshakeReports } from './compare-incarnations.ts';
import { memberName } from '../membership/member-name.ts';

/** Returns `E_DATA_OLD`, for a member whose directory lacks incarnations that a peer knows. */
export function staleData(config: Config, { self, peer, theirs }: HandshakeReports, { noData }: Advice): Failure {
  const latest = theirs.known.find(({ member }) => member === self)?.lives.at(-1);
  const known = `${memberName(config, peer)} has seen this member reach incarnation ${latest?.incarnation}, journal batch ${latest?.held}`;
  const fact = `the data directory is stale: ${known}, which this directory lacks. Acknowledged writes may be missing from it.`;
  return failure('E_DATA_OLD', { fact, advice: `Start the member with the newest copy of its data directory. ${noData}` }, 65);
}

/**
 * Returns the text of `E_HISTORY_SPLIT`, for a member that holds entries which the others have continued without. `member` is the
 * one whose data directory was used in two copies.
 */
export function historySplitText(config: Config, { self, peer }: HandshakeReports, member: MemberId, { noData }: Advice): string {
  const [name, other] = [memberName(config, member), memberName(config, peer)];
  const owner = member === self ? 'this member' : name;
  const happened = `two copies of the data directory of ${owner} were used, and ${other} has continued without entries that this directory holds. Keep this directory: acknowledged commands may exist only here.`;
  if (member === self) return `${happened} Start this member with the other copy. ${noData}`;
  return (
    `${happened} To keep these commands and lose those that the others have acknowledged since: stop all members, start this member ` +
    `and ${name} with the copy that this member ran with, then start the others. Members that ran with the other copy then stop with this error. ` +
    `To keep the history of the others instead: start this member with a copy of its own directory that was made together with the other copy of ` +
    `${name}, while both were stopped. ${noData}`
  );
}

/** Returns the log line for a peer whose data directory is stale. */
export function stalePeerText(config: Config, peer: MemberId): string {
  return `E_DATA_OLD: the data directory of ${memberName(config, peer)} is stale. That member is refused; its own log says how to repair it.`;
}

/** Returns the log line for a known incarnation of a peer that the peer's current data directory lacks. */
export function missingIncarnationText(config: Config, member: MemberId, incarnation: number): string {
  return (
    `E_DATA_OLD: two copies of the data directory of ${memberName(config, member)} were in use. The current copy lacks some or all of what the member wrote after ` +
    `its start ${incarnation}, although this member knows of no commit from that run. If the current copy is the stale one, writes acknowledged in that run are missing.`
  );
}

/**
 * Returns the log line for a peer with a diverged history. Either that peer is about to stop, or neither member is part of a
 * majority yet.
 */
export function divergedPeerText(config: Config, { self, peer }: HandshakeReports, member: MemberId): string {
  const [name, other] = [memberName(config, member), memberName(config, peer)];
  const missing = member === self || member === peer ? 'the other members' : name;
  return (
    `E_HISTORY_SPLIT: two copies of the data directory of ${name} were used, so ${other} and this member hold different ` +
    `histories. The two stay disconnected, and the member without a majority stops. While neither has a majority, start ${missing}.`
  );
}
