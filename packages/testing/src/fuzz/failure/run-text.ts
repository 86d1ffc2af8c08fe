import type { CommandRecord, FuzzRun } from '../checks/fuzz-run.ts';
import { valueText } from './value-text.ts';

/** A longer timeline is cut at its beginning, because the failure is at its end. */
const maxLines = 50;

/** Describes a run for people: its cluster, a timeline of its commands and faults, and the state at its end. */
export function runText(run: FuzzRun): string {
  const { voters, learners } = run.scene.plan;
  const events = [
    ...run.commands.map((record) => ({
      atMs: record.startMs,
      who: record.client === undefined ? 'leader' : `client ${record.client}`,
      text: `${valueText(record.command)}  ${outcomeText(record, run)}`,
    })),
    ...run.faults.map((fault) => ({ ...fault, who: 'fault' })),
  ].toSorted((a, b) => a.atMs - b.atMs);
  const state = run.model.stateText;
  return [
    `${counted(run.commands.length, 'command')} and ${counted(run.faults.length, 'fault')} on ${counted(voters + learners, 'member')} (# is the order of applying):`,
    ...(events.length > maxLines ? [`  … ${counted(events.length - maxLines, 'earlier line')}`] : []),
    ...events.slice(-maxLines).map(({ atMs, who, text }) => `${atMs.toFixed(0).padStart(7)} ms  ${who.padEnd(8)}  ${text}`),
    ...(state === undefined ? [] : [`State: ${state}`]),
  ].join('\n');
}

/** A number with its noun, such as `1 fault` or `2 faults`. */
export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

function outcomeText({ position, reply, refusal, call }: CommandRecord, { subject }: FuzzRun): string {
  if (refusal !== undefined) return `#${position} ${refusal.message}`;
  const result = reply === undefined ? 'failed' : `→ ${valueText(subject.decodeReply(reply))}`;
  const fact = position === undefined ? 'not applied' : `#${position} ${result}`;
  if (call === undefined || call.outcome === 'applied') return fact;
  return `${fact} (the client got ${call.code}, outcome ${call.outcome})`;
}
