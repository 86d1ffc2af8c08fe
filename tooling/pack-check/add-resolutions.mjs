// "npm run pack:folder" copies this program beside the tarballs. Run it in the root of a project that uses pnpm or Yarn. Unlike npm, they do
// not look for a tarball's dependencies beside it, so the project's "resolutions" must name the files.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import process from 'node:process';

if (!existsSync('package.json')) {
  process.stderr.write('There is no package.json here. Run this program in the root of your project.\n');
  process.exit(1);
}
const text = readFileSync('package.json', 'utf8').trimStart();
const manifest = JSON.parse(text);
manifest.resolutions ??= {};
for (const file of readdirSync(import.meta.dirname).filter((name) => name.endsWith('.tgz'))) {
  const path = relative('.', join(import.meta.dirname, file)).replaceAll('\\', '/');
  manifest.resolutions[`@quorate/${file.replace(/\.tgz$/u, '')}`] = `file:${path}`;
}
const indent = /^[ \t]+/mu.exec(text)?.[0] ?? 2;
writeFileSync('package.json', `${JSON.stringify(manifest, undefined, indent)}\n`);
process.stdout.write('Added "resolutions" to package.json. Now add the tarballs that you need with pnpm or Yarn.\n');
