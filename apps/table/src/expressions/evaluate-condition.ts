import { type Item, newItem, typeOf, type Value } from '../values/value.ts';
import { areEqual, beginsWith, contains, lengthOf, orderOf } from './comparisons.ts';
import { valueAt } from './paths.ts';
import type { Condition, Operand, Operator } from './syntax.ts';

const noAttributes: Item = newItem();

/** Tells whether a condition holds for an item. An absent item is like one without attributes. */
export function matches(condition: Condition, item: Item | undefined): boolean {
  const { operator, operands } = condition;
  if (operator === 'AND') return operands.every((operand) => matches(operand as Condition, item));
  if (operator === 'OR') return operands.some((operand) => matches(operand as Condition, item));
  if (operator === 'NOT') return !matches(operands[0] as Condition, item);

  const values = operands.map((operand) => evaluate(operand, item ?? noAttributes));
  const [first, second, third] = values;
  if (operator === 'attribute_exists') return first !== undefined;
  if (first === undefined) return operator === '<>' || operator === 'attribute_not_exists';
  if (operator === 'IN') return values.some((value, i) => i > 0 && value !== undefined && areEqual(first, value));
  if (second === undefined) return operator === '<>';
  if (operator === 'BETWEEN') return third !== undefined && orderOf(first, second) >= 0 && orderOf(first, third) <= 0;
  return holds(operator, first, second);
}

function holds(operator: Operator, left: Value, right: Value): boolean {
  switch (operator) {
    case '=':
      return areEqual(left, right);
    case '<>':
      return !areEqual(left, right);
    case '<':
      return orderOf(left, right) < 0;
    case '<=':
      return orderOf(left, right) <= 0;
    case '>':
      return orderOf(left, right) > 0;
    case '>=':
      return orderOf(left, right) >= 0;
    case 'attribute_type':
      return 'S' in right && typeOf(left) === right.S;
    case 'begins_with':
      return beginsWith(left, right);
    case 'contains':
      return contains(left, right);
    default:
      throw new TypeError(`${operator} is no condition`);
  }
}

/** The only function that can be an operand in a condition is `size`. */
function evaluate(operand: Operand, item: Item): Value | undefined {
  if (operand.kind === 'value') return operand.value;
  if (operand.kind === 'path') return valueAt(item, operand.path);
  const value = evaluate(operand.operands[0] as Operand, item);
  const length = value && lengthOf(value);
  return length === undefined ? undefined : { N: String(length) };
}
