import { nearest } from '@quorate/server/internal';
import type { FlagDefinition, FlagValue } from '@quorate/server/service';

/** Checks the words of a list flag against its choices. */
export function listProblems({ name, kind, choices }: FlagDefinition, value: FlagValue | undefined): string[] {
  if (kind !== 'list' || choices === undefined || !Array.isArray(value)) return [];
  const words = value as readonly string[];
  const twice = words.find((word, i) => words.indexOf(word) < i);
  const problems = words.filter((word) => !choices.includes(word)).map((word) => unknownWord(name, word, choices));
  if (twice !== undefined) problems.push(`E_FLAG_VALUE: --${name} lists ${JSON.stringify(twice)} twice. Remove the duplicate.`);
  return problems;
}

function unknownWord(flag: string, word: string, choices: readonly string[]): string {
  const close = nearest(word, choices);
  const advice = close === undefined ? 'Choose one of these.' : `Did you mean ${close}?`;
  return `E_FLAG_VALUE: --${flag} has the unknown value ${JSON.stringify(word)}. Valid values: ${choices.join(', ')}. ${advice}`;
}
