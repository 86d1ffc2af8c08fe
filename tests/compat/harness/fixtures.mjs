import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const fixturesFolder = fileURLToPath(new URL('../fixtures', import.meta.url));
export const dataFolder = join(fixturesFolder, 'data');
export const promisedFolder = join(fixturesFolder, 'promised');

/**
 * Returns the names of a release's data sets. Each is an archive with a JSON file of the same name.
 *
 * @param {string} release
 */
export function dataSetsOf(release) {
  const archives = readdirSync(join(dataFolder, release)).filter((name) => name.endsWith('.tar.gz'));
  return archives.map((name) => name.slice(0, -'.tar.gz'.length));
}
