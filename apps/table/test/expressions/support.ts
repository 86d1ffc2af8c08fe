import * as fc from 'fast-check';
import { ApiError } from '../../src/errors.ts';
import { parseExpressions } from '../../src/expressions/parse-expressions.ts';
import { checkItem } from '../../src/values/check-value.ts';
import { newItem } from '../../src/values/value.ts';
import { values } from '../support/arbitraries.ts';

export const S = (text) => ({ S: text });
export const N = (number) => ({ N: String(number) });
export const B = (...bytes) => ({ B: Buffer.from(bytes).toString('base64') });
export const L = (...elements) => ({ L: elements });
export const M = (attributes) => ({ M: attributes });

/** Returns a list of `count` results of `make`. */
export const times = (count, make) => Array.from({ length: count }, (_, i) => make(i));

/** Returns the result as a client would see it, without the prototype that items have. */
export const plain = (result) => JSON.parse(JSON.stringify(result));

const someValues = {
  ':s': S('s'),
  ':t': S('t'),
  ':n': N(1),
  ':ten': N(10),
  ':b': B(1),
  ':bool': { BOOL: true },
  ':l': L(N(7)),
  ':m': M({}),
  ':ss': { SS: ['x', 'y'] },
};

/** Parses one expression of a kind such as `Condition`. It passes only those of the values that the text mentions. */
export function parse(kind, text, given = {}) {
  const mentioned = new Set(text.match(/[#:]\w+/g));
  const pick = (all) => {
    const entries = Object.entries(all).filter(([key]) => mentioned.has(key));
    return entries.length > 0 ? Object.fromEntries(entries) : undefined;
  };
  const picked = pick({ ...someValues, ...given });
  const parsed = parseExpressions({
    [`${kind}Expression`]: text,
    ExpressionAttributeNames: pick({ '#a': 'a', '#dot': 'a.b', '#proto': '__proto__' }),
    ExpressionAttributeValues: picked && checkItem(picked),
  });
  return Object.values(parsed)[0];
}

/** Returns the message of the `ValidationException` that `run` throws, or `undefined` if it returns. */
export function refusal(run) {
  try {
    run();
    return undefined;
  } catch (error) {
    if (error instanceof ApiError && error.type === 'ValidationException') return error.message;
    throw error;
  }
}

// Few names and values, so that paths often lead somewhere and comparisons are often true.
const names = fc.constantFrom('a', 'b', '__proto__');
const scalars = fc.constantFrom(S(''), S('a'), S('ab'), S('\uFFFF'), S('😀'), N(1), N(2), N(10), B(), B(1), B(1, 255), B(255));
const sets = fc.constantFrom(
  { SS: ['a', 'ab'] },
  { SS: ['ab', 'a'] },
  { SS: ['1'] },
  { NS: ['1'] },
  { NS: ['2', '1'] },
  { BS: ['AQ=='] },
);
const mapsOf = (inner) =>
  fc.array(fc.tuple(names, inner), { maxLength: 5 }).map((entries) => newItem(Object.fromEntries(entries)));
const around = (inner) =>
  fc.oneof(
    scalars,
    sets,
    fc.array(inner, { maxLength: 3 }).map((list) => L(...list)),
    mapsOf(inner).map(M),
  );
const smallValues = around(fc.oneof(scalars, sets));

export const smallItems = mapsOf(around(smallValues));
export const paths = fc
  .tuple(names, fc.oneof(fc.constant([]), fc.array(fc.oneof(names, fc.nat(3)), { maxLength: 2 })))
  .map(([name, rest]) => [name, ...rest]);

const valueOf = (arbitrary) => arbitrary.map((value) => ({ kind: 'value', value }));
const callOf = (operators, ...operands) =>
  fc.record({ kind: fc.constant('call'), operator: fc.constantFrom(...operators), operands: fc.tuple(...operands) });
const path = paths.map((path) => ({ kind: 'path', path }));
const anyOperand = fc.oneof(path, valueOf(smallValues), valueOf(values), callOf(['size'], path));
const ordered = fc.oneof(path, valueOf(scalars), callOf(['size'], path));

const leaves = fc
  .oneof(
    callOf(['=', '<>', 'contains'], anyOperand, anyOperand),
    callOf(['contains'], path, valueOf(fc.oneof(scalars, sets))),
    callOf(['<', '<=', '>', '>='], ordered, ordered),
    callOf(['BETWEEN'], ordered, path, ordered),
    callOf(['IN'], anyOperand, anyOperand, anyOperand),
    callOf(['attribute_exists', 'attribute_not_exists'], path),
    callOf(['attribute_type'], path, valueOf(fc.constantFrom('S', 'N', 'L', 'M', 'SS').map(S))),
    callOf(['begins_with'], path, fc.oneof(path, valueOf(scalars.filter((value) => !('N' in value))))),
  )
  .filter(({ operands: [first, ...rest] }) => rest.every((other) => JSON.stringify(other) !== JSON.stringify(first)));

function conditionsOf(depth) {
  if (depth === 0) return leaves;
  const inner = conditionsOf(depth - 1);
  return fc.oneof(leaves, callOf(['NOT'], inner), callOf(['AND'], inner, inner), callOf(['OR'], inner, inner));
}

/** Trees that the parser can return. */
export const conditions = conditionsOf(4);

const fallbacks = (value) => fc.oneof(path, valueOf(value), callOf(['if_not_exists'], path, fc.oneof(path, valueOf(value))));
const lists = fallbacks(fc.array(scalars, { maxLength: 2 }).map((list) => L(...list)));
const terms = fallbacks(fc.nat(9).map(N));
const rightSides = fc.oneof(
  { arbitrary: fallbacks(smallValues), weight: 3 },
  callOf(['+', '-'], terms, terms),
  callOf(['list_append'], fc.oneof(lists, callOf(['list_append'], lists, lists)), lists),
);
const actions = fc.oneof(
  fc.record({ clause: fc.constant('SET'), path: paths, operand: rightSides }),
  fc.record({ clause: fc.constant('REMOVE'), path: paths }),
  fc.record({ clause: fc.constant('ADD'), path: paths, value: fc.oneof(sets, fc.nat(9).map(N)) }),
  fc.record({ clause: fc.constant('DELETE'), path: paths, value: sets }),
);

function areApart(one, other) {
  const fork = one.findIndex((step, i) => step !== other[i]);
  return fork >= 0 && typeof one[fork] === typeof other[fork];
}

/** Updates that the parser can return. */
export const updates = fc
  .array(actions, { minLength: 1, maxLength: 3 })
  .map((all) =>
    all
      .filter((action, i) => all.slice(0, i).every((earlier) => areApart(earlier.path, action.path)))
      .sort((a, b) => a.clause.localeCompare(b.clause)),
  );

const precedence = { OR: 1, AND: 2, NOT: 3 };

/** Returns the request for a condition and an update, with only the parentheses that precedence demands. */
export function print(condition, update) {
  const request = { ExpressionAttributeNames: undefined, ExpressionAttributeValues: undefined };
  const name = (step) => (step === '__proto__' ? ((request.ExpressionAttributeNames = { '#p': step }), '#p') : step);
  const showPath = (path) =>
    path.map((step, i) => (typeof step === 'number' ? `[${step}]` : (i > 0 ? '.' : '') + name(step))).join('');
  const showValue = (value) => {
    const key = `:${Object.keys((request.ExpressionAttributeValues ??= newItem())).length}`;
    request.ExpressionAttributeValues[key] = value;
    return key;
  };
  const show = (node, least = 0) => {
    if (node.kind !== 'call') return node.kind === 'path' ? showPath(node.path) : showValue(node.value);
    const { operator } = node;
    const own = precedence[operator] ?? 4;
    if (own < least) return `(${show(node)})`;
    const [first, ...rest] = node.operands.map((operand, i) => show(operand, own < 4 ? own + i : 0));
    if (operator === 'NOT') return `not ${first}`;
    if (operator === 'BETWEEN') return `${first} Between ${rest.join(' and ')}`;
    if (operator === 'IN') return `${first} IN (${rest.join(', ')})`;
    return /^[a-z]/.test(operator) ? `${operator}(${[first, ...rest].join(',')})` : `${first} ${operator} ${rest[0]}`;
  };
  request.ConditionExpression = show(condition);
  request.UpdateExpression = update
    .map(({ clause, path, operand, value }, i) => {
      const rest = operand ? `=${show(operand)}` : value ? ` ${showValue(value)}` : '';
      return `${clause === update[i - 1]?.clause ? ',' : clause} ${showPath(path)}${rest}`;
    })
    .join('\n');
  return request;
}
