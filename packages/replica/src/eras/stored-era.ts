import { decodeText, encodeText, failure, invariant } from '@quorate/interface';
import type { CoreKind, Failure, Recovered, SnapshotMeta } from '@quorate/interface';
import type { CheckedState } from '../divergence/checked-state.ts';
import { decodeJson, isEra } from './era.ts';
import type { Era } from './era.ts';

const magic = 'quorate-era ';
const newline = 10;

/**
 * The replica's own records precede the core's bytes in the journal's hard state, as a line with the magic text and JSON. Format 1 has the
 * era's record. Format 2 has the checks of the state, and the era's record after era 0. Without either record there is no line.
 */
export function wrapHardState(era: Era | undefined, hardState: Uint8Array, checked?: CheckedState): Uint8Array {
  if (era === undefined && checked === undefined) return hardState;
  const line = encodeText(`${magic}${JSON.stringify({ format: checked === undefined ? 1 : 2, era, checked })}\n`);
  const bytes = new Uint8Array(line.length + hardState.length);
  bytes.set(line);
  bytes.set(hardState, line.length);
  return bytes;
}

/** Undoes {@link wrapHardState}. */
export function coreHardState(wrapped: Uint8Array): Uint8Array {
  return hasRecords(wrapped) ? new Uint8Array(wrapped.subarray(wrapped.indexOf(newline) + 1)) : wrapped;
}

function hasRecords(hardState: Uint8Array | undefined): hardState is Uint8Array {
  return hardState !== undefined && decodeText(hardState.subarray(0, magic.length)) === magic;
}

function recordsOf(hardState: Uint8Array): ReturnType<typeof decodeJson> {
  return decodeJson(hardState.subarray(magic.length, hardState.indexOf(newline)));
}

/** Returns the stored checks of the state. {@link storedEra} must have accepted the format. */
export function storedChecks({ hardState }: Pick<Recovered, 'hardState'>): CheckedState | undefined {
  return hasRecords(hardState) ? (recordsOf(hardState)['checked'] as CheckedState | undefined) : undefined;
}

/** Returns the era of a journal, or undefined for era 0. */
export function storedEra({ hardState }: Recovered): Era | undefined | Failure {
  if (!hasRecords(hardState)) return undefined;
  const { format, era } = recordsOf(hardState);
  if (format === 2 && era === undefined) return undefined;
  if ((format === 1 || format === 2) && isEra(era)) return era;
  return failure('E_VERSION', 'the journal was written by a newer release. Upgrade this member. The data was not changed.', 78);
}

/** Returns the part of a journal that belongs to its last era, as if that era's core had written all of it. */
export function recoveredIn<M>(era: Era | undefined, kind: CoreKind<M>, recovered: Recovered): Recovered {
  if (era === undefined && !hasRecords(recovered.hardState)) return recovered;
  const { snapshot, runs, configs } = recovered;
  const own = recovered.hardState && coreHardState(recovered.hardState);
  const hardState = own?.length === 0 ? undefined : own;
  if (era === undefined) return { ...recovered, hardState };
  const { base } = era;
  return {
    ...recovered,
    hardState,
    snapshot: snapshot !== undefined && snapshot.index >= base ? snapshot : baseSnapshot(era, kind),
    runs: runs.filter(({ from }) => from > base),
    configs: configs.filter(({ first }) => first > base),
  };
}

/** This snapshot has no file. No peer needs one, because a member joins an era only with the state at its base, or a later one. */
function baseSnapshot<M>({ base: index, config }: Era, kind: CoreKind<M>): SnapshotMeta {
  invariant(kind.baseAt !== undefined, 'the core of an era must have baseAt');
  const { epoch, core } = kind.baseAt(index, config);
  return { id: `base${index}`, index, epoch, ordinal: 0, configs: [config], core, stateMachine: '', version: 1, bytes: 0 };
}
