import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { publint } from 'publint';
import { formatMessage } from 'publint/utils';
import { typeProblems } from './declared-types.mjs';
import { byName, compareFiles, expectedFiles } from './expected-files.mjs';
import { brokenLinks } from './packed-links.mjs';
import { filesBelow, readManifest } from './public-packages.mjs';
import { publishDirectory } from './published-form.mjs';
import { readTarball } from './tar.mjs';

/** What Vite makes of the playground's page. */
const siteFiles = ['index.html', 'page.css', 'page.js', 'third-party.txt', 'worker.js'].map((name) => `dist/site/${name}`);

/** All problems of a package's tarball, as texts: differences in its list of files, broken links, and the reports of publint and attw. */
export async function inspectTarball(stage, folder, tarball) {
  const expected = expectedFiles(filesBelow(join(stage, folder, 'src')), listed(join(stage, folder)));
  const packed = filesInside(tarball);
  const problems = [...compareFiles(packed, expected), ...documentProblems(tarball, packed)];
  const { messages, pkg } = await publint({ pack: { tarball: new Uint8Array(readFileSync(tarball)).buffer }, strict: true });
  for (const message of messages.filter(({ type }) => type === 'error'))
    problems.push(`publint: ${formatMessage(message, pkg, { color: false })}`);
  problems.push(...(await typeProblems(tarball)));
  return { packed, problems };
}

/** What is wrong in a tarball's documents once it is published. */
export function documentProblems(tarball, packed = filesInside(tarball)) {
  return packed
    .filter((file) => /^[^/]+\.md$/.test(file))
    .flatMap((file) => {
      const text = readTarball(tarball, ['-xO', `package/${file}`]);
      if (text.includes('on npm yet')) return [`${file} says that the package is not on npm`];
      return brokenLinks(text, packed).map((target) => `${file} links to ${target}, which is not packed`);
    });
}

/** The files that npm would unpack. All names in a tarball start with `package/`. */
function filesInside(tarball) {
  const list = readTarball(tarball, ['-t']).trim().split(/\r?\n/u);
  return list.map((file) => file.replace('package/', '')).toSorted(byName);
}

/** The files that the manifest lists beside the build: programs, documents and protobuf files; and a built page. */
function listed(directory) {
  const { scripts } = readManifest(directory);
  const { files } = readManifest(publishDirectory(directory));
  const others = [...files.filter((name) => name !== 'dist'), ...(scripts?.build?.endsWith('vite build') ? siteFiles : [])];
  return others.flatMap((name) => {
    const below = name.includes('.') ? [] : filesBelow(join(directory, name));
    return below.length === 0 ? [name] : below.map((file) => `${name}/${file}`);
  });
}
