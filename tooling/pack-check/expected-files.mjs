/**
 * The exact list of files in a package's tarball: the JavaScript and the declarations of each source, the other files in the manifest, and
 * the three files that every package contains.
 */
export function expectedFiles(sources, others) {
  const files = new Set(['package.json', 'README.md', 'LICENSE', ...others]);
  for (const source of sources) for (const output of outputsOf(source)) files.add(`dist/${output}`);
  return [...files].toSorted(byName);
}

/** Describes the differences between two lists of files. */
export function compareFiles(packed, expected) {
  const extra = packed.filter((file) => !expected.includes(file)).map((file) => `packed, but not expected: ${file}`);
  const missing = expected.filter((file) => !packed.includes(file)).map((file) => `expected, but not packed: ${file}`);
  return [...extra, ...missing];
}

/** The published files that the compiler makes of a source. */
export function outputsOf(source) {
  if (!source.endsWith('.ts') || source.endsWith('.d.ts')) return [];
  const stem = source.slice(0, -3);
  return [`${stem}.js`, `${stem}.d.ts`];
}

/** Compares texts by their code units, so that the order does not depend on the machine's language. */
export function byName(a, b) {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
