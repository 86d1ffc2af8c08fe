import { decodeText, encodeText, failure, invariant } from '@quorate/interface';
import type { CoreKind, Failure, Recovered, SnapshotMeta } from '@quorate/interface';
import { decodeJson, isEra } from './era.ts';
import type { Era } from './era.ts';

const magic = 'quorate-era ';
const format = 1;
const newline = 10;

/** After era 0, the journal's hard state is a line with the magic text and the era's record as JSON, followed by the core's bytes. */
export function wrapHardState(era: Era, hardState: Uint8Array): Uint8Array {
  const line = encodeText(`${magic}${JSON.stringify({ format, era })}\n`);
  const bytes = new Uint8Array(line.length + hardState.length);
  bytes.set(line);
  bytes.set(hardState, line.length);
  return bytes;
}

/** Undoes {@link wrapHardState}. */
export function coreHardState(wrapped: Uint8Array): Uint8Array {
  return new Uint8Array(wrapped.subarray(wrapped.indexOf(newline) + 1));
}

/** Returns the era of a journal, or undefined for era 0. */
export function storedEra({ hardState }: Recovered): Era | undefined | Failure {
  if (hardState === undefined || decodeText(hardState.subarray(0, magic.length)) !== magic) return undefined;
  const { format: written, era } = decodeJson(hardState.subarray(magic.length, hardState.indexOf(newline)));
  if (written === format && isEra(era)) return era;
  return failure('E_VERSION', 'the journal was written by a newer release. Upgrade this member. The data was not changed.', 78);
}

/** Returns the part of a journal that belongs to its last era, as if that era's core had written all of it. */
export function recoveredIn<M>(era: Era, kind: CoreKind<M>, recovered: Recovered): Recovered {
  const { snapshot, hardState, runs, configs } = recovered;
  const { base } = era;
  const own = hardState && coreHardState(hardState);
  return {
    ...recovered,
    hardState: own?.length === 0 ? undefined : own,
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
