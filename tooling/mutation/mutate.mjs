// npm run mutate: applies mutants one at a time, and checks that the tests kill each. Flags: --help.
import { writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { prepare } from '../setup/prepare.mjs';
import { runMain } from '../setup/problem.mjs';
import { readCatalogue, renameInCatalogue } from './catalogue.mjs';
import { createJudge, isGood } from './judge.mjs';
import { choose, parseOptions, usage, UsageError } from './options.mjs';
import { applyMutant } from './apply-mutant.mjs';

const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))));
const say = (line) => process.stdout.write(`${line}\n`);

// Exiting on a signal runs the exit handler, which kills the running tests.
for (const [signal, number] of Object.entries({ SIGINT: 2, SIGTERM: 15, SIGHUP: 1 })) {
  process.on(signal, () => process.exit(128 + number));
}

try {
  await runMain(() => main(parseOptions(process.argv.slice(2))));
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  process.stderr.write(`E_USAGE: ${error.message}. See --help.\n`);
  process.exitCode = 64;
}

async function main(options) {
  if (options.sample !== undefined && !options.help) {
    Object.assign(process.env, await prepare());
    // This module imports tools that a fresh clone has only now.
    const { runSample } = await import('./sample/sample.mjs');
    return runSample(options, say);
  }
  const mutants = choose(readCatalogue(), options);
  if (options.help) say(usage);
  else if (options.list) for (const { area, id, title } of mutants) say(`${area.padEnd(16)} ${id.padEnd(44)} ${title}`);
  else if (options.check || options.refresh) return checkStale(mutants, options.refresh);
  else return runCampaign(mutants, options);
  return 0;
}

/** Reports stale mutants, and the identifiers that were renamed around the others. */
function checkStale(mutants, refresh) {
  const sources = new Map();
  let applied = 0;
  for (const mutant of mutants) {
    const { problem, names } = applyMutant(root, mutant, sources);
    if (problem !== undefined) say(`✗ ${mutant.id}: ${problem}`);
    else applied += 1;
    if (names === undefined || names.size === 0) continue;
    say(`· ${mutant.id}: ${[...names].map(([from, to]) => `${from} is called ${to}`).join(', ')}`);
    if (refresh) renameInCatalogue(mutant, names);
  }
  say(`${applied} of ${mutants.length} mutants can be applied`);
  return applied < mutants.length ? 1 : 0;
}

/** Runs the mutants, `jobs` at a time, and prints the result of each. */
async function runCampaign(mutants, { jobs, limitMs, json }) {
  const judge = createJudge(root, { limitMs });
  const waiting = [...mutants];
  const results = [];
  const work = async () => {
    for (let mutant = waiting.shift(); mutant !== undefined; mutant = waiting.shift()) {
      const began = performance.now();
      const { fate, about } = await judge(mutant);
      const good = isGood(mutant, fate);
      const seconds = Number(((performance.now() - began) / 1000).toFixed(1));
      results.push({ id: mutant.id, area: mutant.area, title: mutant.title, good, fate, about, seconds });
      const count = `${String(results.length).padStart(String(mutants.length).length)}/${mutants.length}`;
      say(`[${count}] ${good ? '✓' : '✗'} ${mutant.id.padEnd(44)} ${fate} in ${seconds} s: ${about}`);
    }
  };
  await Promise.all(Array.from({ length: jobs }, work));
  if (json !== undefined) writeFileSync(json, `${JSON.stringify(results, undefined, 2)}\n`);
  const failures = results.filter(({ good }) => !good);
  say('');
  for (const { id, fate, about } of failures) say(`✗ ${id} ${fate}: ${about}`);
  if (failures.length > 0) say('The README of tooling/mutation says what to do about these.');
  say(`${results.length - failures.length} passed, ${failures.length} failed`);
  return failures.length > 0 ? 1 : 0;
}
