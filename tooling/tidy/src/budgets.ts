import { type Finding, isCode, isTest, lineAt, type SourceFile } from './source-file.ts';
import { dottedName, nodeIn, type SyntaxNode, syntaxOf, textIn, walk } from './syntax.ts';

/** The length above which a file must be split. */
export const fileLimitLines = 600;
/** The length above which a function must be split. */
export const functionLimitLines = 100;
/** The maximum size of a file. The lockfile is the only exception, because a tool writes it. */
export const fileLimitBytes = 100_000;

const functionTypes = new Set(['FunctionDeclaration', 'FunctionExpression', 'ArrowFunctionExpression']);

/** Finds files above the hard limit. Lines with only a comment do not count. */
export function fileBudget(files: readonly SourceFile[]): readonly Finding[] {
  return files.filter(isCode).flatMap((file) => {
    const lines = countWithout(commentLines(file), 1, file.text.trimEnd().split('\n').length);
    const message = `${lines} lines without comments (limit ${fileLimitLines}): split it by idea, one exported idea per file`;
    return lines > fileLimitLines ? [{ path: file.path, line: 1, message }] : [];
  });
}

/** Finds functions above the limit. The callbacks of `describe` in tests do not count as functions. */
export function functionBudget(files: readonly SourceFile[]): readonly Finding[] {
  const findings: Finding[] = [];
  for (const file of files.filter(isCode)) {
    const comments = commentLines(file);
    walk(syntaxOf(file).program, (node, above) => {
      if (!functionTypes.has(node.type)) return;
      if (isTest(file) && isChapter(above.at(-1))) return;
      const first = lineAt(file.text, node.start);
      const lines = countWithout(comments, first, lineAt(file.text, node.end));
      if (lines <= functionLimitLines) return;
      const message = `${functionName(node, above)} has ${lines} lines (limit ${functionLimitLines}): move straight-line parts into functions below it`;
      findings.push({ path: file.path, line: first, message });
    });
  }
  return findings;
}

/** Finds files that are too large for a repository of sources. */
export function sizeBudget(sizes: readonly { readonly path: string; readonly bytes: number }[]): readonly Finding[] {
  const big = sizes.filter(({ path, bytes }) => bytes > fileLimitBytes && path !== 'pnpm-lock.yaml');
  return big.map(({ path, bytes }) => ({
    path,
    line: 1,
    message: `${bytes} bytes (limit ${fileLimitBytes}): generate it, or keep it elsewhere`,
  }));
}

/** The numbers of the lines that contain only a comment. */
function commentLines(file: SourceFile): ReadonlySet<number> {
  const lines = new Set<number>();
  for (const { start, end } of syntaxOf(file).comments) {
    const lineStart = file.text.lastIndexOf('\n', start - 1) + 1;
    const lineEnd = file.text.indexOf('\n', end);
    const before = file.text.slice(lineStart, start);
    const after = file.text.slice(end, lineEnd === -1 ? undefined : lineEnd);
    if (before.trim() !== '' || after.trim() !== '') continue;
    const last = lineAt(file.text, end);
    for (let line = lineAt(file.text, start); line <= last; line++) lines.add(line);
  }
  return lines;
}

function countWithout(skipped: ReadonlySet<number>, first: number, last: number): number {
  let count = 0;
  for (let line = first; line <= last; line++) if (!skipped.has(line)) count += 1;
  return count;
}

/** True for `describe(…)`, also in the forms `describe.each(…)(…)` and `describe.skipIf(…)(…)`. */
function isChapter(parent: SyntaxNode | undefined): boolean {
  if (parent?.type !== 'CallExpression') return false;
  const callee = nodeIn(parent, 'callee');
  const name = dottedName(callee?.type === 'CallExpression' ? nodeIn(callee, 'callee') : callee);
  return name === 'describe' || name.startsWith('describe.');
}

function functionName(node: SyntaxNode, above: readonly SyntaxNode[]): string {
  const own = textIn(nodeIn(node, 'id'), 'name');
  if (own !== '') return own;
  const parent = above.at(-1);
  const name = dottedName(nodeIn(parent, 'id')) || dottedName(nodeIn(parent, 'key'));
  return name === '' ? 'a function' : name;
}
