import { at, compareEpochs, lastOf, noEpoch, sliceEntries } from '@quorate/interface';
import type { Config, CoreSetup, Index, Recovered } from '@quorate/interface';
import { quorumsOfSize } from '@quorate/quorum';
import {
  restoreOrHalt,
  configsOf,
  inconsistentJournal,
  createNextBatch,
  createOutbox,
  createReadState,
  unreportedRole,
  recoverConfigs,
} from '@quorate/replicated-log';
import type { LoggedConfig } from '@quorate/replicated-log';
import { decodePromised } from '../ballot.ts';
import type { Ballot } from '../ballot.ts';
import { createCanvass } from '../election/canvass.ts';
import { createCatchUp } from '../catch-up/catch-up.ts';
import { createLog, appendUncachedVotes, putVotes } from './log.ts';
import type { SlotLog } from './log.ts';
import { deriveMembership } from '../membership/membership.ts';
import type { MultiPaxosOptions } from '../options.ts';
import { createQuorumReads } from '../quorum-reads.ts';
import { resetElectionTimer } from '../election/roles.ts';
import { createRanges } from './slot-ranges.ts';
import type { MultiPaxosState } from '../state.ts';

interface RestoredState {
  readonly promised: Ballot;
  readonly log: SlotLog;
  readonly commitIndex: Index;
  readonly configs: LoggedConfig[];
  readonly configSlots: Index[];
}

/**
 * Builds a member's state from its journal at startup. If the journal is corrupt or inconsistent, the member starts halted: it
 * neither promises nor accepts, and every drain reports the reason.
 */
export function recoverState(setup: CoreSetup, options: MultiPaxosOptions): MultiPaxosState {
  const { restored, halted } = restoreOrHalt(setup.recovered, (recovered) => restore(recovered, setup.genesis));
  const state = createState(setup, options, restored);
  state.halted = halted;
  const newest = at(restored.configs, restored.configs.length - 1);
  deriveMembership(state, newest.config);
  resetElectionTimer(state);
  // The only voter prepares a ballot at once: no other member can be the leader.
  if (state.isVoter && newest.config.voters.length === 1) state.electionDeadline = setup.now;
  if (newest.config.id !== 0) state.out.configs.push({ stage: 'active', config: newest.config, index: newest.index });
  return state;
}

function restore(recovered: Recovered, genesis: Config): RestoredState | string {
  const promised = decodePromised(recovered.hardState);
  if (promised === undefined) return inconsistentJournal('the hard state is malformed, or was written by a newer version');
  const commitIndex = Math.max(recovered.commit, recovered.snapshot?.index ?? 0);
  const log = rebuildLog(recovered, commitIndex, promised);
  if (typeof log === 'string') return inconsistentJournal(log);
  const configs = recoverConfigs(recovered, genesis, commitIndex);
  if (configs === undefined) return inconsistentJournal('a configuration entry cannot be decoded');
  return { promised, log, commitIndex, configs, configSlots: configSlotsAbove(commitIndex, recovered) };
}

// The log may have holes only above the commit index.
function rebuildLog(recovered: Recovered, commitIndex: Index, promised: Ballot): SlotLog | string {
  const log = chooseBase(recovered);
  for (const { from, to, epoch } of recovered.runs) {
    if (epoch.round === 0 || compareEpochs(epoch, promised) > 0)
      return `slot ${from} has a vote of ballot ${epoch.round}.${epoch.owner}, above the promise ${promised.round}.${promised.owner}`;
    const first = Math.max(from, log.base + 1);
    const last = Math.min(to, commitIndex);
    if (first > last) continue;
    if (first !== log.last + 1)
      return `slots are missing before slot ${first}, although all slots up to ${commitIndex} were chosen`;
    appendUncachedVotes(log, { from: first, to: last, ballot: epoch });
  }
  if (log.last < commitIndex) return `all slots up to ${commitIndex} were chosen, but the log ends at ${log.last}`;
  return appendTail(log, recovered, commitIndex);
}

// Chooses the log's base, whose ballot must be known. If the journal was compacted to a point below the snapshot, its first
// remaining entry becomes the base.
function chooseBase({ runs, snapshot }: Recovered): SlotLog {
  const index = snapshot?.index ?? 0;
  const first = runs[0];
  if (first === undefined || first.from > index) return createLog(index, snapshot?.epoch ?? noEpoch);
  return first.from <= 1 ? createLog(0, noEpoch) : createLog(first.from, first.epoch);
}

