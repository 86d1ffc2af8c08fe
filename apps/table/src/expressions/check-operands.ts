import { excerpt } from '../values/text.ts';
import { typeOf, type Value, type ValueType } from '../values/value.ts';
import { orderOf } from './comparisons.ts';
import { addPath, findClash, newPathTree } from './paths.ts';
import type { Problems } from './problems.ts';
import type { Call, Operand, Path } from './syntax.ts';

interface Signature {
  readonly place: 'condition' | 'update';
  /** The number of operands, where the grammar does not fix it. */
  readonly count?: number;
  /** The types that operands may have, as far as they are known without an item. Default: all. */
  readonly types?: readonly ValueType[];
  /** Whether the first operand must be a path. */
  readonly needsPath?: true;
}

const maxInOperands = 100;
const typeNames = ['B', 'NULL', 'SS', 'BOOL', 'L', 'BS', 'N', 'NS', 'S', 'M'];
const ordered: Signature = { place: 'condition', types: ['S', 'N', 'B'] };
const arithmetic: Signature = { place: 'update', types: ['N'] };

const signatures = new Map<string, Signature>([
  ['=', { place: 'condition' }],
  ['<>', { place: 'condition' }],
  ['IN', { place: 'condition' }],
  ...['<', '<=', '>', '>=', 'BETWEEN'].map((operator) => [operator, ordered] as const),
  ['attribute_exists', { place: 'condition', count: 1, needsPath: true }],
  ['attribute_not_exists', { place: 'condition', count: 1, needsPath: true }],
  ['attribute_type', { place: 'condition', count: 2 }],
  ['begins_with', { place: 'condition', count: 2, types: ['S', 'B'] }],
  ['contains', { place: 'condition', count: 2 }],
  ['size', { place: 'condition', count: 1, types: ['S', 'B', 'L', 'M', 'SS', 'NS', 'BS'] }],
  ['+', arithmetic],
  ['-', arithmetic],
  ['if_not_exists', { place: 'update', count: 2, needsPath: true }],
  ['list_append', { place: 'update', count: 2, types: ['L'] }],
]);

function misuse(call: Call): string {
  return `The function is not allowed to be used this way in an expression; function: ${call.operator}`;
}

function wrongType(call: Call, type: string): string {
  return `Incorrect operand type for operator or function; operator or function: ${call.operator}, operand type: ${type}`;
}

function showPath(path: Path): string {
  return `[${path.map((step) => (typeof step === 'number' ? `[${step}]` : excerpt(step))).join(', ')}]`;
}

function knownType(operand: Operand): ValueType | undefined {
  if (operand.kind === 'value') return typeOf(operand.value);
  return operand.kind === 'call' && operand.operator === 'size' ? 'N' : undefined;
}

/** Reports `size` where something true or false must stand. */
export function checkIsCondition(operand: Operand, problems: Problems): void {
  if (operand.kind === 'call' && operand.operator === 'size') problems.report('misuse', misuse(operand));
}

/** Reports what is wrong with a call, whose operator may be any word. Calls among its operands have been checked. */
export function checkCall(call: Call, isUpdate: boolean, problems: Problems): void {
  const { operator, operands } = call;
  if (operator === 'AND' || operator === 'OR' || operator === 'NOT') {
    for (const operand of operands) checkIsCondition(operand, problems);
    return;
  }
  const signature = signatures.get(operator);
  if (signature === undefined) return problems.report('function', `Invalid function name; function: ${operator}`);
  if (isUpdate !== (signature.place === 'update')) {
    const place = isUpdate ? 'an update' : 'a condition';
    return problems.report('function', `The function is not allowed in ${place} expression; function: ${operator}`);
  }
  for (const operand of operands) {
    if (!isUpdate && operand.kind === 'call' && operand.operator !== 'size') problems.report('misuse', misuse(operand));
  }
  const problem =
    countProblem(call, signature) ?? (isUpdate ? undefined : repetitionProblem(call)) ?? typeProblem(call, signature);
  if (problem !== undefined) problems.report('operand', problem);
}

