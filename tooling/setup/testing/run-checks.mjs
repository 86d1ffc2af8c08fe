import process from 'node:process';
import { run } from '../child.mjs';
import { compilerEnvironment } from '../compiler-environment.mjs';
import { runPnpm } from '../pnpm.mjs';
import { say } from '../progress.mjs';
import { root } from '../repository.mjs';

/** All checks: the name, the command after `pnpm exec` or a script of ours, and the advice for a failure. */
export const checks = [
  { name: 'format', command: ['oxfmt', '--check'], next: 'run "npm run format" and look at the difference' },
  { name: 'typecheck', command: ['tsc', '-b', 'tooling/typecheck'], next: 'fix the types; "npm run typecheck" shows it again' },
  // The linter reads the declarations that the type check has written.
  {
    name: 'lint',
    command: ['oxlint', '--type-aware', '--deny-warnings'],
    next: 'fix what it names; "npm run lint" shows it again',
  },
  { name: 'knip', command: ['knip', '--production', '--strict'], next: 'delete what nothing uses, list what is used' },
  { name: 'sherif', command: ['sherif', '--fail-on-warnings'], next: 'fix the package.json that it names' },
  {
    name: 'tidy',
    command: ['pnpm', '--filter', '@quorate/tidy', 'run', 'tidy'],
    next: 'each line says what to write instead; "npm run tidy" shows them again',
  },
  {
    name: 'pack-check',
    script: 'tooling/pack-check/pack-check.mjs',
    next: 'look at the tarballs in .cache/failed-tarballs; "npm run check -- pack-check" packs them again',
  },
];

/** Runs the named checks, or all. Prints a line for each when it ends, and the output of those that failed. */
export async function runChecks(env, names) {
  const chosen = names.length === 0 ? checks : checks.filter(({ name }) => names.includes(name));
  const failures = [];
  say('running checks');
  for (const check of chosen) {
    const started = Date.now();
    const { code, output } = await runCheck(check, compilerEnvironment(env));
    const seconds = ((Date.now() - started) / 1000).toFixed(1);
    process.stdout.write(`${code === 0 ? '✓' : '✗'} ${check.name.padEnd(12)} ${seconds} s\n`);
    if (code !== 0) failures.push(check);
    // Our own scripts also report sizes and times.
    if (code !== 0 || check.script !== undefined) process.stdout.write(`${output.trimEnd()}\n\n`);
  }
  for (const { name, next } of failures) process.stdout.write(`✗ ${name}: ${next}\n`);
  return { passed: chosen.length - failures.length, failed: failures.length };
}

/** A check that cannot start counts as failed. */
async function runCheck({ command, script }, env) {
  try {
    if (script !== undefined) return await run(process.execPath, [script], { cwd: root, env, capture: true });
    const [program] = command;
    return await runPnpm(program === 'pnpm' ? command.slice(1) : ['exec', ...command], { cwd: root, env, capture: true });
  } catch (error) {
    return { code: 1, output: String(error) };
  }
}
