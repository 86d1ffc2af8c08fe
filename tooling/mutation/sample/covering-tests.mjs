/** @typedef {{ file: string, id: string, ms: number }} Test */

/** Roughly what Vitest needs to load one more test file. */
const loadMs = 150;

/**
 * The passing tests that reach a mutant.
 *
 * @param {{ id: string }} mutant
 * @param {readonly import('./run-plan.mjs').LogEntry[]} log
 * @returns {Test[]}
 */
export function coveringTests({ id }, log) {
  const hits = new Set(log.filter(({ reached }) => reached.includes(id)));
  const shared = [...hits].filter(({ test }) => test === undefined);
  const files = new Set(shared.map(({ file }) => file));
  // A worker loads a module once, so any later test may depend on code that ran only outside the tests.
  const isStatic = hits.size > 0 && shared.length === hits.size;
  return passedTests(log.filter((entry) => isStatic || hits.has(entry) || files.has(entry.file)));
}

/** @returns {Test[]} */
export function passedTests(log) {
  return log.filter(({ test }) => test?.hasPassed === true).map(({ file, test }) => ({ file, id: test.id, ms: test.ms }));
}

/**
 * Orders tests so that a kill comes early: first those whose path shares most words with the source's, and then the fastest. Returns as
 * many as fit into `limitMs`, and at least one.
 *
 * @param {readonly Test[]} tests
 * @param {{ source: string, limitMs: number }} options
 */
export function likeliestTests(tests, { source, limitMs }) {
  const words = wordsOf(source);
  const files = [...new Set(tests.map(({ file }) => file))];
  const likeness = new Map(files.map((file) => [file, wordsOf(file).filter((word) => words.includes(word)).length]));
  const chosen = [];
  const loaded = new Set();
  let totalMs = 0;
  for (const test of tests.toSorted((a, b) => likeness.get(b.file) - likeness.get(a.file) || a.ms - b.ms)) {
    const ms = test.ms + (loaded.has(test.file) ? 0 : loadMs);
    if (chosen.length > 0 && totalMs + ms > limitMs) continue;
    totalMs += ms;
    loaded.add(test.file);
    chosen.push(test);
  }
  return chosen;
}

function wordsOf(path) {
  return [...new Set(path.split(/\W/u).map((word) => word.replace(/s$/u, '')))];
}
