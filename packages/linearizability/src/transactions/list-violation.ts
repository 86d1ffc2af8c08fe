import type { ListStep, ListTransaction } from './list-history.ts';

export type CycleKind = 'G0' | 'G1c' | 'G-single' | 'G2';
export type ReadKind = 'G1a' | 'G1b' | 'garbage' | 'duplicate' | 'incompatible-order' | 'internal';

/** The reason why one transaction must come before another. Both are given by their positions in the history. */
export interface ListDependency {
  /**
   * - `ww`: `to` appended to a list after `from`.
   * - `wr`: `to` read what `from` appended.
   * - `rw`: `from` read a list without what `to` appended.
   * - `realtime`: `from` returned before `to` was called.
   */
  readonly type: 'ww' | 'wr' | 'rw' | 'realtime';
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** A proof that a history is not strictly serializable. Texts call the transaction at position 7 of the history `t7`. */
export interface ListViolation {
  /** The anomaly, by Adya's name if it has one. A cycle with the suffix `-realtime` includes a `realtime` dependency. */
  readonly kind: ReadKind | CycleKind | `${CycleKind}-realtime`;
  /** The positions in the history of the transactions that contradict each other. */
  readonly transactions: readonly number[];
  /** Each dependency leads to the next, and the last to the first. Empty if the anomaly is not a cycle. */
  readonly cycle: readonly ListDependency[];
  /** What is wrong, in one line. */
  readonly text: string;
}

const titles: Record<ListViolation['kind'], string> = {
  G0: 'write cycle',
  G1a: 'aborted read',
  G1b: 'intermediate read',
  G1c: 'circular information flow',
  'G-single': 'a read missed an earlier write',
  G2: 'several reads missed writes',
  'G0-realtime': 'writes against the order of real time',
  'G1c-realtime': 'read from the future',
  'G-single-realtime': 'stale read',
  'G2-realtime': 'several reads missed writes',
  garbage: 'a value that nobody appended',
  duplicate: 'an append took effect twice',
  'incompatible-order': 'a list has no single order',
  internal: 'a transaction contradicts itself',
};

const maxShownValues = 8;

/** Describes a violation that `checkListAppend` found in this history: its kind, its transactions, and why they have no valid order. */
export function describeListViolation(history: readonly ListTransaction[], violation: ListViolation): string {
  const { kind, transactions, cycle, text } = violation;
  return [
    `${kind}: ${titles[kind]}`,
    ...transactions.map((id) => `  t${id}  ${describeTransaction(history[id] as ListTransaction)}`),
    cycle.length === 0 ? `${text}.` : `${text}:`,
    ...cycle.map((one) => `  t${one.from} before t${one.to} (${one.type}): ${one.text}.`),
  ].join('\n');
}

function describeTransaction({ process, call, return: returned, outcome, steps, note }: ListTransaction): string {
  const describeStep = (step: ListStep): string => {
    if (step.op === 'append') return `append ${step.key} ${step.value}`;
    return outcome === 'ok' ? `read ${step.key} → ${describeList(step.list ?? [])}` : `read ${step.key}`;
  };
  const parts = [
    `${call}…${outcome === 'unknown' ? '' : returned}`,
    `process ${process}`,
    outcome,
    steps.map(describeStep).join(', '),
  ];
  return (note === undefined ? parts : [...parts, `(${note})`]).join('  ');
}

/** Shows only the end of a long list. */
export function describeList(list: readonly number[]): string {
  const hidden = list.length - maxShownValues;
  return hidden > 1 ? `[… ${hidden} more, ${list.slice(hidden).join(', ')}]` : `[${list.join(', ')}]`;
}
