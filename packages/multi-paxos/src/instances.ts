import type { MemberId } from '@quorate/interface';
import { instanceOf } from './ballot.ts';
import { askAtOnce, noteKnown } from './catch-up.ts';
import { becomeFollower, onPrepare, resetElectionTimer } from './election.ts';
import type { MultiPaxosMessage, Prepare, TakeOver } from './messages.ts';
import { failQuorumReads } from './quorum-reads.ts';
import type { MultiPaxosState } from './state.ts';
import { tellChosenUpTo } from './teaching.ts';
import { onTakeOver } from './transfer.ts';

/** The instance of Paxos in which this member takes part: the one behind the last stop-sign of its contiguous chosen slots. */
export interface Instance {
  number: number;
  /** The configuration in force is the one that the cluster was started with: no log holds it. */
  isGenesis: boolean;
  /** As leader: a stop-sign is proposed, and nothing may be proposed behind it. */
  isStopping: boolean;
  /** The newest request to begin a later instance. It is answered as soon as this member has got there. */
  early: { readonly from: MemberId; readonly message: Prepare | TakeOver } | undefined;
}

/**
 * True where a message is of this member's instance. Otherwise the member that is behind learns from the other one first. So a quorum of
 * an instance holds all slots before it, and needs the earlier acceptors no more.
 */
export function admitInstance(state: MultiPaxosState, from: MemberId, message: MultiPaxosMessage): boolean {
  const { kind } = message;
  if (kind !== 'accept' && kind !== 'heartbeat' && kind !== 'prepare' && kind !== 'take-over') return true;
  const { instance, commitIndex, catchUp } = state;
  const theirs = instanceOf(message.ballot);
  if (theirs === instance.number) return true;
  if (theirs < instance.number) {
    tellChosenUpTo(state, from);
    return false;
  }
  if (kind === 'prepare' || kind === 'take-over') instance.early = { from, message };
  const isNews = catchUp.known <= commitIndex;
  noteKnown(state, commitIndex + 1, from);
  catchUp.source = from;
  if (isNews) askAtOnce(state);
  resetElectionTimer(state);
  return false;
}

/** A stop-sign is chosen: ballots and quorum reads that count on the old acceptors end. */
export function leaveInstance(state: MultiPaxosState): void {
  failQuorumReads(state);
  if (state.phase === 'idle') resetElectionTimer(state);
  else becomeFollower(state);
}

/** Answers the request that came before this member knew the stop-sign. */
export function answerEarlyRequest(state: MultiPaxosState): void {
  const { early, number } = state.instance;
  if (early === undefined || instanceOf(early.message.ballot) > number) return;
  state.instance.early = undefined;
  const { from, message } = early;
  if (!admitInstance(state, from, message)) return;
  if (message.kind === 'prepare') onPrepare(state, from, message);
  else onTakeOver(state, message);
}
