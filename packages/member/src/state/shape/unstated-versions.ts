import type { Definition } from './program-initial.ts';

/** Returns the refusal of a state with mutations that leaves open which shapes its `initial` and its functions have. */
export function unstatedVersions(state: Partial<Definition> | undefined): string | undefined {
  const { runsOnLeader, version = 1, minVersion, initialVersion } = state ?? {};
  if (runsOnLeader !== true || !(version > 1) || (typeof minVersion === 'number' && typeof initialVersion === 'number'))
    return undefined;
  return (
    `a state with mutations and version ${version} must state minVersion and initialVersion. ` +
    `minVersion is the oldest version whose shape its mutations, queries and selectors can handle: write minVersion: ${version} if they know ` +
    'only the newest shape, and their calls fail until all members have that version. ' +
    `initialVersion is the version whose shape initial has: write initialVersion: ${version} if that is the newest shape, because a new ` +
    'cluster runs the later steps of upgrade on it'
  );
}
