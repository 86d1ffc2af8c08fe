import { readFileSync } from 'node:fs';
import type { StateMachine } from '@quorate/interface';

/** Returns the text of a file in `fixtures/`. Those files are what members have stored, so they never change. */
export const fixture = (name: string): string => readFileSync(new URL(`fixtures/${name}`, import.meta.url), 'utf8');

/** The commands of a log of version 1. */
export const storedLog: readonly string[] = fixture('log-1.jsonl').trimEnd().split('\n');

/** Returns the whole snapshot of a state machine. */
export function snapshotOf(machine: StateMachine): Buffer {
  const reader = machine.snapshot();
  const chunks = [];
  for (let chunk = reader.next(4096); chunk !== undefined; chunk = reader.next(4096)) chunks.push(Buffer.from(chunk));
  reader.close();
  return Buffer.concat(chunks);
}
