import { isContainer, type View } from '../mutations/patches/store.ts';
import { type Path, pathText } from '../mutations/patches/writes.ts';
import type { Default } from './fields.ts';

/** Is called with each key that a mutation or a query reads from an object which lacks it. */
export type OnMissing = (owner: object, key: string) => void;

export function valueIn(state: object, path: Path, view: View): unknown {
  return path.reduce<unknown>((owner, key) => (isContainer(owner) ? view.get(owner, key) : undefined), state);
}

/** Returns the check that fails the read of a lost field. The program's types promise that field, so it would compute with `undefined`. */
export function refusingLost(lost: readonly Default[], state: object, view: View): OnMissing | undefined {
  if (lost.length === 0) return undefined;
  return (owner, key) => {
    const field = lost.find(([, path]) => path.at(-1) === key && valueIn(state, path.slice(0, -1), view) === owner);
    if (field === undefined) return;
    throw new Error(
      `${pathText(field[1])} is in initial, but an upgrade or a program without that field has removed it from the data. ` +
        `Repair it with a mutation that runs ${assignmentOf(field)}, test for it with "in", or remove it from initial`,
    );
  };
}

export function assignmentOf([, path, value]: Default, operator = '='): string {
  const json = JSON.stringify(value);
  return `${pathText(path)} ${operator} ${json.length > 500 ? '…' : json}`;
}
