import type { CurrentState } from '../current-state.ts';
import { pathText } from '../mutations/patches/writes.ts';
import { valueAt } from '../shape/fields.ts';
import { type Definition, ProgramInitial } from '../shape/program-initial.ts';
import type { Trial } from './try-upgrade.ts';

/** Describes the trial of a version on the current state, and turns what it notices into warnings. */
export function trialOf(
  definition: Definition,
  current: CurrentState<object>,
  patches: Pick<Trial, 'treeKeys'>,
  to: number,
): Trial {
  const [{ shape }, program] = [current, ProgramInitial.of(definition)];
  const latest = (): Pick<Trial, 'state' | 'treeKeys'> => ({ state: current.state, treeKeys: patches.treeKeys });
  const warn = (text: string): void => {
    if (program.isNewWarning(text)) shape.context?.warn(`upgrade of ${definition.name} ${text}`);
  };
  return {
    ...latest(),
    definition,
    from: shape.version,
    to,
    latest,
    unstored: shape.unstored(),
    onMissing(path) {
      // Further down, a missing key is commonly a lookup in a map.
      if (path.length > 1 || valueAt(shape.shared?.fields, path) !== undefined || valueAt(program.fields, path) !== undefined)
        return;
      const advice = shape.isBlank
        ? `If initial has the shape of version ${to}, set initialVersion: ${to}.`
        : 'If a skipped deploy has added that field, check what upgrade has made of it.';
      warn(`reads ${pathText(path)}, which this data has never had. ${advice}`);
    },
    onShared: (path) =>
      warn(
        `puts an object of the program into the state, at ${path}. Commands will change that object, which all groups and later upgrades share. ` +
          'Assign a copy instead, such as structuredClone(object).',
      ),
  };
}
