import type { MemberId } from '@quorate/interface';
import { isVoter } from '@quorate/quorum';
import { send } from '@quorate/replicated-log';
import { resign } from './election.ts';
import type { RaftState } from '../state.ts';

/**
 * Starts a leadership transfer to a voter (thesis §3.10). Proposals are rejected until it completes or an election timeout
 * passes.
 */
export function onTransfer(state: RaftState, to: MemberId): void {
  if (state.role !== 'leader' || to === state.self || !isVoter(state.quorum, to)) return;
  state.transferTarget = to;
  state.transferDeadline = state.now + state.options.electionTimeoutMs;
  state.timeoutNowSent = false;
  if (state.tracing) state.out.trace.push({ event: 'transfer', to });
}

/** Sends TimeoutNow once the transfer target has our whole log, so that it is up to date enough to win the election. */
export function maybeSendTimeoutNow(state: RaftState): void {
  if (state.transferTarget === 0 || state.timeoutNowSent) return;
  const peer = state.peerById.get(state.transferTarget);
  if (peer === undefined || peer.link === 0 || peer.match < state.log.lastIndex) return;
  send(state, peer.id, 'control', { kind: 'timeout-now', term: state.currentTerm }, false);
  state.timeoutNowSent = true;
}

/** Aborts a transfer that has timed out (thesis §3.10). The leader continues, unless it is no longer a voter. */
export function maybeAbortTransfer(state: RaftState): void {
  if (state.transferTarget === 0 || state.now < state.transferDeadline) return;
  state.transferTarget = 0;
  if (state.tracing) state.out.trace.push({ event: 'transfer-given-up' });
  if (!state.isVoter) resign(state);
}
