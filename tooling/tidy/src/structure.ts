import { posix } from 'node:path';
import { type Finding, isSource, type SourceFile } from './source-file.ts';
import { importsOf } from './syntax.ts';

const maxFolderFiles = 25;
const maxCycleFiles = 8;

/** Finds source folders with more files than a reader can take in at a glance. */
export function crowdedFolders(files: readonly SourceFile[]): readonly Finding[] {
  const counts = new Map<string, number>();
  for (const { path } of files.filter(isSource)) counts.set(posix.dirname(path), (counts.get(posix.dirname(path)) ?? 0) + 1);
  return [...counts]
    .filter(([, count]) => count > maxFolderFiles)
    .map(([path, count]) => ({ path, line: 1, message: `${count} files (limit ${maxFolderFiles}): give each subject a folder` }));
}

/** Finds large groups of source files that all import each other, directly or not. Imports of types count, because readers follow them. */
export function importCycles(files: readonly SourceFile[]): readonly Finding[] {
  const imports = new Map(files.filter(isSource).map((file) => [file.path, relativeImports(file)]));
  const reachable = new Map([...imports.keys()].map((path) => [path, reachableFrom(path, imports)]));
  const findings: Finding[] = [];
  for (const [path, others] of reachable) {
    const cycle = [...others].filter((other) => reachable.get(other)?.has(path)).toSorted();
    if (cycle.length <= maxCycleFiles || cycle[0] !== path) continue;
    const names = cycle.map((other) => posix.basename(other)).join(', ');
    const message = `an import cycle of ${cycle.length} files (limit ${maxCycleFiles}): move what they share into its own file: ${names}`;
    findings.push({ path, line: 1, message });
  }
  return findings;
}

/** Finds imports that reach into a part below `src/optional` from outside it, other than those of the files that register it. */
export function optionalParts(files: readonly SourceFile[]): readonly Finding[] {
  const partOf = (path: string): string | undefined => /^.*\/src\/optional\/[^/]+\//u.exec(path)?.[0];
  const others = files.filter((file) => isSource(file) && !/\/src\/optional\/registered[^/]*$/u.test(file.path));
  return others.flatMap((file) =>
    relativeImports(file)
      .filter((target) => ![undefined, partOf(file.path)].includes(partOf(target)))
      .map((target) => ({ path: file.path, line: 1, message: `${target} is optional: get it through optional/registered.ts` })),
  );
}

function relativeImports(file: SourceFile): readonly string[] {
  return importsOf(file).flatMap(({ from }) => (from.startsWith('.') ? [posix.join(posix.dirname(file.path), from)] : []));
}

function reachableFrom(start: string, imports: ReadonlyMap<string, readonly string[]>): ReadonlySet<string> {
  const found = new Set([start]);
  // A set's iterator also visits the values that are added meanwhile.
  for (const path of found) for (const next of imports.get(path) ?? []) found.add(next);
  return found;
}
