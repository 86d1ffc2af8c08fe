import { type Finding, lineAt, type SourceFile } from '../source-file.ts';

const manual = /^(?:README\.md|docs\/.+\.md)$/u;
const block = /^(?:<!-- (?<marker>.+) -->\n\n)? *```(?:sh|bash|shell|console)\n/gmu;

/**
 * Checks that a comment before each shell block of the manual names the test that runs it, or says why no test can. The test must read
 * that page, so that a changed command is tested as it stands.
 */
export function shellBlocks(files: readonly SourceFile[]): readonly Finding[] {
  const findings: Finding[] = [];
  for (const { path, text } of files.filter((file) => manual.test(file.path))) {
    for (const { index, groups } of text.matchAll(block)) {
      const message = problemOf(groups?.['marker'] ?? '', path, files);
      if (message !== undefined) findings.push({ path, line: lineAt(text, index), message });
    }
  }
  return findings;
}

function problemOf(marker: string, page: string, files: readonly SourceFile[]): string | undefined {
  if (/^not run: \S/u.test(marker)) return undefined;
  const [, path] = /^run by (\S+\.(?:test|nightly|interop)\.ts|tooling\/pack-check\/\S+\.mjs)$/u.exec(marker) ?? [];
  if (path === undefined) return 'a shell block needs <!-- run by path/to/file.test.ts --> or <!-- not run: REASON --> before it';
  const test = files.find((file) => file.path === path);
  if (test === undefined) return `is run by ${path}, which does not exist`;
  return test.text.includes(page.replace(/^docs\//u, '')) ? undefined : `is run by ${path}, which does not read this page`;
}
