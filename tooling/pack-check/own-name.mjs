import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { siteOf } from './packed-links.mjs';
import { filesBelow, readManifest, writeJson } from './public-packages.mjs';

const textFile = /\.(?:[cm]?js|ts|json|md|proto|html|txt)$/;
/**
 * Matches what may be a package's name. Two forms must stay: a brand such as `@quorate/interface.ConsensusError`, by which copies from
 * different scopes recognize each other's objects, and a filter in a command for the checkout.
 */
const scopedName = /(?<!--filter[= ])@[\w-]+\/[\w-]*(?![\w-]|\.\w)/g;

/**
 * Describes the names of a release: `nameOf` gives a package's published name, and `rewrite` and `rewriteDocument` apply all
 * names to code and to Markdown. `isOwn` is false if no name changes.
 *
 * @param {{ parts: readonly { name: string }[], bundle: { name: string, repository: { url: string } } }} manifests
 * @param {{ scope?: string | undefined, site?: string | undefined }} own without them, the scope and the repository stay
 */
export function releaseNames({ parts, bundle }, own) {
  const [oldScope] = parts[0].name.split('/');
  const oldSite = siteOf(bundle.repository.url);
  const { scope = oldScope, site = oldSite } = own;
  // The scope alone is the start of a name that is computed, or of a pattern.
  const known = new Set([...parts.map(({ name }) => name), `${oldScope}/`]);
  const nameOf = (name) => {
    if (name === bundle.name) return own.scope === undefined ? name : `${scope}/${name}`;
    return known.has(name) ? `${scope}${name.slice(oldScope.length)}` : name;
  };
  /** @param {string} text */
  const rewrite = (text) =>
    text.replaceAll(scopedName, nameOf).replaceAll(/https?:\/\/[\w./-]+/g, (url) => {
      const rest = url.slice(oldSite.length);
      return url.startsWith(oldSite) && !/^[\w-]/.test(rest) ? `${site}${rest}` : url;
    });
  // The bundle's name is also an ordinary word, so it is replaced only in documents, and only where it must be a package.
  const bundleName = new RegExp(`(?<=^# |from '|npm install )${bundle.name}(?![\\w-])`, 'gm');
  /** @param {string} text */
  const rewriteDocument = (text) => rewrite(text).replaceAll(bundleName, nameOf);
  return { isOwn: own.scope !== undefined || site !== oldSite, scope, site, nameOf, rewrite, rewriteDocument };
}

/**
 * Gives an unpacked package the names of a release.
 *
 * @param {string} directory
 * @param {ReturnType<typeof releaseNames>} names
 */
export function applyNames(directory, { nameOf, rewrite, rewriteDocument, site }) {
  const { name } = readManifest(directory);
  for (const file of filesBelow(directory).filter((path) => textFile.test(path))) {
    const text = readFileSync(join(directory, file), 'utf8');
    const renamed = file.endsWith('.md') ? rewriteDocument(text) : rewrite(text);
    if (renamed !== text) writeFileSync(join(directory, file), renamed);
  }
  const manifest = readManifest(directory);
  const repository = { ...manifest.repository, url: `git+${site}.git` };
  writeJson(join(directory, 'package.json'), { ...manifest, name: nameOf(name), repository });
}
