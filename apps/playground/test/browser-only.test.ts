// @module-tag large
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'vite';
import { describe, expect, test } from 'vitest';
import { browserOnly } from '../browser-only.ts';
import config from '../vite.config.ts';

const worker = fileURLToPath(new URL('../web/player/worker.ts', import.meta.url));
const core = fileURLToPath(new URL('../../../packages/raft/src/raft.ts', import.meta.url));

/** Lines that are added to the end of a file, with the expected error of the build. */
const additions = [
  { file: worker, code: `import { readFileSync } from 'node:fs'; globalThis.a = readFileSync;`, says: 'node:fs is imported by' },
  { file: worker, code: `import path from 'path'; globalThis.b = path;`, says: 'path is imported by' },
  { file: worker, code: `import 'node:process';`, says: 'node:process is imported by' },
  { file: worker, code: `globalThis.c = () => import('node:os');`, says: 'node:os is imported by' },
  { file: worker, code: `globalThis.d = () => Buffer.alloc(1);`, says: 'Buffer is used by' },
  { file: core, code: `globalThis.e = () => process.hrtime();`, says: 'process is used by' },
];

/** The program's own variables with the same names as those of Node. */
const innocent = 'globalThis.f = (process, { Buffer }) => [process.start(), Buffer, globalThis.e.process];';

/** Builds the page with additional lines at the end of some files, without writing it. Returns the error of the build. */
async function buildError(added: readonly { readonly file: string; readonly code: string }[]): Promise<string> {
  const planting: Plugin = {
    name: 'planting',
    enforce: 'pre',
    transform: (text, id) => [text, ...added.filter(({ file }) => file === id).map(({ code }) => code)].join('\n'),
  };
  const plugins = (): Plugin[] => [planting, browserOnly()];
  try {
    await build({
      ...config,
      configFile: false,
      plugins: plugins(),
      worker: { format: 'es', plugins },
      build: { write: false, target: 'es2023', modulePreload: false },
      logLevel: 'silent',
    });
    return '';
  } catch (error) {
    return String(error);
  }
}

describe('a build of the page', () => {
  test('fails on anything that needs Node, and names it and its file', async () => {
    const error = await buildError([...additions, { file: worker, code: innocent }]);
    const lines = error.split('\n').filter((line) => / is (imported|used) by /.test(line));
    expect(lines.toSorted()).toEqual(additions.map(({ file, says }) => `${says} ${file}`).toSorted());
  });

  test('allows local variables that have the same names as Node globals', async () => {
    expect(await buildError([{ file: worker, code: innocent }])).toBe('');
  });
});
