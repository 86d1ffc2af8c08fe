import type { Value } from '../values/value.ts';
import { checkActionValue, checkCall, checkIsCondition, checkPathsApart } from './check-operands.ts';
import type { Placeholders } from './placeholders.ts';
import { type Field, Problems } from './problems.ts';
import { isReserved } from './reserved.ts';
import {
  type Action,
  type Call,
  type Condition,
  type Operand,
  type Operator,
  type Path,
  type Projection,
  type Update,
  updatedPaths,
} from './syntax.ts';
import { Tokens } from './tokens.ts';

const maxLength = 4096;
const maxOperators = 300;
const maxPathSteps = 32;
const maxIndex = 2 ** 31 - 1;

const comparators = new Set(['=', '<>', '<', '<=', '>', '>=']);
const operatorsWithoutName = new Set([...comparators, 'BETWEEN', 'IN', 'NOT', 'AND', 'OR', '+', '-']);

/** Tells a comparison, a sum and the like from a path, a value and a function, which alone can be operands of those. */
function isCompound(operand: Operand): boolean {
  return operand.kind === 'call' && operatorsWithoutName.has(operand.operator);
}

/**
 * Parses one expression by recursive descent. Each public method reads the whole text, and throws a `ValidationException`.
 *
 * ```
 * or         = and {OR and}
 * and        = not {AND not}
 * not        = NOT not | "(" or ")" | function | operand (comparator operand | BETWEEN operand AND operand | IN operands)
 * update     = {SET path "=" sum, … | REMOVE path, … | ADD path :value, … | DELETE path :value, …}
 * sum        = operand [("+" | "-") operand] | "(" sum ")"
 * operand    = path | :value | function | "(" operand ")"
 * function   = word operands
 * operands   = "(" operand, … ")"
 * path       = (word | #name) {"." (word | #name) | "[" index "]"}
 * ```
 */
export class Parser {
  private readonly tokens: Tokens;
  private readonly problems: Problems;
  private readonly placeholders: Placeholders;
  private readonly isUpdate: boolean;
  private operators = 0;
  private depth = 0;
  /** Where the parentheses that were closed last begin and end. */
  private groupStart = -1;
  private groupEnd = -1;

  constructor(field: Field, text: string, placeholders: Placeholders) {
    this.problems = new Problems(field);
    if (text === '') throw this.problems.error('The expression can not be empty;');
    if (text.length > maxLength) {
      throw this.problems.error(`Expression size has exceeded the maximum allowed size; expression size: ${text.length}`);
    }
    this.tokens = new Tokens(text);
    this.placeholders = placeholders;
    this.isUpdate = field === 'UpdateExpression';
  }

  condition(): Condition {
    const condition = this.or();
    checkIsCondition(condition, this.problems);
    return this.finish(condition as Condition);
  }

  projection(): Projection {
    const paths = this.list(() => this.path());
    checkPathsApart(paths, this.problems);
    return this.finish(paths);
  }

  update(): Update {
    const actions: Action[] = [];
    do {
      const clause = this.tokens.kind();
      if (clause !== 'SET' && clause !== 'REMOVE' && clause !== 'ADD' && clause !== 'DELETE') this.unexpected();
      this.tokens.take();
      if (actions.some((action) => action.clause === clause)) {
        this.problems.report('clause', `The "${clause}" section can only be used once in an update expression;`);
      }
      actions.push(...this.list(() => this.action(clause)));
    } while (this.tokens.kind() !== 'end');
    checkPathsApart(updatedPaths(actions), this.problems);
    return this.finish(actions);
  }

  private finish<T>(result: T): T {
    this.expect('end');
    if (this.operators > maxOperators) {
      // DynamoDB stops counting at the limit.
      this.problems.report('count', `The expression contains too many operators; operator count: ${maxOperators + 1}`);
    }
    this.problems.throwIfAny();
    return result;
  }

  private action(clause: Action['clause']): Action {
    const path = this.path();
    if (clause === 'REMOVE') return { clause, path };
    if (clause === 'SET') {
      this.expect('=');
      return { clause, path, operand: this.sum() };
    }
    const value = this.value();
    checkActionValue(clause, value, this.problems);
    return { clause, path, value };
  }

  private sum(): Operand {
    const left = this.tokens.kind() === '(' ? this.group(() => this.sum()) : this.operand();
    const operator = this.tokens.kind();
    if (isCompound(left) || (operator !== '+' && operator !== '-')) return left;
    this.tokens.take();
    return this.call(operator, [left, this.operand()]);
  }

