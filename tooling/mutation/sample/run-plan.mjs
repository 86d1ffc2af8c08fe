import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { root } from '../../setup/repository.mjs';
import { runVitest } from '../run-tests.mjs';

/**
 * A line that track-tests.ts has logged. Without `test`, the probes were reached by code that the file's tests share.
 *
 * @typedef {{ file: string, test?: { id: string, ms: number, hasPassed: boolean }, reached: string[] }} LogEntry
 */

/**
 * Runs Vitest once. The verdict is `late` if no test has ended for `stallMs`.
 *
 * @param {Omit<import('./plan.ts').Plan, 'log'>} plan
 * @param {{ workers: number, stallMs: number, isFull: boolean }} options
 * @returns {Promise<{ verdict: string, about: string, log: LogEntry[] }>}
 */
export async function runPlan(plan, { workers, stallMs, isFull }) {
  const scratch = mkdtempSync(join(tmpdir(), 'quorate-mutant-'));
  const remove = () => rmSync(scratch, { recursive: true, force: true });
  process.on('exit', remove);
  const [file, log] = [join(scratch, 'plan.json'), join(scratch, 'log')];
  writeFileSync(file, JSON.stringify({ ...plan, log }));
  writeFileSync(log, '');
  const args = [
    `--config=${join(import.meta.dirname, 'sample.config.ts')}`,
    `--maxWorkers=${workers}`,
    isFull ? '--mode=all' : '--tagsFilter=!large',
    ...(plan.tests === undefined ? ['--passWithNoTests'] : ['--bail=1', ...Object.keys(plan.tests)]),
  ];
  const env = { TEST_MUTATION_PLAN: file, TEST_SIZE: isFull ? 'thorough' : 'quick' };
  const result = await runVitest(args, { cwd: root, env, limitMs: stallMs, progress: () => statSync(log).size });
  const lines = readFileSync(log, 'utf8').split('\n').slice(0, -1);
  process.off('exit', remove);
  remove();
  return { ...result, log: lines.map((line) => JSON.parse(line)) };
}
