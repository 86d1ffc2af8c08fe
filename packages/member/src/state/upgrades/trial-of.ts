import type { CurrentState } from '../current-state.ts';
import { type Path, pathText } from '../mutations/patches/writes.ts';
import { valueAt } from '../shape/fields.ts';
import { type Definition, ProgramInitial } from '../shape/program-initial.ts';
import { undefinedProperty } from './searches.ts';
import type { Trial } from './try-upgrade.ts';

type Test = (path: Path) => boolean;

/** Describes the trial of a version on the current state, with the checks that need the known fields. */
export function trialOf(
  definition: Definition,
  current: CurrentState<object>,
  patches: Pick<Trial, 'treeKeys'>,
  to: number,
): Trial {
  const [{ shape }, program] = [current, ProgramInitial.of(definition)];
  const latest = (): Pick<Trial, 'state' | 'treeKeys'> => ({ state: current.state, treeKeys: patches.treeKeys });
  const known = shape.shared?.fields ?? program.fields;
  const [isKnown, isOwn] = [known, program.fields].map((fields) => (path: Path) => valueAt(fields, path) !== undefined) as [
    Test,
    Test,
  ];
  const { renamedField } = shape;
  return {
    ...latest(),
    definition,
    from: shape.version,
    to,
    latest,
    room: definition.upgrade && shape.context?.upgradeRoom(),
    unstored: shape.unstored(),
    obstacle:
      renamedField &&
      `initial seems to have the shape of version ${definition.version}: it has new fields, and lacks ${pathText(renamedField)}, which upgrade removes. ` +
        `Set initialVersion: ${definition.version}. If initial has the shape of version ${shape.initialVersion}, keep that field in it.`,
    *judgeMissing(read, result) {
      // Further down, a missing key is commonly a lookup in a map.
      const stranger = read.find((path) => path.length === 1 && !isKnown(path) && !isOwn(path));
      const deleted = read.find((path) => isKnown(path) && !isOwn(path) && valueAt(current.state, path) === undefined);
      const isNew: Test = (path) => isOwn(path) && !isKnown(path);
      const renamed = deleted && (yield* undefinedProperty(result, (path) => !isNew(path)));
      if (deleted !== undefined && renamed !== undefined)
        return `upgrade reads ${pathText(deleted)}, which was deleted, and leaves ${pathText(renamed)} undefined, which would bring its default back. Assign null or a value there.`;
      // Code that tests for an optional field stores no `undefined`, except to remove a field or to leave a new one to its default.
      const hole = stranger && (yield* undefinedProperty(result, (path) => isKnown(path) !== isOwn(path)));
      if (stranger === undefined) return undefined;
      const advice = shape.isBlank
        ? `If initial has the shape of version ${to}, set initialVersion: ${to}.`
        : 'If a skipped deploy has added that field, deploy that program first.';
      const leaves = hole === undefined ? '' : `, and leaves ${pathText(hole)} undefined`;
      const text = `upgrade of ${definition.name} reads ${pathText(stranger)}, which this data has never had${leaves}. ${advice} If the field is optional, test for it with "in".`;
      if (hole === undefined && program.isNewWarning(text)) shape.context?.warn(text);
      return hole && text;
    },
  };
}
