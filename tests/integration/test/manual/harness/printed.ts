import { readFileSync } from 'node:fs';
import { transformWithOxc } from 'vite';

const root = new URL('../../../../../', import.meta.url);

/** Returns a file of the repository. */
export function printedFile(path: string): string {
  return readFileSync(new URL(path, root), 'utf8');
}

/** Returns the first block of code on a page that contains `part`. */
export function printedBlock(page: string, part: string): string {
  const blocks = [...printedFile(page).matchAll(/^```[jt]s\n(.*?)^```$/gmsu)].map(([, code = '']) => code);
  const block = blocks.find((code) => code.includes(part));
  if (block === undefined) throw new Error(`${page} has no block of code with ${JSON.stringify(part)}`);
  return block;
}

/** What a program sees: the names that its page leaves open, and stand-ins for globals and for all that it imports. */
export type Scope = Readonly<Record<string, unknown>>;

export type Program = (scope: Scope) => Promise<unknown>;

const AsyncFunction = (async () => undefined).constructor as new (
  ...parts: string[]
) => (...given: unknown[]) => Promise<unknown>;

/** A test cluster supplies the protocol, the transport and the storage, so the factories that a program imports for them do nothing. */
const noPart = (): undefined => undefined;

/**
 * Turns the text of a module into a function that can run many times, each time with a scope of its own. This takes real time, so call it
 * before virtual time runs.
 */
export async function compile(source: string): Promise<Program> {
  const { code } = await transformWithOxc(`${source}\nexport {};`, 'printed.ts');
  const body = code
    .replaceAll(/^import (\{[^}]*\}) from .*$/gmu, 'const $1 = imported;')
    .replaceAll(/^(?:import process from .*|export \{\};|export )/gmu, '')
    .replaceAll(/\bimport\([^)]*\)/gu, 'imported');
  return (scope) => {
    const imported = new Proxy(scope, { get: (_, name: string) => scope[name] ?? (name === 'then' ? undefined : noPart) });
    return new AsyncFunction('imported', ...Object.keys(scope), `'use strict'; {${body}\n}`)(imported, ...Object.values(scope));
  };
}
