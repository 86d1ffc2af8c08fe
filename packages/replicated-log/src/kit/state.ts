import { decodeText, encodeText } from '@quorate/interface';
import type { CoreLimits, CoreSetup, Index, MemberId, Recovered, SnapshotMeta } from '@quorate/interface';
import { isCount } from '../log/entry-checks.ts';
import { createLog } from '../log/entry-log.ts';
import type { EntryLog, EpochStart } from '../log/entry-log.ts';
import { offsetAfter } from '../log/log-cache.ts';
import { createNextBatch } from '../log/next-batch.ts';
import { inconsistentJournal, recoverEntries, restoreOrHalt } from '../log/recovery.ts';
import type { WrittenLog } from '../log/written-log.ts';
import { createOutbox } from '../outbox.ts';
import { unreportedRole } from '../turn.ts';
import type { Message } from './messages.ts';
import { misuse } from './usage.ts';

/** The state that the parts of the kit share. */
export interface KitState extends WrittenLog<Message> {
  readonly self: MemberId;
  readonly peers: readonly MemberId[];
  readonly limits: CoreLimits;
  epoch: number;
  /** The write that stores the epoch, or Infinity until the end of the turn in which it has changed. */
  epochWrite: number;
  role: 'leader' | 'follower' | 'candidate';
  leader: MemberId | undefined;
  /** The author's stored fields, and a copy of them as they were last written. */
  readonly stored: Record<string, unknown>;
  readonly written: Record<string, unknown>;
  appliedIndex: Index;
  snapshot: SnapshotMeta | undefined;
  download: { readonly peer: MemberId; readonly meta: SnapshotMeta } | undefined;
  /** The epochs of committed entries that a received snapshot replaced. `metaAt` needs them until that snapshot is applied. */
  replacedEpochs: readonly EpochStart[];
}

/** Restores a member from its journal. If the journal is damaged, the member is halted. */
export function recoverState(setup: CoreSetup, initial: object): KitState {
  const { self, genesis, limits, now, tracing } = setup;
  if (genesis.learners.length > 0 || !genesis.voters.includes(self))
    throw misuse('a protocol from defineProtocol has a fixed set of voters, and no learners. Start every member as a voter.');
  const { restored, halted } = restoreOrHalt(setup.recovered, restore);
  const { log, epoch, commitIndex, snapshot } = restored;
  const stored = { ...initial, ...restored.stored };
  return {
    self,
    peers: Object.freeze(genesis.voters.filter((id) => id !== self).sort((a, b) => a - b)),
    limits,
    epoch,
    epochWrite: 0,
    role: 'follower',
    leader: undefined,
    stored,
    written: { ...stored },
    appliedIndex: snapshot?.index ?? 0,
    snapshot,
    download: undefined,
    replacedEpochs: [],
    log,
    commitIndex,
    commitOffset: offsetAfter(log, commitIndex),
    durableIndex: log.lastIndex,
    writesInFlight: [],
    unwritten: createNextBatch(),
    hardStateWrite: 0,
    hardStateChanged: false,
    now,
    links: new Map(),
    writeNumber: 0,
    persisted: 0,
    persistedAt: now,
    lastCommit: { index: commitIndex, gate: 0 },
    lastRole: unreportedRole,
    announcedDeadline: Number.POSITIVE_INFINITY,
    stallCompensated: false,
    tracing,
    counters: { lateWakes: 0, malformed: 0 },
    out: createOutbox(),
    halted,
  };
}

/** A leader acts only once its epoch is on disk. Otherwise it could lead the same epoch again after a crash, with other entries. */
export function isReady({ role, persisted, epochWrite }: KitState): boolean {
  return role === 'leader' && persisted >= epochWrite;
}

interface HardState {
  readonly epoch: number;
  readonly stored: object;
}

function restore(
  recovered: Recovered,
): (HardState & { log: EntryLog; commitIndex: Index; snapshot: SnapshotMeta | undefined }) | string {
  const { snapshot, hardState } = recovered;
  const hard = hardState === undefined ? { epoch: 0, stored: {} } : decodeHardState(hardState);
  if (hard === undefined) return inconsistentJournal('its hard state cannot be decoded');
  const log = createLog(snapshot?.index ?? 0, snapshot ? [{ epoch: snapshot.epoch.round, first: snapshot.index }] : []);
  const commitIndex = Math.max(recovered.commit, log.baseIndex);
  const problem = recoverEntries(log, recovered, commitIndex);
  if (problem !== undefined) return inconsistentJournal(problem);
  return { epoch: Math.max(hard.epoch, log.lastEpoch), stored: hard.stored, log, commitIndex, snapshot };
}

export function encodeHardState({ epoch, stored }: HardState): Uint8Array {
  return encodeText(JSON.stringify({ epoch, stored }));
}

function decodeHardState(bytes: Uint8Array): HardState | undefined {
  try {
    const hard = JSON.parse(decodeText(bytes) ?? '') as HardState;
    return isCount(hard.epoch) && typeof hard.stored === 'object' ? hard : undefined;
  } catch {
    return undefined; // The bytes are not a JSON object.
  }
}

/** True for the values that JSON restores exactly, and whose change a comparison detects. */
export function isStorable(value: unknown): boolean {
  return typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value);
}

/** Returns the hard state to write, if the epoch or a stored field has changed in this turn. */
export function changedHardState(state: KitState): Uint8Array | undefined {
  const { stored, written } = state;
  for (const name in stored) {
    if (!(name in written)) throw misuse(`member.stored.${name} is not declared. Give it an initial value in "stored".`);
    if (stored[name] === written[name]) continue;
    if (!isStorable(stored[name]))
      throw misuse(
        `member.stored.${name} cannot be stored. Assign a finite number, a boolean or a string, such as 0 for "nobody".`,
      );
    written[name] = stored[name];
    state.hardStateChanged = true;
  }
  return state.hardStateChanged ? encodeHardState(state) : undefined;
}
