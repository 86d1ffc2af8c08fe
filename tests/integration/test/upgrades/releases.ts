import { readFileSync } from 'node:fs';

const script = readFileSync(new URL('../../../../.ci/install', import.meta.url), 'utf8');

/** The commits of the releases, oldest first. */
export const releases: readonly string[] = /^releases=\((.+)\)$/mu.exec(script)?.[1]?.split(' ') ?? [];

export const newestRelease: string = releases.at(-1) ?? '';

/** The oldest release whose members can run beside this one. */
export const preview8 = 'c1750fc';
