import { HistoryError } from '../history/history-problems.ts';

/**
 * One step of a transaction on lists that begin empty. A value may be appended to a key only once in a history, failed transactions
 * included. A read gives the whole list, with the earlier appends of its own transaction; `list` is required if the outcome is `ok`, and
 * ignored otherwise.
 */
export type ListStep =
  | { readonly op: 'append'; readonly key: string; readonly value: number }
  | { readonly op: 'read'; readonly key: string; readonly list?: readonly number[] | undefined };

/** One transaction, as its client observed it. */
export interface ListTransaction {
  /** The client, for reports. Only the times order transactions. */
  readonly process: number;
  /** The time of the call, in any increasing unit. Equal times count as concurrent. */
  readonly call: number;
  /** The time of the return. It is `Infinity` if and only if the outcome is `unknown`. */
  readonly return: number;
  /** `failed`: it had no effect and never will. `unknown`: it may take effect at any time after its call, or never. */
  readonly outcome: 'ok' | 'failed' | 'unknown';
  readonly steps: readonly ListStep[];
  /** A free-form note that reports show, such as the node that served the request. */
  readonly note?: string;
}

const maxProblems = 20;

/** Throws a `HistoryError` if the transactions are not a valid history. */
export function requireListHistory(history: readonly ListTransaction[]): void {
  if (!isArray(history)) throw new HistoryError(['the history is not an array of transactions']);
  const problems: string[] = [];
  const writers = new Map<string, Map<number, number>>();
  for (const [id, transaction] of history.entries()) {
    const problem = transactionProblem(transaction) ?? stepsProblem(transaction, id, writers);
    if (problem !== undefined && problems.push(`transaction ${id}: ${problem}`) === maxProblems) break;
  }
  if (problems.length > 0) throw new HistoryError(problems);
}

function transactionProblem(transaction: ListTransaction): string | undefined {
  if (!isArray(transaction?.steps)) return '"steps" is not an array';
  const { process, call, return: returned, outcome } = transaction;
  if (!Number.isSafeInteger(process)) return 'the process is not an integer';
  if (!['ok', 'failed', 'unknown'].includes(outcome)) return 'the outcome is not "ok", "failed" or "unknown"';
  if (!Number.isFinite(call)) return 'the time of the call is not a finite number';
  if (outcome === 'unknown') return returned === Infinity ? undefined : 'the outcome is unknown, so "return" must be Infinity';
  if (!Number.isFinite(returned)) return `the outcome is "${outcome}", so "return" must be a finite number`;
  return returned < call ? `the return at ${returned} is before the call at ${call}` : undefined;
}

function stepsProblem(
  { steps, outcome }: ListTransaction,
  id: number,
  writers: Map<string, Map<number, number>>,
): string | undefined {
  for (const [i, step] of steps.entries()) {
    if (step?.op !== 'append' && step?.op !== 'read') return `the "op" of step ${i} is not "append" or "read"`;
    if (typeof step.key !== 'string') return `the key of step ${i} is not a string`;
    if (step.op === 'read') {
      if (outcome === 'ok' && !isArray(step.list)) return `the read in step ${i} has no "list"; an absent key reads as []`;
      continue;
    }
    if (!Number.isFinite(step.value)) return `the value of step ${i} is not a finite number`;
    const ofKey = writers.get(step.key) ?? new Map<number, number>();
    const other = ofKey.get(step.value);
    if (other !== undefined)
      return `transaction ${other} already appends ${step.value} to ${step.key}; every attempt needs a new value`;
    writers.set(step.key, ofKey.set(step.value, id));
  }
  return undefined;
}

/** Unlike `Array.isArray`, this does not narrow a typed array to `any[]`. */
function isArray(value: unknown): boolean {
  return Array.isArray(value);
}
