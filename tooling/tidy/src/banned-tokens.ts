import { isPure, mayPromise } from './areas.ts';
import { type Finding, isCode, isTest, lineAt, type SourceFile } from './source-file.ts';
import { dottedName, importsOf, nodeIn, nodesIn, type SyntaxNode, syntaxOf, textIn, walk } from './syntax.ts';

const time = 'time arrives as an input: take a Host and use its monotonicMs() or at()';
const turn = 'use host.endOfTurn() or host.at()';
const bytes = 'use Uint8Array and DataView';
const text = 'use encodeText and decodeText of @quorate/interface';
const rounding =
  'its last bits differ between engines, so a seed would give different runs: use the logarithm of @quorate/simulator, or integers';
const promise = "code inside a member must not wait: take a callback, which the package's facade turns into a promise";

/**
 * The functions that ECMAScript calls implementation-approximated. The square root is missing here, because IEEE 754 makes every engine
 * round it correctly.
 */
const roundedFunctions = ['log', 'log2', 'log10', 'log1p', 'exp', 'expm1', 'pow', 'cbrt', 'hypot'].concat([
  'sin',
  'cos',
  'tan',
  'asin',
  'acos',
  'atan',
  'atan2',
  'sinh',
  'cosh',
  'tanh',
  'asinh',
  'acosh',
  'atanh',
]);

/** The names that a pure file must not use, each with its replacement. */
const impureNames: Readonly<Record<string, string>> = {
  Date: time,
  performance: time,
  'Math.sumPrecise': 'the library of TypeScript declares it, but Node 26 lacks it',
  'Math.random': 'randomness is an input: take a Host and use its random source',
  crypto: 'random values and identifiers are inputs: take a Host',
  setTimeout: turn,
  setInterval: turn,
  setImmediate: turn,
  clearTimeout: turn,
  clearInterval: turn,
  queueMicrotask: turn,
  process: 'flags, signals and memory belong to @quorate/server: take what you need as an option',
  Buffer: bytes,
  TextEncoder: text,
  TextDecoder: text,
  console: 'report through an event or a trace effect; @quorate/server writes the log',
  globalThis: 'global state is banned: take what you need as an option',
  fetch: 'a pure package has no network: take a Transport',
  Promise: promise,
  ...Object.fromEntries(roundedFunctions.map((name) => [`Math.${name}`, rounding])),
};

/**
 * Finds uses of the clock, random sources, Node and promises in packages that have to run in the simulator and in the browser.
 */
export function pureTokens(files: readonly SourceFile[]): readonly Finding[] {
  const findings: Finding[] = [];
  for (const file of files.filter((candidate) => isCode(candidate) && isPure(candidate.path))) {
    const report = reporter(file, findings);
    const own = declaredNames(file);
    const promises = mayPromise(file.path);
    for (const { from, node } of importsOf(file)) {
      if (from.startsWith('node:')) report(node, `"${from}" in a pure file: only the package's binding file knows Node`);
    }
    walk(syntaxOf(file).program, (node, above) => {
      const waits = node['async'] === true || node.type === 'AwaitExpression';
      if (waits && !promises) report(node, `async or await in a pure file: ${promise}`);
      const name = impureName(node, above);
      const first = name.split('.')[0] ?? '';
      if (name === 'Promise' && promises) return;
      if (name !== '' && !own.has(first)) report(node, `${name} in a pure file: ${impureNames[name]}`);
    });
  }
  return findings;
}

/** Finds names and constructs that are forbidden in all files. */
export function bannedEverywhere(files: readonly SourceFile[]): readonly Finding[] {
  const findings: Finding[] = [];
  for (const file of files.filter(isCode)) {
    const report = reporter(file, findings);
    walk(syntaxOf(file).program, (node) => {
      if (node.type === 'ExportAllDeclaration') report(node, 'export *: name every re-export');
      if (node.type === 'ExportDefaultDeclaration' && !isConfig(file)) report(node, 'default export: export a name');
    });
  }
  return findings;
}

/** Finds console output in the server package, which has to use its logger or the streams that it receives. */
export function consoleOutsideApps(files: readonly SourceFile[]): readonly Finding[] {
  const findings: Finding[] = [];
  for (const file of files.filter((candidate) => isCode(candidate) && candidate.path.startsWith('packages/server/src/'))) {
    const report = reporter(file, findings);
    walk(syntaxOf(file).program, (node) => {
      if (dottedName(node).startsWith('console.'))
        report(node, 'console: write through the logger, or to the process streams that were handed in');
    });
  }
  return findings;
}

