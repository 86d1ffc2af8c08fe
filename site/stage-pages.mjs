import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { readJson, root } from '../tooling/setup/repository.mjs';

/** The folder from which VitePress reads the pages. */
export const pagesFolder = join(root, 'site', '.cache', 'pages');

const repository = readJson('package.json').repository.url.replaceAll(/^git\+|\.git$/gu, '');
/** Code is matched too, so that nothing within it is taken for a link. */
const codeOrLink = /^ *```[\s\S]*?^ *```$|`[^`\n]+`|\]\((?![a-z]+:)([^()\s#]+)(#[^()\s]*)?\)/gmu;

/** Returns the place on the site of a Markdown file, given its path from the root. VitePress skips folders that begin with a dot. */
export function routeOf(path) {
  return path === 'README.md' ? '/overview.md' : `/${path.replace(/^docs\/|^\./u, '').replace(/README\.md$/u, 'index.md')}`;
}

/** Copies the manual's index and all that it leads to, and rewrites the links of the repository into those of the site. */
export function stagePages() {
  rmSync(pagesFolder, { recursive: true, force: true });
  const pages = new Set(['docs/README.md']);
  // A Set's iterator also visits what is added meanwhile.
  for (const page of pages) {
    const text = readFileSync(join(root, page), 'utf8').replaceAll(codeOrLink, (match, target, hash = '') => {
      if (target === undefined) return match;
      const path = posix.join(posix.dirname(page), target);
      if (!existsSync(join(root, path))) throw new Error(`${page} links to ${target}, which does not exist`);
      const linked = path.endsWith('.md') ? path : posix.join(path, 'README.md');
      if (!existsSync(join(root, linked))) return `](${stageFile(path)})`;
      pages.add(linked);
      return `](${routeOf(linked)}${hash})`;
    });
    const copy = join(pagesFolder, routeOf(page));
    mkdirSync(dirname(copy), { recursive: true });
    writeFileSync(copy, text);
  }
}

/** Copies a picture or a source file, and returns its URL. A folder is left to the repository's host. */
function stageFile(path) {
  if (statSync(join(root, path)).isDirectory()) return `${repository}/tree/main/${path}`;
  // Without the suffix, browsers would download a source file instead of showing it.
  const url = `/files/${path}${/\.(?:svg|png|webp|txt)$/u.test(path) ? '' : '.txt'}`;
  cpSync(join(root, path), join(pagesFolder, 'public', url));
  return url;
}
