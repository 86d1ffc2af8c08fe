import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { runChild } from './child.mjs';
import { pageSteps } from './page-steps.mjs';

const limitMs = 300_000;
const printedPort = /\b[78]00\d\b/gu;
const endOfStep = '--- end of step ---';
const walkthroughs = [
  { name: 'tutorial', path: 'docs/tutorial.md' },
  { name: 'loop', path: 'docs/guides/own-loop.md' },
];

/**
 * Follows the tutorial and the guide to a loop of one's own as printed, but on free ports. `directory` has the folder `packed`.
 *
 * @param {{ root: string, stage: string, directory: string }} setup
 * @returns {Promise<{ title: string, problem: string | undefined, note: string }[]>}
 */
export async function tryWalkthroughs({ root, stage, directory }, pages) {
  const { freePorts } = await import(pathToFileURL(join(stage, 'apps/bench/dist/systems/processes/free-ports.js')).href);
  const chosen = walkthroughs.filter(({ path }) => pages?.includes(path) ?? true);
  return Promise.all(
    chosen.map(async ({ name, path }) => {
      const page = readFileSync(join(root, path), 'utf8');
      const started = performance.now();
      const printed = [...new Set(page.match(printedPort))];
      const free = await freePorts(printed.length);
      const steps = pageSteps(page.replaceAll(printedPort, (port) => free[printed.indexOf(port)]));
      const problem = await follow(steps, directory, `${name}.sh`);
      return { title: `the ${name} works as printed`, problem, note: `${((performance.now() - started) / 1000).toFixed(1)} s` };
    }),
  );
}

/** Runs all steps in one shell, because later ones use the functions and the background processes of earlier ones. */
export async function follow(steps, cwd, file) {
  writeFileSync(join(cwd, file), steps.map(({ script }) => `${script}echo '${endOfStep}'\n`).join(''));
  const env = { ...process.env, npm_config_prefer_offline: 'true', npm_config_audit: 'false', npm_config_fund: 'false' };
  // The steps get a process group of their own, so that no member outlives a failure or the time limit.
  const supervised = `set -m; bash -eo pipefail ${file} & trap "kill -9 -- -$! 2>&-" EXIT; wait $!`;
  const { output, problem } = await runChild('bash', ['-c', supervised], { cwd, env, limitMs, killSignal: 'SIGTERM' });
  if (problem !== undefined) return problem;
  const outputs = output.split(`${endOfStep}\n`);
  const wrong = steps.findIndex((step, i) => step.output !== undefined && step.output !== outputs[i]);
  return wrong === -1 ? undefined : `${steps[wrong].script}printed:\n${outputs[wrong]}instead of:\n${steps[wrong].output}`;
}
