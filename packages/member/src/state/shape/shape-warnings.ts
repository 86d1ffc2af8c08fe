import { pathText } from '../mutations/patches/writes.ts';
import { absentPaths, type ChangedKind, type Default, kindOf, valueAt } from './fields.ts';
import type { KnownFields } from './known-fields.ts';
import type { Definition, ProgramInitial } from './program-initial.ts';

interface Situation extends KnownFields {
  readonly definition: Definition;
  readonly program: ProgramInitial;
  readonly state: object;
  readonly added: readonly Default[];
  readonly lost: readonly Default[];
  readonly changed: readonly ChangedKind[];
  /** True if the state has the shape of `initial`, or a later one. */
  readonly isDue: boolean;
}

/** Describes what a program's `initial` may not have meant, and the fields of which the data cannot tell whether they should exist. */
export function shapeWarnings(situation: Situation): readonly string[] {
  const checks = situation.isDue ? [otherKind, lostFields] : [movedWhileDeleted];
  return checks.flatMap((check) => check(situation) ?? []);
}

function otherKind({ definition, changed: [first] }: Situation): string | undefined {
  return first && otherKindText(definition.name, first);
}

export function otherKindText(name: string, [path, own, stored]: ChangedKind): string {
  return (
    `${pathText(path)} of ${name} is ${kindOf(own)} in initial, but ${kindOf(stored)} in the data, which an edit never changes. ` +
    'Raise version, set minVersion and initialVersion to that version, and convert the value in upgrade. ' +
    'If the field may hold both kinds, give it null in initial.'
  );
}

function lostFields({ definition, state, lost }: Situation): string | undefined {
  const outermost = lost.filter(([, path]) => valueAt(state, path.slice(0, -1)) !== undefined);
  if (outermost.length === 0) return undefined;
  return (
    `the data of ${definition.name} lacks ${named(outermost.map(([, path]) => pathText(path)))}, which initial has. An upgrade or a program without that field may have removed it on purpose, ` +
    'so it does not get its default again, and mutations and queries that read it fail. Set it in a mutation, or remove it from initial.'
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
