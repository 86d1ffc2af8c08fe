import { type Finding, lineAt, type SourceFile } from '../source-file.ts';

const link = /\]\((?<target>[^()\s]+)\)/gu;
/** READMEs of packages link to other files of the repository by URL, because npm shows them too. */
const ownAddress = 'https://github.com/quorate/quorate/blob/main/';

/** Checks that links in documents lead to existing files, folders and headings of the repository. */
export function documentLinks(files: readonly SourceFile[]): readonly Finding[] {
  const texts = new Map(files.map(({ path, text }) => [path, text]));
  const folders = new Set(files.flatMap(({ path }) => parentsOf(path)));
  const findings: Finding[] = [];
  for (const { path, text } of files.filter((file) => file.path.endsWith('.md') && !file.path.includes('/test/'))) {
    const prose = withoutCode(text);
    for (const match of prose.matchAll(link)) {
      const target = match.groups?.['target'] ?? '';
      const place = placeOf(path, target);
      if (place === undefined) continue;
      const report = (message: string): void => void findings.push({ path, line: lineAt(prose, match.index), message });
      const found = texts.get(place.path);
      if (found === undefined && !folders.has(place.path)) report(`links to ${target}, which does not exist`);
      else if (place.heading !== '' && !anchorsOf(found ?? '').has(place.heading))
        report(`links to ${target}: there is no such heading`);
    }
  }
  return findings;
}

/** The path of a link's target from the root, and the heading in it; undefined for other sites. */
function placeOf(from: string, target: string): { readonly path: string; readonly heading: string } | undefined {
  const isOwn = target.startsWith(ownAddress);
  if (!isOwn && /^[a-z]+:/u.test(target)) return undefined;
  const [path = '', heading = ''] = (isOwn ? `/${target.slice(ownAddress.length)}` : target).split(/#(.*)/u);
  if (path === '') return { path: from, heading };
  // `URL` resolves `.` and `..`.
  return { path: new URL(path, `file:///${from}`).pathname.replaceAll(/^\/|\/$/gu, ''), heading };
}

function parentsOf(path: string): readonly string[] {
  const parts = path.split('/');
  return parts.map((_, end) => parts.slice(0, end).join('/'));
}

/** The anchors that GitHub derives from headings: lower case, hyphens for spaces, no other signs. */
function anchorsOf(text: string): ReadonlySet<string> {
  const anchors = new Set<string>();
  for (const match of withoutCode(text).matchAll(/^#+ +(?<heading>.+?) *$/gmu)) {
    const plain = (match.groups?.['heading'] ?? '').replaceAll(/\]\([^)]*\)/gu, '').toLowerCase();
    const anchor = plain.replaceAll(/[^\p{L}\p{N}\s_-]/gu, '').replaceAll(' ', '-');
    let name = anchor;
    for (let again = 1; anchors.has(name); again++) name = `${anchor}-${again}`;
    anchors.add(name);
  }
  return anchors;
}

/** Removes the text of code blocks and keeps their line breaks. */
function withoutCode(text: string): string {
  return text.replaceAll(/^```[\s\S]*?^```$/gmu, (block) => block.replaceAll(/[^\n]/gu, ''));
}
