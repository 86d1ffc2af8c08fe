import { expect, test } from 'vitest';
import { publicPackages } from '../src/manifest.ts';
import { Signatures } from '../src/signatures.ts';
import { manifest } from './sample.ts';

const entry = (name: string) => ({ '@quorate/source': `./src/${name}.ts`, types: `./dist/${name}.d.ts` });
const exports = { '.': entry('index'), './internal': entry('internal') };
const packages = publicPackages([manifest('packages/a', { exports }), manifest('packages/b', { exports })]);

const helper = "type Mode = 'fast' | Mode[];";
const emitted: Readonly<Record<string, string>> = {
  'packages/a/dist/index.d.ts': "export { open, Store } from './store.ts';\nexport type { Shared } from '@quorate/b';",
  'packages/a/dist/mode.d.ts': `export ${helper}`,
  'packages/a/dist/store.d.ts': `import type { Host } from '@quorate/b';
import type * as inner from '@quorate/b/internal';
${helper}
type Item = 'unused';
interface Options extends inner.Limits {
    /** The mode. */
    mode?: Mode;
    retries: typeof import('@quorate/b/internal').retries;
}
export declare function open(name: string): Store<string>;
export declare function open(options: Options, host: Host): Store<number>;
export declare class Store<Item> {
    /** The cache. */
    private cache;
    get(): Item;
}`,
  'packages/b/dist/index.d.ts': 'export interface Host { now(): number }\nexport type Shared = bigint;',
  'packages/b/dist/internal.d.ts': 'export interface Limits { bytes: number }\nexport declare const retries = 3;',
};

function report(before = '', after = ''): string {
  expect(Object.values(emitted).join('')).toContain(before);
  const read = (path: string) => (path.endsWith('mode.d.ts') ? emitted[path] : emitted[path]?.replace(before, after));
  return new Signatures(packages, (path) => read(path) ?? expect.unreachable(path)).describe(packages[0] ?? expect.unreachable());
}

test('names a public type of another package, whose own report has its declaration', () => {
  expect(report().split('\n\n').slice(0, 2)).toEqual(['uses Host of @quorate/b', 'interface Limits { bytes: number }']);
});

test('names the package that declares a type, and not one that exports it again', () => {
  const all = [...packages, ...publicPackages([manifest('packages/c', { exports })])];
  const signatures = new Signatures(all, (path) => emitted[path] ?? "export type { Host } from '@quorate/b';");
  expect(signatures.describe(all[0] ?? expect.unreachable())).toContain('uses Host of @quorate/b');
});

test.each([
  ['a parameter of the first overload', 'name: string', 'name: number'],
  ['a parameter of the last overload', 'host: Host', 'host?: Host'],
  ['a field', 'mode?:', 'mode:'],
  ['a helper type that is not exported', "'fast'", "'slow'"],
  ['an internal type of another package', 'bytes: number', 'bytes: string'],
  ['a constant behind an inline import', '= 3', '= 4'],
  ['a re-exported type', 'bigint', 'symbol'],
  ['a constructor that becomes private', 'private cache', 'private constructor()'],
  ['a class that is exported only as a type', 'open, Store', 'open, type Store'],
  ['the name of an export', 'open, Store', 'open as start, Store'],
])('changes with %s', (_, before, after) => {
  expect(report(before, after)).not.toBe(report());
});

test.each([
  ['a removed comment', '    /** The mode. */\n', ''],
  ['comments on parameters', 'options: Options, host', '\n/** One. */\noptions: Options, \n/** Two. */\nhost'],
  ['private members', 'private cache;', '#private;\n    private other;'],
  ['a declaration in another file', helper, "import type { Mode } from './mode.ts';"],
  ['an inline import', 'mode?: Mode', 'mode?: import("./mode.ts").Mode'],
  ['a type that a type parameter hides', "'unused'", 'null'],
])('stays the same with %s', (_, before, after) => {
  expect(report(before, after)).toBe(report());
});

test.each([
  ['{ open, Store }', '*', 'export each declaration by its name'],
  ['get(): Item;', 'get(: Item;', 'store.d.ts: '],
  ['open, Store', 'close', 'does not export close'],
])('refuses an entry that it cannot follow, with %s as %s', (before, after, message) => {
  expect(() => report(before, after)).toThrow(message);
});
