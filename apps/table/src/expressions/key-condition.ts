import { invalid } from '../errors.ts';
import type { Value } from '../values/value.ts';
import type { Call, Condition, KeyCondition } from './syntax.ts';

type Term = KeyCondition[number];

/** The comparators that a key condition may have, each with the one that it becomes when its operands change sides. */
const mirrored: Partial<Record<string, Term['operator']>> = { '=': '=', '<': '>', '<=': '>=', '>': '<', '>=': '<=' };

/** Returns the terms of a condition. Throws a `ValidationException` if it is more than a query can use. */
export function toKeyCondition(condition: Condition): KeyCondition {
  const terms: Term[] = [];
  const visit = (call: Call): void => {
    if (call.operator === 'AND') return (call.operands as readonly Call[]).forEach(visit);
    const term = toTerm(call);
    if (terms.some(({ name }) => name === term.name))
      throw invalid('KeyConditionExpressions must only contain one condition per key');
    terms.push(term);
  };
  visit(condition);
  if (terms.length > 2) throw invalid('Conditions can be of length 1 or 2 only');
  return terms;
}

function toTerm({ operator, operands }: Call): Term {
  const refuse = (reason: string): Error => invalid(`Invalid condition in KeyConditionExpression: ${reason}`);
  const isNameFirst = operands[0]?.kind === 'path';
  if (operator === 'BETWEEN' || operator === 'begins_with') {
    if (!isNameFirst) throw refuse(`${operator} operator must have the key attribute as its first operand`);
  } else if (mirrored[operator] === undefined) throw invalid(`Invalid operator used in KeyConditionExpression: ${operator}`);

  let name: string | undefined;
  const values: Value[] = [];
  for (const operand of operands) {
    if (operand.kind === 'call') throw invalid('KeyConditionExpressions cannot contain nested operations');
    if (operand.kind === 'value') values.push(operand.value);
    else if (name !== undefined) throw refuse('Multiple attribute names used in one condition');
    else if (operand.path.length > 1) throw invalid('KeyConditionExpressions cannot have conditions on nested attributes');
    else name = operand.path[0] as string;
  }
  if (name === undefined) throw refuse('No key attribute specified');
  return { name, operator: (isNameFirst ? operator : mirrored[operator]) as Term['operator'], values };
}
