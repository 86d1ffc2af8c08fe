import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { outputsOf } from './expected-files.mjs';
import { withBundleImports, withInstallCommand } from './install-advice.mjs';
import { withAbsoluteLinks } from './packed-links.mjs';
import { filesBelow, readManifest, writeJson } from './public-packages.mjs';

/** The folder that pnpm packs in place of a package's own. */
export function publishDirectory(source) {
  return join(source, readManifest(source).publishConfig.directory);
}

/**
 * Writes a built package as users get it into its publish directory. Sources are left out, because with their maps they are two
 * thirds of the installed size.
 *
 * @param {string} tree
 * @param {string} folder such as `packages/raft`
 */
export function writePublishedPackage(tree, folder) {
  const source = join(tree, folder);
  const target = publishDirectory(source);
  rmSync(target, { recursive: true, force: true });
  // The sources say what is published, because the compiler never removes the output of a deleted file.
  for (const file of filesBelow(join(source, 'src')).flatMap(outputsOf)) {
    const text = readFileSync(join(source, 'dist', file), 'utf8');
    mkdirSync(dirname(join(target, 'dist', file)), { recursive: true });
    writeFileSync(join(target, 'dist', file), text.replace(/\/\/# sourceMappingURL=\S+$/u, ''));
  }
  const others = ['dist/site', ...readManifest(source).files.filter((name) => name !== 'src' && name !== 'dist')];
  for (const name of others)
    if (existsSync(join(source, name))) cpSync(join(source, name), join(target, name), { recursive: true });
  writeManifestAndDocuments(tree, folder, target);
}

/** Rewrites the root of a stage, which is the bundle, as users get it. */
export function writePublishedBundle(stage) {
  writeManifestAndDocuments(stage, '.', stage);
}

function writeManifestAndDocuments(tree, folder, target) {
  const source = join(tree, folder);
  const manifest = publishedManifest(source);
  // The other documents of the root are for contributors.
  const documents = readdirSync(source).filter((name) => (folder === '.' ? /^(README|CHANGELOG)\.md$/ : /\.md$/).test(name));
  // npm packs no Markdown file but the README unless it is listed.
  const files = [...new Set([...manifest.files.filter((name) => name !== 'src'), ...documents])];
  writeJson(join(target, 'package.json'), { ...manifest, files });
  for (const name of documents) {
    let text = readFileSync(join(source, name), 'utf8');
    if (name === 'README.md') text = withInstallCommand(folder === '.' ? withBundleImports(text, manifest) : text, manifest.name);
    writeFileSync(join(target, name), withAbsoluteLinks(text, { folder, files, repository: manifest.repository }));
  }
}

/** The manifest without what refers to the checkout. */
function publishedManifest(source) {
  const manifest = readManifest(source);
  delete manifest.scripts;
  delete manifest.devDependencies;
  delete manifest.publishConfig.directory;
  delete manifest.publishConfig.linkDirectory;
  for (const target of Object.values(manifest.exports)) if (typeof target === 'object') delete target['@quorate/source'];
  for (const file of Object.keys(manifest.browser ?? {})) if (file.startsWith('./src/')) delete manifest.browser[file];
  // pnpm would list these dependencies in the order in which it has read their versions, so that no two tarballs were equal.
  for (const ranges of [manifest.dependencies ?? {}, manifest.optionalDependencies ?? {}]) {
    for (const [name, range] of Object.entries(ranges)) {
      const operator = { 'workspace:^': '^', 'workspace:*': '' }[range];
      if (operator !== undefined) ranges[name] = operator + readManifest(join(source, 'node_modules', name)).version;
    }
  }
  return manifest;
}
