import { isQuorum } from '@quorate/quorum';
import { isDiskStalled, noEntries, queueSend, withLeaseRequest } from '@quorate/replicated-log';
import type { PendingSend } from '@quorate/replicated-log';
import type { ZabMessage } from '../messages.ts';
import type { PeerStage } from '../replication/progress.ts';
import { maybeProposeEpoch } from './discovery.ts';
import { becomeLooking } from './sessions.ts';
import type { ZabState } from '../state.ts';
import { endTransfer } from './transfer.ts';

/**
 * Becomes the prospective leader after winning the election. It has no epoch yet, and proposes one only after a quorum has sent
 * CEPOCH.
 */
export function becomeLeading(state: ZabState): void {
  const { now, options } = state;
  state.role = 'leading';
  state.phase = 'discovery';
  state.newEpoch = 0;
  state.strandedSince = 0;
  state.discoveryDeadline = now + options.electionTimeoutMs;
  state.heartbeatDeadline = now + options.heartbeatMs;
  state.quorumDeadline = now + options.electionTimeoutMs / 2;
  state.transferTarget = 0;
  state.designated = false;
  state.rollsOver = false;
  state.commitChecked = false;
  if (state.tracing) state.out.trace.push({ event: 'leading', round: state.election.round });
  maybeProposeEpoch(state);
}

/** Runs the timers of a leader. */
export function runLeaderTimers(state: ZabState): void {
  if (state.rollsOver) {
    if (state.tracing) state.out.trace.push({ event: 'rolled-over', epoch: state.currentEpoch });
    return becomeLooking(state);
  }
  if (state.phase === 'discovery' && state.now >= state.discoveryDeadline) return becomeLooking(state);
  if (state.transferTarget !== 0 && state.now >= state.transferDeadline) endTransfer(state);
  if (state.role !== 'leading' || state.now < state.quorumDeadline) return;
  state.quorumDeadline = state.now + state.options.electionTimeoutMs / 2;
  if (state.phase !== 'discovery') checkQuorum(state);
  if (state.phase === 'broadcast') maybeBeginNewEpoch(state);
}

/**
 * Forces a new election for a stranded member: one that accepted a later epoch from a failed prospective leader, and so cannot
 * follow until an even later epoch begins. ZooKeeper waits for the next election, and tolerates one failure less until then. Here
 * the leader starts that election after three election timeouts, and serves normally in the meantime.
 */
function maybeBeginNewEpoch(state: ZabState): void {
  const { strandedSince, now, options, transferTarget } = state;
  if (strandedSince === 0 || transferTarget !== 0 || now - strandedSince < strandedTimeouts * options.electionTimeoutMs) return;
  if (state.tracing) state.out.trace.push({ event: 'stranded', epoch: state.strandedEpoch });
  becomeLooking(state);
}

const strandedTimeouts = 3;

/**
 * Steps down without a quorum of followers. A leader whose disk is stalled steps down too: it cannot make progress,
 * but its pings would prevent a new election for ever.
 */
function checkQuorum(state: ZabState): void {
  const { peers, options } = state;
  // A new epoch would only send the same history again to a follower that is receiving it.
  const reached = reachesQuorum(state, ['synced', 'new-leader', 'stream', 'snap']);
  const isStalled = peers.length > 0 && isDiskStalled(state, options.electionTimeoutMs);
  if (reached && !isStalled) return;
  if (state.tracing) state.out.trace.push({ event: reached ? 'disk-hangs' : 'quorum-lost', epoch: state.currentEpoch });
  becomeLooking(state);
}

function reachesQuorum(state: ZabState, stages: readonly PeerStage[]): boolean {
  const { self, peerById, options, now, phase } = state;
  return isQuorum(state.quorum, (id) => {
    if (id === self) return true;
    const peer = peerById.get(id);
    if (peer === undefined || peer.link === 0 || now - peer.lastContactAt > options.electionTimeoutMs) return false;
    return stages.includes(peer.stage) || (phase === 'synchronization' && peer.stage !== 'none');
  });
}

/** True if this member leads a quorum of synchronised followers, and is not handing over. */
export function isEstablished(state: ZabState): boolean {
  return (
    state.role === 'leading' && state.phase === 'broadcast' && state.transferTarget === 0 && reachesQuorum(state, ['synced'])
  );
}

/** Sends one shared ping to all learners if it is due or a read round has just begun. */
export function sendPings(state: ZabState, roundBegan: boolean): void {
  const regular = state.now >= state.heartbeatDeadline;
  if (!regular && !roundBegan) return;
  if (regular) state.heartbeatDeadline = state.now + state.options.heartbeatMs;
  let shared: PendingSend<ZabMessage> | undefined;
  for (const peer of state.peers) {
    if (peer.link === 0 || peer.stage === 'none') continue;
    if (shared === undefined) {
      const message = withLeaseRequest(state, { kind: 'ping', epoch: state.newEpoch, readRound: state.reads.round } as const);
      shared = { links: [peer.link], lane: 'control', gate: 0, message, entries: noEntries };
      queueSend(state.out, shared);
    } else shared.links.push(peer.link);
  }
}
