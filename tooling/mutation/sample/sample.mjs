import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compile } from '../../setup/compile.mjs';
import { root, workspaceFolders } from '../../setup/repository.mjs';
import { UsageError } from '../options.mjs';
import { chosenLines } from './chosen-lines.mjs';
import { judgeSample } from './judge-sample.mjs';
import { draw, mutantsOf } from './mutants.mjs';
import { runPlan } from './run-plan.mjs';

/**
 * Draws mutants, tries them, and lists those that no test kills. Returns the exit code.
 *
 * @param {ReturnType<typeof import('../options.mjs').parseOptions>} options
 * @param {(line: string) => void} say
 */
export async function runSample(options, say) {
  const { mutants, texts } = await drawSample(options, say);
  if (options.list) {
    for (const mutant of mutants) say(describeMutant(mutant));
    return 0;
  }
  await compile(workspaceFolders());
  const { jobs, limitMs, full: isFull, json } = options;
  const results = await judgeSample(mutants, { texts, jobs, limitMs, isFull, run: runPlan, say });
  say(describeResults(results));
  if (json !== undefined) writeFileSync(json, `${JSON.stringify(results, undefined, 2)}\n`);
  return results.every(({ fate }) => fate === 'killed') ? 0 : 1;
}

async function drawSample({ sample, seed, only, paths, since }, say) {
  const texts = new Map();
  const all = [];
  const chosen = chosenLines(root, { paths, since });
  if (chosen.length === 0) throw new UsageError(`no source differs from ${since}`);
  say(`· source files to read: ${chosen.length}`);
  for (const { file, ranges } of chosen) {
    texts.set(file, readFileSync(join(root, file), 'utf8'));
    const mutants = await mutantsOf(file, texts.get(file));
    all.push(...mutants.filter(({ line }) => ranges.some(([first, last]) => first <= line && line <= last)));
  }
  if (all.length === 0) throw new UsageError('the chosen lines have no condition or statement to mutate');
  const unknown = only?.find((id) => !all.some((mutant) => mutant.id === id));
  if (unknown !== undefined)
    throw new UsageError(`the chosen lines have no mutant ${unknown}; an id changes with the text of its line`);
  const mutants = only === undefined ? draw(all, { count: sample, seed }) : all.filter(({ id }) => only.includes(id));
  say(`· ${mutants.length} of ${all.length} mutants, seed ${seed}`);
  return { mutants, texts };
}

/** Lists the mutants that were not killed, and the counts. */
export function describeResults(results) {
  const left = results.filter(({ fate }) => fate !== 'killed');
  const lines = left.map((result) => {
    const { fate, tried, covering, about } = result;
    const hint = tried < covering ? '; a higher --limit runs the others' : '';
    const reasons = {
      survived: `survived ${tried} of the ${covering} tests that reach it${hint}`,
      uncovered: 'no test reaches it',
    };
    return `✗ ${describeMutant(result)}\n    ${reasons[fate] ?? about}`;
  });
  if (left.length > 0) lines.push(`To try these again, add: --only ${left.map(({ id }) => id).join(',')}`);
  const counts = ['killed', 'survived', 'uncovered', 'undecided'].map(
    (name) => `${results.filter(({ fate }) => fate === name).length} ${name}`,
  );
  return ['', ...lines, counts.join(', ')].join('\n');
}

function describeMutant({ id, file, line, original, replacement }) {
  const brief = (code) => code.replaceAll(/\s+/gu, ' ').replace(/(?<=^.{160}).+/u, '…');
  return `${file}:${line} (${id})\n  - ${brief(original)}\n  + ${brief(replacement)}`;
}
