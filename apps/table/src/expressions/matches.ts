import { type Item, newItem, typeOf, type Value } from '../values/value.ts';
import { areEqual, beginsWith, hasElement, lengthOf, orderOf, searchOf } from './comparisons.ts';
import { valueAt } from './paths.ts';
import { newSearcher, type Search } from './substrings.ts';
import type { Condition, Operand, Operator } from './syntax.ts';

const noAttributes: Item = newItem();

/** Tells whether a condition holds for an item. An absent item is like one without attributes. It never throws. */
export function matches(condition: Condition, item: Item | undefined): boolean {
  const attributes = item ?? noAttributes;
  const includes = newSearcher(() => searchesOf(condition, attributes));
  return isTrue(condition, attributes, includes);
}

function isTrue(condition: Condition, item: Item, includes: (search: Search) => boolean): boolean {
  const { operator, operands } = condition;
  if (operator === 'AND') return operands.every((operand) => isTrue(operand as Condition, item, includes));
  if (operator === 'OR') return operands.some((operand) => isTrue(operand as Condition, item, includes));
  if (operator === 'NOT') return !isTrue(operands[0] as Condition, item, includes);

  const values = operands.map((operand) => evaluate(operand, item));
  const [first, second, third] = values;
  if (operator === 'attribute_exists') return first !== undefined;
  if (first === undefined) return operator === '<>' || operator === 'attribute_not_exists';
  if (operator === 'IN') return values.some((value, i) => i > 0 && value !== undefined && areEqual(first, value));
  if (second === undefined) return operator === '<>';
  if (operator === 'BETWEEN') return third !== undefined && orderOf(first, second) >= 0 && orderOf(first, third) <= 0;
  const search = operator === 'contains' ? searchOf(first, second) : undefined;
  return search === undefined ? holds(operator, first, second) : includes(search);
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
      return hasElement(left, right);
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

function searchesOf(node: Operand, item: Item): Search[] {
  if (node.kind !== 'call') return [];
  if (node.operator !== 'contains') return node.operands.flatMap((operand) => searchesOf(operand, item));
  const [whole, part] = node.operands.map((operand) => evaluate(operand, item));
  const search = whole && part && searchOf(whole, part);
  return search === undefined ? [] : [search];
}
