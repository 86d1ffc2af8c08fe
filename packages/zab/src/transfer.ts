import type { MemberId } from '@quorate/interface';
import { isVoter } from '@quorate/quorum';
import { send } from '@quorate/replicated-log';
import { decide } from './election.ts';
import { activateConfigs } from './membership.ts';
import type { Designate } from './messages.ts';
import { becomeLooking, endLink } from './relations.ts';
import type { ZabState } from './state.ts';

/**
 * Hands leadership to a voter: the leader names its successor, and the others skip the election (ATC'12 §3.4, as when a
 * reconfiguration removes the leader). Proposals are refused until it happened, or an election timeout passed.
 */
export function onTransfer(state: ZabState, to: MemberId): void {
  if (state.role !== 'leading' || state.phase !== 'broadcast' || to === state.self || !isVoter(state.quorum, to)) return;
  // A successor that has heard its name cannot be called back.
  if (state.designated) return;
  state.transferTarget = to;
  state.transferDeadline = state.now + state.options.electionTimeoutMs;
  if (state.tracing) state.out.trace.push({ event: 'transfer', to });
}

/** Once the successor has our whole history, nobody's is better. It hears its name first: while it follows, it turns followers away. */
export function maybeDesignate(state: ZabState): void {
  const { transferTarget, currentEpoch: epoch, log } = state;
  if (transferTarget === 0 || state.designated) return;
  // A change that was pending may have taken its vote.
  if (!isVoter(state.quorum, transferTarget)) return endTransfer(state);
  const peer = state.peerById.get(transferTarget);
  if (peer === undefined || !peer.upToDateSent || peer.acked < log.lastIndex || peer.commitSent < log.lastIndex) return;
  send(state, transferTarget, 'log', { kind: 'designate', epoch, leader: transferTarget }, false);
  state.designated = true;
}

/** A link ended after the successor was named. Once the successor has left, the others hear its name, and this leader follows it last. */
export function onFollowerLeft(state: ZabState, member: MemberId): void {
  const { transferTarget: leader, currentEpoch: epoch, peers } = state;
  const staying = peers.filter((peer) => peer.upToDateSent && peer.isVoter);
  if (member === leader) {
    for (const { id } of staying) send(state, id, 'log', { kind: 'designate', epoch, leader }, false);
    // The successor may need this member for its quorum, so a follower that hangs is not waited for.
    state.transferDeadline = state.now + state.options.heartbeatMs;
  }
  if (staying.length === 0) skipElection(state, leader);
}

/** At the deadline this leader follows a successor that has left, and otherwise goes on. */
export function endTransfer(state: ZabState): void {
  const { transferTarget, designated, peerById } = state;
  if (designated && peerById.get(transferTarget)?.upToDateSent === false) return skipElection(state, transferTarget);
  state.transferTarget = 0;
  state.designated = false;
  if (state.tracing) state.out.trace.push({ event: 'transfer-given-up' });
  if (!state.isVoter) becomeLooking(state);
}

function skipElection(state: ZabState, leader: MemberId): void {
  becomeLooking(state);
  decide(state, leader);
}

/** The leader leaves, and names the next one: as if an election had chosen it. Discovery and synchronisation follow as after any other. */
export function onDesignate(state: ZabState, { epoch, leader }: Designate): string | undefined {
  if (state.follower.stage !== 'active' || epoch !== state.currentEpoch) return 'a successor named outside of broadcast';
  activateConfigs(state);
  // Another follower may not have the txn yet that gave the successor its vote.
  if (leader === state.self ? !state.isVoter : leader === 0) return 'a successor that does not vote';
  // Commands that were forwarded meanwhile are refused, and may be sent again if the refusal still arrives.
  endLink(state, state.follower.leader, 'this member leaves its leader', true);
  decide(state, leader);
  return undefined;
}
