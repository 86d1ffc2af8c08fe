import { at } from '@quorate/interface';
import type { Config } from '@quorate/interface';
import { canReconfigure, successorAmong } from '@quorate/replicated-log';
import { resign } from '../election/election.ts';
import { proposeConfig } from './membership.ts';
import { isSettled } from '../reads.ts';
import { currentConfig } from '../state.ts';
import type { RaftState } from '../state.ts';
import { onTransfer } from '../election/transfer.ts';

/**
 * Proposes a membership change. A change of voters uses joint consensus (thesis §4.3), in which both the old and the new majority
 * must agree; any other change is a single entry.
 */
export function onReconfigure(state: RaftState, change: Config, expectedId: number): void {
  if (!isSettled(state) || state.transferTarget !== 0 || !canReconfigure(state, change, expectedId)) {
    state.counters.refusedReconfigurations++;
    return;
  }
  const old = currentConfig(state);
  const id = old.id + 1;
  const keepsVoters = old.voters.length === change.voters.length && old.voters.every((voter) => change.voters.includes(voter));
  proposeConfig(state, keepsVoters ? { ...change, id } : { ...old, id, next: { ...change, id: id + 1 } });
}

/**
 * Completes a membership change. Once a joint configuration is committed, whichever member leads proposes the final one. A leader
 * that is not a voter in the final configuration then transfers leadership.
 */
export function continueReconfiguration(state: RaftState): void {
  const { index, config } = at(state.configs, state.configs.length - 1);
  if (state.transferTarget !== 0 || state.commitIndex < Math.max(index, state.termStart)) return;
  if (config.next !== undefined) return proposeConfig(state, config.next);
  if (state.isVoter) return;
  const successor = successorAmong(state.peers, config, ({ match }) => match);
  if (successor === undefined) resign(state);
  else onTransfer(state, successor);
}
