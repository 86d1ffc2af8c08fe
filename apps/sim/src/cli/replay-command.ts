import { writeFileSync } from 'node:fs';
import { invariantDescriptions } from '@quorate/simulator';
import { tracePlan } from '../subject.ts';
import { traceJsonLines, traceText } from '../trace/trace-format.ts';
import { chosenPlan } from './chosen-plan.ts';
import type { CommandInput, CommandIo } from './command-io.ts';

/** `quorate-sim replay`: runs one plan again and prints its trace. Returns the exit code. */
export async function replayCommand({ values, config }: CommandInput, { stdout, stderr }: CommandIo): Promise<number> {
  const chosen = await chosenPlan(values, config);
  if ('problem' in chosen) {
    stderr(`${chosen.problem}\n`);
    return chosen.exit;
  }
  if (chosen.note !== undefined) stderr(`${chosen.note}\n`);
  const { report, lines } = await tracePlan(chosen.subject, chosen.plan);
  const text = values.get('trace-format') === 'jsonl' ? traceJsonLines(lines) : traceText(lines);
  const path = String(values.get('trace'));
  if (path === '-') stdout(text);
  else writeFileSync(path, text);
  const where = path === '-' ? '' : ` in ${path}`;
  stderr(
    `seed ${report.seed}: ${report.events} events, ${(report.virtualMs / 1000).toFixed(1)} simulated s, trace hash ${report.traceHash}, ${lines.length} lines of trace${where}\n`,
  );
  if (report.describe !== undefined) stderr(`${report.describe()}\n`);
  for (const { invariant, atMs, text: what } of report.violations)
    stderr(`${invariant} at ${atMs.toFixed(1)} ms: ${what}\n  claim:  ${invariantDescriptions[invariant]}\n`);
  if (report.violations.length === 0) stderr(`no invariant was violated; final cluster state: ${report.ending}\n`);
  return report.violations.length === 0 ? 0 : 1;
}
