import { at } from '@quorate/interface';
import { joinCallbacks } from '@quorate/groups/internal';
import type { KeyStep, StepResult } from '../format/fields.ts';
import type { StepFailure } from '../format/replies.ts';
import type { SpaceKey } from '../routing/range-table.ts';
import type { RoutingContext } from '../routing/routing-context.ts';

/** What each step has done with one version of its record, by position. A partition that refuses reports only its failed steps. */
export type Evaluations = ReadonlyMap<number, StepResult | StepFailure>;

/** No record reaches this version. A step that demands it makes a partition evaluate the other steps without applying them. */
const impossibleVersion = Number.MAX_SAFE_INTEGER - 1;

/**
 * Finds the steps that fail on `snapshot`, which has the records of all steps at one moment. It changes nothing. A partition keeps no lock
 * when it refuses, so the votes of several partitions may show a state that never existed.
 *
 * Passes on undefined if a record has changed or been locked since, or a partition has not answered.
 */
export function confirmRefusals(
  { ranges, client }: RoutingContext,
  steps: readonly (KeyStep & SpaceKey)[],
  { snapshot, known, deadlineMs }: { snapshot: readonly StepResult[]; known: Evaluations; deadlineMs: number },
  done: (failures: StepFailure[] | undefined) => void,
): void {
  const failures: StepFailure[] = [];
  const open: number[] = [];
  for (const [step, { ifVersion, command }] of steps.entries()) {
    const [{ version }, evaluation] = [at(snapshot, step), known.get(step)];
    if ((ifVersion ?? version) !== version) failures.push({ step, cause: 'version', version, bytes: undefined });
    else if (evaluation?.version === version) {
      if ('cause' in evaluation) failures.push(evaluation);
    } else if (command !== undefined) open.push(step);
  }
  const parts = ranges.divide(steps, open);
  let isConfirmed = parts !== undefined;
  const dryRuns = (parts ?? []).map(({ group, items, positions }) => (next: () => void): void => {
    const pinned = items.map(({ key, command }, i) => ({ key, command, ifVersion: at(snapshot, at(positions, i)).version }));
    const veto = { key: at(items, 0).key, command: undefined, ifVersion: impossibleVersion };
    client.submit(group, { do: 'run', steps: [...pinned, veto], mayGrow: true }, deadlineMs, (answer) => {
      const found = answer.is === 'failed' ? answer.failures.filter(({ step }) => step < pinned.length) : undefined;
      if (found === undefined || found.some(({ cause }) => cause === 'version')) isConfirmed = false;
      else for (const failure of found) failures.push({ ...failure, step: at(positions, failure.step) });
      next();
    });
  });
  joinCallbacks(dryRuns, () => done(isConfirmed ? failures : undefined));
}
