import { parseSync } from 'oxc-parser';
import { nodeIn, nodesIn, type SyntaxNode, textIn, walk } from './syntax.ts';

/** A use of a name, such as `['a', 'B']` for `a.B`. With `from`, the name is an export of that module. */
export interface Reference {
  readonly names: readonly string[];
  readonly from?: string;
  readonly typeOnly?: boolean;
}

/** All statements that declare one name, such as the overloads of a function. */
export interface Declaration {
  readonly name: string;
  readonly text: string;
  readonly references: readonly Reference[];
}

/** The names in a `.d.ts` file. */
export interface DeclarationFile {
  readonly declared: Map<string, Declaration>;
  readonly imported: Map<string, Reference>;
  readonly exported: Map<string, Reference>;
}

const referringFields: Readonly<Record<string, string>> = {
  TSTypeReference: 'typeName',
  TSTypeQuery: 'exprName',
  TSInterfaceHeritage: 'expression',
  TSClassImplements: 'expression',
  ClassDeclaration: 'superClass',
};

/** Parses what the compiler has emitted. Throws for a form of export that the report would miss. */
export function parseDeclarations(path: string, text: string): DeclarationFile {
  const parsed = parseSync(path, text);
  const program: unknown = parsed.program;
  if (parsed.errors.length > 0) throw new Error(`${path}: ${parsed.errors[0]?.message}`);
  const file: DeclarationFile = { declared: new Map(), imported: new Map(), exported: new Map() };
  for (const statement of nodesIn(program as SyntaxNode, 'body')) {
    if (/^Export(All|Default)/.test(statement.type)) throw new Error(`${path}: export each declaration by its name`);
    addSpecifiers(file, statement);
    const node = nodeIn(statement, 'declaration') ?? statement;
    for (const name of [node, ...nodesIn(node, 'declarations')].flatMap((one) => namesIn(nodeIn(one, 'id')))) {
      const earlier = file.declared.get(name);
      file.declared.set(name, {
        name,
        text: `${earlier?.text ?? ''}${visibleText(node, text, parsed.comments)}\n`,
        references: [...(earlier?.references ?? []), ...referencesIn(node)],
      });
      if (node !== statement) file.exported.set(name, { names: [name] });
    }
  }
  return file;
}

function addSpecifiers({ imported, exported }: DeclarationFile, statement: SyntaxNode): void {
  const from = textIn(nodeIn(statement, 'source'), 'value');
  for (const specifier of nodesIn(statement, 'specifiers')) {
    const local = textIn(nodeIn(specifier, 'local'), 'name');
    if (specifier.type === 'ExportSpecifier') {
      const typeOnly = statement['exportKind'] === 'type' || specifier['exportKind'] === 'type';
      exported.set(textIn(nodeIn(specifier, 'exported'), 'name'), { names: [local], typeOnly, ...(from !== '' && { from }) });
    } else {
      const names = specifier.type === 'ImportDefaultSpecifier' ? ['default'] : namesIn(nodeIn(specifier, 'imported'));
      imported.set(local, { names, from });
    }
  }
}

function referencesIn(declaration: SyntaxNode): readonly Reference[] {
  const found: Reference[] = [];
  walk(declaration, (node, above) => {
    if (isPrivate(node)) return;
    if (node.type === 'TSImportType')
      found.push({ names: namesIn(nodeIn(node, 'qualifier')), from: textIn(nodeIn(node, 'source'), 'value') });
    const names = namesIn(nodeIn(node, node['computed'] === true ? 'key' : (referringFields[node.type] ?? '')));
    if (names.length === 0) return;
    const parameters = above.flatMap((outer) => nodesIn(nodeIn(outer, 'typeParameters'), 'params'));
    if (!parameters.some((parameter) => textIn(nodeIn(parameter, 'name'), 'name') === names[0])) found.push({ names });
  });
  return found;
}

/** Leaves out comments, private members and the paths of files, because no program can depend on them. */
function visibleText(node: SyntaxNode, text: string, comments: readonly { start: number; end: number }[]): string {
  const hidden = comments.filter(({ start, end }) => start >= node.start && end <= node.end);
  walk(node, (inner) => {
    if (isPrivate(inner)) hidden.push(inner);
  });
  let visible = '';
  let position = node.start;
  for (const { start, end } of hidden.toSorted((a, b) => a.start - b.start)) {
    visible += text.slice(position, start).trimEnd();
    position = Math.max(position, end);
  }
  return `${visible}${text.slice(position, node.end)}`
    .replaceAll(/^declare |import\(["']\.[^)]*\)\./g, '')
    .replaceAll(/([(<[])\s+/g, '$1')
    .replaceAll(/,\s+/g, ', ')
    .replaceAll('    ', '  ');
}

/** A private constructor does not count, because it forbids `new`. */
function isPrivate(node: SyntaxNode): boolean {
  return (
    (node['accessibility'] === 'private' && node['kind'] !== 'constructor') || nodeIn(node, 'key')?.type === 'PrivateIdentifier'
  );
}

function namesIn(node: SyntaxNode | undefined): readonly string[] {
  if (node === undefined) return [];
  if (node.type === 'Identifier') return [textIn(node, 'name')];
  return ['left', 'right', 'object', 'property'].flatMap((field) => namesIn(nodeIn(node, field)));
}
