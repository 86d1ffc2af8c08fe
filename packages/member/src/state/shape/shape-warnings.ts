import { pathText } from '../mutations/patches/writes.ts';
import { absentPaths, changedKind, type Default, kindOf, valueAt } from './fields.ts';
import type { KnownFields } from './known-fields.ts';
import type { Definition, ProgramInitial } from './program-initial.ts';

interface Situation extends KnownFields {
  readonly definition: Definition;
  readonly program: ProgramInitial;
  readonly state: object;
  readonly added: readonly Default[];
  /** The JSON of the `initial` with which the data was created, if it is known. */
  readonly first: string | undefined;
  readonly isEdited: boolean;
  /** True if the state has the shape of `initial`, or a later one. */
  readonly isDue: boolean;
  readonly looksRenamed: boolean;
}

/** Describes what a program's `initial` cannot have meant, and the fields of which the data cannot tell whether they should exist. */
export function shapeWarnings(situation: Situation): readonly string[] {
  const checks = situation.isDue ? [otherKind, lostFields, staleVersion] : [renamed, movedWhileDeleted];
  return checks.flatMap((check) => check(situation) ?? []);
}

function renamed({ definition: { name, version, initialVersion }, looksRenamed }: Situation): string | undefined {
  if (!looksRenamed) return undefined;
  const otherwise =
    initialVersion === undefined
      ? 'If initial has the shape of version 1, set initialVersion: 1.'
      : `If initial has the shape of version ${initialVersion}, deploy its edit first, and the new version afterwards.`;
  return `initial of ${name} seems to have the shape of version ${version}. Set initialVersion: ${version}, or new clusters and groups will run upgrade on that shape. ${otherwise}`;
}

function otherKind({ definition: { name, initial }, isEdited, state }: Situation): string | undefined {
  const found = isEdited ? changedKind(initial, state) : undefined;
  if (found === undefined) return undefined;
  const [path, own, stored] = found;
  return (
    `${pathText(path)} of ${name} is ${kindOf(own)} in initial, but ${kindOf(stored)} in the data, which an edit never changes. ` +
    'Raise version, set initialVersion to that version, and convert the value in upgrade.'
  );
}

function lostFields({ definition, program, state, unattended = [] }: Situation): string | undefined {
  const absent = unattended.length === 0 ? [] : absentPaths(program.fields, state).map(pathText);
  const lost = absent.filter((path) => unattended.includes(path));
  if (lost.length === 0) return undefined;
  return (
    `the data of ${definition.name} lacks ${named(lost)}, which initial has. An upgrade or a program without that field may have removed it on purpose, ` +
    'so it does not get its default again. Set it in a mutation, or remove it from initial.'
  );
}

/** A conversion that keeps a field's name leaves no trace in the fields. It shows only in what `upgrade` does to `initial`. */
function staleVersion({ definition, program, first, isEdited }: Situation): string | undefined {
  const { name, upgrade, version = 1, initialVersion = 1 } = definition;
  if (upgrade === undefined || version <= initialVersion || !(initialVersion > 1 || (isEdited && first !== undefined)))
    return undefined;
  const original: unknown = initialVersion > 1 ? undefined : JSON.parse(first as string);
  const found = program.converted.find(([path, own]) => original === undefined || (valueAt(original, path) ?? own) !== own);
  if (found === undefined) return undefined;
  const [path, own, upgraded] = found.map((part, i) => (i === 0 ? pathText(found[0]) : JSON.stringify(part).slice(0, 100)));
  return (
    `new clusters and groups of ${name} run upgrade on initial, which changes ${path} from ${own} to ${upgraded}. ` +
    `Give initial the shape of version ${version} if it has another, and set initialVersion: ${version}.`
  );
}

function movedWhileDeleted({ definition, program, fields, state, added }: Situation): string | undefined {
  const gone = added.length === 0 ? [] : absentPaths(fields, state).filter((path) => valueAt(program.fields, path) === undefined);
  const newKeys = JSON.stringify(added);
  // A field that keeps its key stays deleted, wherever `upgrade` moves it.
  const doubtful = gone.filter((path) => !newKeys.includes(JSON.stringify(path.at(-1))));
  if (doubtful.length === 0) return undefined;
  return (
    `the data of ${definition.name} lacks ${named(doubtful.map(pathText))}, and initial no longer has that key. If the new version gives ` +
    'the field another name, it gets its default again. To prevent that, set the new field to null in upgrade.'
  );
}

function named(paths: readonly string[]): string {
  return paths.slice(0, 5).join(', ') + (paths.length > 5 ? ` and ${paths.length - 5} more` : '');
}
