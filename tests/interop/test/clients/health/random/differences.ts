import { isDeepStrictEqual } from 'node:util';
import type { Answer } from './operation.ts';
import type { Both } from './servers.ts';

/** One value that differs between two answers. */
export interface Difference extends Both<unknown> {
  readonly request: string;
  /** Where the value is, such as `status` or `body.0.Node.Meta`. Lists of different lengths differ as a whole. */
  readonly path: string;
  readonly answers: Both<Answer>;
}

/** Lists each value that differs, so that an intended difference in one field cannot hide another field. */
export function differencesOf(request: string, answers: Both<Answer>): Difference[] {
  const below = (path: string[], ours: unknown, theirs: unknown): Difference[] => {
    if (isDeepStrictEqual(ours, theirs)) return [];
    if (!isObject(ours) || !isObject(theirs) || ours['length'] !== theirs['length'])
      return [{ request, path: path.join('.'), ours, theirs, answers }];
    return Object.keys({ ...ours, ...theirs }).flatMap((name) => below([...path, name], ours[name], theirs[name]));
  };
  const { ours, theirs } = answers;
  return ours.status === theirs.status ? below([], ours, theirs) : below(['status'], ours.status, theirs.status);
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