function countProblem({ operator, operands: { length } }: Call, { count = length }: Signature): string | undefined {
  if (length !== count) {
    return `Incorrect number of operands for operator or function; operator or function: ${operator}, number of operands: ${length}`;
  }
  if (length - 1 <= maxInOperands) return undefined;
  return `The IN operator is provided with too many operands; number of operands: ${length - 1}`;
}

function repetitionProblem({ operator, operands }: Call): string | undefined {
  const first = operands[0];
  if (first?.kind !== 'path') return undefined;
  const isSame = (path: Path): boolean => path.length === first.path.length && path.every((step, i) => step === first.path[i]);
  if (!operands.some((other) => other !== first && other.kind === 'path' && isSame(other.path))) return undefined;
  return (
    'The first operand must be distinct from the remaining operands for this operator or function; ' +
    `operator: ${operator}, first operand: ${showPath(first.path)}`
  );
}

function typeProblem(call: Call, { types, needsPath }: Signature): string | undefined {
  const [first, second, third] = call.operands;
  if (needsPath && first?.kind !== 'path') {
    return `Operator or function requires a document path; operator or function: ${call.operator}`;
  }
  if (call.operator === 'attribute_type' && second !== undefined) return typeNameProblem(call, second);
  for (const operand of call.operands) {
    const type = knownType(operand);
    if (type !== undefined && types?.includes(type) === false) return wrongType(call, type);
  }
  const hasBounds = call.operator === 'BETWEEN' && second?.kind === 'value' && third?.kind === 'value';
  return hasBounds ? boundsProblem(second.value, third.value) : undefined;
}

function typeNameProblem(call: Call, name: Operand): string | undefined {
  if (name.kind !== 'value' || !('S' in name.value)) return wrongType(call, knownType(name) ?? '{NS,SS,L,BS,N,M,B,BOOL,NULL,S}');
  if (typeNames.includes(name.value.S)) return undefined;
  return `Invalid attribute type name found; type: ${excerpt(name.value.S)}, valid types: {${typeNames.join(',')}}`;
}

function boundsProblem(lower: Value, upper: Value): string | undefined {
  const order = orderOf(lower, upper);
  if (order <= 0) return undefined;
  const rule = order > 0 ? 'upper bound to be greater than or equal to lower bound' : 'same data type for lower and upper bounds';
  const show = (value: Value): string => `AttributeValue: {${typeOf(value)}:${excerpt(Object.values(value).join(''))}}`;
  return `The BETWEEN operator requires ${rule}; lower bound operand: ${show(lower)}, upper bound operand: ${show(upper)}`;
}

const longTypeNames: Partial<Record<ValueType, string>> = {
  S: 'STRING',
  N: 'NUMBER',
  B: 'BINARY',
  BOOL: 'BOOLEAN',
  NULL: 'NULL',
  L: 'LIST',
  M: 'MAP',
};

/** Reports a value that is no set, unless a number is added. */
export function checkActionValue(clause: 'ADD' | 'DELETE', value: Value, problems: Problems): void {
  const type = longTypeNames[typeOf(value)];
  if (type === undefined || (clause === 'ADD' && 'N' in value)) return;
  const details = `operator: ${clause}, operand type: ${type}, typeSet: ALLOWED_FOR_${clause}_OPERAND`;
  problems.report('set', `Incorrect operand type for operator or function; ${details}`);
}

/** Reports a path that begins with another one, and paths that take one value for both a map and a list. */
export function checkPathsApart(paths: readonly Path[], problems: Problems): void {
  if (paths.length < 2) return;
  const tree = newPathTree();
  let conflicts = false;
  for (const path of paths) {
    const clash = findClash(tree, path);
    // Names can be long, so only the messages that may be sent are built.
    if (clash !== undefined && (clash.kind === 'overlap' || !conflicts)) {
      const both = `path one: ${showPath(clash.path)}, path two: ${showPath(path)}`;
      problems.report(
        clash.kind,
        `Two document paths ${clash.kind} with each other; must remove or rewrite one of these paths; ${both}`,
      );
      if (clash.kind === 'overlap') return;
      conflicts = true;
    }
    addPath(tree, path);
  }
}