/** Finds tests that may not run, that hide defects by retries, or whose names do not state the behaviour. */
export function testHabits(files: readonly SourceFile[]): readonly Finding[] {
  const findings: Finding[] = [];
  for (const file of files.filter(isTest)) {
    const report = reporter(file, findings);
    walk(syntaxOf(file).program, (node) => {
      if (node.type === 'Property' && dottedName(nodeIn(node, 'key')) === 'retry')
        report(node, 'retry: a test that needs a second chance hides a defect; wait on the condition');
      if (node.type !== 'CallExpression') return;
      const callee = testName(nodeIn(node, 'callee'));
      if (callee === '') return;
      if (callee.endsWith('.only')) report(node, `${callee}: the other tests would not run`);
      if (/\.(skip|todo)$/.test(callee) && !hasCommentBefore(file, node))
        report(node, `${callee} without a reason: say why in a comment on the line above`);
      const title = nodesIn(node, 'arguments')[0];
      if (/\bshould\b/i.test(textIn(title, 'value')))
        report(node, '"should" in a test name: state the behaviour ("rejects an append …")');
    });
  }
  return findings;
}

function reporter(file: SourceFile, findings: Finding[]): (node: SyntaxNode, message: string) => void {
  return (node, message) => findings.push({ path: file.path, line: lineAt(file.text, node.start), message });
}

/** Tools require a default export in their configuration files, Vitest in a reporter, VitePress in a theme, and `--parts` in its module. */
function isConfig(file: SourceFile): boolean {
  if (file.path.startsWith('apps/examples/viewstamped/src/viewstamped.')) return true;
  return /\.(config|reporter)\.(ts|mjs)$|\/\.vitepress\/(config|theme\/index)\.mjs$/.test(file.path);
}

/** The forbidden name that a node uses, or the empty string. Property names and keys do not count. */
function impureName(node: SyntaxNode, above: readonly SyntaxNode[]): string {
  if (node.type === 'MemberExpression') return dottedName(node) in impureNames ? dottedName(node) : '';
  if (node.type !== 'Identifier') return '';
  const name = textIn(node, 'name');
  const parent = above.at(-1);
  const isKey = nodeIn(parent, 'key') === node && parent?.['computed'] !== true && parent?.['shorthand'] !== true;
  const isProperty = nodeIn(parent, 'property') === node && parent?.['computed'] !== true;
  const isLabel = nodeIn(parent, 'right') === node && parent?.type === 'TSQualifiedName';
  return isKey || isProperty || isLabel || !Object.hasOwn(impureNames, name) ? '' : name;
}

/** The names that a file declares itself: a parameter called `process` is not Node's `process`. */
function declaredNames(file: SourceFile): ReadonlySet<string> {
  const names = new Set<string>();
  const add = (pattern: SyntaxNode | undefined): void => {
    if (pattern === undefined) return;
    if (pattern.type === 'Identifier') names.add(textIn(pattern, 'name'));
    for (const property of nodesIn(pattern, 'properties')) add(nodeIn(property, 'value') ?? nodeIn(property, 'argument'));
    for (const element of nodesIn(pattern, 'elements')) add(element);
    add(nodeIn(pattern, 'left'));
    if (pattern.type === 'RestElement') add(nodeIn(pattern, 'argument'));
  };
  walk(syntaxOf(file).program, (node) => {
    if (node.type === 'VariableDeclarator') add(nodeIn(node, 'id'));
    if (/^(FunctionDeclaration|ClassDeclaration|TSInterfaceDeclaration|TSTypeAliasDeclaration)$/.test(node.type))
      add(nodeIn(node, 'id'));
    if (/^Import\w*Specifier$/.test(node.type)) add(nodeIn(node, 'local'));
    for (const parameter of nodesIn(node, 'params')) add(parameter);
  });
  return names;
}

/**
 * The name of a test function, such as `test`, `it.only` or `describe.skip`, also under `.each(…)` and `.skipIf(…)`; the empty string for
 * other calls.
 */
function testName(callee: SyntaxNode | undefined): string {
  const inner = callee?.type === 'CallExpression' ? nodeIn(callee, 'callee') : callee;
  const name = dottedName(inner);
  return /^(test|it|describe)(\.|$)/.test(name) ? name : '';
}

function hasCommentBefore(file: SourceFile, node: SyntaxNode): boolean {
  const line = lineAt(file.text, node.start);
  return syntaxOf(file).comments.some((comment) => {
    const last = lineAt(file.text, comment.end);
    return last === line - 1 || last === line;
  });
}
