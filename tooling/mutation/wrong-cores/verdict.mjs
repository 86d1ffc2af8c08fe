import { spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { root } from './collection.mjs';

/**
 * Runs the built `quorate-sim check` on a module of parts, and returns its exit code and report. Traces go beside the module.
 *
 * @returns {{ status: number | null, verdict: string, cpuSeconds: number, failure?: { stage: string, property: string } }}
 */
export function verdictOn(parts, ...flags) {
  const args = [
    join(root, 'apps/sim/bin/quorate-sim.mjs'),
    'check',
    '--parts',
    parts,
    '--json',
    '--trace-dir',
    dirname(parts),
    ...flags,
  ];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  if (stdout === '') throw new Error(`check ended with ${status}: ${stderr}`);
  return { status, ...JSON.parse(stdout) };
}
