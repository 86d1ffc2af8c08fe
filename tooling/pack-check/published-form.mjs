import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withBundleImports, withInstallCommand } from './install-advice.mjs';
import { withAbsoluteLinks } from './packed-links.mjs';
import { readManifest, writeJson } from './public-packages.mjs';

/**
 * Rewrites the manifest and the documents of a staged package as users get them. Sources are left out, because with their maps they
 * are two thirds of the installed size. npm packs no Markdown file but the README unless it is listed.
 *
 * @param {string} stage
 * @param {string} folder such as `packages/raft`, or `.` for the bundle
 */
export function toPublishedForm(stage, folder) {
  const directory = join(stage, folder);
  const manifest = readManifest(directory);
  // The other documents of the root are for contributors.
  const documents = readdirSync(directory).filter((name) => (folder === '.' ? /^(README|CHANGELOG)\.md$/ : /\.md$/).test(name));
  const files = [...new Set([...manifest.files.filter((name) => name !== 'src'), ...documents])];
  for (const target of Object.values(manifest.exports)) if (typeof target === 'object') delete target['@quorate/source'];
  for (const file of Object.keys(manifest.browser ?? {})) if (file.startsWith('./src/')) delete manifest.browser[file];
  writeJson(join(directory, 'package.json'), { ...manifest, files });
  for (const name of documents) {
    let text = readFileSync(join(directory, name), 'utf8');
    if (name === 'README.md') text = withInstallCommand(folder === '.' ? withBundleImports(text, manifest) : text, manifest.name);
    writeFileSync(join(directory, name), withAbsoluteLinks(text, { folder, files, repository: manifest.repository }));
  }
}
