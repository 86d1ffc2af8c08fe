// Builds the site into .cache/site. "npm run site" builds the API reference and the playground, and then runs this file.
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { build } from 'vitepress';
import { cacheFolder, root } from '../tooling/setup/repository.mjs';
import { deadLinks } from './dead-links.mjs';
import { stagePages } from './stage-pages.mjs';

const outDir = join(cacheFolder, 'site');
const parts = {
  api: '.cache/api-docs',
  playground: 'apps/playground/dist/site',
  'mermaid.js': 'site/node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js',
};

rmSync(outDir, { recursive: true, force: true });
stagePages();
await build(join(root, 'site'), { outDir });
for (const [name, source] of Object.entries(parts)) cpSync(join(root, source), join(outDir, name), { recursive: true });

const dead = deadLinks(outDir);
for (const link of dead) process.stderr.write(`✗ dead link: ${link}\n`);
if (dead.length > 0) process.exitCode = 1;
else process.stdout.write('The site is in .cache/site. Serve it with: npx vite preview --outDir .cache/site\n');
