import { writePlanFile, readPlanFile } from '../shrink/plan-file.ts';
import type { Finding, Run } from './check-task.ts';

/** Returns the value of `--repeat` for the run of a finding. A plan is too long for that, and is written to `planPath`. */
export function nameOf(run: Run, { invariant = 'process', text }: Finding, protocol: string, planPath: string): string {
  if (run.kind === 'codec') return 'codec';
  if (run.kind === 'case') return `case:${run.name}`;
  if (run.kind === 'faults') return `faults:${run.faults}`;
  const { workload, plan } = run;
  writePlanFile(planPath, { protocol, workload, commit: '', invariant, text: text.split('\n')[0] ?? '', plan });
  return `plan:${planPath}`;
}

/** Returns the run that a value of `--repeat` names, or what is wrong with that value. */
export function runNamed(name: string, protocol: string): Run | { readonly problem: string; readonly exit: 64 | 65 | 74 } {
  const [, kind, rest = ''] = /^(case|faults|plan):(.+)$/u.exec(name) ?? [];
  if (name === 'codec') return { kind: 'codec' };
  if (kind === 'case') return { kind, name: rest };
  if (kind === 'faults') return { kind, faults: rest };
  if (kind === undefined)
    return { problem: `E_FLAG_VALUE: --repeat must be codec, case:NAME, faults:LIST or plan:FILE, but is "${name}".`, exit: 64 };
  const file = readPlanFile(rest, undefined, [protocol]);
  return 'problem' in file ? file : { kind: 'plan', workload: file.workload, plan: file.plan };
}

/** Describes a run for people. */
export function runText(run: Run): string {
  if (run.kind === 'codec') return 'the codec suite, with messages that the core has sent';
  if (run.kind === 'case') return `the suite's case "${run.name}"`;
  if (run.kind === 'faults') return `three members, ${run.faults} (each number counts the steps since the fault before)`;
  const { seed, voters, chaosMs, actions } = run.plan;
  const faults = actions.slice(0, 10).map(({ atMs, kind, member, forMs }) => {
    const target = member === 0 ? 'the leader' : `member ${member}`;
    return `\n  at ${atMs.toFixed(0)} ms: ${kind}, ${target}, for ${forMs.toFixed(0)} ms`;
  });
  const more = actions.length > faults.length ? '\n  …' : '';
  return `from seed ${seed}: ${voters} voters, ${chaosMs} ms, ${actions.length} faults${faults.join('')}${more}`;
}
