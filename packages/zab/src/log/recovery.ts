import { at } from '@quorate/interface';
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
import type { EntryLog, EpochStart, LoggedConfig } from '@quorate/replicated-log';
import { createFollowerState } from '../election/follower.ts';
import { deriveMembership } from '../membership/membership.ts';
import type { ZabOptions } from '../options.ts';
import type { ZabState } from '../state.ts';
import { createElectionState, startElection } from '../election/votes.ts';
import { decodeEpochStarts, decodeHardState } from '../zxid.ts';
import type { HardState } from '../zxid.ts';

interface RestoredState {
  readonly hardState: HardState;
  readonly log: EntryLog;
  readonly commitIndex: Index;
  readonly configs: LoggedConfig[];
}

/**
 * Builds a member's state from its journal at startup. The member is LOOKING and delivers only the txns that it knew to be
 * committed; the rest wait for UPTODATE. If the journal is corrupt or inconsistent, the member starts halted: it neither votes
 * nor responds, and every drain reports the reason.
 */
export function recoverState(setup: CoreSetup, options: ZabOptions): ZabState {
  const { restored, halted } = restoreOrHalt(setup.recovered, (recovered) => restore(recovered, setup.genesis));
  const state = createState(setup, options, restored);
  state.halted = halted;
  deriveMembership(state);
  if (state.halted === undefined) startElection(state);
  const newest = restored.configs.findLast(({ index }) => index <= state.commitIndex);
  if (newest !== undefined && newest.config.id !== 0)
    state.out.configs.push({ stage: 'active', config: newest.config, index: newest.index });
  return state;
}

function restore(recovered: Recovered, genesis: Config): RestoredState | string {
  const hardState =
    recovered.hardState === undefined ? { acceptedEpoch: 0, currentEpoch: 0 } : decodeHardState(recovered.hardState);
  if (hardState === undefined) return inconsistentJournal('the hard state is malformed, or was written by a newer version');
  const { acceptedEpoch, currentEpoch } = hardState;
  const commitIndex = Math.max(recovered.commit, recovered.snapshot?.index ?? 0);
  const log = chooseBase(recovered);
  if (typeof log === 'string') return inconsistentJournal(log);
  const problem = recoverEntries(log, recovered, commitIndex);
  if (problem !== undefined) return inconsistentJournal(problem);
  // Only these two cases are inconsistent. A last txn with an epoch above `currentEpoch` is legal, and results from an
  // interrupted synchronisation.
  if (acceptedEpoch < currentEpoch)
    return inconsistentJournal(`the accepted epoch ${acceptedEpoch} is below the current epoch ${currentEpoch}`);
  if (acceptedEpoch < log.lastEpoch)
    return inconsistentJournal(`the log contains epoch ${log.lastEpoch}, above the accepted epoch ${acceptedEpoch}`);
  const configs = recoverConfigs(recovered, genesis, log.lastIndex);
  return configs === undefined
    ? inconsistentJournal('a configuration entry cannot be decoded')
    : { hardState, log, commitIndex, configs };
}

// Chooses the log's base, whose zxid must be known. If the journal was compacted to a point below the snapshot, its first
// remaining entry becomes the base, and the snapshot's epoch table says where that entry's epoch began.
function chooseBase({ runs, snapshot }: Recovered): EntryLog | string {
  const index = snapshot?.index ?? 0;
  const starts = snapshot === undefined ? [] : decodeEpochStarts(snapshot.core);
  if (starts === undefined) return "the epoch table in the snapshot's metadata is malformed";
  const first = runs[0];
  if (first === undefined || at(runs, runs.length - 1).to < index || first.from === index + 1) return createLog(index, starts);
  if (first.from > index + 1) return `entries are missing before entry ${first.from}`;
  if (first.from <= 1) return createLog(0, []);
  const base = startsUpTo(starts, first.from);
  return base.at(-1)?.epoch === first.epoch.round
    ? createLog(first.from, base)
    : `the epoch table in the snapshot's metadata does not cover entry ${first.from}`;
}

function startsUpTo(starts: readonly EpochStart[], index: Index): EpochStart[] {
  const known = starts.filter(({ first }) => first <= index);
  return known.slice(-1);
}

function createState(setup: CoreSetup, options: ZabOptions, { hardState, log, commitIndex, configs }: RestoredState): ZabState {
  const { self, incarnation, limits, random, tracing, now, recovered } = setup;
  const never = Number.POSITIVE_INFINITY;
  return {
    self,
    incarnation,
    options,
    limits,
    random,
    tracing,
    redials: setup.redials === true,
    acceptedEpoch: hardState.acceptedEpoch,
    currentEpoch: hardState.currentEpoch,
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
    role: 'looking',
    phase: 'election',
    commitIndex,
    commitOffset: 0,
    appliedIndex: recovered.snapshot?.index ?? 0,
    configs,
    configsReported: commitIndex,
    active: at(configs, 0).config,
    quorum: majorities([]),
    isVoter: false,
    links: new Map(),
    peers: [],
    peerById: new Map(),
    now,
    announcedDeadline: never,
    stallCompensated: false,
    replaced: [],
    election: createElectionState(),
    follower: createFollowerState(),
    newEpoch: 0,
    strandedEpoch: 0,
    strandedSince: 0,
    discoveryDeadline: never,
    initialLast: 0,
    heartbeatDeadline: never,
    quorumDeadline: never,
    commitChecked: true,
    rollsOver: false,
    transferTarget: 0,
    transferDeadline: never,
    designated: false,
    damagedTo: 0,
    lastFetch: 0,
    reads: createReadState('sync', options.lease, now),
    suspectedAt: 0,
    electedAt: 0,
    readyAt: 0,
    lastRole: unreportedRole,
    lastCommit: { index: 0, gate: 0 },
    out: createOutbox(),
    counters: { elections: 0, malformed: 0, illegal: 0, gaps: 0, damagedReads: 0, refusedReconfigurations: 0, lateWakes: 0 },
    halted: undefined,
  };
}
