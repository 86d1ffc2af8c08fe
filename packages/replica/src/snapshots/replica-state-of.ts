import type { AppliedState } from '../apply/applied-state.ts';
import type { ReplicaState } from './snapshot-format.ts';

/** Returns what a snapshot holds besides the state machine's bytes. `version` is the active one. */
export function replicaStateOf(
  { ordinal, clusterMs, wallMs, tenure, tokens, marks, sessions, commandIds }: AppliedState,
  version: number,
): ReplicaState {
  return {
    ordinal,
    clusterMs,
    wallMs,
    tenure,
    tokens,
    marks: marks.encode(),
    version,
    sessions: sessions.list(),
    commandIds: commandIds.encode(),
  };
}
