/**
 * Parsed expressions as bytes. The format is stored in the log, so a change needs a new version. Numbers are unsigned LEB128.
 *
 *     expressions version, count of numbers, the numbers, constants
 *     numbers     0, or 1 and the condition as an operand; then the count of actions, and the actions
 *     action      the clause's code, a path, and then an operand (SET), a constant's index (ADD, DELETE) or nothing
 *     operand     0 and a path; 1 and a constant's index; or 2 + the operator's code, a count, and operands
 *     path        a count, and for each step 2 × the index of its name among the constants, or 2 × its index in a list + 1
 *     constants   an encoded item, whose attribute `c` lists each name (as a string) and each value once
 */
import { decodeItem, encodeItem } from '../values/item-codec.ts';
import { newItem, type Value } from '../values/value.ts';
import type { Action, Condition, Operand, Operator, Path, Update } from './syntax.ts';

const version = 1;

/** The code of an operator or a clause is its position here. */
const operators: readonly Operator[] = [
  ...(['=', '<>', '<', '<=', '>', '>=', 'BETWEEN', 'IN', 'NOT', 'AND', 'OR', '+', '-', 'if_not_exists', 'list_append'] as const),
  ...(['attribute_exists', 'attribute_not_exists', 'attribute_type', 'begins_with', 'contains', 'size'] as const),
];
const clauses = ['SET', 'REMOVE', 'ADD', 'DELETE'] as const;

interface WriteExpressions {
  condition?: Condition | undefined;
  update?: Update | undefined;
}

/** Encodes what a write needs. A name or a value that is used many times takes room once. */
export function encodeExpressions({ condition, update = [] }: Readonly<WriteExpressions>): Uint8Array {
  const writer = new Writer();
  writer.numbers.push(condition === undefined ? 0 : 1);
  if (condition !== undefined) writer.operand(condition);
  writer.numbers.push(update.length);
  for (const action of update) writer.action(action);

  const head = [version];
  for (const number of [writer.numbers.length, ...writer.numbers]) {
    let rest = number;
    for (; rest >= 0x80; rest >>>= 7) head.push((rest & 0x7f) | 0x80);
    head.push(rest);
  }
  const constants = encodeItem(newItem({ c: { L: writer.constants } }));
  const bytes = new Uint8Array(head.length + constants.length);
  bytes.set(head);
  bytes.set(constants, head.length);
  return bytes;
}

/** Decodes the result of {@link encodeExpressions}. Throws if the bytes have another version, or are cut short. */
export function decodeExpressions(bytes: Uint8Array): { condition?: Condition; update?: Update } {
  if (bytes[0] !== version) {
    throw new RangeError(`stored expressions have format ${bytes[0]}, but this release reads only format ${version}`);
  }
  let at = 1;
  const readNumber = (): number => {
    let number = 0;
    for (let factor = 1; ; factor *= 0x80) {
      const byte = entry(bytes, at++);
      number += (byte & 0x7f) * factor;
      if (byte < 0x80) return number;
    }
  };
  const numbers = repeat(readNumber(), readNumber);
  const reader = new Reader(numbers, (decodeItem(bytes.subarray(at))['c'] as { L: readonly Value[] }).L);
  const result: { condition?: Condition; update?: Update } = {};
  if (reader.number() === 1) result.condition = reader.operand() as Condition;
  const update = repeat(reader.number(), () => reader.action());
  if (update.length > 0) result.update = update;
  return result;
}

function entry<T>(list: ArrayLike<T>, index: number): T {
  const found = list[index];
  if (found === undefined) throw new RangeError('stored expressions are damaged');
  return found;
}

function repeat<T>(count: number, read: () => T): T[] {
  const list: T[] = [];
  while (list.length < count) list.push(read());
  return list;
}

class Writer {
  readonly numbers: number[] = [];
  readonly constants: Value[] = [];
  /** All uses of a placeholder have the same value object, so its identity finds it. */
  private readonly indexes = new Map<string | Value, number>();

  action(action: Action): void {
    this.numbers.push(clauses.indexOf(action.clause));
    this.path(action.path);
    if (action.clause === 'SET') this.operand(action.operand);
    else if (action.clause !== 'REMOVE') this.numbers.push(this.constant(action.value));
  }

  operand(operand: Operand): void {
    if (operand.kind === 'path') {
      this.numbers.push(0);
      this.path(operand.path);
    } else if (operand.kind === 'value') this.numbers.push(1, this.constant(operand.value));
    else {
      this.numbers.push(2 + operators.indexOf(operand.operator), operand.operands.length);
      for (const child of operand.operands) this.operand(child);
    }
  }

  private path(path: Path): void {
    this.numbers.push(path.length);
    for (const step of path) this.numbers.push(typeof step === 'number' ? 2 * step + 1 : 2 * this.constant(step));
  }

  private constant(constant: string | Value): number {
    const index =
      this.indexes.get(constant) ?? this.constants.push(typeof constant === 'string' ? { S: constant } : constant) - 1;
    this.indexes.set(constant, index);
    return index;
  }
}

class Reader {
  private readonly numbers: readonly number[];
  private readonly constants: readonly Value[];
  private at = 0;

  constructor(numbers: readonly number[], constants: readonly Value[]) {
    this.numbers = numbers;
    this.constants = constants;
  }

  number(): number {
    return entry(this.numbers, this.at++);
  }

  action(): Action {
    const clause = entry(clauses, this.number());
    const path = this.path();
    if (clause === 'REMOVE') return { clause, path };
    return clause === 'SET'
      ? { clause, path, operand: this.operand() }
      : { clause, path, value: entry(this.constants, this.number()) };
  }

  operand(): Operand {
    const code = this.number();
    if (code === 0) return { kind: 'path', path: this.path() };
    if (code === 1) return { kind: 'value', value: entry(this.constants, this.number()) };
    return { kind: 'call', operator: entry(operators, code - 2), operands: repeat(this.number(), () => this.operand()) };
  }

  private path(): Path {
    return repeat(this.number(), () => {
      const step = this.number();
      return step % 2 === 1 ? (step - 1) / 2 : (entry(this.constants, step / 2) as { S: string }).S;
    });
  }
}
