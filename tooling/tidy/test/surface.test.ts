import { describe, expect, test } from 'vitest';
import { publicPackages } from '../src/manifest.ts';
import { Signatures } from '../src/signatures.ts';
import type { SourceFile } from '../src/source-file.ts';
import { importedNames } from '../src/surface/imported-names.ts';
import { surplusExports, unusedInternals } from '../src/surface/surplus-exports.ts';
import { complaints, file, manifest } from './sample.ts';

const declarations = `export interface Limits { next?: Limits }
export interface Options { limits: Limits }
export declare function open(options: Options): void;
export declare const helper: number;`;
const everything = ['Limits', 'Options', 'helper', 'open'];

/** A package whose entry points all export the declarations above. */
function library(folder: string, subpaths: readonly string[] = []): readonly SourceFile[] {
  const stems = ['index', ...subpaths];
  const exports = Object.fromEntries(
    stems.map((stem) => [
      stem === 'index' ? '.' : `./${stem}`,
      { '@quorate/source': `./src/${stem}.ts`, types: `./dist/${stem}.d.ts` },
    ]),
  );
  const list = "export {\n  helper,\n  type Limits,\n  open,\n  type Options,\n} from './open.ts';\n";
  return [
    manifest(folder, { exports }),
    file(`${folder}/src/open.ts`, declarations),
    file(`${folder}/dist/open.d.ts`, declarations),
    ...stems.flatMap((stem) => [file(`${folder}/src/${stem}.ts`, list), file(`${folder}/dist/${stem}.d.ts`, list)]),
  ];
}

function findings(files: readonly SourceFile[], promised: readonly string[] = []) {
  const read = (path: string): string => files.find((one) => one.path === path)?.text ?? '';
  return surplusExports(files, new Signatures(publicPackages(files), read), promised);
}

/** The surplus names of the main entry point of the first package. */
function surplus(files: readonly SourceFile[], promised: readonly string[] = []): readonly string[] {
  return findings(files, promised).flatMap(({ message }) => /^@quorate\/[\w-]+ exports (\w+)/u.exec(message)?.slice(1) ?? []);
}

describe('public names', () => {
  const raft = library('packages/raft');
  const importOfOpen = "import { open } from '@quorate/raft';";

  test.each([
    ['an import in a guide', 'docs/guides/a.md', `\`\`\`ts\n${importOfOpen}\n\`\`\``],
    ['an import in an example', 'apps/examples/a.mjs', importOfOpen],
    ['code in its README', 'packages/raft/README.md', 'Call `open(options)`.'],
    ['code in a page that names the package', 'docs/a.md', '`@quorate/raft` has `open`.'],
  ])('%s shows a name, which keeps the types that its signature reaches', (_what, path, text) => {
    expect(surplus([...raft, file(path, text)])).toEqual(['helper']);
  });

  test.each([
    ['a word of prose', 'packages/raft/README.md', 'Members open their files.'],
    ['a property or a flag', 'packages/raft/README.md', '`file.open` and `--open`'],
    ["an example's own variable", 'packages/raft/README.md', '```ts\nconst open = 1;\n```'],
    ['a page about another package', 'docs/a.md', '`@quorate/raft-tools` has `open`.'],
    ['a page on internals', 'docs/internals/a.md', importOfOpen],
    ['the page on upgrading', 'docs/operating/upgrading.md', importOfOpen],
    ["an example's test", 'apps/examples/test/a.test.ts', importOfOpen],
    ['an import in another package', 'packages/server/src/a.ts', importOfOpen],
  ])('%s shows no name', (_what, path, text) => {
    expect(surplus([...raft, file(path, text)])).toEqual(everything);
  });

  test('the guides speak of the server without naming it', () => {
    expect(surplus([...library('packages/server'), file('docs/a.md', 'Call `open`.')])).toEqual(['helper']);
  });

  test('a name that the latest release has shown stays', () => {
    expect(surplus(raft, ['@quorate/raft open'])).toEqual(['helper']);
  });

  test('an import shows a name only in its own entry point', () => {
    const files = [...library('packages/raft', ['tools']), file('README.md', "import { helper } from 'quorate/raft/tools';")];
    expect(surplus(files)).toEqual(everything);
  });

  test('a library for parts exports what a part imports, but not what only others or tests import', () => {
    const files = [
      ...library('packages/quorum'),
      file('packages/raft/src/a.ts', "import { open } from '@quorate/quorum';"),
      file('packages/raft/test/a.test.ts', "import { helper } from '@quorate/quorum';"),
      file('packages/server/src/a.ts', "import { helper } from '@quorate/quorum';"),
    ];
    expect(surplus(files)).toEqual(['helper']);
  });

  test('a documented family counts whole', () => {
    const paths = findings(library('packages/codec-protobuf', ['etcd'])).map(({ path }) => path);
    expect(new Set(paths)).toEqual(new Set(['packages/codec-protobuf/src/index.ts']));
  });

  test('a finding names the line of the export', () => {
    expect(findings(raft, ['@quorate/raft open'])).toMatchObject([{ path: 'packages/raft/src/index.ts', line: 2 }]);
  });
});

test('an internal name needs an importer', () => {
  const importer = file(
    'packages/zab/test/a.test.ts',
    "import { type Limits, open, type Options } from '@quorate/raft/internal';",
  );
  expect(complaints(unusedInternals, ...library('packages/raft', ['internal']), importer)).toEqual([
    'nothing imports helper from @quorate/raft/internal: do not export it',
  ]);
});

test.each([
  ["import {\n  type A,\n  b as c,\n} from '@quorate/raft';", ['@quorate/raft A', '@quorate/raft b']],
  ["export type { A } from '@quorate/raft';", ['@quorate/raft A']],
  ["const { a, b: c } = await import('@quorate/raft');", ['@quorate/raft a', '@quorate/raft b']],
  ["(await import('@quorate/raft')).a()", ['@quorate/raft a']],
  ["import * as all from '@quorate/raft';\nall.a(small.b);", ['@quorate/raft a']],
  ["import { a } from 'quorate';\nimport { b } from 'quorate/zab';", ['@quorate/server a', '@quorate/zab b']],
  ["import { a } from './a.ts';\nimport { b } from 'node:fs';", []],
])('finds the names that %j imports', (text, names) => {
  expect(importedNames(text)).toEqual(names);
});
