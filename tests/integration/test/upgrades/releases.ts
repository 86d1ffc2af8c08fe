import { readFileSync } from 'node:fs';

const script = readFileSync(new URL('../../../../.ci/install', import.meta.url), 'utf8');

/** The commits of the releases, oldest first. */
export const releases: readonly string[] = /^releases=\((.+)\)$/mu.exec(script)?.[1]?.split(' ') ?? [];

export const newestRelease: string = releases.at(-1) ?? '';

/** Preview 5 is the last release whose members announce no set of features, read no time entries, and mark no rules in their log. */
export const lastWithoutFeatures = '72ecf09';

/** Preview 6 is the only release whose patches build on an `initial` that it has not stored. */
export const firstWithMutations = '247955c';
