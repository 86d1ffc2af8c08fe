import { createRandomSource } from '@quorate/simulator';
import { drawKinds } from '@quorate/simulator/internal';
import type { Action, FaultKind, NodeAction, NodesPlan, Plan } from '@quorate/simulator';
import { pick } from '../../../workloads/pick.ts';
import { groupActionKinds } from '../../../shrink/node-actions.ts';

/** Returns the number of a machine's region, from 0. */
export function regionOf(machine: number, { regions }: NodesPlan): number {
  return (machine - 1) % regions;
}

/** These faults need plain members, native clients or datagram links. */
const plainOnly: ReadonlySet<FaultKind> = new Set<FaultKind>([
  'overload',
  'large-reads',
  'reconfigure',
  'late-member',
  'cut-off-leader',
  'dead-voter',
  'client-cut',
  'client-pause',
  'duplicate',
  'reorder',
  'replay',
]);

const spares = 3;

/** Turns a plan for plain members into one for nodes. It keeps the disks, the event loop, the limits and most faults. The number of nodes is one of `counts`. */
export function nodePlan(plain: Plan, counts: readonly number[] = [3, 3, 4, 4, 5, 6]): Plan {
  const next = createRandomSource(plain.seed).stream(drawKinds.nodes);
  const count = pick(counts, next());
  const electionTimeoutMs = pick([300, 500, 700], next());
  const nodes = {
    regions: pick([1, 2, 3, 3, 3], next()),
    healAfterMs: electionTimeoutMs * pick([2, 3, 6], next()),
    quiesceAfterMs: electionTimeoutMs * pick([0.4, 0.7, 1.5], next()),
  };
  const farMs = pick([1, 5, electionTimeoutMs / 20], next());
  const regions = Array.from({ length: count + spares }, (_, i) => regionOf(i + 1, nodes));
  // Only one disk is ever damaged, so that most runs keep a quorum of the directory.
  const damageable = 1 + Math.floor(next() * count);
  const hasStaleCopies = next() < 0.4;
  const isKept = (kind: FaultKind): boolean => !plainOnly.has(kind) && (kind !== 'older-copy' || hasStaleCopies);
  const aimed = (action: Action): Action => {
    if (action.kind === 'wipe' || action.kind === 'bit-rot') return { ...action, member: damageable };
    return action.member === 0 ? action : { ...action, member: 1 + Math.floor(next() * (count + 1)) };
  };
  return {
    ...plain,
    voters: 3,
    learners: count - 3,
    spares,
    delivery: 'fifo',
    electionTimeoutMs,
    heartbeatMs: electionTimeoutMs / pick([3, 3, 4], next()),
    snapshotCount: pick([5, 10, 30, 1000], next()),
    segmentBytes: pick([4096, 8192, 16_384], next()),
    distancesMs: regions.map((from) => regions.map((to) => (from === to ? 0 : (farMs * (from + to + 1)) / 4))),
    workload: { clients: 1, operationsPerSecond: pick([10, 20, 40], next()), keys: pick([2, 3, 5], next()) },
    atlas: [damageable],
    wipesMajority: false,
    enabled: plain.enabled.filter(isKept),
    actions: plain.actions.filter(({ kind }) => isKept(kind)).map(aimed),
    nodes,
    nodeActions: drawNodeActions(plain.chaosMs, next),
  };
}

function drawNodeActions(chaosMs: number, next: () => number): readonly NodeAction[] {
  const kinds = groupActionKinds.filter(() => next() < 0.5);
  const meanPauseMs = pick([400, 800, 1600], next());
  const actions: NodeAction[] = [];
  for (let atMs = 800 + next() * meanPauseMs; atMs < chaosMs && kinds.length > 0; atMs += next() * 2 * meanPauseMs)
    actions.push({ id: actions.length, atMs, kind: pick(kinds, next()), forMs: 200 + next() * 3000 });
  return actions;
}
