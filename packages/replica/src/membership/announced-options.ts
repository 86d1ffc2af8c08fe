import type { CoreKind, OptionRule } from '@quorate/interface';
import { hasFixedLeader } from '@quorate/runtime/internal';
import { preferredNames } from '../leadership/preference.ts';
import type { Preference } from '../leadership/preference.ts';

const isName = (value: unknown): boolean => typeof value === 'string' && value !== '';

/** The rules for the options that a member announces to its peers. `createReplica` and `openMember` share them. */
export const announcedRules: Readonly<Record<'preferredLeader' | 'preferredLeaders' | 'advertiseClientUrl', OptionRule>> = {
  preferredLeader: { words: 'the name of a member', accepts: isName },
  preferredLeaders: {
    words: 'a list of different names of members',
    accepts: (value) => Array.isArray(value) && value.every(isName) && new Set(value).size === value.length,
  },
  advertiseClientUrl: {
    words: 'a URL of at most 512 characters, such as tcp://10.0.0.1:8001',
    accepts: (value) => typeof value === 'string' && value.length <= 512 && /^[a-z][a-z0-9+.-]*:\/\/\S+$/iu.test(value),
  },
};

/** Returns what is wrong with the preferred leaders, given the other options. */
export function preferenceProblems(
  options: Preference,
  core: Pick<CoreKind<never>, 'protocol' | 'abilities'> | undefined,
): string[] {
  if (options.preferredLeader !== undefined && options.preferredLeaders !== undefined)
    return ['the options "preferredLeader" and "preferredLeaders" cannot be used together: remove one'];
  if (preferredNames(options).length === 0 || core === undefined || !hasFixedLeader(core)) return [];
  const option = options.preferredLeader === undefined ? 'preferredLeaders' : 'preferredLeader';
  return [`${core.protocol} has a fixed leader: remove the option "${option}"`];
}
