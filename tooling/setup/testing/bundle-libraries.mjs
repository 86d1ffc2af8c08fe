import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'rolldown';

/**
 * Replaces the entry points of built packages with bundles of their own modules. The packages still import each other by name, so a
 * process has one instance of each module. It overwrites files in `dist`, and is therefore only for copies.
 *
 * @param {readonly string[]} folders
 */
export async function bundleLibraries(folders) {
  for (const cwd of folders.map((folder) => realpathSync(folder))) {
    const { exports } = JSON.parse(readFileSync(join(cwd, 'package.json'), 'utf8'));
    const entries = Object.values(exports).flatMap((target) => target.default ?? []);
    await build({
      cwd,
      input: Object.fromEntries(entries.map((path) => [path.slice('./dist/'.length, -'.js'.length), path])),
      platform: 'node',
      tsconfig: false,
      treeshake: false,
      checks: { bundlerTimings: false, ineffectiveDynamicImport: false },
      external: /^(?:@|node:|[\w-][\w.-]*(?:\/|$))/u,
      plugins: [{ name: 'original-urls', transform: { filter: { code: 'import.meta.url' }, handler: withOriginalUrl } }],
      output: { dir: join(cwd, 'dist'), minify: false, comments: false },
    });
  }
}

function withOriginalUrl(code, file) {
  return code.replaceAll('import.meta.url', () => JSON.stringify(pathToFileURL(file).href));
}
