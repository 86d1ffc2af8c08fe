import type { Apply } from '../apply/apply.ts';
import type { ReplicaState } from './snapshot-format.ts';

/** Returns what a snapshot holds besides the state machine's bytes. `version` is the active one. */
export function replicaStateOf<M>(
  { ordinal, clusterMs, wallMs, tenure, tokens, sessions, commandIds }: Apply<M>,
  version: number,
): ReplicaState {
  return { ordinal, clusterMs, wallMs, tenure, tokens, version, sessions: sessions.list(), commandIds: commandIds.encode() };
}
