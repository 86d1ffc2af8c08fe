import { createHash } from 'node:crypto';
import { Instrumenter } from '@stryker-mutator/instrumenter';
import { parseSync, Visitor } from 'oxc-parser';

/**
 * A replacement of one expression or block. `start` and `end` are offsets into the file's text.
 *
 * @typedef {{ id: string, file: string, line: number, start: number, end: number, original: string, replacement: string }} Mutant
 */

/** Stryker's other mutators change data, mostly the texts of messages. */
const mutators = new Set([
  'ArithmeticOperator',
  'AssignmentOperator',
  'BlockStatement',
  'BooleanLiteral',
  'ConditionalExpression',
  'EqualityOperator',
  'LogicalOperator',
  'UpdateOperator',
]);
const instrumenter = new Instrumenter({
  debug() {},
  info() {},
  isDebugEnabled: () => false,
  warn: (text) => process.emitWarning(text),
});
const hash = (text) => createHash('sha256').update(text).digest('hex');

/**
 * Returns Stryker's mutants of the conditions and blocks of a file, and the removal of each call or assignment. A mutant keeps its id
 * while its line keeps its text.
 *
 * @param {string} file
 * @param {string} text
 * @returns {Promise<Mutant[]>}
 */
export async function mutantsOf(file, text) {
  const { removals, assertions } = statementsOf(file, text);
  const changes = [...(await strykerChanges(file, text)), ...removals];
  const lines = text.split('\n');
  const counts = new Map();
  // Correct code passes its assertions, so no test can notice that an assertion is weaker.
  return changes
    .filter(({ start, end }) => !assertions.some((assertion) => assertion.start <= start && end <= assertion.end))
    .map(({ start, end, replacement }) => {
      const line = text.slice(0, start).split('\n').length;
      const key = `${file} ${lines[line - 1].trim()} ${replacement}`;
      counts.set(key, (counts.get(key) ?? 0) + 1);
      return {
        id: hash(`${key} ${counts.get(key)}`).slice(0, 10),
        file,
        line,
        start,
        end,
        original: text.slice(start, end),
        replacement,
      };
    });
}

async function strykerChanges(name, content) {
  const { mutants } = await instrumenter.instrument([{ name, content, mutate: true }], {
    plugins: null,
    excludedMutations: [],
    ignorers: [],
  });
  const lineStarts = [...content.matchAll(/^/gmu)].map(({ index }) => index);
  const offsetOf = ({ line, column }) => lineStarts[line] + column;
  // Stryker also rewrites whole cases and loops, which cannot take a probe. Their statements have mutants of their own.
  return mutants
    .filter(({ mutatorName, status }) => mutators.has(mutatorName) && status !== 'Ignored')
    .map(({ location, replacement }) => ({ start: offsetOf(location.start), end: offsetOf(location.end), replacement }))
    .filter(({ start, end }) => !/^(?:case|default|for)\b/u.test(content.slice(start, end)));
}

function statementsOf(file, text) {
  const removals = [];
  const assertions = [];
  new Visitor({
    ExpressionStatement({ expression: { start, end, callee } }) {
      if (callee?.name === 'invariant') assertions.push({ start, end });
      else if (callee?.type !== 'Super') removals.push({ start, end, replacement: 'undefined' });
    },
  }).visit(parseSync(file, text).program);
  return { removals, assertions };
}

/**
 * Draws mutants with equal probability. The seed ranks each mutant by its id alone, so an edit elsewhere hardly changes the sample.
 *
 * @param {readonly Mutant[]} mutants
 * @param {{ count: number, seed: number }} options
 */
export function draw(mutants, { count, seed }) {
  const ranks = new Map(mutants.map((mutant) => [mutant, hash(`${seed} ${mutant.id}`)]));
  const drawn = new Set(mutants.toSorted((a, b) => (ranks.get(a) < ranks.get(b) ? -1 : 1)).slice(0, count));
  return mutants.filter((mutant) => drawn.has(mutant));
}

/** The text of a file with one mutant. */
export function withMutant(text, { start, end, replacement }) {
  return text.slice(0, start) + (replacement === '{}' ? replacement : `(${replacement})`) + text.slice(end);
}

/** The text of a file that behaves as before, and tells track-tests.ts when the place of a mutant is reached. */
export function withProbes(text, mutants) {
  // Of two expressions that begin at the same offset, the outer one must open first.
  const insertions = mutants
    .toSorted((a, b) => b.end - a.end)
    .flatMap(({ id, start, end, replacement }) => {
      const probe = `globalThis.reachedMutants?.add('${id}')`;
      if (replacement === '{}') return [{ at: start + 1, code: `${probe};` }];
      return [
        { at: start, code: `(${probe}, ` },
        { at: end, code: ')' },
      ];
    });
  return insertions
    .toSorted((a, b) => a.at - b.at)
    .reduceRight((all, { at, code }) => all.slice(0, at) + code + all.slice(at), text);
}
