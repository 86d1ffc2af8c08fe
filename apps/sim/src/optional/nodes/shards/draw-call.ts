import { at } from '@quorate/interface';
import { pick } from '../../../workloads/pick.ts';
import type { KeySet } from './list-records.ts';
import { endOfKeys } from './partition-checks.ts';
import type { ListStep, RecordClient } from './record-client.ts';
import type { SpaceKey } from './record-history.ts';
import { spaceNames } from './space-operator.ts';

const kinds = [
  'append',
  'transact',
  'transact',
  'transact',
  'transact',
  'decide',
  'read',
  'together',
  'together',
  'scan',
] as const;

/** The choices of one call. */
export interface CallChoice {
  readonly keys: KeySet;
  /** The number of lists that are in use so far. */
  readonly used: number;
  readonly timeoutMs: number;
  readonly next: () => number;
}

/** Returns the lists of a space that are in use. The space that is dropped has half as many as the other. */
export function listsIn(space: string, { lists }: KeySet, used: number): readonly string[] {
  return lists.slice(0, space === spaceNames[0] ? used : Math.ceil(used / 2));
}

/** Makes a random call in the spaces that the client's node knows. */
export function drawCall(client: RecordClient, { keys, used, timeoutMs, next }: CallChoice): void {
  const { machine, context } = client.node;
  const spaces = spaceNames.flatMap((name) => context.directory.spaceNamed(name) ?? []);
  if (spaces.length === 0) return;
  const drawKey = (): SpaceKey => {
    const { id, name } = at(spaces, next() < 0.7 ? 0 : spaces.length - 1);
    // The first three lists are contended.
    return { space: id, key: pick(next() < 0.3 ? keys.lists.slice(0, 3) : listsIn(name, keys, used), next()) };
  };
  const kind = pick(kinds, next());
  const drawn = Array.from({ length: kind === 'append' || kind === 'read' ? 1 : pick([2, 2, 3, 3, 4, 5], next()) }, drawKey);
  const chosen = drawn.filter((one, i) => i === drawn.findIndex(({ space, key }) => space === one.space && key === one.key));
  const drawStep = (key: SpaceKey): ListStep => {
    const draw = next();
    return { ...key, does: draw < 0.04 ? 'refuse' : draw < 0.25 && kind !== 'append' ? 'read' : 'append' };
  };
  if (kind === 'append' || kind === 'transact') client.transact(chosen.map(drawStep), timeoutMs);
  else if (kind === 'read') client.read(chosen, timeoutMs);
  else if (kind === 'together') {
    const flags = chosen.flatMap(({ space, key }) => [keys.flags.get(key) ?? []].flat().map((flag) => ({ space, key: flag })));
    client.read([...chosen, ...flags], timeoutMs);
  } else if (kind === 'decide') {
    const { process } = machine;
    client.read(chosen.slice(0, 2), timeoutMs, (found) => {
      const steps = found.map(({ space, key, version }) => ({ ...drawStep({ space, key }), ifVersion: version }));
      if (process?.alive === true) client.transact(steps, timeoutMs);
    });
  } else {
    const [start = '', end = endOfKeys] = [
      pick(['', drawKey().key], next()),
      pick([`${drawKey().key}!`, endOfKeys], next()),
    ].toSorted();
    client.scan(
      at(chosen, 0).space,
      { start, end, isReverse: next() < 0.5, maxEntries: pick([1, 2, 100, 100], next()) },
      timeoutMs,
    );
  }
}
