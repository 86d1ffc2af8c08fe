import { invariant } from '@quorate/interface';
import type { Effects, JournalBatch, RoleChange } from '@quorate/interface';
import { gateOf, readDeadline, takeEffects, tellCommit, withheldDeadline } from '@quorate/replicated-log';
import type { RaftMessage } from './messages.ts';
import { isSettled } from './reads.ts';
import type { RaftState } from './state.ts';

/** Ends the turn: hands over what gathered in it, in the neutral words of the contract. */
export function endTurn(state: RaftState, write: JournalBatch | undefined): Effects<RaftMessage> {
  // A halted member writes no more entries, so it must not report a higher commit index: the replica would apply unwritten entries.
  if (state.halted === undefined) tellCommit(state, gateOf(state, state.commitIndex));
  return takeEffects(state, write, takeRole(state), Math.min(nextDeadline(state), withheldDeadline(state)));
}

function nextDeadline(state: RaftState): number {
  const { role, options } = state;
  if (role !== 'leader') return Math.min(state.electionDeadline, readDeadline(state.reads));
  const checked = options.checkQuorum ? Math.min(state.checkQuorumDeadline, state.heartbeatDeadline) : state.heartbeatDeadline;
  return state.transferTarget === 0 ? checked : Math.min(checked, state.transferDeadline);
}

// A role that was told already is not made again: this runs every turn.
function takeRole(state: RaftState): RoleChange | undefined {
  const { lastRole, currentTerm } = state;
  const role = neutralRole(state);
  const settled = isSettled(state);
  const leader = state.leader === 0 ? undefined : state.leader;
  const same =
    lastRole.role === role && lastRole.epoch.round === currentTerm && lastRole.leader === leader && lastRole.settled === settled;
  if (same) return undefined;
  state.lastRole = currentRole(state);
  return state.lastRole;
}

/** Raft's role in the neutral words. A pre-candidate asks to lead, so it is a candidate; a member without a vote is a learner. */
export function currentRole(state: RaftState): RoleChange {
  const { currentTerm, leader, suspectedAt, electedAt } = state;
  invariant(state.role !== 'leader' || leader === state.self, 'a leader follows itself');
  return {
    role: neutralRole(state),
    epoch: { round: currentTerm, owner: 0 },
    leader: leader === 0 ? undefined : leader,
    ready: state.role === 'leader',
    settled: isSettled(state),
    suspectedAt,
    electedAt,
    readyAt: electedAt,
  };
}

function neutralRole(state: RaftState): RoleChange['role'] {
  if (state.role === 'leader') return 'leader';
  if (state.role !== 'follower') return 'candidate';
  return state.isVoter ? 'follower' : 'learner';
}
