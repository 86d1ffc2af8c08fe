import type { Check, SourceFile } from '../src/source-file.ts';

/** Creates a file for a test. */
export function file(path: string, text: string): SourceFile {
  return { path, text };
}

/** Returns the messages of a check, without the positions. */
export function complaints(check: Check, ...files: readonly SourceFile[]): readonly string[] {
  return check(files).map(({ message }) => message);
}

/** Creates a package.json that violates no rule, with the given changes. */
export function manifest(folder: string, changes: object = {}): SourceFile {
  const name = folder.split('/')[1] ?? '';
  const good = {
    name: `@quorate/${name}`,
    version: '0.0.0',
    description: 'A sample',
    license: 'Apache-2.0',
    keywords: ['sample'],
    repository: { directory: folder },
    type: 'module',
    sideEffects: false,
    engines: { node: '>=26' },
    exports: {
      '.': { '@quorate/source': './src/index.ts', types: './dist/index.d.ts', default: './dist/index.js' },
      './package.json': './package.json',
    },
    files: ['dist', 'src'],
    publishConfig: { access: 'public', directory: '.cache/package', linkDirectory: false },
    scripts: {
      build: 'tsc -b',
      prepack: 'node ../../tooling/pack-check/prepack.mjs',
      test: 'vitest run',
      typecheck: 'tsc -b',
      lint: 'oxlint && oxlint --type-aware src',
    },
  };
  return file(`${folder}/package.json`, JSON.stringify({ ...good, ...changes }));
}
