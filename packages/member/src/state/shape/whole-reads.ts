import { ConsensusError } from '@quorate/interface';
import { readNote } from '../deploys/snapshot-note.ts';
import { missingParts, withDefaults } from './fields.ts';
import { type Definition, ProgramInitial } from './program-initial.ts';
import { withVersion } from './version-of.ts';

/** Returns the refusal of a call that would see a version below `minVersion`. */
export function tooOldText(
  { name, minVersion }: Pick<Definition, 'name' | 'minVersion'>,
  version: number,
  reason: string,
): string {
  return `this program needs version ${minVersion} of ${name}, but version ${version} is active: ${reason}.`;
}

/** Parses a member's answer to a read of the whole state. Throws `E_VERSION` if the reader's program refuses its version. */
export function parseWhole(text: string, program: Partial<Definition> | undefined): object {
  const [state, noted] = [JSON.parse(text) as object, readNote(text).version];
  const version = noted ?? 1;
  const { name = '', minVersion = 1 } = program ?? {};
  // A member with commands tells a client no version.
  if (version >= minVersion) return withVersion(state, program?.runsOnLeader === true ? version : noted);
  const reason = 'the new version waits for all members to have it, and status() of a member names those that do not';
  throw new ConsensusError('E_VERSION', tooOldText({ name, minVersion }, version, reason), 'not-applied');
}

/** Like {@link parseWhole}, for a node without a replica, which adds the defaults of its program's new fields. */
export function viewOfWhole(text: string, definition: Definition, initialVersion: number): object {
  const [state, { fields, version = 1 }] = [parseWhole(text, definition), readNote(text)];
  if (fields === undefined || version < initialVersion || definition.runsOnLeader !== true) return withVersion(state, version);
  const added = ProgramInitial.of(definition).unknownIn(fields);
  const defaults = added.flatMap((field) => [...missingParts(state, field)]);
  return withVersion(withDefaults(state, defaults), version);
}
