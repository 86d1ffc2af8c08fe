import { findComponents, findShortCycle, type Components } from './cycles.ts';
import { DependencyGraph, type Edge, type EdgeType } from './dependency-graph.ts';
import { requireListHistory, type ListTransaction } from './list-history.ts';
import type { CycleKind, ListViolation } from './list-violation.ts';
import { inferVersionOrders } from './version-order.ts';

/** The result of `checkListAppend`. */
export interface ListAppendReport {
  readonly verdict: 'ok' | 'violation';
  /** At most twenty: the first impossible read of each key, then one cycle of each set of transactions that depend on each other. */
  readonly violations: readonly ListViolation[];
  /**
   * If the verdict is `ok`, a serial order that proves it, as positions in the history. It has the committed transactions, and those with
   * unknown outcome whose appends were read. Otherwise it is empty.
   */
  readonly order: readonly number[];
}

const maxViolations = 20;
const allTypes: readonly EdgeType[] = ['ww', 'wr', 'rw', 'realtime'];

/** The edges among which cycles are sought, gravest anomaly first. */
const levels: readonly (readonly EdgeType[])[] = [
  ['ww'],
  ['ww', 'wr'],
  ['ww', 'wr', 'rw'],
  ['ww', 'realtime'],
  ['ww', 'wr', 'realtime'],
  allTypes,
];

/**
 * Checks whether transactions on append-only lists are strictly serializable: whether the committed ones, plus any of those with unknown
 * outcome, have a serial order that explains every read and respects real time. The reads reveal the order of each list, and with it the
 * dependencies between transactions, which must have no cycle (Adya 1999; Kingsbury & Alvaro 2020).
 *
 * The verdict is exact, and the time nearly linear in the size of the history. A lost append contradicts only a later read, so read every
 * key at the end of a test. Throws a `HistoryError` (`E_HISTORY`) if the transactions are not a valid history.
 *
 * @example
 * ```ts
 * const report = checkListAppend([
 *   { process: 0, call: 1, return: 2, outcome: 'ok', steps: [{ op: 'append', key: 'x', value: 1 }] },
 *   { process: 1, call: 3, return: 4, outcome: 'ok', steps: [{ op: 'read', key: 'x', list: [] }] },
 * ]);
 * report.violations[0]?.kind; // 'G-single-realtime': the read is stale.
 * ```
 */
export function checkListAppend(history: readonly ListTransaction[]): ListAppendReport {
  requireListHistory(history);
  const lists = inferVersionOrders(history);
  const graph = new DependencyGraph(history, lists);
  const components = findComponents(graph, allTypes);
  const violations = lists.flatMap(({ violation }) => violation ?? []).slice(0, maxViolations);
  for (const cycle of findCycles(graph, components, maxViolations - violations.length))
    violations.push(violationOf(history, cycle));
  if (violations.length > 0) return { verdict: 'violation', violations, order: [] };
  // An edge leaves a transaction with unknown outcome if and only if one of its appends was read.
  const order = [...history.keys()].filter((id) => history[id]?.outcome === 'ok' || graph.edges[id]?.length !== 0);
  const { numberOf } = components;
  return { verdict: 'ok', violations, order: order.sort((a, b) => (numberOf[b] as number) - (numberOf[a] as number)) };
}

/** Finds one cycle in each of at most `limit` components, at the first level at which the component has one. */
function findCycles(graph: DependencyGraph, whole: Components, limit: number): Iterable<readonly Edge[]> {
  const cycles = new Map<number, readonly Edge[]>();
  for (const types of levels) {
    if (cycles.size === Math.min(limit, whole.cyclic.length)) break;
    const components = types === allTypes ? whole : findComponents(graph, types);
    for (const node of components.cyclic) {
      const number = whole.numberOf[node] as number;
      if (cycles.size < limit && !cycles.has(number)) cycles.set(number, findShortCycle(graph, components, types, node));
    }
  }
  return cycles.values();
}

function violationOf(history: readonly ListTransaction[], edges: readonly Edge[]): ListViolation {
  const count = (type: EdgeType): number => edges.filter((edge) => edge.type === type).length;
  let kind: CycleKind = count('wr') > 0 ? 'G1c' : 'G0';
  if (count('rw') > 0) kind = count('rw') === 1 ? 'G-single' : 'G2';
  const transactions = edges.map(({ from }) => from);
  return {
    kind: count('realtime') > 0 ? `${kind}-realtime` : kind,
    transactions,
    cycle: edges.map((edge) => ({ type: edge.type, from: edge.from, to: edge.to, text: reasonFor(history, edge) })),
    text: `Each of ${transactions.map((id) => `t${id}`).join(', ')} must come before the next, and the last before the first`,
  };
}

function reasonFor(history: readonly ListTransaction[], { type, from, to, earlier, later }: Edge): string {
  if (type === 'realtime') return `t${from} returned at ${history[from]?.return}, and t${to} was called at ${history[to]?.call}`;
  if (type === 'wr') return `t${from} appended ${earlier?.value} to ${earlier?.key}, and t${to} read it`;
  if (type === 'rw') return `t${from} read ${later?.key} without ${later?.value}, which t${to} appended`;
  const evidence = later?.position === Infinity ? 'was read without' : 'was read ahead of';
  return `t${from}'s ${earlier?.value} in ${earlier?.key} ${evidence} t${to}'s ${later?.value}`;
}
