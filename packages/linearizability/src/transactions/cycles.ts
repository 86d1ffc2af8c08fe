import type { DependencyGraph, Edge, EdgeType } from './dependency-graph.ts';

/** The strongly connected components of a graph, numbered so that no edge leads to a higher number. */
export interface Components {
  readonly numberOf: Int32Array;
  /** One node of each component that has a cycle. */
  readonly cyclic: readonly number[];
}

/** Finds the components that the edges of some types form (Tarjan 1972), without recursion. */
export function findComponents({ edges }: DependencyGraph, types: readonly EdgeType[]): Components {
  const numberOf = new Int32Array(edges.length).fill(-1);
  const cyclic: number[] = [];
  /** The visited nodes that have no component yet, and the position of each there, counted from 1. */
  const open: number[] = [];
  const rank = new Int32Array(edges.length);
  const path: { readonly node: number; nextEdge: number; low: number }[] = [];
  const visit = (node: number): void => void path.push({ node, nextEdge: 0, low: (rank[node] = open.push(node)) });
  let count = 0;
  for (let root = 0; root < edges.length; root++) {
    if (rank[root] === 0) visit(root);
    for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
      const edge = edges[top.node]?.[top.nextEdge++];
      if (edge !== undefined) {
        if (!types.includes(edge.type) || numberOf[edge.to] !== -1) continue;
        if (rank[edge.to] === 0) visit(edge.to);
        else top.low = Math.min(top.low, rank[edge.to] as number);
        continue;
      }
      path.pop();
      const parent = path.at(-1);
      if (parent !== undefined) parent.low = Math.min(parent.low, top.low);
      if (top.low !== rank[top.node]) continue;
      if (open.length > top.low) cyclic.push(top.node);
      while (open.length >= top.low) numberOf[open.pop() as number] = count;
      count++;
    }
  }
  return { numberOf, cyclic };
}

const maxStarts = 8;

/**
 * Finds a short cycle between transactions in the component of `node`, if possible with a single `rw` edge. Any cycle of a component
 * tends to pass the transaction that is at fault, so the transactions of a first cycle are the starts of the search for a better one.
 */
export function findShortCycle(
  graph: DependencyGraph,
  { numberOf }: Components,
  types: readonly EdgeType[],
  node: number,
): readonly Edge[] {
  const isInside = (edge: Edge): boolean => numberOf[edge.to] === numberOf[node] && types.includes(edge.type);
  let start = node;
  while (graph.isJunction(start)) start = ((graph.edges[start] ?? []).find(isInside) as Edge).to;
  const first = shortestCycle(graph, start, isInside) as readonly Edge[];
  const starts = first.toSorted((a, b) => Number(b.type === 'rw') - Number(a.type === 'rw')).slice(0, maxStarts);
  const search = (allows: (edge: Edge, from: number) => boolean): readonly Edge[] | undefined =>
    starts
      .map(({ from }) => shortestCycle(graph, from, (edge) => isInside(edge) && allows(edge, from)))
      .filter((cycle) => cycle !== undefined)
      .sort((a, b) => a.length - b.length)[0];
  return (
    search((edge, from) => edge.type !== 'rw' || edge.from === from || graph.isJunction(edge.from)) ?? search(() => true) ?? first
  );
}

/** A breadth-first search in which a path through junctions counts, and is returned, as one edge. */
function shortestCycle(graph: DependencyGraph, start: number, allows: (edge: Edge) => boolean): readonly Edge[] | undefined {
  const reachedBy = new Map<number, Edge>();
  const queue = [start];
  for (const from of queue) {
    const sources = [from];
    for (const source of sources) {
      for (const edge of graph.edges[source] ?? []) {
        if (reachedBy.has(edge.to) || !allows(edge)) continue;
        reachedBy.set(edge.to, source === from ? edge : { ...edge, from });
        (graph.isJunction(edge.to) ? sources : queue).push(edge.to);
      }
    }
    const cycle: Edge[] = [];
    for (let edge = reachedBy.get(start); edge !== undefined; edge = reachedBy.get(edge.from)) {
      cycle.push(edge);
      if (edge.from === start) return shorten(cycle.toReversed());
    }
  }
  return undefined;
}

/** Leaves out the transactions that only pass the order of one list on. The second pass joins the ends of the first. */
function shorten(cycle: readonly Edge[]): readonly Edge[] {
  const once = joinEdges(cycle);
  const twice = joinEdges([...once.slice(-1), ...once.slice(0, -1)]);
  return twice.length < once.length ? twice : once;
}

function joinEdges(path: readonly Edge[]): readonly Edge[] {
  const joined: Edge[] = [];
  for (let edge of path) {
    for (let before = joined.at(-1); before !== undefined && canJoin(before, edge); before = joined.at(-1)) {
      edge = { ...edge, type: before.type === 'ww' ? edge.type : before.type, from: before.from, earlier: before.earlier };
      joined.pop();
    }
    joined.push(edge);
  }
  return joined;
}

function canJoin(a: Edge, b: Edge): boolean {
  if (a.later === undefined || b.earlier === undefined || a.from === b.to) return false;
  return (a.type === 'ww' || b.type === 'ww') && a.later.key === b.earlier.key && a.later.position <= b.earlier.position;
}