  private or(): Operand {
    let left = this.and();
    while (this.tokens.accept('OR')) left = this.call('OR', [left, this.and()]);
    return left;
  }

  private and(): Operand {
    let left = this.not();
    while (this.tokens.accept('AND')) left = this.call('AND', [left, this.not()]);
    return left;
  }

  private not(): Operand {
    let count = 0;
    while (this.tokens.accept('NOT')) count++;
    let operand = this.comparison();
    for (; count > 0; count--) operand = this.call('NOT', [operand]);
    return operand;
  }

  private comparison(): Operand {
    const { tokens } = this;
    const before = tokens.kind(tokens.position - 1);
    const left = tokens.kind() === '(' ? this.group(() => this.or()) : this.operand();
    if (isCompound(left)) return left;
    if (comparators.has(tokens.kind())) return this.call(tokens.take(), [left, this.operand()]);
    if (tokens.accept('IN')) return this.call('IN', [left, ...this.operands()]);
    if (tokens.accept('BETWEEN')) {
      const lower = this.operand();
      this.expect('AND');
      return this.call('BETWEEN', [left, lower, this.operand()]);
    }
    // A path or a value may stand alone in parentheses, as in `(a) = :v`. The caller then looks for the comparator.
    if (left.kind !== 'call' && !(before === '(' && tokens.kind() === ')')) this.unexpected();
    return left;
  }

  private operand(): Operand {
    const { tokens } = this;
    const kind = tokens.kind();
    if (kind === ':') return { kind: 'value', value: this.value() };
    if (kind === '(') return this.group(() => this.operand());
    if (kind === 'word' && tokens.kind(tokens.position + 1) === '(') return this.call(tokens.take(), this.operands());
    return { kind: 'path', path: this.path() };
  }

  private operands(): Operand[] {
    return this.inParentheses(() => this.list(() => this.operand()));
  }

  private call(name: string, operands: readonly Operand[]): Call {
    this.operators++;
    const call: Call = { kind: 'call', operator: name as Operator, operands };
    checkCall(call, this.isUpdate, this.problems);
    return call;
  }

  private group(parse: () => Operand): Operand {
    const start = this.tokens.position;
    const operand = this.inParentheses(parse);
    if (this.groupStart === start + 1 && this.groupEnd === this.tokens.position - 1) {
      this.problems.report('parentheses', 'The expression has redundant parentheses;');
    }
    this.groupStart = start;
    this.groupEnd = this.tokens.position;
    return operand;
  }

  /** All recursion passes through here. A valid expression has one pair for each operator, and one around an operand. */
  private inParentheses<T>(parse: () => T): T {
    this.expect('(');
    if (++this.depth > 2 * maxOperators + 1) {
      throw this.problems.error(`The expression has redundant parentheses or too many operators; nesting levels: ${this.depth}`);
    }
    const result = parse();
    this.depth--;
    this.expect(')');
    return result;
  }

  private list<T>(parse: () => T): T[] {
    const list = [parse()];
    while (this.tokens.accept(',')) list.push(parse());
    return list;
  }

  private path(): Path {
    const path: (string | number)[] = [this.name()];
    for (;;) {
      if (this.tokens.accept('.')) path.push(this.name());
      else if (this.tokens.accept('[')) path.push(this.index());
      else break;
    }
    if (path.length > maxPathSteps) {
      this.problems.report('name', `The document path has too many nesting levels; nesting levels: ${path.length}`);
    }
    return path;
  }

  private index(): number {
    const text = this.expect('index');
    this.expect(']');
    if (Number(text) > maxIndex) this.problems.report('word', `List index is not within the allowable range; index: [${text}]`);
    return Number(text);
  }

  private name(): string {
    if (this.tokens.kind() !== '#') {
      const word = this.expect('word');
      if (isReserved(word)) this.problems.report('word', `Attribute name is a reserved keyword; reserved keyword: ${word}`);
      return word;
    }
    const key = this.tokens.take();
    const name = this.placeholders.name(key);
    if (name !== undefined) return name;
    this.problems.report('name', `An expression attribute name used in the document path is not defined; attribute name: ${key}`);
    return key;
  }

  private value(): Value {
    const key = this.expect(':');
    const value = this.placeholders.value(key);
    if (value !== undefined) return value;
    this.problems.report('value', `An expression attribute value used in expression is not defined; attribute value: ${key}`);
    // Any value lets the search for problems that come first go on.
    return { NULL: true };
  }

  private expect(kind: string): string {
    if (this.tokens.kind() !== kind) this.unexpected();
    return this.tokens.take();
  }

  private unexpected(): never {
    throw this.problems.error(this.tokens.syntaxError());
  }
}
