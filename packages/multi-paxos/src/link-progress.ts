import { sameEpoch } from '@quorate/interface';
import type { LinkProgress } from '@quorate/interface';
import { never } from './catch-up/gaps.ts';
import { awaitsPromise } from './election/election.ts';
import { followLeader, resetElectionTimer } from './election/roles.ts';
import type { Peer } from './replication/progress.ts';
import type { MultiPaxosState } from './state.ts';

/** Postpones timeouts and retransmissions while the link to a peer is slow, but works. Nothing here affects safety. */
export function onLinkProgress(state: MultiPaxosState, peer: Peer, progress: LinkProgress): void {
  if (progress === 'delayed') onDelayed(state, peer);
  else if (progress === 'log') onReceiving(state, peer);
  else if (progress === 'sending') {
    peer.sendingUntil = state.now + state.options.electionTimeoutMs;
    // The candidate is receiving our promise.
    if (state.phase === 'idle' && state.leader === 0 && state.promised.owner === peer.id) resetElectionTimer(state);
  }
}

function onDelayed(state: MultiPaxosState, peer: Peer): void {
  peer.lastContactAt = state.now;
  if (state.phase === 'steady') peer.respondedAt = state.now;
  else if (state.leader === peer.id && !sameEpoch(state.seen, state.canvass.cutOff))
    followLeader(state, peer.id, state.seen, true);
}

/** A large Accept, promise or LearnReply is arriving. Asking again would only put a copy behind that message. */
function onReceiving(state: MultiPaxosState, peer: Peer): void {
  const { catchUp, phase1, now } = state;
  const untilMs = now + state.options.electionTimeoutMs / 2;
  if (phase1 !== undefined && awaitsPromise(state, peer.id)) {
    phase1.progressAt = now;
    phase1.reached = Math.max(phase1.reached, phase1.fromSlot - 1);
    phase1.partialSteps += 1;
    peer.prepareAgainAt = untilMs;
  }
  const isAnswer = catchUp.askedAt !== never && peer.learnAskedFrom === state.commitIndex + 1;
  // Without a hole in the log, the leader's next Accept brings the first missing slot.
  if (isAnswer || (state.leader === peer.id && state.log.last === state.commitIndex)) catchUp.waitUntil = untilMs;
  if (isAnswer && state.phase === 'steady') resetElectionTimer(state);
}
