import type { WorkspacePackage } from '../manifest.ts';
import type { PublicExport } from '../public-api.ts';
import { isCode, isTest, type SourceFile } from '../source-file.ts';
import { importedNames } from './imported-names.ts';

/** An entry point, such as `@quorate/server/service`, with its package, its source file and its exports. */
export interface Entry {
  readonly title: string;
  readonly path: string;
  readonly owner: WorkspacePackage;
  readonly exports: readonly PublicExport[];
}

/**
 * The exports that the manual shows, each as `ENTRY NAME`. A page or an example shows a name by importing it. A page about the name's
 * package also shows it by writing it as code, so an export that is named like an option can pass for shown.
 */
export function shownNames(entries: readonly Entry[], files: readonly SourceFile[]): ReadonlySet<string> {
  const pages = files.filter(isUserPage);
  const imported = new Set([...pages, ...files.filter(isExample)].flatMap(({ text }) => importedNames(text)));
  const wordsByPage = new Map(pages.map((page) => [page, codeWords(page)]));
  const shown = new Set<string>();
  for (const { title, owner, exports } of entries) {
    const mentioned = new Set(pages.filter((page) => isAbout(page, owner)).flatMap((page) => wordsByPage.get(page) ?? []));
    for (const { name } of exports) if (mentioned.has(name) || imported.has(`${title} ${name}`)) shown.add(`${title} ${name}`);
  }
  return shown;
}

/** The pages on internals are for contributors, and those on upgrading and changes also name what is gone. */
function isUserPage({ path }: SourceFile): boolean {
  if (path.startsWith('docs/internals/') || /(?:upgrading|CHANGELOG)\.md$/u.test(path)) return false;
  return /^(?:README|docs\/.+|(?:packages|apps|apps\/examples)\/[^/]+\/[^/]+)\.md$/u.test(path);
}

/** The demo lies among the examples, but is a tool of this repository. */
function isExample(file: SourceFile): boolean {
  return isCode(file) && !isTest(file) && /^apps\/(?:[^/]+\/)?examples\/(?!src\/demo\/)/u.test(file.path);
}

/** The guides speak of `@quorate/server` without naming it, because it is the package that users start with. */
function isAbout({ path, text }: SourceFile, { folder, manifest }: WorkspacePackage): boolean {
  if (path.startsWith(`${folder}/`) || (manifest.name === '@quorate/server' && path.startsWith('docs/'))) return true;
  return [manifest.name, folder].some((name) => new RegExp(`${RegExp.escape(name)}(?![\\w-])`, 'u').test(text));
}

/** The words in a page's inline code, without properties and the parts of paths and flags. */
function codeWords({ text }: SourceFile): readonly string[] {
  const prose = text.replaceAll(/^ *```.*?^ *```/gmsu, '');
  return (prose.match(/`[^`]+`/gu) ?? []).flatMap((span) => span.match(/(?<![\w./'-])[A-Za-z_]\w*/gu) ?? []);
}
