import type { Effects, JournalBatch, RoleChange } from '@quorate/interface';
import { gateOf, readDeadline, takeEffects, reportCommit, deferredVoteDeadline } from '@quorate/replicated-log';
import type { ZabMessage } from './messages.ts';
import { isSettled } from './reads.ts';
import { isAccepted } from './state.ts';
import type { ZabState } from './state.ts';

/** Ends the turn and returns its effects in the protocol-independent form of `@quorate/interface`. */
export function endTurn(state: ZabState, write: JournalBatch | undefined): Effects<ZabMessage> {
  // A halted member writes no more entries, so it must not report a higher commit index: the replica would apply unwritten
  // entries.
  if (state.halted === undefined) reportCommit(state, gateOf(state, state.commitIndex));
  return takeEffects(state, write, takeRole(state), Math.min(nextDeadline(state), deferredVoteDeadline(state)));
}

function nextDeadline(state: ZabState): number {
  const { role, election, follower } = state;
  if (role === 'looking') return Math.min(election.notifyDeadline, election.finalizeDeadline, election.exclusionDeadline);
  if (role === 'following') return Math.min(follower.deadline, readDeadline(state.reads));
  const regular = Math.min(state.heartbeatDeadline, state.quorumDeadline);
  const phased = state.phase === 'discovery' ? Math.min(regular, state.discoveryDeadline) : regular;
  return state.transferTarget === 0 ? phased : Math.min(phased, state.transferDeadline);
}

// Returns the role if it changed since the last drain. This runs in every turn, so it compares before it allocates.
function takeRole(state: ZabState): RoleChange | undefined {
  const { lastRole, currentEpoch } = state;
  const role = genericRole(state);
  const settled = isSettled(state);
  const same =
    lastRole.role === role &&
    lastRole.epoch.round === currentEpoch &&
    lastRole.leader === leaderOf(state) &&
    lastRole.ready === isReady(state) &&
    lastRole.settled === settled;
  if (same) return undefined;
  state.lastRole = currentRole(state);
  return state.lastRole;
}

/**
 * Maps ZAB's state to the protocol-independent role. A leader counts as such once a quorum has sent ACK-E, and a follower reports
 * its leader once it has sent ACK-LD.
 */
export function currentRole(state: ZabState): RoleChange {
  const { currentEpoch, suspectedAt, electedAt, readyAt } = state;
  return {
    role: genericRole(state),
    epoch: { round: currentEpoch, owner: 0 },
    leader: leaderOf(state),
    ready: isReady(state),
    settled: isSettled(state),
    suspectedAt,
    electedAt,
    readyAt,
  };
}

function genericRole(state: ZabState): RoleChange['role'] {
  if (state.role === 'leading' && state.phase !== 'discovery') return 'leader';
  if (!state.isVoter) return 'learner';
  return state.role === 'following' ? 'follower' : 'candidate';
}

function leaderOf(state: ZabState): RoleChange['leader'] {
  if (state.role === 'leading') return state.phase === 'discovery' ? undefined : state.self;
  return isAccepted(state) ? state.follower.leader : undefined;
}

/** True if this member leads and a quorum has acknowledged NEWLEADER. */
function isReady(state: ZabState): boolean {
  return state.role === 'leading' && state.phase === 'broadcast';
}
