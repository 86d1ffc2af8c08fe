import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';
import type { UserConfig } from 'vite';
import { browserOnly, markers } from './browser-only.ts';

// Vite lists the licences of the page's libraries, but not those of the worker's.
const licence = readFileSync(new URL('../../packages/codec-protobuf/node_modules/protobufjs/LICENSE', import.meta.url), 'utf8');
const postBanner = `/*! Contains protobufjs.\n\n${licence}*/`;

// The page is built from the sources of the packages, with relative URLs, so that any static host can serve it from any path.
const config: UserConfig = defineConfig({
  root: fileURLToPath(new URL('web', import.meta.url)),
  base: './',
  logLevel: 'warn',
  resolve: { conditions: ['@quorate/source', 'browser'] },
  define: markers,
  plugins: [browserOnly()],
  worker: {
    format: 'es',
    plugins: () => [browserOnly()],
    rolldownOptions: { output: { entryFileNames: 'worker.js', postBanner } },
  },
  build: {
    outDir: '../dist/site',
    emptyOutDir: true,
    target: 'es2023',
    modulePreload: false,
    // pnpm leaves out the project's LICENSE if the name of any packed file resembles it.
    license: { fileName: 'third-party.txt' },
    rolldownOptions: { output: { entryFileNames: 'page.js', assetFileNames: 'page[extname]' } },
  },
  server: { host: '127.0.0.1' },
});
export default config;
