import { kindOf } from '../areas.ts';
import { entriesOf, publicPackages } from '../manifest.ts';
import { publicExports } from '../public-api.ts';
import type { Signatures } from '../signatures.ts';
import { type Finding, isCode, isSource, lineAt, packageFolder, type SourceFile } from '../source-file.ts';
import { importedNames } from './imported-names.ts';
import { type Entry, shownNames } from './shown-names.ts';

/** The manual describes these as families, and does not list their members. A pattern is matched against `ENTRY NAME`. */
const families: readonly RegExp[] = [
  /^@quorate\/codec-protobuf\/(?:etcd|lock) /u,
  /^@quorate\/codec-protobuf (?:raft|multiPaxos|zab)Codec$/u,
];

/** The kinds of packages on which parts are built. What a part imports from them is public, so that the part needs no pinned version. */
const libraryKinds: ReadonlySet<string | undefined> = new Set(['interface', 'quorum', 'replicated-log', 'links']);
const partKinds: ReadonlySet<string | undefined> = new Set(['core', 'adapter', 'replicated-log', 'links']);

/**
 * Finds public names that users do not need. A name is public if the manual shows it, if it belongs to a documented family, if a part
 * imports it from a library for parts, or if the signature of such a name reaches it. `promised` has what the manual of the latest release
 * shows, each as `ENTRY NAME`: those names stay, even if today's pages no longer mention them.
 */
export function surplusExports(
  files: readonly SourceFile[],
  signatures: Signatures,
  promised: readonly string[],
): readonly Finding[] {
  const entries = publicEntries(files);
  const shown = new Set([...shownNames(entries, files), ...promised]);
  const partSources = files.filter((file) => isSource(file) && partKinds.has(kindOf(packageFolder(file.path) ?? '')));
  const usedByParts = new Set(partSources.flatMap(({ text }) => importedNames(text)));
  const all = entries.flatMap((entry) => entry.exports.map(({ name }) => ({ entry, title: entry.title, name })));
  const wanted = all.filter(({ entry, title, name }) => {
    const key = `${title} ${name}`;
    if (shown.has(key) || families.some((family) => family.test(key))) return true;
    return libraryKinds.has(kindOf(entry.owner.folder)) && usedByParts.has(key);
  });
  return signatures.unreached(all, wanted).map(({ entry, title, name }) => ({
    path: entry.path,
    line: lineOf(name, files.find(({ path }) => path === entry.path)?.text ?? ''),
    message: `${title} exports ${name}, which no page shows and no public signature needs: document it, move it to src/internal.ts if another package imports it, or do not export it`,
  }));
}

/** Finds names of an `internal` entry point that nothing imports from there. */
export function unusedInternals(files: readonly SourceFile[]): readonly Finding[] {
  const imported = new Set(files.filter(isCode).flatMap(({ text }) => importedNames(text)));
  return publicPackages(files).flatMap(({ folder, manifest }) => {
    const entry = files.find(({ path }) => path === `${folder}/src/internal.ts`);
    if (entry === undefined) return [];
    return publicExports(entry, files)
      .filter(({ name }) => !imported.has(`${manifest.name}/internal ${name}`))
      .map(({ name }) => ({
        path: entry.path,
        line: lineOf(name, entry.text),
        message: `nothing imports ${name} from ${manifest.name}/internal: do not export it`,
      }));
  });
}

function publicEntries(files: readonly SourceFile[]): readonly Entry[] {
  return publicPackages(files).flatMap((owner) =>
    entriesOf(owner).map(({ title, path }) => {
      const source = files.find((file) => file.path === path);
      return { title, path, owner, exports: source === undefined ? [] : publicExports(source, files) };
    }),
  );
}

/** The line on which an entry point lists a name. */
function lineOf(name: string, text: string): number {
  return lineAt(text, text.search(new RegExp(`\\b${name}(?:,| \\})`, 'u')));
}
