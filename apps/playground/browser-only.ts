import { isBuiltin } from 'node:module';
import type { Plugin, Rolldown } from 'vite';

/** Global names that only Node defines. A parameter called `process` is not Node's `process`. */
const nodeNames = ['process', 'Buffer', '__dirname', '__filename'] as const;

const markerOf = (name: string): string => `quorate_browser_has_no_${name}`;

/** Replaces each of Node's names by a unique one, so that remaining uses in a bundle can be found. */
export const markers: Record<string, string> = Object.fromEntries(nodeNames.map((name) => [name, markerOf(name)]));

/**
 * Fails a build whose bundle needs Node. Code that tree shaking removes does not matter: a package may contain files for Node that the page
 * does not use.
 */
export function browserOnly(): Plugin {
  return {
    name: 'quorate:browser-only',
    enforce: 'pre',
    // Otherwise Vite would replace the module by an empty one, and the page would fail at run time.
    resolveId: (source) => (isBuiltin(source) ? { id: source, external: true } : undefined),
    generateBundle(_options, bundle) {
      const problems: string[] = [];
      for (const chunk of Object.values(bundle)) {
        if (chunk.type !== 'chunk') continue;
        for (const source of [...chunk.imports, ...chunk.dynamicImports].filter(isBuiltin)) {
          const importers = modulesOf(chunk).filter((id) => {
            const { importedIds = [], dynamicallyImportedIds = [] } = this.getModuleInfo(id) ?? {};
            return importedIds.includes(source) || dynamicallyImportedIds.includes(source);
          });
          problems.push(`${source} is imported by ${importers.join(', ')}`);
        }
        for (const name of nodeNames.filter((each) => chunk.code.includes(markerOf(each)))) {
          const users = modulesOf(chunk).filter((id) => chunk.modules[id]?.code?.includes(markerOf(name)));
          problems.push(`${name} is used by ${users.join(', ')}`);
        }
      }
      if (problems.length > 0) this.error(`the page must run without Node:\n${problems.join('\n')}`);
    },
  };
}

/** The modules that remain in a chunk. */
function modulesOf(chunk: Rolldown.OutputChunk): readonly string[] {
  return Object.entries(chunk.modules).flatMap(([id, { code }]) => (code === null || code === '' ? [] : [id]));
}
