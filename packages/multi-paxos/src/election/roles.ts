import { compareEpochs, noEpoch, sameEpoch } from '@quorate/interface';
import type { MemberId } from '@quorate/interface';
import { failForwards } from '@quorate/replicated-log';
import type { Ballot } from '../ballot.ts';
import { onLeaderLost, retractLoss } from './lost-leader.ts';
import { resetPeer } from '../replication/progress.ts';
import { failReads } from '../reads.ts';
import type { MultiPaxosState } from '../state.ts';

/**
 * Restarts the election timer with a new random timeout in [T, 2T). The range widens after failed attempts, so that duelling
 * proposers do not pre-empt each other for ever (Paxos Made Simple §2.4). Learners of the first instance have no timer, and a
 * leader has one only while it is catching up.
 */
export function resetElectionTimer(state: MultiPaxosState): void {
  const { electionTimeoutMs, damping } = state.options;
  // Whatever resets the timer also cancels the canvass in progress.
  state.canvass.context = 0;
  const widest = damping && state.attempts > 0 ? Math.min(2 * state.attempts, 4) : 1;
  state.electionDeadline =
    (state.isVoter || state.instance.number > 0) && (state.phase !== 'steady' || isLeaderCatchingUp(state))
      ? state.now + electionTimeoutMs * (1 + state.random() * widest)
      : Number.POSITIVE_INFINITY;
}

/**
 * Records a ballot seen in a message. A higher ballot than ours pre-empts us. Our open proposals may still be chosen by its
 * owner.
 */
export function observeBallot(state: MultiPaxosState, ballot: Ballot): void {
  if (compareEpochs(ballot, state.seen) <= 0) return;
  state.seen = ballot;
  if (state.phase !== 'idle') {
    state.counters.preemptions++;
    if (state.tracing) state.out.trace.push({ event: 'preempted', ballot: state.ballot, by: ballot });
    state.attempts++;
    becomeFollower(state);
  } else setLeader(state, 0);
}

/** Abandons our ballot, whether in phase 1 or phase 2. */
export function becomeFollower(state: MultiPaxosState): void {
  if (state.phase === 'steady') {
    failReads(state);
    for (const peer of state.peers) resetPeer(peer, state.commitIndex + 1);
  }
  state.phase = 'idle';
  state.phase1 = undefined;
  state.ballot = noEpoch;
  state.transfer.target = 0;
  state.notices = [];
  state.electedAt = 0;
  state.suspectedAt = 0;
  setLeader(state, 0);
  resetElectionTimer(state);
  if (state.tracing) state.out.trace.push({ event: 'follower', ballot: state.seen });
}

/** Records the presumed leader. Reads that were forwarded to the previous one fail, and are retried. */
export function setLeader(state: MultiPaxosState, leader: MemberId): void {
  if (state.leader === leader) return;
  failForwards(state);
  state.leader = leader;
  state.followedSince = 0;
}

/**
 * Accepts the sender of an Accept or heartbeat as leader if `ballot` is the highest seen. A leader that has no quorum
 * (`inContact` is false) is followed, but with damping it counts as lost, so that a successor need not wait for a timeout.
 */
export function followLeader(state: MultiPaxosState, from: MemberId, ballot: Ballot, inContact: boolean): void {
  if (!sameEpoch(ballot, state.seen) || state.phase !== 'idle') return;
  setLeader(state, from);
  if (!inContact && state.options.damping) return onLeaderLost(state, from);
  retractLoss(state);
  state.canvass.leaderContactAt = state.now;
  if (state.followedSince === 0) state.followedSince = state.now;
  else if (state.now - state.followedSince > 4 * state.options.electionTimeoutMs) state.attempts = 0;
  state.suspectedAt = 0;
  resetElectionTimer(state);
}

/**
 * True if this leader still lacks slots that a promise reported as chosen. It must learn those through catch-up, and never
 * proposes in them.
 */
export function isLeaderCatchingUp({ phase, commitIndex, firstSlot }: MultiPaxosState): boolean {
  return phase === 'steady' && commitIndex < firstSlot - 1;
}