function appendTail(log: SlotLog, { tail, runs }: Recovered, commitIndex: Index): SlotLog | string {
  let held = 0;
  for (const batch of tail) {
    if (batch.count === 0 || lastOf(batch) <= commitIndex) continue;
    const fresh = batch.first <= commitIndex ? sliceEntries(batch, commitIndex + 1, lastOf(batch)) : batch;
    if (fresh.first <= log.last) return `slot ${fresh.first} occurs twice`;
    putVotes(log, fresh);
    held += fresh.count;
  }
  let expected = 0;
  for (const { from, to } of runs) if (to > commitIndex) expected += to - Math.max(from, commitIndex + 1) + 1;
  return held === expected ? log : `the payloads of ${expected - held} slots above ${commitIndex} are missing`;
}

// Returns the slots above the commit index that contain a configuration. It takes effect only if it is chosen there.
function configSlotsAbove(commitIndex: Index, { configs }: Recovered): Index[] {
  return configs.flatMap((batch) => configsOf(batch).map(({ index }) => index)).filter((slot) => slot > commitIndex);
}

const never = Number.POSITIVE_INFINITY;
const nobody = quorumsOfSize([], 0);

/**
 * On FIFO links, the number of heartbeats after which an unacknowledged Accept is retransmitted. Such links lose nothing, so a
 * late Accept is usually just queued, and an early retry would add load. A retry is still needed because an acceptor ignores
 * Accepts while its memory for votes is full.
 */
const fifoResendHeartbeats = 20;

function createState(
  setup: CoreSetup,
  options: MultiPaxosOptions,
  { promised, log, ...restored }: RestoredState,
): MultiPaxosState {
  return {
    self: setup.self,
    incarnation: setup.incarnation,
    options,
    limits: setup.limits,
    random: setup.random,
    tracing: setup.tracing,
    promised,
    log,
    snapshot: setup.recovered.snapshot,
    promiseWrite: 0,
    promiseChanged: false,
    unwritten: { ...createNextBatch(), installs: false },
    pendingAccepted: { to: 0, ballot: noEpoch, slots: createRanges() },
    commitIndex: restored.commitIndex,
    learnedNow: false,
    chosen: createRanges(),
    appliedIndex: setup.recovered.snapshot?.index ?? 0,
    catchUp: createCatchUp(restored.commitIndex),
    configs: restored.configs,
    configSlots: restored.configSlots,
    instance: { number: 0, isGenesis: true, isStopping: false, early: undefined },
    q1: nobody,
    q2: nobody,
    isVoter: false,
    links: new Map(),
    peers: [],
    peerById: new Map(),
    phase: 'idle',
    ballot: noEpoch,
    seen: promised,
    leader: 0,
    phase1: undefined,
    firstSlot: 1,
    nextSlot: 1,
    settledSlot: 0,
    ownAcked: createRanges(),
    openBytes: 0,
    choiceChecked: true,
    genesisSlot: 0,
    heartbeat: { deadline: never, count: 0, resendAfter: setup.fifoLinks === true ? fifoResendHeartbeats : 1 },
    transfer: { target: 0, deadline: never, asked: false },
    notices: [],
    lastFetch: 0,
    reads: createReadState('read-index', options.lease, setup.now),
    quorumReads: createQuorumReads(),
    now: setup.now,
    ...noElection(),
    ...noWrites(),
    announcedDeadline: never,
    stallCompensated: false,
    receiving: undefined,
    replaced: [],
    suspectedAt: 0,
    electedAt: 0,
    lastRole: unreportedRole,
    lastCommit: { index: 0, gate: 0 },
    out: createOutbox(),
    counters: noCounters(),
    halted: undefined,
  };
}

function noElection(): Pick<
  MultiPaxosState,
  'electionDeadline' | 'prepareDeadline' | 'promiseAskedFrom' | 'followedSince' | 'losses' | 'canvass' | 'attempts'
> {
  return {
    electionDeadline: never,
    prepareDeadline: never,
    promiseAskedFrom: 0,
    followedSince: 0,
    losses: new Map(),
    canvass: createCanvass(),
    attempts: 0,
  };
}

function noCounters(): MultiPaxosState['counters'] {
  return {
    elections: 0,
    preemptions: 0,
    reproposed: 0,
    holesFilled: 0,
    learned: 0,
    malformed: 0,
    damagedReads: 0,
    refusedReconfigurations: 0,
    lateWakes: 0,
    untaught: 0,
  };
}

function noWrites(): Pick<MultiPaxosState, 'writeNumber' | 'persisted' | 'persistedAt' | 'writesInFlight' | 'writingBytes'> {
  return { writeNumber: 0, persisted: 0, persistedAt: 0, writesInFlight: [], writingBytes: 0 };
}
