import { at, noEpoch } from '@quorate/interface';
import type { Config, CoreSetup, Index, Recovered } from '@quorate/interface';
import { majorities } from '@quorate/quorum';
import {
  restoreOrHalt,
  inconsistentJournal,
  createLog,
  createNextBatch,
  createOutbox,
  createReadState,
  unreportedRole,
  recoverConfigs,
  recoverEntries,
} from '@quorate/replicated-log';
import type { EntryLog, LoggedConfig } from '@quorate/replicated-log';
import { resetElectionTimer } from '../election/election.ts';
import { termsUpTo } from './log.ts';
import { deriveMembership } from '../membership/membership.ts';
import type { RaftOptions } from '../options.ts';
import type { RaftState } from '../state.ts';
import { decodeHardState } from '../term.ts';
import type { HardState } from '../term.ts';

interface RestoredState {
  readonly hardState: HardState;
  readonly log: EntryLog;
  readonly commitIndex: Index;
  readonly configs: LoggedConfig[];
}

/**
 * Builds a member's state from its journal at startup. If the journal is corrupt or inconsistent, the member starts halted: it
 * neither votes nor responds, and every drain reports the reason.
 */
export function recoverState(setup: CoreSetup, options: RaftOptions): RaftState {
  const { restored, halted } = restoreOrHalt(setup.recovered, (recovered) => restore(recovered, setup.genesis));
  const state = createState(setup, options, restored);
  state.halted = halted;
  deriveMembership(state, at(restored.configs, restored.configs.length - 1).config);
  resetElectionTimer(state);
  // The only voter campaigns at once: no other member can be the leader.
  if (state.isVoter && state.quorum.halves.every(({ voters }) => voters.length === 1 && voters[0] === state.self))
    state.electionDeadline = setup.now;
  const newest = at(restored.configs, restored.configs.length - 1);
  if (newest.config.id !== 0) state.out.configs.push({ stage: 'active', config: newest.config, index: newest.index });
  return state;
}

function restore(recovered: Recovered, genesis: Config): RestoredState | string {
  const hardState = recovered.hardState === undefined ? { currentTerm: 0, votedFor: 0 } : decodeHardState(recovered.hardState);
  if (hardState === undefined) return inconsistentJournal('the hard state is malformed, or was written by a newer version');
  const commitIndex = Math.max(recovered.commit, recovered.snapshot?.index ?? 0);
  const log = chooseBase(recovered);
  if (typeof log === 'string') return inconsistentJournal(log);
  const problem = recoverEntries(log, recovered, commitIndex);
  if (problem !== undefined) return inconsistentJournal(problem);
  if (log.lastEpoch > hardState.currentTerm)
    return inconsistentJournal(`the log contains term ${log.lastEpoch}, above the current term ${hardState.currentTerm}`);
  const configs = recoverConfigs(recovered, genesis, log.lastIndex);
  return configs === undefined
    ? inconsistentJournal('a configuration entry cannot be decoded')
    : { hardState, log, commitIndex, configs };
}

// Chooses the log's base, whose term must be known. If the journal was compacted to a point below the snapshot, its first
// remaining entry becomes the base.
function chooseBase({ runs, snapshot }: Recovered): EntryLog | string {
  const index = snapshot?.index ?? 0;
  const term = (snapshot?.epoch ?? noEpoch).round;
  const first = runs[0];
  if (first === undefined || at(runs, runs.length - 1).to < index) return createLog(index, termsUpTo(index, term));
  if (first.from === index + 1) return createLog(index, termsUpTo(index, term));
  if (first.from > index + 1) return `entries are missing before entry ${first.from}`;
  return first.from <= 1 ? createLog(0, []) : createLog(first.from, termsUpTo(first.from, first.epoch.round));
}

function createState(setup: CoreSetup, options: RaftOptions, { hardState, log, commitIndex, configs }: RestoredState): RaftState {
  const { self, incarnation, limits, random, tracing, now, recovered } = setup;
  const never = Number.POSITIVE_INFINITY;
  return {
    self,
    incarnation,
    options,
    limits,
    random,
    tracing,
    currentTerm: hardState.currentTerm,
    votedFor: hardState.votedFor,
    log,
    snapshot: recovered.snapshot,
    writeNumber: 0,
    persisted: 0,
    persistedAt: 0,
    durableIndex: log.lastIndex,
    writesInFlight: [],
    hardStateWrite: 0,
    hardStateChanged: false,
    unwritten: createNextBatch(),
    role: 'follower',
    leader: 0,
    commitIndex,
    commitOffset: 0,
    appliedIndex: recovered.snapshot?.index ?? 0,
    configs,
    configsReported: commitIndex,
    quorum: majorities([]),
    isVoter: false,
    links: new Map(),
    peers: [],
    peerById: new Map(),
    now,
    electionDeadline: never,
    leaderContactAt: Number.NEGATIVE_INFINITY,
    leaderLost: false,
    resignedTerm: 0,
    announcedDeadline: never,
    stallCompensated: false,
    receiving: undefined,
    replaced: [],
    ackPending: false,
    ackIndex: 0,
    tally: undefined,
    transferCampaign: false,
    termStart: 0,
    heartbeatDeadline: never,
    checkQuorumDeadline: never,
    commitChecked: true,
    transferTarget: 0,
    transferDeadline: never,
    timeoutNowSent: false,
    lastFetch: 0,
    reads: createReadState('read-index', options.lease, now),
    suspectedAt: 0,
    electedAt: 0,
    lastRole: unreportedRole,
    lastCommit: { index: 0, gate: 0 },
    out: createOutbox(),
    counters: { elections: 0, malformed: 0, damagedReads: 0, refusedReconfigurations: 0, lateWakes: 0 },
    halted: undefined,
  };
}
