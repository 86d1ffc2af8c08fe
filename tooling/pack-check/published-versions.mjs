import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runChild } from './child.mjs';
import { writeJson } from './public-packages.mjs';

/**
 * The names of the packages that a registry has in exactly these versions. `npm outdated` tells that for all at once, with npm's own
 * logins and proxies: in a project that has nothing installed, it lists the dependencies that it can find. A registry that cannot be
 * asked is a `problem`, because that does not mean that the versions are missing.
 *
 * @param {readonly { name: string, version: string }[]} manifests
 * @param {{ root: string, flags: readonly string[] }} npm the project whose .npmrc applies, and the flags that choose the registry
 * @returns {Promise<{ names: readonly string[], problem?: string | undefined }>}
 */
export async function publishedVersions(manifests, { root, flags }) {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-versions-'));
  try {
    writeJson(join(cwd, 'package.json'), {
      dependencies: Object.fromEntries(manifests.map(({ name, version }) => [name, version])),
    });
    if (existsSync(join(root, '.npmrc'))) cpSync(join(root, '.npmrc'), join(cwd, '.npmrc'));
    // The exit code is 1 if anything is listed.
    const { output, problem } = await runChild('npm', ['outdated', '--json', `--prefix=${cwd}`, ...flags], {
      cwd,
      limitMs: 300_000,
    });
    const found = output.startsWith('{') ? JSON.parse(output) : undefined;
    if (found === undefined || 'error' in found) return { names: [], problem: found?.error.summary ?? problem };
    return { names: Object.keys(found) };
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
