import { createRandomSource } from '@quorate/simulator';
import { drawKinds } from '@quorate/simulator/internal';
import type { Action, Plan } from '@quorate/simulator';

/** A node closes a connection after this many election timeouts of silence. */
const silenceInTimeouts = 1.25;
/** The clock drift that leases allow for. */
const maxDrift = 0.2;
/** The checks of a load apply only if no other fault is this close to it, and the load lasts longer than its `forMs`. */
const aroundLoadMs = 8000;

/**
 * Adapts a plan to members that quiesce. It keeps the faults, adds idle gaps in which all clients pause, and closes a silent link
 * as soon as a node would. One plan in three has leases, and therefore clocks within their drift bound.
 */
export function quiescingPlan(plan: Plan): Plan {
  const next = createRandomSource(plan.seed).stream(drawKinds.plan, 200);
  const { electionTimeoutMs, heartbeatMs } = plan;
  const afterMs = electionTimeoutMs * (0.2 + next());
  const idleMs = silenceInTimeouts * electionTimeoutMs;
  const lease = next() < 1 / 3 ? { durationMs: Math.max(2 * heartbeatMs, electionTimeoutMs / 2), maxDrift } : undefined;
  const faults = (lease === undefined ? plan.actions : plan.actions.flatMap(withinDriftBound)).map((action) =>
    // A quiescent leader notices a cut only when its links close.
    action.kind === 'cut-off-leader' ? { ...action, forMs: action.forMs + idleMs } : action,
  );
  return {
    ...plan,
    quiesce: { afterMs, ...(lease && { lease }) },
    idleMs,
    enabled: [...new Set([...plan.enabled, 'client-pause' as const])],
    actions: [...faults, ...idleGaps(plan, next)].toSorted((a, b) => a.atMs - b.atMs),
  };
}

/** Draws gaps that cover about two thirds of the fault phase. The clients return one after the other. */
function idleGaps({ chaosMs, electionTimeoutMs, workload, actions }: Plan, next: () => number): Action[] {
  const loads = actions.filter(({ kind }) => kind === 'overload' || kind === 'large-reads');
  const pauses: Action[] = [];
  for (let atMs = next() * 1500; atMs < chaosMs;) {
    const gapMs = Math.min(electionTimeoutMs + next() * 3000, chaosMs - atMs);
    const isNear = (load: Action): boolean =>
      load.atMs - aroundLoadMs < atMs + gapMs && atMs < load.atMs + load.forMs + aroundLoadMs;
    const clients = loads.some(isNear) ? 0 : workload.clients;
    for (let peer = 0; peer < clients; peer++)
      pauses.push({ atMs, kind: 'client-pause', member: 1, peer, forMs: gapMs * (0.7 + 0.3 * next()), amount: 0 });
    atMs += gapMs + next() * 1500;
  }
  return pauses;
}

function withinDriftBound(action: Action): Action[] {
  if (action.kind === 'clock-jump') return [];
  return [action.kind === 'clock-rate' ? { ...action, amount: action.amount < 1 ? 1 - maxDrift : 1 + maxDrift } : action];
}
